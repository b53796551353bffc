# A self-contained job template; docs/ci.md has the details. In .gitlab-ci.yml:
#
#   include: {local: gitops/ci/gitlab.yml}
#   rollout-pin:
#     extends: .rollout-pin
#     variables:
#       ROLLOUT_PIN_REPOSITORY: https://github.com/OWNER/kubectl-rollout-pin
#       ROLLOUT_PIN_ARGS: --require-approval --fetch
.rollout-pin:
  # Any image with bash, git and curl will do. Go and make are used only if the version is a commit or branch.
  image: golang:1.27
  variables:
    # The short names of the options. Empty values hide those of the pipeline's own variables.
    VERSION: ""
    SHA256: ""
    RELEASE_URL: ""
    MANIFESTS: ""
    BASE: ""
    ARGS: ""
    CHANGED_ONLY: ""
    GIT_DEPTH: "0"
    ROLLOUT_PIN_CACHE: $CI_PROJECT_DIR/.rollout-pin-cache
  rules:
  - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  # Every unprotected branch can write this cache, so it holds charts, but never the plugin.
  cache:
    key: rollout-pin-charts
    paths: [.rollout-pin-cache]
    when: always
  # The pipeline's default commands are written for another image. Put registry logins into your job's before_script.
  before_script: []
  after_script: []
  script:
  - |
    # Variables of the project or group win over the job's, and may use a short name for
    # something else. So a job that sets ROLLOUT_PIN_ARGS reads only the long names.
    for name in VERSION SHA256 RELEASE_URL MANIFESTS BASE ARGS CHANGED_ONLY; do
      long=ROLLOUT_PIN_$name
      if [[ -n ${!long+set} || -n ${ROLLOUT_PIN_ARGS+set} ]]; then
        if [ -n "${!name}" ]; then echo "Ignoring the variable $name. This job reads $long."; fi
        printf -v "$name" %s "${!long}"
      fi
    done
    : "${VERSION:=latest}" "${MANIFESTS:=.}" "${CHANGED_ONLY:=true}"
    # In a fork, origin lacks the target branch or has an old copy. The first commit is set for
    # merged results and merge trains, the second for every merge request with a diff. A branch
    # pipeline knows no target.
    : "${BASE:=${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-${CI_MERGE_REQUEST_DIFF_BASE_SHA:-origin/${CI_MERGE_REQUEST_TARGET_BRANCH_NAME:-$CI_DEFAULT_BRANCH}}}}"
  - |
    # GitLab caches only inside the checkout, where a commit could plant a chart.
    if [ -n "$(git ls-files .rollout-pin-cache)" ]; then echo "error: remove .rollout-pin-cache from git" >&2; exit 2; fi
    if [ -z "$ROLLOUT_PIN_REPOSITORY$RELEASE_URL" ]; then echo "error: the plugin's repository is unknown: set ROLLOUT_PIN_REPOSITORY" >&2; exit 2; fi
    bin=$(mktemp -d)
    export PATH=$bin:$PATH
    if [[ -n $RELEASE_URL$SHA256 || $VERSION =~ ^(latest|v[0-9]+\.[0-9]+\.[0-9]+(-[A-Za-z0-9_.-]+)?)$ ]]; then
      url=$ROLLOUT_PIN_REPOSITORY/releases/download/$VERSION
      url=${RELEASE_URL:-${url/download\/latest/latest/download}}
      archive=rollout-pin_linux_$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/').tar.gz
      curl -fsSL --retry 3 -o "$bin/$archive" "${url%/}/$archive" || exit 2
      sum=${SHA256:-$(curl -fsSL --retry 3 "${url%/}/checksums.txt" | awk -v name="$archive" '$2 == name { print $1 }')}
      echo "$sum  $bin/$archive" | sha256sum -c || exit 2
      tar -xzf "$bin/$archive" -C "$bin" kubectl-rollout_pin
    else
      git init -q "$bin/source"
      git -C "$bin/source" remote add origin "$ROLLOUT_PIN_REPOSITORY"
      git -C "$bin/source" fetch -q --depth 1 origin "$VERSION" || exit 2
      git -C "$bin/source" checkout -q FETCH_HEAD
      make -s -C "$bin/source" build || exit 2
      mv "$bin/source/bin/kubectl-rollout_pin" "$bin"
    fi
  - |
    [[ $BASE == *...* ]] || BASE+=...HEAD
    # VERSION may name a release that lacks this flag.
    if [[ $CHANGED_ONLY == true && $(kubectl-rollout_pin check --help) == *--changed-only* ]]; then ARGS="--changed-only $ARGS"; fi
    set -f # globs in ARGS are meant for the plugin
    # The reviewer approves what the log shows, so --limit 0 lists every cause and pool.
    flags=(-f "$MANIFESTS" --base-ref "$BASE" --no-rollout --ignore .rollout-pin-cache --color always --limit 0
      --report junit=rollout-pin.xml --report markdown=rollout-pin.md --report "json=$bin/report.json" $ARGS)
    status=0
    kubectl-rollout_pin check "${flags[@]}" || status=$?
    # After a block, print the approval's files, for a reviewer to paste. VERSION may name a release that lacks the script.
    if [ "$status" = 1 ] && kubectl-rollout_pin approve --print-offer-script >"$bin/offer.sh" 2>/dev/null; then
      reason=${CI_MERGE_REQUEST_IID:+Merge request $CI_MERGE_REQUEST_IID}
      BRANCH_COMMIT=${CI_MERGE_REQUEST_SOURCE_BRANCH_SHA:-HEAD} \
        bash "$bin/offer.sh" log "${reason:-Pipeline $CI_PIPELINE_ID}" "$bin/report.json" rollout-pin.md "${flags[@]}" ||
        echo "No approval in the browser: the step failed."
    fi
    [ "$status" = 0 ] || exit "$status"
  artifacts:
    when: always
    paths: [rollout-pin.md]
    reports: {junit: rollout-pin.xml}
