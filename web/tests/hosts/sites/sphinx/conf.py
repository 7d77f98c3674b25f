project = "Notes"
extensions = ["myst_parser", "sphinx_copybutton"]
html_theme = "furo"
html_theme_options = {"navigation_with_keys": True}
