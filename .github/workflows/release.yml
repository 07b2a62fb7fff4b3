name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the history dates the packages
          persist-credentials: false
      - uses: ./.github/actions/tools
        with:
          cache: ""
      - run: tools/package --release "$GITHUB_REF_NAME" "$RUNNER_TEMP/release"
      - uses: actions/upload-artifact@v6
        with:
          name: release
          path: ${{ runner.temp }}/release
          if-no-files-found: error
  check:
    needs: build # a wrong tag is refused before the tests start
    uses: ./.github/workflows/check.yml
  # Only this job may write to the repository, and it runs none of the project's code.
  publish:
    needs: [build, check]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: release
      - run: sha256sum --check SHA256SUMS
      - run: >-
          gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --verify-tag
          --title "EchoField SwarmKit ${GITHUB_REF_NAME#v}" --notes-file NOTES.md
          echofield* Dockerfile SHA256SUMS
        env:
          GH_TOKEN: ${{ github.token }}
