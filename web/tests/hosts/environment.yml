# The generators that don't come from npm, except Jekyll.
channels:
  - conda-forge
dependencies:
  - furo=2024.8.6
  - hugo=0.162.1
  - mdbook=0.5.2
  - mkdocs-material=9.7.6
  - myst-parser=5.0.0
  - pandoc=3.12.1
  - sphinx=8.2.3
  - sphinx-copybutton=0.5.2
