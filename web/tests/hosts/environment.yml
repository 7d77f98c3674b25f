# The generators that don't come from npm, except Jekyll. No version is pinned, so a new environment has the latest that each registry offers.
channels:
  - conda-forge
dependencies:
  - hugo
  - mdbook
  - pandoc
  - pip
  - pip:
      - furo
      - mkdocs-material
      - myst-parser
      - sphinx
      - sphinx-copybutton
