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
    name: ${{ matrix.part || 'verify' }}
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        # The shards include the tests of --gate.
        part:
          - ""
          - --lint
          - --system --shard 1/10
          - --system --shard 2/10
          - --system --shard 3/10
          - --system --shard 4/10
          - --system --shard 5/10
          - --system --shard 6/10
          - --system --shard 7/10
          - --system --shard 8/10
          - --system --shard 9/10
          - --system --shard 10/10
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # tests build earlier releases
      - uses: ./.github/actions/tools
      - run: tools/check ${{ matrix.part }}
  packages:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/tools
      - run: tools/package "$RUNNER_TEMP/packages"
      - uses: actions/upload-artifact@v6
        with:
          name: packages
          path: ${{ runner.temp }}/packages
