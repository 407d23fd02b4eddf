# Build with `make site`. A broken link, a missing anchor or a page outside the nav fails the build.
site_name: k8s-advisor
site_description: Design and check Kubernetes clusters on AWS
strict: true
use_directory_urls: false

theme:
  name: readthedocs
  highlightjs: false  # would load from a CDN
  navigation_depth: 2
extra_css: [site.css]
plugins: [search]
hooks: [tools/mkdocs_hooks.py]
markdown_extensions:
  - toc: {permalink: "#"}

validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

# Reached through rules/README.md and bills/README.md.
not_in_nav: |
  /rules/*-*.md
  /bills/*-*.md

nav:
  - Home: index.md
  - Tutorial: tutorial.md
  - Make the decisions:
      - regions.md
      - control-plane.md
      - network.md
      - ingress.md
      - company.md
  - Design a cluster:
      - wizard.md
      - propose.md
      - ask.md
      - compare.md
      - diagram.md
  - Deploy:
      - exports.md
      - export-targets.md
      - addons.md
      - takeover.md
      - self-managed-stack.md
  - Check a cluster:
      - check.md
      - problems.md
      - workloads.md
      - whatif.md
      - ci.md
      - upgrade.md
  - Cost:
      - cost.md
      - explore.md
      - aws-bill.md
      - prices.md
  - Input:
      - inputs.md
      - import.md
      - formats/README.md
      - formats/terraform.md
      - formats/terragrunt.md
  - Extend:
      - rulebook.md
      - api.md
      - assistants.md
  - Reference:
      - Command line: cli.md
      - Rules: rules/README.md
      - Controls: controls.md
      - File checks: file-checks.md
      - eksctl checks: eksctl-checks.md
      - kops checks: kops-checks.md
      - Object checks: object-checks.md
      - checkov on a regulated export: checkov.md
      - Functions for rules: rule-functions.md
      - Design file: model.md
      - Wizard questions: decisions.md
      - Keyboard shortcuts: keys.md
      - settings.md
      - Python API reference: api-reference.md
      - compatibility.md
  - Methods:
      - methods/recommendations.md
      - methods/changes.md
      - methods/exports.md
      - methods/sizing.md
      - node-groups.md
      - methods/scenarios.md
      - methods/availability.md
      - Availability parameters: methods/availability-parameters.md
      - Worked cost estimates: bills/README.md
      - Data sources: data.md
      - methods/testing.md
  - Project:
      - Contributing: contributing.md
      - architecture.md
      - writing.md
      - benchmarks.md
      - Conformance tests: conformance.md
      - history.md
      - Security: security.md
      - Third-party notices: third-party-notices.md
      - Changelog: changelog.md
