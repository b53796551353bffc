# Both hooks always run: pre-commit leaves deleted files out of its file list, and any
# file can be the input of a chart or a generator.
- id: rollout-pin-check
  name: rollout-pin check
  description: Fail if the commit replaces or deletes machines without an approval
  # args are flags of check, after an optional path. With --no-rollout=false, rollouts pass.
  entry: |-
    sh -ec '
    case " $*" in
    " "[!-]*) set -- --filename "$@" ;;
    *" -f"*|*" --filename"*|*" -k"*|*" --kustomize"*) ;;
    *) set -- --filename . "$@" ;;
    esac

    # pre-commit hides unstaged edits but not untracked files, so check a copy of the tracked ones.
    copy=$(mktemp -d)
    trap "rm -rf \"$copy\"" EXIT
    mkdir "$copy/tree"
    index=$(git rev-parse --git-path index)
    if [ -f "$index" ]; then cp -p "$index" "$copy/index"; fi
    if [ -n "${PRE_COMMIT_FROM_REF:-}" ]; then
      # Before a push, and with --from-ref, the change is committed, and need not be checked out.
      head=$(git rev-parse --verify "${PRE_COMMIT_TO_REF:-HEAD}^{commit}")
      GIT_INDEX_FILE=$copy/index git read-tree "$head"
      base=$PRE_COMMIT_FROM_REF...HEAD
      if [ "$head" != "$(git rev-parse HEAD)" ]; then base=$(git merge-base "$PRE_COMMIT_FROM_REF" "$head"); fi
    else
      GIT_INDEX_FILE=$copy/index git add --update
      base=HEAD
    fi
    GIT_INDEX_FILE=$copy/index git checkout-index --all --prefix="$copy/tree/"
    ln -s "$(git rev-parse --absolute-git-dir)" "$copy/tree/.git"
    if [ -f .gitmodules ]; then
      copy=$copy git submodule --quiet foreach "cp -R . \"\$copy/tree/\$sm_path\""
    fi

    # Reports, and inputs that are ignored or outside the repository, stay where they are.
    previous=
    for arg; do
      shift
      file=${arg##*=}
      case " $previous ${arg%%=*} " in
      *" --report "*|*" --write-baseline "*) stays=true ;;
      *) stays=false ;;
      esac
      case $file in
      /*|-*|.) stays=false ;;
      ../*) stays=true ;;
      *) if [ -e "$file" ] && git check-ignore --quiet -- "$file"; then stays=true; fi ;;
      esac
      previous=$arg
      if $stays; then arg=${arg%"$file"}$PWD/$file; fi
      set -- "$@" "$arg"
    done

    # The first commit has no base. Of two flags --base-ref, the later one wins.
    if git rev-parse --quiet --verify HEAD >/dev/null; then
      set -- --base-ref "$base" --changed-only "$@"
    else
      case " $*" in *" --base-ref"*) ;; *) set -- --base none "$@" ;; esac
    fi
    cd "$copy/tree"
    kubectl-rollout_pin check --no-rollout "$@"' --
  language: golang
  always_run: true
  pass_filenames: false
- id: rollout-pin-render-version
  name: rollout-pin render-version
  description: Find rendered output that changed without a new render version
  entry: kubectl-rollout_pin render-version check
  language: golang
  always_run: true
  pass_filenames: false
