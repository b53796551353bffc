package evaluate_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// approvalOfUnit has an entry for each unit of a name, as it is recorded where the unit does not render.
func approvalOfUnit(t *testing.T, units []*target.Unit, name string) option {
	t.Helper()
	var entries []approval.Entry
	for _, u := range units {
		if u.Name == name {
			entry := approval.UnitSubject(gate.Unit{Kind: u.Kind, Namespace: u.Namespace, Name: u.Name, Target: u.Target.Folder, Digest: u.ApprovalDigest}).Entry()
			entry.Reason, entry.Generation = "planned", 1
			entries = append(entries, entry)
		}
	}
	require.NotEmpty(t, entries)
	return recorded(t, entries)
}

func TestTheApprovalOfAUnitCoversWhatItDelivers(t *testing.T) {
	product := object("apps.cozystack.io/v1alpha1", "Kubernetes", "blog", "spec: {size: small}")
	generated := func(manifest string) string {
		return pipelinetest.Chart("shop", manifest) + file("set.yaml", object("argoproj.io/v1alpha1", "ApplicationSet", "all", `spec:
  generators: [{list: {elements: [{value: one}]}}]
  template:
    metadata: {name: shop}
    spec: {source: {path: shop, helm: {valuesObject: {value: '{{value}}'}}}}`))
	}
	pool, sized := with(web, "image-1", "{{ .Values.value }}"), with(product, "small", "{{ .Values.value }}")
	environment := func(name string) string {
		folder := "clusters/" + name
		return file(folder+"/flux-system/sync.yaml", gitRepository+kustomization("flux-system", folder, "")) + file(folder+"/release.yaml", localRelease("values: {value: "+name+"-1}"))
	}
	environments := pipelinetest.Chart("shop", pool) + environment("east") + environment("west")
	for name, c := range map[string]struct {
		change            sides
		approved, blocked string
	}{
		"its pools":                           {replacing(released(web, ""), "image-1", "image-2"), "shop", ""},
		"its pools in each environment":       {replacing(environments, "east-1", "east-2", "west-1", "west-2"), "shop", ""},
		"its unaccounted objects":             {replacing(released(product, ""), "small", "large"), "shop", ""},
		"not those of another unit":           {replacing(released(product, "")+synced(service, ""), "small", "large"), "pools", notKnown},
		"the pools of a set's Application":    {replacing(generated(pool), "value: one", "value: two"), "all", ""},
		"the unaccounted objects of that":     {replacing(generated(sized), "value: one", "value: two"), "all", ""},
		"not if a file of it changes as well": {replacing(generated(pool), "value: one", "value: two", "v1.32.1", "v1.32.2"), "all", notAllowed},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			change := revisions(t, c.change)
			result, err := evaluate.Run(change, gateOptions(approvalOfUnit(t, change.Units.Head, c.approved)))
			require.NoError(t, err)
			scenario{blocked: c.blocked}.check(t, result)
		})
	}
}

func TestTheApprovalOfARemovedUnit(t *testing.T) {
	// CI could not download the chart, whose pools the cluster shows.
	approved := recorded(t, approve(t, wholeFolders, removing(reconciled(service, ""), remoteRelease("shop", ""))))
	removed := sides{pipelinetest.Chart("shop", web) + reconciled(service+localRelease(""), ""), reconciled(service, "")}
	testScenarios(t, liveCluster, map[string]scenario{
		"covers the deletion of its pools in a hook": {change: removed, option: approved, says: "web: rolls yes Deleted"},
		"which blocks without it":                    {change: removed, blocked: notAllowed},
	})
}
