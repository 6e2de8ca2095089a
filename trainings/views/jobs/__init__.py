"""Jobs, internships and student projects: offered by members and institutions, found beside the courses."""
