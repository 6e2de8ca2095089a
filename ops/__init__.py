"""Running the portal: setup, backups, upgrades, monitoring, system checks and server configuration."""
