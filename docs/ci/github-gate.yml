# .github/workflows/gate.yml: whether a pull request is covered by evidence.
# `pull_request_target` takes this file and the gate from the base; the change is checked out as data and never run.
# In a public repository, an Actions policy must allow `pull_request_target`.
#
# This builds the gate from the base. In your own project, install the package instead. Add a key (docs/guides/07-gate.md),
# protect the base branch, and set these repository variables, which a pull request cannot change:
#   EVIDENCE_URL    the address of the archive
#   EVIDENCE_HEAD   the output of `drillctl head`
#   GATE_DECIDED    the digest that you approved. Empty it when the change is merged or abandoned, or the same files
#                   would pass again.
# To refuse pull requests from forks, remove the line `allow-unsafe-pr-checkout`.
name: gate
on:
  pull_request_target:
    # `edited` starts the check again when a pull request gets another base.
    types: [opened, reopened, synchronize, edited]
permissions:
  contents: read
defaults:
  run:
    # Named, so that a failure on the left of a pipe fails the step.
    shell: bash
jobs:
  gate:
    runs-on: ubuntu-24.04
    container: swift:6.3
    steps:
      # Another branch has its own rules, and the commit would keep their result when the pull request is moved.
      - name: Refuse a pull request into another branch
        run: |
          [ "$BASE" = "$BRANCH" ] || { echo "refused: the gate judges only pull requests into $BRANCH" | tee gate.txt; exit 1; }
        env:
          BASE: ${{ github.event.pull_request.base.ref }}
          BRANCH: ${{ github.event.repository.default_branch }}
      - name: Install what the gate is built with
        run: apt-get update && apt-get install --yes curl git libcmark-gfm-dev libcmark-gfm-extensions-dev libssl-dev pkg-config
      - name: Check out the base
        uses: actions/checkout@v4
        with:
          path: base
          ref: ${{ github.event.pull_request.base.ref }}
          persist-credentials: false
      # The gate only reads the change with git and runs nothing of it, so a fork's is safe to check out here. Do not add a
      # step that builds or runs anything in `change`.
      - name: Check out the change
        uses: actions/checkout@v4
        with:
          path: change
          # The commit that this run reports on. A pull request's merge ref can lag behind it.
          ref: ${{ github.event.pull_request.head.sha }}
          fetch-depth: 0
          persist-credentials: false
          allow-unsafe-pr-checkout: true
      # Without the merge, the change would seem to undo the base's newer commits.
      - name: Merge the base
        run: |
          git config --global --add safe.directory '*'
          git -C change -c user.name=gate -c user.email=gate@localhost merge --no-edit "$(git -C base rev-parse HEAD)" 2>&1 |
            tee merge.txt || { cp merge.txt gate.txt; exit 1; }
      - name: Build the base's gate
        run: swift build --build-system native --package-path base --configuration release --product drill-gate
      # The evidence comes from the operator's machine, its head from somewhere else: docs/reference/evidence.md.
      - name: Fetch the evidence
        run: |
          # In a folder of its own, so that nothing in it can take the place of the gate or of its keys.
          mkdir fetched
          curl --fail --silent --show-error --location "$EVIDENCE" | tar --extract --gzip --directory fetched
          printf '%s\n' "$HEAD" >head.json
        env:
          EVIDENCE: ${{ vars.EVIDENCE_URL }}
          HEAD: ${{ vars.EVIDENCE_HEAD }}
      - name: Decide
        run: |
          base/.build/release/drill-gate --repository change --base "$(git -C base rev-parse HEAD)" \
            --evidence fetched/evidence --trusted-head head.json --require-signature \
            ${DECIDED:+--decided "$DECIDED"} 2>&1 | tee gate.txt
        env:
          # Set by whoever may decide, in the repository's settings; empty otherwise.
          DECIDED: ${{ vars.GATE_DECIDED }}
      - name: Put the decision into the summary
        if: always()
        run: |
          [ -s gate.txt ] || echo "no decision: an earlier step failed, see the log" >gate.txt
          # Indented as code, so that no file name of the change becomes Markdown.
          { printf '## Promotion gate\n\n'; sed 's/^/    /' gate.txt; } >>"$GITHUB_STEP_SUMMARY"
