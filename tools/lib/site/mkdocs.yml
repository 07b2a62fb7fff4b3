# The manual as a site. tools/site builds it; hooks.py adds the pages and the sidebar, and renders them.
site_name: EchoField SwarmKit
site_url: !ENV [SITE_URL, null]
repo_url: !ENV [REPOSITORY_URL, null]
edit_uri: ""
docs_dir: static
hooks: [hooks.py]
# So that the site also works without a web server, except for its search.
use_directory_urls: false

theme:
  name: material
  font: false
  features: [content.code.copy, navigation.footer, navigation.sections, search.highlight]
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
extra_css: [site.css]

plugins:
  - search:
      # Also splits keys and options, so that "mode" finds remediation.mode.
      separator: '[\s\-_.,:=/()\[\]"`]+'

validation:
  nav:
    omitted_files: warn
  links:
    anchors: warn
