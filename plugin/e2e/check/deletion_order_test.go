package check

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

const (
	meadowInfrastructureRef = "  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSCluster, name: meadow}\n"
	meadowInfrastructure    = `apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSCluster
metadata: {name: meadow, namespace: farm}
spec: {region: eu-west-1}
`
	fluxForClusters = `apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: fleet, namespace: farm}
spec: {url: "https://git.example.com/fleet", ref: {branch: main}}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: clusters, namespace: farm}
spec: {path: ./clusters, prune: true, sourceRef: {kind: GitRepository, name: fleet}}
`
	adviceOnOrder = "docs/guides/blocked.md#delete-a-cluster"
)

var (
	meadowBesideAnAddOn = edits{
		"flux/sync.yaml":              fluxForClusters,
		"addons/probe.yaml":           probeRelease("https://charts.example.com", "probe", "1.0.0"),
		"clusters/kustomization.yaml": "resources: [cluster.yaml, rest.yaml]\n",
		"clusters/cluster.yaml":       meadowCluster + meadowInfrastructureRef,
		"clusters/rest.yaml":          meadowInfrastructure + "---\n" + meadowControlPlane + "---\n" + meadowPool,
	}
	removeOnlyCluster = edits{"clusters/cluster.yaml": "", "clusters/kustomization.yaml": "resources: [rest.yaml]\n"}
	removeAllOfMeadow = edits{"clusters/cluster.yaml": "", "clusters/rest.yaml": "", "clusters/kustomization.yaml": "resources: []\n"}
)

func TestTheGuidesOrderOfDeletingAClusterPassesTheGate(t *testing.T) {
	enterHistory(t, meadowBesideAnAddOn)

	for _, step := range []struct {
		change     edits
		wantEffect string
	}{
		{removeOnlyCluster, "deletes 8 machines in 1 control plane and 1 pool, and the whole Cluster farm/meadow"},
		{removeAllOfMeadow, "deletes 8 machines in 1 control plane and 1 pool;"},
	} {
		step.change.write(t)
		report := gateSince(t, "HEAD", 1)
		assert.Contains(t, report, "Verdict: needs an approval: "+step.wantEffect)
		assert.Contains(t, report, "kubectl rollout-pin approve --base-ref HEAD --reason 'WHY'", "it names no add-on")
		assert.NotContains(t, report, adviceOnOrder)

		runPrintedApprove(t, gateSince(t, "HEAD", 1, "-o", "json"))
		assert.Contains(t, gateSince(t, "HEAD", 0), "Verdict: approved")
		commitEdits(t, nil)
	}
}

func TestTheReviewerOfADeletionAtOnceSeesTheSafeOrder(t *testing.T) {
	enterHistory(t, meadowBesideAnAddOn)
	removeAllOfMeadow.write(t)
	approveWorkTree(t)

	for _, format := range []string{"wide", "markdown", "html"} {
		assert.Contains(t, gateSince(t, "HEAD", 0, "-o", format), adviceOnOrder, format)
	}
}
