name: Prepare the runner
description: Installs what the tests need on Ubuntu, and restores the compiled Go oracles.

inputs:
  cache:
    description: The name of the Go cache. Jobs that compile different oracles need different names.
    required: true

runs:
  using: composite
  steps:
    - uses: actions/setup-python@v7
      with:
        python-version: "3.11" # the oldest supported version
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
    - uses: actions/cache@v6
      with:
        path: |
          ~/.cache/go-build
          ~/go/pkg/mod
        # The Makefile pins Go, and go_oracles.py has the compiler's flags.
        key: go-${{ inputs.cache }}-${{ hashFiles('tests/conformance/**/*.sum', 'tests/support/go_oracles.py', 'Makefile') }}
        # GitHub drops a cache after 7 unused days, so a weekly job may have to start from another.
        restore-keys: |
          go-${{ inputs.cache }}-
          go-
    - shell: bash
      run: |
        sudo apt-get update -qq
        sudo apt-get install -y -qq --no-install-recommends gettext-base iproute2 jq tmux zsh
        # Some tests run in a user namespace, which Ubuntu restricts by default.
        sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
