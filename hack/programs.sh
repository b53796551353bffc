# Sourced by .ci/run, which the GitHub workflow also runs. It lists the programs that the tests
# need, and installs those that are missing.

# Each row has a program, or a file if it begins with a slash, and the Debian packages that provide it.
debian_programs=(
  "chromium chromium fonts-dejavu-core"
  "cloud-init cloud-init" # The tests use it only as a Python library.
  "curl curl"
  "jq jq"
  "mkdocs mkdocs mkdocs-material python3-pymdownx"
  "podman podman runc"
  "pre-commit pre-commit"
  "prometheus prometheus"
  "promtool prometheus"
  "unshare util-linux"
  "/usr/share/bash-completion/bash_completion bash-completion"
)

# Debian lacks these programs. Each row has the name that the tests use, the program's own name, and
# its package in conda-forge.
conda_programs=(
  "tofu tofu opentofu"
  # Argo CD 3.4 and Flux 2.7 have Helm 3.19. Later releases treat null values in another way.
  "helm3 helm kubernetes-helm=3.19"
)

programs_dir=${XDG_CACHE_HOME:-$HOME/.cache}/rollout-pin/programs
PATH+=:$programs_dir/bin

is_installed() {
  case $1 in
  /*) [ -e "$1" ] ;;
  *) command -v "$1" >/dev/null ;;
  esac
}

install_debian_programs() {
  local row program packages missing="" as_root=env
  for row in "${debian_programs[@]}"; do
    read -r program packages <<<"$row"
    is_installed "$program" || missing+=" $packages"
  done
  [ -n "$missing" ] || return 0

  if [ -n "${GITHUB_ACTIONS:-}" ]; then
    as_root="sudo env"
  elif [ "$(id -u)" != 0 ] || ! is_installed apt-get; then
    echo "error: install these Debian packages, or their equivalents:$missing" >&2
    return 1
  fi
  $as_root apt-get update -qq &&
    $as_root DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends $missing >/dev/null
}

install_conda_programs() {
  local row name program package conda
  for row in "${conda_programs[@]}"; do
    read -r name program package <<<"$row"
    is_installed "$name" && continue
    if ! conda=$(command -v micromamba || command -v conda); then
      echo "error: install micromamba or conda, or put $package into PATH as $name" >&2
      return 1
    fi
    "$conda" create -q -y -p "$programs_dir/$name" --override-channels -c conda-forge "$package" &&
      mkdir -p "$programs_dir/bin" &&
      ln -sf "../$name/bin/$program" "$programs_dir/bin/$name" || return 1
  done
}

install_programs() {
  local status=0
  install_debian_programs || status=1
  install_conda_programs || status=1
  return $status
}
