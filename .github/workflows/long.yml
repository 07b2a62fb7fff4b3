name: long
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  long:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # tests build earlier releases
      - uses: ./.github/actions/tools
      - run: tools/check --long
      - uses: actions/upload-artifact@v6
        if: always()
        with:
          name: long
          path: |
            target/tests
            target/benchmarks.md
