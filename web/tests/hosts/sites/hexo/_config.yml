title: Notes
url: https://example.org/notes
theme: landscape
syntax_highlighter: highlight.js
theme_config:
  fancybox: false
  favicon: false
