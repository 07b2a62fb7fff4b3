version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      patches:
        update-types: [patch]
    ignore:
      # Guice 7 breaks the embedded broker.
      - dependency-name: com.google.inject:guice
        versions: ["[7,)"]
  - package-ecosystem: npm
    directories: [/tools/lib/lint, /tools/lab/bench/peers, /tools/lab/src/test/*]
    schedule:
      interval: monthly
  - package-ecosystem: pip
    directory: /tools/lib/lint
    schedule:
      interval: monthly
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/*]
    schedule:
      interval: monthly
