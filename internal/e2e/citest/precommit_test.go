package citest

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
)

func TestIntegrationPreCommit(t *testing.T) {
	realtest.Program(t, "pre-commit")
	j := newJob(t, release(t))
	j.must(`pre-commit validate-manifest "$ROOT/.pre-commit-hooks.yaml"; RELEASE_URL=` + j.releaseURL + ` "$ROOT/gitops/ci/install.sh" "$HOME/bin"`)
	hook := load[[]map[string]any](t, ".pre-commit-hooks.yaml")[0]
	hook["language"] = "system" // golang would compile the plugin again
	expectWith := func(runFlags, args, want string) {
		t.Helper()
		hook["args"] = strings.Fields(args)
		text, err := json.Marshal(hook)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(filepath.Join(j.dir, ".pre-commit-config.yaml"), fmt.Appendf(nil, "repos: [{repo: local, hooks: [%s]}]", text), 0o600))
		out, err := j.run(`echo .pre-commit-config.yaml >.git/info/exclude; git add -u; PATH=$HOME/bin:$PATH pre-commit run ` + runFlags)
		require.Equal(t, want == "Passed", err == nil, out)
		require.Contains(t, out, want)
	}
	expect := func(args, want string) {
		t.Helper()
		expectWith("", args, want)
	}

	j.must("echo notes >README.md; git add README.md")
	expect("", "Passed")

	j.edit("failureDomain: a", "failureDomain: b")
	expect("--no-rollout=false", "Passed")
	for _, args := range []string{"", "clusters", "--no-rollout", "clusters --no-rollout", "--no-rollout -f clusters", "--no-rollout=false --require-approval"} {
		expect(args, "rollout/not-allowed")
	}

	// Only what is committed counts.
	j.must(`"$HOME/bin/kubectl-rollout_pin" approve -f clusters --base-ref HEAD --reason test`)
	expect("--require-approval", "rollout/not-allowed")
	j.must(`git add rollout-approvals; echo 'kind: [' >clusters/scratch.yaml`)
	expect("--require-approval", "Passed")
	expect("", "Passed")
	j.must("git rm -rqf rollout-approvals; git rm -qf --cached clusters/shop.yaml")
	expect("--no-rollout", "rollout/not-")
	j.must("rm clusters/scratch.yaml; git reset -q --hard")

	// Paths in args are relative to the repository.
	j.must(`echo local.env >.gitignore; git add .gitignore; echo A=b | tee local.env >../outside.env`)
	expect("--set-from local.env --set-from=../outside.env --report junit=a.xml --report=markdown=a.md", "Passed")
	j.must("rm a.xml a.md")

	// A committed change is compared with the start of its range, unless args name another base.
	j.must("git reset -q --hard; git tag start")
	j.edit("failureDomain: a", "failureDomain: b")
	j.must("git commit -qam zone")
	expect("", "Passed")
	expect("--base-ref start...HEAD", "rollout/not-allowed")
	expectWith("--from-ref start --to-ref HEAD", "", "rollout/not-allowed")
	expectWith("--from-ref start --to-ref HEAD", "--base-ref=HEAD", "Passed")
	j.must(`"$HOME/bin/kubectl-rollout_pin" approve -f clusters --base-ref start --reason test; git add rollout-approvals`)
	expectWith("--from-ref start --to-ref HEAD", "", "rollout/not-allowed") // The approval is only staged.
	j.must("git reset -q --hard; git checkout -q start")
	expectWith("--from-ref start --to-ref change", "", "rollout/not-allowed")
	j.must("git checkout -q change")
	out, err := j.run(`git init -q --bare ../remote.git; git push -q ../remote.git start:refs/heads/zone
		pre-commit install --hook-type pre-push
		PATH=$HOME/bin:$PATH git push ../remote.git HEAD:zone`)
	require.Error(t, err, out)
	require.Contains(t, out, "rollout/not-allowed")

	j.must("git rm -qf clusters/shop.yaml")
	expect("--no-rollout", "rollout/not-")
	j.must("git reset -q --hard; git checkout -q --orphan first")
	expect("--no-rollout", "Passed")
}
