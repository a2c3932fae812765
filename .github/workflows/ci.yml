# All checks are in the .ci scripts, so that they run the same way on a developer's machine.
name: CI

on:
  push:
    branches: ["**"]
    tags: ["v*"]
  pull_request:
  schedule:
    - cron: "17 8 * * *"

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  run:
    if: github.event_name != 'schedule'
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    # The scripts install Debian's packages, and the binary must not need a newer glibc.
    container: &debian
      image: rust:1.100-bookworm
      # The fault and deployment tests create namespaces and mounts.
      options: --init --privileged --shm-size 1g
    steps:
      - &checkout
        uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: .ci/run

  package:
    if: github.ref_type == 'tag'
    needs: run
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    container: *debian
    steps:
      - *checkout
      - uses: ./.github/actions/setup
      # Installs the tools of .ci/package, and runs it.
      - run: .ci/nightly package
      - uses: actions/upload-artifact@v6
        with:
          name: cupo-${{ github.ref_name }}
          path: target/package
          if-no-files-found: error

  nightly-parts:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      parts: ${{ steps.list.outputs.parts }}
    steps:
      - *checkout
      - id: list
        # The runner has neither the released programs nor the published data.
        run: |
          parts=$(.ci/nightly --list | jq -cnR '[inputs] - ["known-leaks", "published-data"]')
          echo "parts=$parts" >>"$GITHUB_OUTPUT"

  # One job per part, because a hosted job may run for at most six hours.
  nightly:
    needs: nightly-parts
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    container: *debian
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.nightly-parts.outputs.parts) }}
    steps:
      - *checkout
      - uses: ./.github/actions/setup
      - run: .ci/nightly "$PART"
        env:
          PART: ${{ matrix.part }}
