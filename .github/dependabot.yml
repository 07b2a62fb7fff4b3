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
      # These need Java 21.
      - dependency-name: com.google.errorprone:error_prone_core
        versions: ["(2.42.0,)"]
      # These need Maven 3.9; Ubuntu 22.04 has 3.6.3.
      - dependency-name: org.codehaus.mojo:license-maven-plugin
        versions: ["(2.7.1,)"]
      - dependency-name: org.codehaus.mojo:build-helper-maven-plugin
        versions: ["[3.7,)"]
      - dependency-name: org.codehaus.mojo:flatten-maven-plugin
        versions: ["[1.9,)"]
      - dependency-name: org.apache.maven.plugins:maven-enforcer-plugin
        versions: ["[3.8,)"]
      - dependency-name: org.apache.maven.plugins:maven-failsafe-plugin
        versions: ["[3.7,)"]
      - dependency-name: org.apache.maven.plugins:maven-surefire-plugin
        versions: ["[3.7,)"]
  - package-ecosystem: npm
    directories: [/tools/lib/lint, /tools/lab/bench/peers, /tools/lab/src/test/*]
    schedule:
      interval: monthly
  - package-ecosystem: pip
    directory: /tools/lib/lint
    schedule:
      interval: monthly
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
