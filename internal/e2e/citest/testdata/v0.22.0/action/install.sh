#!/usr/bin/env bash
# Installs the plugin into a directory: install.sh DIR
#
#   ROLLOUT_PIN_REPOSITORY   URL of the plugin's git repository
#   ROLLOUT_PIN_VERSION      a release tag or "latest"; a commit or branch is built, with git, make and Go
#   ROLLOUT_PIN_SHA256       checksum of the archive (default: from the release's checksums.txt)
#   ROLLOUT_PIN_RELEASE_URL  folder with the archives and checksums.txt (default: the repository's release)
#   ROLLOUT_PIN_BUILDS       folder that keeps the binary of a commit between runs
#
# SHA256 and RELEASE_URL stand in for their long names. VERSION often means something else,
# so it does that only together with ROLLOUT_PIN_REPOSITORY.
set -euo pipefail
# The copy of this script in a release names that release here.
default_repository=
default_version=latest

repository=${ROLLOUT_PIN_REPOSITORY:-$default_repository}
url=${ROLLOUT_PIN_RELEASE_URL-${RELEASE_URL:-}}
want=${ROLLOUT_PIN_SHA256-${SHA256:-}}
version=${ROLLOUT_PIN_VERSION:-$default_version}
if [[ -n ${VERSION:-} && -z ${ROLLOUT_PIN_VERSION+set} ]]; then
  if [ -n "${ROLLOUT_PIN_REPOSITORY:-}" ]; then
    version=$VERSION
  else
    echo "Ignoring the variable VERSION. To choose a version, set ROLLOUT_PIN_VERSION." >&2
  fi
fi
fail() {
  echo "error: $1" >&2
  exit 2
}
[ -n "$repository$url" ] || fail "the plugin's repository is unknown: set the action's input repository, or ROLLOUT_PIN_REPOSITORY"
[ -n "${1:-}" ] || fail "name the folder to install into: install.sh DIR"
mkdir -p "$1"
dir=$(cd "$1" && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# The binary says what it is: "latest", a branch or a mirror does not.
report() {
  local installed
  installed=$("$dir/kubectl-rollout_pin" version) || fail "the binary in $dir does not run on this machine"
  echo "Installed in $dir: $installed"
}

build() {
  local kept=
  # A branch moves, so only a commit is kept.
  if [[ -n ${ROLLOUT_PIN_BUILDS:-} && $version =~ ^[0-9a-f]{40}$ ]]; then kept=$ROLLOUT_PIN_BUILDS/$version; fi
  if [ -f "$kept" ]; then
    install "$kept" "$dir/kubectl-rollout_pin"
    return
  fi
  git init -q "$work"
  git -C "$work" remote add origin "$repository"
  git -C "$work" fetch -q --depth 1 origin "$version" || fail "cannot fetch $version from the plugin's repository: push it, and give a commit in full"
  git -C "$work" checkout -q FETCH_HEAD
  make -s -C "$work" build || fail "cannot build $version: it needs make and Go"
  install "$work/bin/kubectl-rollout_pin" "$dir"
  if [ -n "$kept" ]; then
    mkdir -p "$ROLLOUT_PIN_BUILDS"
    cp "$work/bin/kubectl-rollout_pin" "$kept.part"
    mv "$kept.part" "$kept"
  fi
}

if [ -z "$url" ]; then
  if [ "$version" = latest ]; then
    url=$repository/releases/latest/download
  elif [[ $version =~ ^v[0-9]+\.[0-9]+\.[0-9]+(-[A-Za-z0-9_.-]+)?$ || -n $want ]]; then
    url=$repository/releases/download/$version
  else
    build
    report
    exit
  fi
fi

arch=$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/')
case $(uname -s) in
Linux) archive=rollout-pin_linux_$arch.tar.gz ;;
Darwin) archive=rollout-pin_darwin_$arch.tar.gz ;;
*) archive=rollout-pin_windows_$arch.zip ;;
esac

cd "$work"
download() {
  curl -fsSL --retry 3 --max-time 300 -o "$1" "${url%/}/$1" || fail "cannot download $1: check the version and the release URL"
}
download "$archive"
if [ -z "$want" ]; then
  download checksums.txt
  want=$(awk -v name="$archive" '$2 == name { print $1 }' checksums.txt)
fi
got=$({ sha256sum "$archive" 2>/dev/null || shasum -a 256 "$archive"; } | cut -c1-64)
[ "$got" = "$want" ] || fail "$archive has checksum $got, expected ${want:-an entry in checksums.txt}: nothing was installed"

case $archive in
*.zip) unzip -q "$archive" kubectl-rollout_pin.exe ;;
*) tar -xzf "$archive" kubectl-rollout_pin ;;
esac
mv kubectl-rollout_pin* "$dir"
report
