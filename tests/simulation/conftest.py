def pytest_configure(config):
    config.addinivalue_line("markers", "simulation: plays random histories; `make simulate` runs these for longer")
