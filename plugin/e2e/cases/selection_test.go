package cases

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/worktree"
)

// Only the pool of the namespace fleet changes. The other teams' units are not rendered under --changed-only.
func TestNamesAreLookedUpInTheWholeInput(t *testing.T) {
	const otherPool = `apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: quiet, namespace: calm, labels: {team: calm}}
spec: {paused: false}
`
	const addOn = `apiVersion: v1
kind: Service
metadata: {name: dns, namespace: apps, annotations: {rollout-pin.dev/render-version: "1"}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: without-namespace}
`
	before := fileSet{
		"fleet/pool.yaml": wrappedPool, "fleet/template.yaml": wrappedTemplate, "dump.txt": "{apiVersion: v1, kind: Node, metadata: {name: a}}",
		"calm/kustomization.yaml": "resources: [all.yaml]", "calm/all.yaml": otherPool,
		"apps/kustomization.yaml": "resources: [all.yaml]", "apps/all.yaml": addOn,
	}
	upgraded := regexp.MustCompile(`(v1\.\d+)\.\d+`).ReplaceAllString(wrappedPool, "$1.19")
	dir := commitAndEdit(t, before, before.with("fleet/pool.yaml", upgraded))

	for flags, want := range map[string]struct {
		code int
		says string
	}{
		"--no-rollout -n fleet":          {1, "Verdict: needs an approval"},
		"--no-rollout -n calm":           {0, "1 change excluded"},
		"--no-rollout -n apps":           {0, "1 change excluded"},
		"--no-rollout -l team=calm":      {0, "1 change excluded"},
		"--no-rollout -n felet":          {2, "the input has apps, calm.* fleet"},
		"--no-rollout -l team=clam":      {2, "team=calm"},
		"-n felet":                       {0, "^Verdict: passes: rollouts were not evaluated"},
		"-n felet --require-complete":    {3, "matches no object"},
		"--workload quiet=dump.txt":      {0, "^Verdict: passes without a gate: rolls .*; drains were not evaluated"},
		"--workload calm/quiet=dump.txt": {0, "drains were not evaluated"},
		"--workload quite=dump.txt":      {2, "calm/quiet"},
		"--checks render":                {0, `^Verdict: passes without a gate: rolls [^;\n]*\n`},
		"--checks render,lint":           {0, "^Verdict: passes without a gate: rolls [^;]*; pool modules were not evaluated"},
	} {
		for _, mode := range []string{"--changed-only", "--changed-only=false"} {
			got, err := pool.run(request{Dir: dir, Args: strings.Fields("check --base-ref HEAD " + mode + " " + flags)})
			require.NoError(t, err)
			assert.Equal(t, want.code, got.Code, "%s %s", flags, mode)
			assert.Regexp(t, want.says, string(got.Stdout)+string(got.Stderr), "%s %s", flags, mode)
		}
	}
}

func TestAnInputWithoutPoolsIsNoPlainPass(t *testing.T) {
	before := fileSet{
		"fleet/pool.yaml": wrappedPool, "fleet/template.yaml": wrappedTemplate, "README.md": "old",
		"apps/namespace.yaml":    "apiVersion: v1\nkind: Namespace\nmetadata: {name: apps}\n",
		"dns/kustomization.yaml": "resources: [all.yaml]", "dns/all.yaml": "{apiVersion: v1, kind: ConfigMap, metadata: {name: dns}}",
		"values.yaml": "replicas: 3\n", "other/pool.yaml": strings.Replace(wrappedPool, "name: ", "name: other-", 1),
	}
	dir := commitAndEdit(t, before, before.with("README.md", "new"))

	for flags, want := range map[string]string{
		"-f dns --base-ref HEAD --changed-only":                 "^Verdict: passes: rollouts were not evaluated",
		"-f fleet -f values.yaml --base fleet":                  "^Verdict: passes: nothing rolls in what could be read",
		"-f fleet --base fleet --base other --prune=false":      "^Verdict: passes: nothing rolls in the input, which lacks 1 pool",
		"-f apps --base fleet --prune=false":                    "^Verdict: passes: rollouts were not evaluated",
		"-f apps --base-ref HEAD":                               "^Verdict: passes: rollouts were not evaluated",
		"-f apps --base-ref HEAD --changed-only":                "^Verdict: passes: rollouts were not evaluated",
		"-f fleet/template.yaml --base-ref HEAD --changed-only": "^Verdict: passes: nothing rolls\n",
		"-f fleet --base-ref HEAD --changed-only":               "^Verdict: passes: nothing rolls\n",
	} {
		got, err := pool.run(request{Dir: dir, Args: strings.Fields("check --no-rollout " + flags)})
		require.NoError(t, err)
		assert.Zero(t, got.Code, flags)
		assert.Regexp(t, want, string(got.Stdout), flags)
	}
}

func TestADumpOnStandardInput(t *testing.T) {
	worktree.Track(t, "examples/drain")
	dir, err := filepath.Abs("../../../examples/drain")
	require.NoError(t, err)
	dump, err := os.ReadFile(filepath.Join(dir, "workload.yaml"))
	require.NoError(t, err)

	for _, c := range []struct {
		input string
		stdin []byte
		code  int
		says  string
	}{
		{"new.yaml", dump, 1, "a drain cannot finish"},
		{"new.yaml", nil, 2, "the dump is empty"},
		{"base.yaml", nil, 2, "the dump is empty"},
		{"base.yaml", []byte("{kind: List, items: []}"), 2, "the dump is empty"},
		{"base.yaml", dump, 0, "nothing rolls"},
		{"-", dump, 2, "standard input is not available"},
	} {
		got, err := pool.run(request{Dir: dir, Stdin: c.stdin, Args: strings.Fields("check --base base.yaml --workload shop=- -f " + c.input)})
		require.NoError(t, err)
		assert.Equal(t, c.code, got.Code, c.says)
		assert.Contains(t, string(got.Stdout)+string(got.Stderr), c.says)
	}
}

func TestTheSettingChecksIsSaidToHaveNoEffect(t *testing.T) {
	before := fileSet{"pool.yaml": wrappedPool, "template.yaml": wrappedTemplate, ".rollout-pin.yaml": "checks: [render]\n"}
	dir := commitAndEdit(t, before, before.with("README.md", "new"))

	for flags, warnings := range map[string]int{"": 1, "--checks render": 0} {
		got, err := pool.run(request{Dir: dir, Args: strings.Fields("check --base-ref HEAD " + flags)})
		require.NoError(t, err)
		assert.Zero(t, got.Code, string(got.Stderr))
		assert.Equal(t, warnings, strings.Count(string(got.Stderr), "has no effect here: pass --checks render\n"), flags)
	}
}

// What would fail a gate as unknown is in the first line without one too.
func TestAPoolWithoutANameIsNoPlainPass(t *testing.T) {
	files := fileSet{"fleet/pool.yaml": wrappedPool, "fleet/template.yaml": wrappedTemplate}
	dir := commitAndEdit(t, files, files.with("more.yaml", `{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, metadata: {name: "${POOL}"}}`))

	got, err := pool.run(request{Dir: dir, Args: strings.Fields("check -f fleet -f more.yaml --base fleet")})
	require.NoError(t, err)
	assert.Zero(t, got.Code, string(got.Stderr))
	assert.Regexp(t, `^Verdict: passes without a gate: machines may roll.*POOL`, string(got.Stdout))
}
