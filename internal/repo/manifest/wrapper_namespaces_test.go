package manifest

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

func TestWhichNamespacesAWrapperDeletes(t *testing.T) {
	const namespace = "{apiVersion: v1, kind: Namespace, metadata: {name: prod}}"
	wrapper := func(group, kind, spec string) string {
		return "{apiVersion: " + group + "/v1, kind: " + kind + ", metadata: {name: w}, spec: {" + spec + "}}"
	}
	policy := func(outer, inner string) string {
		return wrapper(wellknown.OCMPolicyGroup, "Policy", "policy-templates: [{objectDefinition: "+wrapper(wellknown.OCMPolicyGroup, "ConfigurationPolicy", inner)+"}], "+outer)
	}
	const enforce, inform, prune = "remediationAction: enforce, ", "remediationAction: inform, ", "pruneObjectBehavior: DeleteAll, "
	const must = "object-templates: [{complianceType: musthave, objectDefinition: " + namespace + "}]"
	const mustNot = "object-templates: [{complianceType: MustNotHave, objectDefinition: " + namespace + "}]"
	const work, resources = "workload: {manifests: [" + namespace + "]}", "resources: [" + namespace + "]"
	for name, tc := range map[string]struct {
		old, changed string
		deletes      bool
	}{
		"it becomes mustnothave":       {policy(enforce, must), policy(enforce, mustNot), true},
		"a new policy forbids it":      {"", policy("", enforce+mustNot), true},
		"enforcing begins":             {policy(inform, enforce+mustNot), policy(enforce, mustNot), true},
		"the policy only informs":      {policy(inform, must), policy(inform, enforce+mustNot), false},
		"it was forbidden before":      {policy(enforce, mustNot), policy(enforce, prune+mustNot), false},
		"a pruning policy is deleted":  {policy(enforce, prune+must), "", true},
		"a pruning policy is disabled": {policy(enforce, prune+must), policy(enforce+"disabled: true", prune+must), true},
		"a pruning policy drops it":    {policy(enforce, prune+must), policy(enforce, prune), true},
		"pruning begins as it is gone": {policy(enforce, must), policy(enforce, prune), true},
		"a pruning policy keeps it":    {policy(enforce, must), policy(enforce, prune+must), false},
		"another policy is deleted":    {policy(enforce, must), "", false},
		"a ManifestWork drops it":      {wrapper(wellknown.OCMWorkGroup, "ManifestWork", work), wrapper(wellknown.OCMWorkGroup, "ManifestWork", ""), true},
		"a ManifestWork orphans it":    {wrapper(wellknown.OCMWorkGroup, "ManifestWork", work+", deleteOption: {propagationPolicy: Orphan}"), "", false},
		"a SyncSet that syncs":         {wrapper(wellknown.HiveGroup, "SyncSet", resources+", resourceApplyMode: Sync"), "", true},
		"a SyncSet that upserts":       {wrapper(wellknown.HiveGroup, "SyncSet", resources), "", false},
		"a Crossplane Object goes":     {wrapper("kubernetes.crossplane.io", "Object", "forProvider: {manifest: "+namespace+"}"), "", true},
		"a Crossplane Object observes": {wrapper("kubernetes.crossplane.io", "Object", "managementPolicies: [Observe], forProvider: {manifest: "+namespace+"}"), "", false},
	} {
		t.Run(name, func(t *testing.T) {
			var want []string
			if tc.deletes {
				want = []string{"prod"}
			}
			assert.Equal(t, want, DeletedNamespaces(parsedWrapper(t, tc.old), parsedWrapper(t, tc.changed)))
		})
	}

	raw := policy(enforce, `object-templates-raw: "- complianceType: mustnothave\n  objectDefinition:\n    kind: Namespace\n"`)
	names := DeletedNamespaces(nil, parsedWrapper(t, raw))
	require.Len(t, names, 1)
	assert.True(t, IsComputed(names[0]))
}

// parsedWrapper is nil for an empty text.
func parsedWrapper(t *testing.T, text string) *model.Object {
	t.Helper()
	if text == "" {
		return nil
	}
	var node yaml.Node
	require.NoError(t, yaml.Unmarshal([]byte(text), &node))
	return model.NewObject(&node, model.Origin{})
}
