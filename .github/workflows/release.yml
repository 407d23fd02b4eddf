# Tests a version tag, and attaches its wheel and sdist to a draft release for a maintainer to publish.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  full:
    uses: ./.github/workflows/full.yml
    with:
      require-default-oracles: true

  wheel:
    uses: ./.github/workflows/wheel.yml

  draft:
    needs: [test, full, wheel]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-python@v7
        with:
          python-version: "3.11"
      - name: Build the wheel and the sdist
        run: |
          python -m pip install --constraint constraints.txt build
          PIP_CONSTRAINT=$PWD/constraints.txt python -m build
      - name: Check that the tag matches the version
        run: |
          [ -f "dist/k8s_advisor-${GITHUB_REF_NAME#v}.tar.gz" ] || {
            echo "::error::Tag $GITHUB_REF_NAME does not match __version__ in advisor/__init__.py."
            exit 1
          }
      - name: Create a draft release
        env:
          GH_TOKEN: ${{ github.token }}
        run: gh release create "$GITHUB_REF_NAME" dist/* --draft --verify-tag --notes "See CHANGELOG.md."
