"""What ``cluster-portal help`` prints. It needs neither Django nor settings, so it answers at once."""

SERVERS = {
    "demo": "Run the portal with its sample data on this machine until you press Ctrl-C.",
    "start": "Run your portal until you press Ctrl-C: its pages, the worker and a daily backup.",
    "host": "Like start, on a hosting platform: it sets up, restores and upgrades from environment variables.",
    "serve": "Serve the portal's pages. `cluster-portal worker` sends its messages.",
}
GROUPS = {
    "Without settings": {
        "demo": SERVERS["demo"],
        "setup": "Ask for the initial settings, test them and create the administrator.",
        "host": SERVERS["host"],
        "restore": "Restore a backup, even on a machine with no settings.",
    },
    "Running": {
        "start": SERVERS["start"],
        "serve": SERVERS["serve"],
        "worker": "Send messages, and run background and scheduled jobs.",
        "tick": "Run every scheduled job once.",
        "watch": "Run the monitor once.",
        "nightly": "Make a backup and run all checks.",
        "write_server_files": "Write the configuration of nginx and systemd.",
    },
    "Data": {
        "backup": "Make a backup.",
        "offer_restore": "Offer a backup for a damaged database.",
        "changepassword": "Set a user's password.",
        "load_cluster": "Load a cluster file.",
        "remove_sample": "Remove all sample data.",
        "copy_public_pages": "Write a copy of the public pages for a website.",
        "copy_uploads": "Copy uploads to a bucket, or back.",
        "move_to_postgresql": "Move the data from SQLite to PostgreSQL.",
        "rebuild_directory": "Rebuild the public directory.",
        "grow": "Add bulk data for load tests.",
    },
    "Upgrading": {
        "upgrade": "Upgrade the data to the installed release.",
        "migrate": "Apply migrations.",
        "prepare_database": "Apply migrations without questions; part of upgrade.",
        "apply_roles": "Reset each role's permissions; part of upgrade.",
        "prepare_host": "Upgrade a copy of the data and swap it in; part of host.",
    },
    "Checks": {
        "check_certificates": "Check course certificates.",
        "check_files": "Check uploads.",
        "check_minutes": "Check finalised minutes.",
        "verify_editions": "Check final annual reports.",
    },
}


def help_text() -> str:
    lines = ["Usage: cluster-portal [--folder FOLDER] COMMAND"]
    for heading, commands in GROUPS.items():
        lines += ["", f"{heading}:"]
        lines += [f"    {name:19} {text}" for name, text in commands.items()]
    lines += [
        "",
        "`cluster-portal COMMAND --help` shows a command's options.",
        "After setup, `cluster-portal help --commands` also lists Django's own commands.",
    ]
    return "\n".join(lines)
