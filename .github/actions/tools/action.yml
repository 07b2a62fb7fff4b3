name: tools
description: Puts the JDK, Maven and Node.js that the project requires on the PATH.
inputs:
  cache:
    description: "maven, or empty for no cache"
    default: maven
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: "25"
        cache: ${{ inputs.cache }}
    - uses: actions/setup-node@v5
      with:
        node-version: "26"
    # The runner's own Maven may be older, and only fetches this one.
    - shell: bash
      working-directory: ${{ runner.temp }}
      env:
        VERSION: 3.10.3
      run: |
        mvn -B -q dependency:copy "-Dartifact=org.apache.maven:apache-maven:$VERSION:tar.gz:bin" -DoutputDirectory=.
        tar -xzf "apache-maven-$VERSION-bin.tar.gz"
        echo "$PWD/apache-maven-$VERSION/bin" >>"$GITHUB_PATH"
