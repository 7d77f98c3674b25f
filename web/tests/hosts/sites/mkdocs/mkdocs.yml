site_name: Notes
site_url: !ENV SITE_URL
theme:
  name: material
  font: false
  features: [navigation.instant, content.code.copy]
  palette:
    - { scheme: default, toggle: { icon: material/weather-night, name: Dark } }
    - { scheme: slate, toggle: { icon: material/weather-sunny, name: Light } }
markdown_extensions:
  - pymdownx.highlight: { linenums: true, anchor_linenums: true, line_spans: __span, pygments_lang_class: true }
  - pymdownx.superfences
