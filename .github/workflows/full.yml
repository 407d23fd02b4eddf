# Runs the tests and the large samples that .ci/run skips: every week, and before each release.
name: Full tests

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        tests: [tests/conformance, --ignore=tests/conformance] # two jobs, for the time limit
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    env:
      AWS_EC2_METADATA_DISABLED: "true"
      CHECKPOINT_DISABLE: "1"
      REQUIRE_TOOLS: "1"
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-python@v7
        with:
          python-version: "3.11" # the oldest supported version
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - name: Prepare the runner
        run: |
          sudo apt-get update -qq
          sudo apt-get install -y -qq --no-install-recommends gettext-base iproute2 jq tmux zsh
          # Some tests run in a user namespace, which Ubuntu restricts by default.
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: make oracles
      - run: make test-long EXHAUSTIVE=1 TESTS=${{ matrix.tests }}
