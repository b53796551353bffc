#!/usr/bin/env bash
# Prints the URL from which others can clone this repository: its origin, over HTTPS
# instead of SSH and without credentials. It prints nothing if the origin is unknown or local.
set -euo pipefail
url=$(git remote get-url origin 2>/dev/null) || exit 0
url=${url%%[?#]*}
url=${url%/}
url=${url%.git}
host='([A-Za-z0-9][A-Za-z0-9.-]+)' path='([A-Za-z0-9_.~][A-Za-z0-9_.~+/-]*)'
if [[ $url =~ ^(https?|git)://([^/]*@)?$host(:[0-9]+)?/$path$ ]]; then
  echo "${BASH_REMATCH[1]}://${BASH_REMATCH[3]}${BASH_REMATCH[4]}/${BASH_REMATCH[5]}"
elif [[ $url =~ ^ssh://([^/]*@)?$host(:[0-9]+)?/$path$ ]]; then
  echo "https://${BASH_REMATCH[2]}/${BASH_REMATCH[4]}"
elif [[ $url =~ ^([^/]*@)?$host:$path$ && ${BASH_REMATCH[2]} == *.* ]]; then
  # A host without a dot is an alias in somebody's SSH configuration.
  echo "https://${BASH_REMATCH[2]}/${BASH_REMATCH[3]}"
fi
