# Runs the tests and the large samples that .ci/run skips: every week, and before each release.
name: Full tests

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:
  workflow_call:
    inputs:
      require-default-oracles:
        description: Fail if the default kops or eksctl cannot be built, instead of using the fallback.
        type: boolean
        default: false

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        include: # two jobs, for the time limit
          - {tests: tests/conformance, cache: conformance}
          - {tests: --ignore=tests/conformance, cache: ci}
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    env:
      AWS_EC2_METADATA_DISABLED: "true"
      CHECKPOINT_DISABLE: "1"
      REQUIRE_DEFAULT_ORACLES: ${{ inputs.require-default-oracles && '1' || '0' }}
      REQUIRE_TOOLS: "1"
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/prepare-runner
        with:
          cache: ${{ matrix.cache }}
      - run: make oracles
      - run: make test-long EXHAUSTIVE=1 TESTS=${{ matrix.tests }}
