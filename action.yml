name: milvusc check
description: Checks Milvus cluster files and deployment YAML, and annotates any problems.
inputs:
  files:
    description: Folders, cluster files and YAML files to check, separated by spaces. You can use shell patterns
    default: .
  strict:
    description: Set to true to also fail the job on warnings
    default: "false"
  as:
    description: Check as if `environment` were set to development, test or production
    default: ""
  diff:
    description: A folder, cluster file or YAML file to compare with the base of the pull request, or with the commit before the push. Use "." for all deployments
    default: ""
  fail-on:
    description: Fail if a change has at least this impact on a running cluster (restart, outage, refused or data). Use unchecked to fail for data and for changes that couldn't be checked. Add access, as in "data,access", to also fail if it opens Milvus to more people
    default: data
  target:
    description: The output formats that `diff` compares, separated by spaces (compose, k8s, helm or operator)
    default: ""
  render:
    description: Set to false to stop milvusc from running kustomize or helm, even if the runner has them
    default: "true"
  fail-on-risk:
    description: Warnings about data loss fail the job. Set to start to also fail it on warnings about startup failures
    default: data
runs:
  using: composite
  steps:
    # setup-node changes the PATH for the rest of the job, whose other steps may need another version.
    - name: Remember the job's own Node.js
      id: earlier
      if: runner.os != 'Windows'
      shell: bash
      run: |
        links=$(mktemp -d)
        for name in node npm npx; do
          if path=$(command -v "$name"); then ln -s "$path" "$links/$name"; fi
        done
        echo "links=$links" >>"$GITHUB_OUTPUT"
    - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
      with:
        node-version: 26
        package-manager-cache: false
    - name: Install milvusc
      id: install
      shell: bash
      working-directory: ${{ github.action_path }}
      # The build tools are development dependencies, which NODE_ENV=production would leave out.
      # Without the packages that only tests need. The lock file determines the versions of the others.
      run: |
        npm pkg delete devDependencies.{@biomejs/biome,fast-check,playwright-core,vitest}
        npm install --include=dev --ignore-scripts --no-audit --no-fund
        npm run build
    - name: milvusc check
      shell: bash
      env:
        MILVUSC: ${{ github.action_path }}/dist/milvusc.js
        FILES: ${{ inputs.files }}
        STRICT: ${{ inputs.strict }}
        AS: ${{ inputs.as }}
        RISK: ${{ inputs.fail-on-risk }}
        RENDER: ${{ inputs.render }}
      run: |
        options=(--format github)
        if [[ $STRICT == true ]]; then options+=(--strict); fi
        if [[ -n $AS ]]; then options+=(--as "$AS"); fi
        if [[ -n $RISK ]]; then options+=(--fail-on "$RISK"); fi
        if [[ $RENDER == false ]]; then options+=(--no-render); fi
        # Not quoted, so that the shell splits the files and expands patterns.
        node "$MILVUSC" check "${options[@]}" -- $FILES
    - name: milvusc diff
      # Also after a failed check: a warning must not hide that data is at risk.
      if: ${{ !cancelled() && steps.install.outcome == 'success' && inputs.diff != '' }}
      shell: bash
      env:
        MILVUSC: ${{ github.action_path }}/dist/milvusc.js
        FILE: ${{ inputs.diff }}
        FAIL_ON: ${{ inputs.fail-on }}
        TARGET: ${{ inputs.target }}
        RENDER: ${{ inputs.render }}
        EVENT: ${{ github.event_name }}
        BASE: ${{ github.event.pull_request.base.sha }}
        HEAD_SHA: ${{ github.event.pull_request.head.sha }}
        BEFORE: ${{ github.event.before }}
        REF: ${{ github.ref }}
        DEFAULT_BRANCH: ${{ github.event.repository.default_branch }}
        COMMENTS: repos/${{ github.repository }}/issues/${{ github.event.pull_request.number }}/comments
        GH_TOKEN: ${{ github.token }}
      run: |
        if [[ $EVENT == pull_request ]]; then
          # The event's base can be stale, so that the edits of others would count as those of the pull request.
          read -r _ first second <<<"$(git rev-list --parents -1 HEAD)"
          if [[ -n $second && $second == "${HEAD_SHA:-}" ]]; then
            # GitHub's merge commit.
            BASE=$first
          else
            # A checkout of the branch itself. It may have merged a newer base, or lack the newest commits.
            if git merge-base --is-ancestor "$BASE" "origin/${GITHUB_BASE_REF:-}" 2>/dev/null; then BASE=origin/$GITHUB_BASE_REF; fi
            BASE=$(git merge-base "$BASE" HEAD 2>/dev/null || echo "$BASE")
          fi
        elif [[ $EVENT == push && -n $DEFAULT_BRANCH && $REF != "refs/heads/$DEFAULT_BRANCH" ]]; then
          # As for a pull request: a further push must not hide a mistake, nor fail for taking it back.
          BASE=origin/$DEFAULT_BRANCH
        elif [[ $EVENT == push && $BEFORE == *[^0]* ]]; then
          BASE=$BEFORE
        else
          echo "::notice::milvusc diff compared nothing, because it needs a pull request, or a push to a branch that already existed."
          exit 0
        fi
        options=(--against "$BASE" --fail-on "$FAIL_ON" --format markdown)
        for target in ${TARGET//,/ }; do options+=(--target "$target"); done
        if [[ $RENDER == false ]]; then options+=(--no-render); fi
        # Each use of the action has its own comment. Encoded, the name is only text in HTML and for jq.
        name=$(NAME="$FILE${TARGET:+ $TARGET}" node -p 'encodeURIComponent(process.env.NAME)')
        marker="<!-- milvusc diff $name -->"
        status=0
        comment=$(mktemp)
        echo "$marker" >"$comment"
        node "$MILVUSC" diff "${options[@]}" -- "$FILE" >>"$comment" || status=$?
        # Updates the comment of an earlier run.
        post() {
          earlier=$(gh api --paginate "$COMMENTS" --jq ".[] | select(.body | startswith(\"$marker\")) | .url" | sed -n 1p) &&
            gh api --method "$([[ -n $earlier ]] && echo PATCH || echo POST)" "${earlier:-$COMMENTS}" -F "body=@$comment" >/dev/null
        }
        # There is nothing to say if the program has errors.
        if [[ $(wc -l <"$comment") -gt 1 ]]; then
          cat "$comment" >>"${GITHUB_STEP_SUMMARY:-/dev/null}"
          if [[ $EVENT == push ]]; then
            cat "$comment"
          else
            post || echo "::notice::milvusc couldn't post a comment, which happens on pull requests from forks. See the job summary instead."
          fi
        fi
        exit "$status"
    - name: Restore the job's own Node.js
      if: ${{ always() && steps.earlier.outcome == 'success' }}
      shell: bash
      env:
        LINKS: ${{ steps.earlier.outputs.links }}
      run: echo "$LINKS" >>"$GITHUB_PATH"
