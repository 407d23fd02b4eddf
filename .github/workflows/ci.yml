name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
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
      - run: .ci/run
