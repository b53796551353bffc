package evaluate_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

func TestACauseLiesInTheDiff(t *testing.T) {
	// The first edit of each kustomization is a decoy.
	overlay := func(lines string) string {
		return reconciled(service, "") + file("pools/web.yaml", web) + file("pools/nodes.yaml", nodePool) +
			file("pools/patch.yaml", object(clusterAPI, "MachineDeployment", "web", "spec: {template: {spec: {version: v1.32.2}}}")) +
			file("pools/red.yaml", banner) + file("pools/blue.yaml", banner) + file("pools/kustomization.yaml", "resources:\n- red.yaml\n- all.yaml\n"+lines)
	}
	edited := func(before, after string) sides {
		return sides{overlay(before), with(overlay(after), "- red.yaml", "- blue.yaml")}
	}
	const pool, nodes = "- web.yaml\n", "- nodes.yaml\n"
	unit := kustomization("pools", "pools", "")
	testScenarios(t, revisions, map[string]scenario{
		"an edited field is its own cause": {change: replacing(reconciled(web, ""), "v1.32.1", "v1.32.2"), blocked: notAllowed, says: "cause at pools/all.yaml:16 "},
		"a dropped entry deletes the pool": {
			change: edited(pool+nodes, nodes), blocked: notAllowed, says: "cause at pools/kustomization.yaml:4 ",
		},
		"a name prefix deletes the pool": {change: edited(pool, pool+"namePrefix: new-"), blocked: notAllowed, says: "cause at pools/kustomization.yaml:5 "},
		"a patch is switched on": {
			change: sides{overlay(pool), overlay(pool + "patches: [{path: patch.yaml}]")}, blocked: notAllowed, says: "cause at pools/kustomization.yaml:5 ",
		},
		"an entry names another file": {
			change:  sides{overlay(pool) + file("pools/next.yaml", with(web, "image-1", "image-2")), with(overlay(pool), "- red.yaml", "- blue.yaml", "- web.yaml", "- next.yaml") + file("pools/next.yaml", with(web, "image-1", "image-2"))},
			blocked: notAllowed, says: "cause at pools/kustomization.yaml:4 ",
		},
		"a removed unit is the cause of its deletions": {
			change:  replacing(file("flux/sync.yaml", gitRepository+kustomization("root", "flux", "")+unit)+file("pools/all.yaml", web), unit, ""),
			blocked: notAllowed, says: "cause at ...flux/sync.yaml:",
		},
		"an ignore file takes the pool out of the source": {
			change: adding(reconciled(service, "")+file("pools/web.yaml", web), file(".sourceignore", "web.yaml")), blocked: notAllowed, says: "cause at .sourceignore:1 ",
		},
		"the finding about a NodePool is at the edited field": {
			change:  replacing(reconciled(nodePool, ""), "replicas: 3", "replicas: 4", "release: {image: 'release:4.19.1'}", "release:\n    image: release:4.19.2"),
			blocked: notAllowed, says: "error rollout/not-allowed at pools/all.yaml:11:",
		},
		"that about a deleted one is at the dropped entry": {
			change: edited(nodes+pool, pool), blocked: notAllowed, says: "error rollout/not-allowed at pools/kustomization.yaml:4:",
		},
	})
}

func TestACauseInTemplatedOutputIsTracedToTheEditedValue(t *testing.T) {
	template := with(web, "name: web", `name: {{ .Values.name | default "web" }}`, "image-1", "{{ .Values.pools.web.image }}")
	second := with(localRelease("values:\n    name: gpu\n    pools:\n      web:\n        image: image-1"), "name: shop", "name: second")
	values := released(template, "") + file("shop/values.yaml", "note: one\npools:\n  gpu:\n    image: image-1\n  web:\n    image: image-1")
	inline := released(template, "values:\n    note: one\n    pools:\n      web:\n        image: image-1")
	variable := reconciled(with(web, "image-1", "${image}"), "postBuild:\n    substitute:\n      note: one\n      image: image-1")
	testScenarios(t, revisions, map[string]scenario{
		"in a values file, under the pool's name": {
			change: replacing(values, "note: one", "note: two", "image-1", "image-2", "image-1", "image-2"), blocked: notAllowed, says: "cause at shop/values.yaml:6 ", omits: "chart shop",
		},
		"in a HelmRelease": {change: replacing(inline, "note: one", "note: two", "image-1", "image-2"), blocked: notAllowed, says: "cause at flux/release.yaml:20 \nrendered from shop/templates/all.yaml"},
		"in the pool's own release, if two share a chart": {
			change: replacing(inline+file("flux/second.yaml", second), "image: image-1", "image: image-2", "image: image-1", "image: image-2"), blocked: notAllowed,
			says: "gpu: rolls yes...\ncause at flux/second.yaml...\n...\n...web: rolls yes...\ncause at flux/release.yaml",
		},
		"in the variables of a unit": {change: replacing(variable, "note: one", "note: two", "image-1", "image-2"), blocked: notAllowed, says: "cause at flux/sync.yaml:21 ", omits: "rendered from"},
		"in a template, with the chart's new version": {
			change: replacing(released(web, ""), "version: 1.0.0", "version: 1.1.0", "image-1", "image-2"), blocked: notAllowed, says: "cause at shop/templates/all.yaml:18 chart shop 1.0.0 -> 1.1.0",
		},
	})
}

func TestACauseWhoseValueHoldsAnother(t *testing.T) {
	template := with(web, "v1.32.1", "v{{ .Values.kubernetes }}", "image-1", "'{{ .Values.image }}'")
	lineOf := func(values, field string) int {
		files := released(template, "") + file("shop/values.yaml", values)
		result, err := evaluate.Run(revisions(t, sides{files, strings.ReplaceAll(files, "1.32.1", "1.32.2")}), gateOptions())
		require.NoError(t, err)
		causes := result.Rollouts[0].Because
		return causes[slices.IndexFunc(causes, func(c rollout.Cause) bool { return strings.Contains(c.Path, field) })].Line
	}
	assert.Equal(t, 2, lineOf("kubernetes: 1.32.1\nimage: node-v1.32.1", "infrastructureRef"))
	assert.Equal(t, 2, lineOf("image: node-v1.32.1\nkubernetes: 1.32.1", "version"))
}
