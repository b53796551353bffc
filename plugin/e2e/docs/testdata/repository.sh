# Source this to enter a new git repository with a folder of examples/ on its branch main:
#   . repository.sh fleet
cd "$(mktemp -d "$HOME/repository.XXXX")"
cp -R "$HOME/kubectl-rollout-pin/examples/$1/." .
git init -q -b main
git add .
git commit -qm "Add the clusters"
