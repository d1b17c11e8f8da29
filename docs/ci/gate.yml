# Whether a pull request is covered by evidence. `drillctl init --package URL --sha256 DIGEST` fills in this file.
# `pull_request_target` takes it from the base. The change is only read with git: do not add a step that runs any of it.
# In a public repository on GitHub, an Actions policy must allow that event.
name: gate
on:
  pull_request_target:
    # Do not add a filter such as `branches` or `paths`: Gitea would mark the check as skipped, which counts as a success.
    # `edited` starts the check again when a pull request gets another base.
    types: [opened, reopened, synchronize, edited]
permissions:
  contents: read
env:
  # The branch that production runs.
  BRANCH: main
  # The Debian package of `make dist`. It must be the version that drills, built for the runner's processor.
  PACKAGE: https://example.org/recovery-drills.deb
  SHA256: "0000000000000000000000000000000000000000000000000000000000000000"
  # All repositories of the lab, this one first: the name of its folder, and its path on this server.
  REPOSITORIES: shop=acme/shop pages=acme/pages
defaults:
  run:
    # Named, so that a failure on the left of a pipe fails the step.
    shell: bash
jobs:
  gate:
    runs-on: ubuntu-latest
    container:
      image: ${{ vars.GATE_IMAGE || 'debian:12' }}
    steps:
      # Another branch has its own rules, and the commit would keep their result when the pull request is moved.
      - name: Refuse a pull request into another branch
        run: |
          [ "$BASE" = "$BRANCH" ] || {
            echo "refused: the gate judges only pull requests into $BRANCH; once this one goes there, edit its title or push to it" | tee gate.txt
            exit 1
          }
        env:
          BASE: ${{ github.event.pull_request.base.ref }}
      - name: Install the gate
        run: |
          apt-get update
          apt-get install --yes --no-install-recommends ca-certificates curl
          if [ -n "$CA" ]; then
            { cat /etc/ssl/certs/ca-certificates.crt; printf '%s\n' "$CA"; } >trusted.pem
            export CURL_CA_BUNDLE=$PWD/trusted.pem
            echo "GIT_SSL_CAINFO=$PWD/trusted.pem" >>"$GITHUB_ENV"
          fi
          stop() { echo "no decision: $*" | tee gate.txt; exit 1; }
          download() {
            curl --fail --silent --show-error --location --header 'Accept: application/octet-stream' "$@" \
              --output gate.deb "$PACKAGE" && echo "$SHA256  gate.deb" | sha256sum --check
          }
          # Only the forge gets the token: curl drops it when it is redirected to another server.
          # Gitea's runner knows its server only by the address with which it was registered.
          private="a private package GATE_TOKEN"
          case $PACKAGE in
            "$SERVER"/* | "$API"/*) download --header @- <<<"Authorization: token $TOKEN" || download ;;
            *) private="a private package an address below $SERVER, which alone gets the token" && download ;;
          esac || stop "no package with this SHA256 came from $PACKAGE; a private CA needs GATE_CA, $private"
          built=$(dpkg-deb --field gate.deb Architecture) runner=$(dpkg --print-architecture)
          [ "$built" = "$runner" ] ||
            stop "the package is for $built and this runner is $runner; change runs-on, or run make dist on $runner"
          apt-get install --yes --no-install-recommends ./gate.deb
        env:
          # The certificate of your server's private CA, as PEM.
          CA: ${{ vars.GATE_CA }}
          SERVER: ${{ github.server_url }}
          API: ${{ github.api_url }}
          TOKEN: ${{ secrets.GATE_TOKEN || github.token }}
      - name: Clone the lab's repositories, and merge the base into the change
        run: |
          export GIT_CONFIG_COUNT=1 GIT_CONFIG_KEY_0="http.$SERVER/.extraHeader"
          GIT_CONFIG_VALUE_0="Authorization: Basic $(printf 'x-access-token:%s' "$TOKEN" | base64 --wrap=0)"
          export GIT_CONFIG_VALUE_0
          for one in $REPOSITORIES; do git clone --quiet "$SERVER/${one#*=}.git" "lab/${one%%=*}"; done
          cd "lab/${REPOSITORIES%%=*}"
          git fetch --quiet origin "refs/pull/$NUMBER/head"
          git checkout --quiet --detach "$COMMIT"
          git -c user.name=gate -c user.email=gate@localhost merge --no-edit "refs/remotes/origin/$BASE" 2>&1 |
            tee ../../merge.txt || { cp ../../merge.txt ../../gate.txt; exit 1; }
        env:
          SERVER: ${{ github.server_url }}
          # The job's own token reads no other private repository. For those, add a secret that may read them all.
          TOKEN: ${{ secrets.GATE_TOKEN || github.token }}
          NUMBER: ${{ github.event.pull_request.number }}
          COMMIT: ${{ github.event.pull_request.head.sha }}
          BASE: ${{ github.event.pull_request.base.ref }}
      - name: Decide
        run: |
          drill-gate --repository "lab/${REPOSITORIES%%=*}" --base "refs/remotes/origin/$BASE" \
            --require-signature 2>&1 | tee gate.txt
        env:
          BASE: ${{ github.event.pull_request.base.ref }}
      # Gitea shows summaries since 1.27; before that, read the log of the step above.
      - name: Put the decision into the summary
        if: always()
        run: |
          [ -s gate.txt ] || echo "no decision: an earlier step failed, see the log" >gate.txt
          # Indented as code, so that no file name of the change becomes Markdown.
          { printf '## Promotion gate\n\n'; sed 's/^/    /' gate.txt; } >>"$GITHUB_STEP_SUMMARY"
