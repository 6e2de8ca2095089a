import compat  # resolves the paths of modules that moved out of this package
