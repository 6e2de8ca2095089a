"""The cluster portal as an installed package: all of the program is in this folder, as it does in a checkout."""
