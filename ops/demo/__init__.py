"""The live demo: a sample continued up to today through the ordinary services. ``steps`` lists what is added."""
