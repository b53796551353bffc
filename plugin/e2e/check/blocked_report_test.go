package check

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// blockedReport commits some files, makes a change, and returns the gate's report on one line.
func blockedReport(t *testing.T, before, change edits) string {
	t.Helper()
	enterHistory(t, before)
	change.write(t)
	got := program.Run(t, gateOnHead...)
	require.Equal(t, program.ExitFindings, got.Code, got)
	return onOneLine(got)
}

// passesOnceApproved runs the approve command of a report, and then the gate.
func passesOnceApproved(t *testing.T, report string) {
	t.Helper()
	_, command, _ := strings.Cut(report[strings.LastIndex(report, "kubectl rollout-pin approve "):], "rollout-pin ")
	command, _, _ = strings.Cut(command, " --reason")
	approved := program.RunPiped(t, "", strings.ReplaceAll(command, "'", "")+" --reason reviewed")
	require.Equal(t, program.ExitOK, approved.Code, approved)
	got := program.Run(t, gateOnHead...)
	assert.Equal(t, program.ExitOK, got.Code, got)
}

func TestInitListsAScaleDownAsALossOfMachines(t *testing.T) {
	enterHistory(t, plainFleet, edits{"pools/pool.yaml": textedit.First(poolAt("v1.32.0"), "replicas: 3", "replicas: 0")})

	assert.Contains(t, runInit(t), "Machines are replaced or deleted, so an approval is needed (1 commit)")
}

func TestACopiedValuesFileIsNoSecondEnvironment(t *testing.T) {
	site := func(name, pool, version string) edits {
		application := textedit.First(argoApplication, "name: pools", "name: "+name, "path: pools", "path: chart, helm: {valueFiles: [../sites/"+name+"/values.yaml]}")
		return edits{"apps/" + name + ".yaml": application, "sites/" + name + "/values.yaml": "{pool: " + pool + ", version: " + version + "}\n"}
	}
	chart := edits{
		"chart/Chart.yaml":          "{apiVersion: v2, name: site, version: 1.0.0}\n",
		"chart/templates/pool.yaml": sourcePool("{{ .Values.pool }}", "{{ .Values.version }}"),
	}
	report := blockedReport(t, chart.and(site("east", "east", "v1.33.1")), site("west", "east", "v1.33.2"))
	assert.Contains(t, report, "fix: let only one of Application argocd/east and Application argocd/west apply it, or give their objects different names")
	assert.NotContains(t, report, "seem to belong")

	site("west", "west", "v1.33.2").write(t)
	got := program.Run(t, gateOnHead...)
	assert.Equal(t, program.ExitOK, got.Code, got)
}

func TestAVerdictCountsFurtherChangesInItsList(t *testing.T) {
	files := edits{"nodes.yaml": karpenterPool + "\n---\n" + maxPods, "store.yaml": unitOfOtherRepository("flux-system", "store", "https://git.example.com/store-SIZE")}
	report := blockedReport(t, files.sized("1"), files.sized("2"))

	assert.Contains(t, report, "because KubeletConfig max-pods, 1 other change and Kustomization flux-system/store could not be evaluated")
}

func TestAControlPlaneWithoutItsClusterKeepsItsName(t *testing.T) {
	const controlPlane = `apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: shop-cp, namespace: default}
spec: {replicas: 3, version: v1.32.0, machineTemplate: {spec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: cp}}}}
`
	before := appliedByFlux(controlPlane).and(edits{"pools/kustomization.yaml": listing("pool.yaml", "nodes.yaml", "account.yaml"), "pools/account.yaml": account})
	report := blockedReport(t, before, edits{"pools/kustomization.yaml": listing("account.yaml"), "pools/pool.yaml": "", "pools/nodes.yaml": ""})

	assert.Contains(t, report, "deletes 3 machines: shop-cp")
}

func TestTheMigrationOfARetiredVersionAsksForAReview(t *testing.T) {
	retired := strings.ReplaceAll(poolAt("v1.32.0"), "v1beta2", "v1alpha4")
	report := blockedReport(t, edits{"pool.yaml": retired}, edits{"pool.yaml": poolAt("v1.32.0")})

	assert.Contains(t, report, "Verdict: needs an approval")
	assert.NotContains(t, report, "in --base")
	passesOnceApproved(t, report)
}

func TestTheLookupOfASecretAsksForAReview(t *testing.T) {
	const (
		ofSecret    = `{{ dig "data" "value" "v1.33.1" (lookup "v1" "Secret" "fleet" "site") }}`
		ofConfigMap = `{{ dig "data" "value" "v1.33.1" (lookup "v1" "ConfigMap" "fleet" "site") }}`
	)
	for name, pool := range map[string]string{
		"a field":            textedit.First(sourcePool("web", "v1.33.1"), "dataSecretName: join", "dataSecretName: '"+ofSecret+"'"),
		"the version":        textedit.First(sourcePool("web", "v1.33.1"), `"v1.33.1"`, ofSecret),
		"beside a ConfigMap": textedit.First(sourcePool("web", "v1.33.1"), "dataSecretName: join", "dataSecretName: '"+ofConfigMap+ofSecret+"'"),
	} {
		t.Run(name, func(t *testing.T) {
			files := edits{
				"charts/pool/Chart.yaml":          "{apiVersion: v2, name: pool, version: 1.0.0}\n",
				"charts/pool/templates/pool.yaml": pool,
				"release.yaml":                    sourceRelease("shop", "charts/pool", "values: {owner: team-SIZE}") + fleetSource,
			}
			report := blockedReport(t, files.sized("1"), files.sized("2"))

			assert.Contains(t, report, "`lookup` of")
			assert.NotContains(t, report, "--lookup")
			assert.NotContains(t, report, "or approve the change")
			passesOnceApproved(t, report)
		})
	}
}

func TestTheApprovalOfAnotherManagersObjectNamesNoAddOn(t *testing.T) {
	files := plainFleet.and(edits{"nodes.yaml": karpenterPool, "store.yaml": unitOfOtherRepository("flux-system", "store", "https://git.example.com/store")})
	report := blockedReport(t, files.sized("1"), files.sized("2"))

	assert.Contains(t, report, "approve --base-ref HEAD --changed-only --reason")
	passesOnceApproved(t, report)
}
