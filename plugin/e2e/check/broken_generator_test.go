package check

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

const sitesSet = `apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: sites, namespace: argocd}
spec:
  goTemplate: true
  goTemplateOptions: [missingkey=error]
  generators:
  - git: {repoURL: "https://example.com/fleet.git", revision: HEAD, files: [{path: "sites/*.yaml"}]}
  template:
    metadata: {name: "{{ .name }}"}
    spec:
      project: default
      destination: {server: "https://kubernetes.default.svc", namespace: fleet}
      source:
        repoURL: https://example.com/fleet.git
        path: chart
        helm: {parameters: [{name: version, value: "{{ .version }}"}]}
      syncPolicy: {automated: {prune: true}}
`

var sitesFleet = edits{
	"argocd/sites.yaml": sitesSet,
	"sites/east.yaml":   "name: east\nversion: v1.32.0\n",
	"sites/west.yaml":   "name: west\nversion: v1.32.0\n",
	"chart/Chart.yaml":  "apiVersion: v2\nname: site\nversion: 1.0.0\n",
	"chart/templates/pool.yaml": `apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata: {name: "{{ .Release.Name }}", namespace: fleet}
spec:
  clusterName: {{ .Release.Name }}
  replicas: 3
  selector: {}
  template:
    spec:
      clusterName: {{ .Release.Name }}
      version: {{ .Values.version }}
      bootstrap: {dataSecretName: join}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DockerMachineTemplate, name: web}
`,
}

// gateSites requires an exit code of the gate, and returns all its output.
func gateSites(t *testing.T, wantCode int, flags ...string) string {
	t.Helper()
	got := program.Run(t, append([]string{"check", "--base-ref", "HEAD", "--changed-only", "--require-approval"}, flags...)...)
	require.Equal(t, wantCode, got.Code, got.Stdout+got.Stderr)
	return got.Stdout + got.Stderr
}

func approveSites(t *testing.T, flags ...string) {
	t.Helper()
	got := program.Run(t, append([]string{"approve", "--base-ref", "HEAD", "--reason", "reviewed"}, flags...)...)
	require.Equal(t, 0, got.Code, got.Stderr)
}

func TestBrokenGeneratorFile(t *testing.T) {
	for _, c := range []struct{ name, west, wantError string }{
		{"indentation", "name: west\n version: v1.32.0\n", "sites/west.yaml:2"},
		{"alias", "name: west\nversion: v1.32.0\npassword: *Tr0ub4dor\n", "sites/west.yaml:3"},
		{"no object", "west\n", "expected an object"},
		{"missing key", "name: west\n", `no entry for key "version"`},
		{"repeated name", "name: east\nversion: v1.32.0\n", "sites/east.yaml"},
	} {
		t.Run(c.name, func(t *testing.T) {
			enterHistory(t, sitesFleet)
			edits{"sites/west.yaml": c.west}.write(t)
			out := gateSites(t, 2)
			assert.Contains(t, out, "sites/west.yaml")
			assert.Contains(t, out, c.wantError)
			assert.NotContains(t, out, "Tr0ub4dor")

			commitEdits(t, nil) // The typo is merged anyway.
			edits{"apps/account.yaml": account}.write(t)
			gateSites(t, 0)

			sitesFleet.write(t)
			gateSites(t, 0)
			edits{"sites/east.yaml": "name: east\nversion: v1.32.5\n"}.write(t)
			assert.Contains(t, gateSites(t, 1), poolRolls, "a repair hides no other edit")

			edits{"sites/west.yaml": c.west}.write(t)
			assert.NotContains(t, gateSites(t, 1), "more input")
			approveSites(t)
			gateSites(t, 0)
		})
	}
}

// Argo CD keeps updating the Applications whose names are unique, so going back to the last build rolls them.
func TestRepairOfRepeatedNameAlsoReverts(t *testing.T) {
	enterHistory(t, sitesFleet,
		edits{"sites/copy.yaml": sitesFleet["sites/west.yaml"]},
		edits{"sites/east.yaml": "name: east\nversion: v1.32.5\n"})
	sitesFleet.and(edits{"sites/copy.yaml": ""}).write(t)
	gateSites(t, 1)
	approveSites(t)
	gateSites(t, 0)
}

func TestGeneratorFileThatArgoCDMayRead(t *testing.T) {
	for name, change := range map[string]edits{
		"in Git LFS":                       {"sites/west.yaml": "version https://git-lfs.github.com/spec/v1\noid sha256:00\nsize 9\n"},
		"left out with the newer globbing": {"sites/notes/todo.yaml": "text\n"},
	} {
		t.Run(name, func(t *testing.T) {
			enterHistory(t, sitesFleet)
			change.write(t)
			gateSites(t, 1)
		})
	}
}

func TestSourceDeclaresThisRepository(t *testing.T) {
	set := strings.Replace(sitesSet, `"https://example.com/fleet.git"`, `"https://example.com/inventory.git"`, 1)
	enterHistory(t, sitesFleet.and(edits{"argocd/sites.yaml": set, "sites/east.yaml": "", "sites/west.yaml": ""}))
	edits{"argocd/sites.yaml": strings.Replace(set, "sites/*", "regions/*", 1)}.write(t)
	assert.Contains(t, gateSites(t, 1, "--source", "https://example.com/fleet.git=."), "example.com/inventory is not in this repository")
}
