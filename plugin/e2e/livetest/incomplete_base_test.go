package livetest

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/envtest"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
)

const (
	// millControlPlane takes a Kubernetes version.
	millControlPlane = `apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: mill, namespace: default}
spec:
  replicas: 3
  version: %s
  machineTemplate:
    spec:
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: MillMachineTemplate, name: mill}
`
	// millTemplate takes an API version.
	millTemplate = `---
apiVersion: infrastructure.cluster.x-k8s.io/%s
kind: MillMachineTemplate
metadata: {name: mill, namespace: default}
spec: {template: {spec: {size: large}}}
`
	millTemplateCRD = `---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: millmachinetemplates.infrastructure.cluster.x-k8s.io}
spec:
  group: infrastructure.cluster.x-k8s.io
  scope: Namespaced
  names: {kind: MillMachineTemplate, plural: millmachinetemplates}
  versions:
  - {name: v1beta1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
`
	millTemplateCRDWithV1Beta2 = millTemplateCRD +
		"  - {name: v1beta2, served: true, storage: false, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}\n"

	millNodePool = `apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: mill, namespace: default}
spec:
  clusterName: mill
  replicas: 2
  management: {upgradeType: Replace}
  release: {image: "registry.example.com/ocp-release:4.20.3-multi"}
  platform: {type: None}
`
	clustersOnlyRole = `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
rules: [{apiGroups: [cluster.x-k8s.io], resources: [clusters], verbs: [list]}]
`
)

// gateReport has the fields of the JSON report that say what the base lacked.
type gateReport struct {
	Findings     []model.Finding      `json:"findings"`
	NotEvaluated []model.NotEvaluated `json:"notEvaluated"`
	Notes        []string             `json:"notes"`
}

func decodeGateReport(t *testing.T, got ran) (report gateReport) {
	t.Helper()
	require.NoError(t, json.Unmarshal([]byte(got.out), &report), got.errOut)
	return report
}

func (r gateReport) notesWithID(id string) []model.NotEvaluated {
	return lists.Filter(r.NotEvaluated, func(n model.NotEvaluated) bool { return n.ID == id })
}

func tempManifest(t *testing.T, text string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "manifest.yaml")
	require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
	return file
}

func runLiveGate(t *testing.T, kubeconfig, manifests string, flags ...string) ran {
	t.Helper()
	return run(t, append([]string{"check", "-f", tempManifest(t, manifests), "--no-rollout", "--kubeconfig", kubeconfig}, flags...)...)
}

// verdictParagraph returns the first paragraph of a text report as one line.
func verdictParagraph(got ran) string {
	paragraph, _, _ := strings.Cut(got.out, "\n\n")
	return strings.Join(strings.Fields(paragraph), " ")
}

func TestClusterWithoutTheAPI(t *testing.T) {
	env := &envtest.Environment{BinaryAssetsDirectory: realtest.Kube(t), ControlPlaneStartTimeout: 5 * time.Minute, ControlPlaneStopTimeout: 5 * time.Minute}
	_, err := env.Start()
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, env.Stop()) })
	admin := kubeconfig(t, &plane{env: env}, "admin", "system:masters")
	clusterAPI := fmt.Sprintf(millControlPlane+millTemplate, "v1.33.1", "v1beta1")

	for project, manifests := range map[string]string{"Cluster API": clusterAPI, "HyperShift": millNodePool} {
		t.Run(project, func(t *testing.T) {
			refused := runLiveGate(t, admin, manifests)
			assert.Equal(t, 2, refused.code, refused.out+refused.errOut)
			assert.Regexp(t, "^error: the cluster does not serve "+project+".*--context.*--base none\n$", refused.errOut)
			firstSync := runLiveGate(t, admin, manifests, "--base", "none")
			assert.Zero(t, firstSync.code, firstSync.out+firstSync.errOut)

			const withoutGate = "--no-rollout=false"
			got := runLiveGate(t, admin, manifests, withoutGate, "-o", "json")
			require.Zero(t, got.code, got.out+got.errOut)
			report := decodeGateReport(t, got)
			notes := report.notesWithID("api-not-installed")
			require.Len(t, notes, 1)
			reason := notes[0].Because

			assert.Contains(t, reason, project)
			assert.Contains(t, strings.Join(report.Notes, " "), reason)
			assert.Contains(t, verdictParagraph(runLiveGate(t, admin, manifests, withoutGate)), reason)
			// The format configmap holds the JSON report in compressed form.
			for _, format := range []string{"wide", "yaml", "sarif", "junit", "github", "markdown", "policyreport", "openreports", "mermaid", "html"} {
				out := runLiveGate(t, admin, manifests, withoutGate, "-o", format).out
				assert.Contains(t, strings.Join(strings.Fields(out), " "), reason, format)
			}
		})
	}

	t.Run("a report on a first sync is complete", func(t *testing.T) {
		got := runLiveGate(t, admin, clusterAPI, "--no-rollout=false", "--require-complete")
		assert.Zero(t, got.code, got.out+got.errOut)
	})
}

func TestIncompleteLiveBase(t *testing.T) {
	p := startOwn(t)
	admin := kubeconfig(t, p, "admin", "system:masters")
	running := fmt.Sprintf(millControlPlane, "v1.33.1")
	upgraded := fmt.Sprintf(millControlPlane, "v1.33.2")
	require.NoError(t, p.apply(running+millTemplateCRD))
	require.EventuallyWithT(t, func(c *assert.CollectT) {
		assert.NoError(c, p.apply(fmt.Sprintf(millTemplate, "v1beta1")))
	}, patience, 20*time.Millisecond)
	inNewVersion := running + fmt.Sprintf(millTemplate, "v1beta2")

	t.Run("the API version is not served", func(t *testing.T) {
		got := runLiveGate(t, admin, inNewVersion, "-o", "json")
		require.Equal(t, 1, got.code, got.out+got.errOut)
		assert.Contains(t, lists.Map(decodeGateReport(t, got).Findings, func(f model.Finding) string { return f.Rule }), "admission/refused")
	})

	t.Run("the input adds the API version", func(t *testing.T) {
		got := runLiveGate(t, admin, inNewVersion+millTemplateCRDWithV1Beta2)
		assert.Zero(t, got.code, got.out+got.errOut)
	})

	t.Run("the role may not read the control plane", func(t *testing.T) {
		account := userNamed(t, p, "clusters-only", tempManifest(t, clustersOnlyRole))
		got := runLiveGate(t, account, upgraded)
		assert.Equal(t, 1, got.code, got.errOut)
		_, next, _ := strings.Cut(got.out, "\nNext\n")
		assert.Contains(t, next, "kubeadmcontrolplanes.controlplane.cluster.x-k8s.io")
		assert.Contains(t, next, "machinedeployments.cluster.x-k8s.io")
		assert.Equal(t, 1, strings.Count(next, "gitops/rbac"))

		asJSON := runLiveGate(t, account, upgraded, "-o", "json")
		assert.Len(t, decodeGateReport(t, asJSON).notesWithID("control-plane-version"), 1)
		assert.NotContains(t, got.out+asJSON.out, "--base none")
	})

	t.Run("the user may read nothing", func(t *testing.T) {
		got := runLiveGate(t, kubeconfig(t, p, "nobody"), upgraded)
		assert.Equal(t, 2, got.code)
		assert.NotContains(t, got.errOut, "--base none")
	})

	t.Run("the dry run meets a kind that is not served", func(t *testing.T) {
		manifests := running + `---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: ForgeMachineTemplate
metadata: {name: forge, namespace: default}
spec: {template: {spec: {size: large}}}
`
		got := runLiveGate(t, admin, manifests, "--server-dry-run")
		assert.Zero(t, got.code, got.out+got.errOut)
		assert.Contains(t, verdictParagraph(got), string(coverage.DryRuns))
		assert.NotContains(t, verdictParagraph(runLiveGate(t, admin, running, "--server-dry-run")), string(coverage.DryRuns))

		got = runLiveGate(t, admin, manifests, "--server-dry-run", "--require-complete", "-o", "json")
		assert.Equal(t, 3, got.code)
		assert.Len(t, decodeGateReport(t, got).notesWithID("server-dry-run"), 1)
	})
}
