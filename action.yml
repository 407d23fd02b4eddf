name: k8s-advisor
description: Review a pull request's changes to Kubernetes clusters on AWS for cost, failure scenarios and findings.

inputs:
  paths:
    description: Cluster files, designs or folders to compare, one per line.
    default: .
  base:
    description: Git revision to compare with. The default is the target branch, and needs a checkout with fetch-depth 2.
    default: HEAD^1
  fail-on:
    description: Fail if a new finding has this severity or higher (error, warning, advice or never). The default is error.
    default: ""
  comment:
    description: Whether to post the verdict as a pull request comment. The job summary always has it.
    default: "true"
  token:
    description: Token for the comment. It needs write access to pull requests.
    default: ${{ github.token }}

outputs:
  report:
    description: Path of the verdict in Markdown.
    value: ${{ steps.compare.outputs.report }}

# Inputs reach the scripts through the environment, so the shell never interprets them.
runs:
  using: composite
  steps:
    - id: python
      uses: actions/setup-python@v7
      with:
        python-version: "3.13"
        update-environment: false

    - name: Install k8s-advisor
      shell: bash
      env:
        PYTHON: ${{ steps.python.outputs.python-path }}
      run: |
        "$PYTHON" -m venv "$RUNNER_TEMP/k8s-advisor"
        "$RUNNER_TEMP/k8s-advisor/bin/python" -m pip --disable-pip-version-check --quiet install \
          --constraint "$GITHUB_ACTION_PATH/constraints.txt" "$GITHUB_ACTION_PATH"

    - id: compare
      name: Compare with the base
      shell: bash
      env:
        PATHS: ${{ inputs.paths }}
        BASE: ${{ inputs.base }}
        FAIL_ON: ${{ inputs.fail-on }}
      run: |
        paths=()
        while read -r path; do
          [ -z "$path" ] || paths+=("$path")
        done <<<"$PATHS"
        report=$(mktemp -d "$RUNNER_TEMP/verdict.XXXXXX")/verdict.md
        status=0
        "$RUNNER_TEMP/k8s-advisor/bin/k8s-advisor" compare --base "$BASE" ${FAIL_ON:+--fail-on "$FAIL_ON"} \
          --format markdown -o "$report" -- "${paths[@]}" || status=$?
        if [ -s "$report" ]; then
          cat "$report" >>"$GITHUB_STEP_SUMMARY"
          echo "report=$report" >>"$GITHUB_OUTPUT"
        fi
        exit "$status"

    - name: Comment on the pull request
      if: ${{ !cancelled() && inputs.comment == 'true' && steps.compare.outputs.report && github.event.pull_request.number }}
      shell: bash
      env:
        GH_TOKEN: ${{ inputs.token }}
        PATHS: ${{ inputs.paths }}
        PULL_REQUEST: ${{ github.event.pull_request.number }}
        REPORT: ${{ steps.compare.outputs.report }}
      run: |
        # Other workflows, and other uses of this Action, comment as the same user. So the earlier
        # verdict is found by its first line, which identifies this use.
        key=$(printf '%s\n' "$GITHUB_WORKFLOW" "$GITHUB_JOB" "$PATHS" | git hash-object --stdin)
        export MARKER="<!-- k8s-advisor $key -->"
        { echo "$MARKER"; cat "$REPORT"; } >"$REPORT.comment"
        post_comment() {
          local issues=repos/$GITHUB_REPOSITORY/issues earlier
          earlier=$(gh api --paginate "$issues/$PULL_REQUEST/comments" \
            --jq '.[] | select(.user.type == "Bot" and (.body | startswith(env.MARKER))) | .id' |
            tail -n 1) || return
          if [ -n "$earlier" ]; then
            gh api --silent --method PATCH "$issues/comments/$earlier" --field "body=@$REPORT.comment"
          else
            gh api --silent "$issues/$PULL_REQUEST/comments" --field "body=@$REPORT.comment"
          fi
        }
        post_comment ||
          echo "::warning::Cannot post the comment. The token needs pull-requests: write, which forks do not get. See the job summary."
