#!/usr/bin/env bash
# Builds this machine's archive from the clone, and installs it with the user's Krew.
set -euo pipefail
cd "$(dirname "$0")/.."
binary=${1:?usage: krew-install.sh BINARY}

if ! command -v kubectl-krew >/dev/null; then
  cat >&2 <<'END'
error: Krew is not in PATH. Install it as https://krew.sigs.k8s.io/docs/user-guide/setup/install/ shows,
and run this again. To do without Krew, run: make install
END
  exit 2
fi

make --no-print-directory build

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

program=$(basename "$binary")
cp "$binary" "$work/$program"
cp LICENSE "$work"
tar -czf "$work/rollout-pin.tar.gz" -C "$work" "$program" LICENSE

if command -v sha256sum >/dev/null; then
  checksum=$(sha256sum <"$work/rollout-pin.tar.gz")
else
  checksum=$(shasum -a 256 <"$work/rollout-pin.tar.gz")
fi
version=$("$binary" version -o 'jsonpath={.version}')
homepage=$(hack/origin.sh)

# The manifest of a release, with this archive as its only platform.
{
  sed -e '/^  platforms:/q' -e "s|{{ .TagName }}|$version|" -e "s|\$REPOSITORY|${homepage:-https://$(go list -m)}|" krew/rollout-pin.yaml.tmpl
  cat <<END
  - selector:
      matchLabels: {os: $(go env GOOS), arch: $(go env GOARCH)}
    uri: rollout-pin.tar.gz
    sha256: "${checksum%% *}"
    bin: $program
END
} >"$work/rollout-pin.yaml"

# Krew skips a plugin that it has, and upgrades only those from an index.
root=${KREW_ROOT:-$HOME/.krew}
if [ -e "$root/receipts/rollout-pin.yaml" ]; then
  kubectl-krew uninstall rollout-pin
fi
kubectl-krew install --manifest "$work/rollout-pin.yaml" --archive "$work/rollout-pin.tar.gz"

found=$(command -v "$program" || true)
if [ -n "$found" ] && ! [ "$found" -ef "$root/bin/$program" ]; then
  echo "warning: kubectl runs $found, which comes first in PATH: remove it to use Krew's." >&2
fi
