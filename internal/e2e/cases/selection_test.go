package cases

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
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
		"fleet/pool.yaml": wrappedPool, "fleet/template.yaml": wrappedTemplate, "dump.txt": "unused",
		"calm/kustomization.yaml": "resources: [all.yaml]", "calm/all.yaml": otherPool,
		"apps/kustomization.yaml": "resources: [all.yaml]", "apps/all.yaml": addOn,
	}
	upgraded := regexp.MustCompile(`(v1\.\d+)\.\d+`).ReplaceAllString(wrappedPool, "$1.19")
	dir := commitAndEdit(t, before, before.with("fleet/pool.yaml", upgraded))

	for flags, want := range map[string]struct {
		code int
		says string
	}{
		"--no-rollout -n fleet":          {1, "not allowed"},
		"--no-rollout -n calm":           {0, "1 change excluded"},
		"--no-rollout -n apps":           {0, "1 change excluded"},
		"--no-rollout -l team=calm":      {0, "1 change excluded"},
		"--no-rollout -n felet":          {2, "the input has apps, calm.* fleet"},
		"--no-rollout -l team=clam":      {2, "team=calm"},
		"-n felet":                       {0, "^Verdict: rollouts were not evaluated"},
		"-n felet --require-complete":    {3, "matches no object"},
		"--workload quiet=dump.txt":      {0, "^Verdict: rolls .*; drains were not evaluated"},
		"--workload calm/quiet=dump.txt": {0, "drains were not evaluated"},
		"--workload quite=dump.txt":      {2, "calm/quiet"},
		"--checks render":                {0, `^Verdict: rolls [^;\n]*\n`},
		"--checks render,lint":           {0, "^Verdict: rolls [^;]*; pool modules were not evaluated"},
	} {
		for _, mode := range []string{"--changed-only", "--changed-only=false"} {
			got, err := pool.run(request{Dir: dir, Args: strings.Fields("check --base-ref HEAD " + mode + " " + flags)})
			require.NoError(t, err)
			assert.Equal(t, want.code, got.Code, "%s %s", flags, mode)
			assert.Regexp(t, want.says, string(got.Stdout)+string(got.Stderr), "%s %s", flags, mode)
		}
	}
}
