# shellcheck shell=bash
# A page sources this file in a new Go module, which can then import the reader's clone without a network.
project=$FIXTURES/../../../..
for part in go.mod checks internal; do
  ln -s "$project/$part" "$HOME/kubectl-rollout-pin/$part"
done
export GOPROXY=off GOSUMDB=off GOWORK=off

# To choose the versions of the dependencies, Go would download go.mod files that building this
# project does not put in the module cache. With our requirements, there is nothing to choose.
sed -n '/^require (/,/^)/p' "$project/go.mod" >>go.mod
cp "$project/go.sum" .
