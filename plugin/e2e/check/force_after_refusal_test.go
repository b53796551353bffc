package check

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
)

// syncOfClasses applies the Clusters and the class of examples/classes with a Kustomization each.
const syncOfClasses = `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: clusters, namespace: flux-system}
spec: {path: ./clusters, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: classes, namespace: flux-system}
spec: {path: ./classes, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}
`

func TestForceAfterAnAcceptedRefusal(t *testing.T) {
	type step func(*testing.T)
	merge := func(r replacement) step { return func(t *testing.T) { applyReplacements(t, r) } }
	accept := func(r replacement, rule string) step {
		return func(t *testing.T) {
			applyReplacements(t, r)
			approveWorkTree(t, rule)
		}
	}
	metadata := func(file, line string) replacement {
		return replacement{file, "metadata:\n", "metadata:\n  " + line + "\n"}
	}
	upgrade := func(options string) replacement {
		return replacement{"clusters/shop.yaml", "  values:", "  upgrade: " + options + "\n  values:"}
	}
	useAWS := func(t *testing.T) {
		for _, file := range []string{"classes/general.yaml", "classes/templates.yaml"} {
			edits{file: strings.ReplaceAll(fixture.Read(t, file), "DockerMachine", "AWSMachine")}.write(t)
		}
		edits{".rollout-pin.yaml": ""}.write(t) // Its maxMachines would not let all Clusters roll.
	}
	var (
		downgrade = accept(topologyDowngrade, "topology/version-downgrade")
		immutable = accept(newUpgradeType, "pin/nodepool-immutable")
		invalid   = accept(invalidChartPools, "admission/refused")

		newSize       = replacement{"classes/templates.yaml", "{}\n---\napiVersion: bootstrap", "{instanceType: m7i.large}\n---\napiVersion: bootstrap"}
		forceClusters = replacement{"flux/sync.yaml", "./clusters,", "./clusters, force: true,"}
		forceClasses  = replacement{"flux/sync.yaml", "./classes,", "./classes, force: true,"}
		forceArgoCD   = replacement{"argocd/fleet.yaml", "    automated:", "    syncOptions: [Force=true]\n    automated:"}
		uninstall     = upgrade("{remediation: {strategy: uninstall, retries: 1}}")
	)
	const deletesTopology, deletesNodePool = "delete ControlPlane/prod/shop-01", "delete NodePool/clusters/shop-web"

	for _, c := range []struct {
		name, example string
		commits       []step
		change        replacement
		// wantApproval is empty if the change passes.
		wantApproval string
	}{
		{name: "spec.force", example: "classes", commits: []step{downgrade}, change: forceClusters, wantApproval: deletesTopology},
		{
			name: "the annotation of Flux", example: "classes", commits: []step{downgrade}, wantApproval: deletesTopology,
			change: metadata(exampleTopology, "annotations: {kustomize.toolkit.fluxcd.io/force: enabled}"),
		},
		{
			name: "the label of Flux", example: "classes", commits: []step{downgrade}, wantApproval: deletesTopology,
			change: metadata(exampleTopology, "labels: {kustomize.toolkit.fluxcd.io/force: Enabled}"),
		},
		{
			name: "the Cluster was scaled since", example: "classes", change: forceClusters, wantApproval: deletesTopology,
			commits: []step{downgrade, merge(replacement{exampleTopology, "replicas: 5", "replicas: 6"})},
		},
		{
			name: "the approval was removed since", example: "classes", change: forceClusters, wantApproval: deletesTopology,
			commits: []step{downgrade, edits{"rollout-approvals": ""}.write},
		},
		{
			name: "an annotation accepted the refusal", example: "classes", change: forceClusters, wantApproval: deletesTopology,
			commits: []step{merge(metadata(exampleTopology, "annotations: {rollout-pin.dev/ignore.topology.version-downgrade: never synced}")), merge(topologyDowngrade)},
		},
		{
			name: "a setting accepted the refusal", example: "classes", change: forceClusters, wantApproval: deletesTopology,
			commits: []step{
				edits{".rollout-pin.yaml": "ignore: [{rule: topology/version-downgrade, object: {name: shop-01}, reason: never synced, until: 2020-01-01}]\n"}.write,
				merge(topologyDowngrade),
			},
		},
		{
			name: "a baseline accepted the refusal", example: "classes", change: forceClusters, wantApproval: deletesTopology,
			commits: []step{func(t *testing.T) {
				applyReplacements(t, topologyDowngrade)
				gateSince(t, "HEAD", 0, "--write-baseline", ".baseline.yaml")
				edits{".rollout-pin.yaml": "baseline: .baseline.yaml\n"}.write(t)
			}},
		},
		{
			name: "a template was edited in place", example: "classes", change: forceClasses, wantApproval: "replace ControlPlane/prod/shop-01",
			commits: []step{useAWS, accept(newSize, "admission/refused")},
		},
		{
			name: "the approval of a NodePool was removed since", example: "hypershift", change: forceArgoCD, wantApproval: deletesNodePool,
			commits: []step{immutable, edits{"rollout-approvals": ""}.write},
		},
		{name: "Force=true", example: "hypershift", commits: []step{immutable}, change: forceArgoCD, wantApproval: deletesNodePool},
		{
			name: "the annotation of Argo CD", example: "hypershift", commits: []step{immutable}, wantApproval: deletesNodePool,
			change: metadata(exampleNodePool, "annotations: {argocd.argoproj.io/sync-options: Force=true}"),
		},
		{
			name: "the base has an invalid pool", example: "hypershift", change: forceArgoCD, wantApproval: deletesNodePool,
			commits: []step{merge(replacement{exampleNodePool, "replicas: 6", "replicas: six"})},
		},
		{name: "Helm uninstalls", example: "fleet", commits: []step{invalid}, change: uninstall, wantApproval: "delete MachineDeployment/prod/shop-web"},

		{name: "Flux without a refusal", example: "classes", change: forceClusters},
		{name: "Argo CD without a refusal", example: "hypershift", change: forceArgoCD},
		{name: "another Kustomization", example: "classes", commits: []step{downgrade}, change: forceClasses},
		{
			name: "another Cluster", example: "classes", commits: []step{downgrade},
			change: metadata("clusters/shop-02.yaml", "annotations: {kustomize.toolkit.fluxcd.io/force: enabled}"),
		},
		{
			name: "force was on already", example: "classes", commits: []step{downgrade, merge(forceClusters)},
			change: replacement{"flux/sync.yaml", "force: true,", "force: true, interval: 5m,"},
		},
		{name: "only the operator refused", example: "hypershift", commits: []step{accept(nodePoolDowngrade, "pin/nodepool-release-refused")}, change: forceArgoCD},
		{name: "upgrade.force of Helm deletes nothing", example: "fleet", commits: []step{invalid}, change: upgrade("{force: true}")},
	} {
		t.Run(c.name, func(t *testing.T) {
			sweep.SkipUnlessIncluded(t)
			inExampleRepository(t, c.example)
			if c.example == "classes" {
				commitEdits(t, edits{"flux/sync.yaml": syncOfClasses})
			}
			for _, edit := range c.commits {
				edit(t)
				commitEdits(t, nil)
			}

			applyReplacements(t, c.change)
			if c.wantApproval != "" {
				assert.Contains(t, gateSince(t, "HEAD", 1), "whose refusal was accepted")
				assert.Contains(t, gateSince(t, "HEAD", 1, "--changed-only"), "whose refusal was accepted")
				approved := approveWorkTree(t)
				assert.Contains(t, approved, c.wantApproval)
				assert.NotContains(t, approved, "delete ControlPlane/prod/shop-02")
			}
			gateSince(t, "HEAD", 0)
			gateSince(t, "HEAD", 0, "--changed-only")
		})
	}
}

// The report shows these refusals under the names of their own rules, and not as admission/refused.
func TestForceAfterAnInvalidMachinePool(t *testing.T) {
	pool := strings.NewReplacer("MachineDeployment", "MachinePool", "  selector: {}\n", "").Replace(meadowPool)
	force := textEdit{"metadata: {", "metadata: {annotations: {argocd.argoproj.io/sync-options: Force=true}, "}

	t.Run("a warning is no refusal", func(t *testing.T) {
		enterManifests(t, strings.Replace(pool, "  replicas:", "  failureDomains: [a, a]\n  replicas:", 1))
		force.write(t)
		assert.Contains(t, gateSince(t, "HEAD", 0), "listed twice")
	})
	for rule, invalid := range map[string]textEdit{
		"machinepool/taints":          {"      version:", "      taints: [{key: a, effect: NoSchedule, propagation: Always}]\n      version:"},
		"machinepool/failure-domains": {"  replicas:", "  failureDomains: ['']\n  replicas:"},
	} {
		t.Run(rule, func(t *testing.T) {
			enterManifests(t, pool)
			invalid.write(t)
			approveWorkTree(t, rule)
			gateSince(t, "HEAD", 0)
			commitEdits(t, nil)

			force.write(t)
			assert.Contains(t, gateSince(t, "HEAD", 1), "deletes 3 machines")
			assert.Contains(t, approveWorkTree(t, rule), "delete MachinePool/farm/apps")
			gateSince(t, "HEAD", 0)
		})
	}
}
