"""What higher apps may register with this one."""
