name: check
on:
  push:
    branches: [main]
  pull_request:
  workflow_call: # from release.yml
permissions:
  contents: read
jobs:
  check:
    name: ${{ matrix.part || 'verify' }}, Java ${{ matrix.java }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        part: ["", --lint, --system]
        java: ["17", "25"]
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # tests build an earlier release
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      - run: tools/check ${{ matrix.part }}
  packages:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: "17"
          cache: maven
      - run: tools/package "$RUNNER_TEMP/packages"
      - uses: actions/upload-artifact@v4
        with:
          name: packages
          path: ${{ runner.temp }}/packages
