package compare

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// withoutServerDefaults removes from the base the fields that the API server or providers' webhooks
// filled in. Applying a manifest that lacks them does not remove them, so they are no change. Cluster
// API's own kinds are skipped, because both states get their known defaults.
func withoutServerDefaults(base, desired *model.Snapshot) *model.Snapshot {
	var out []*model.Object
	for _, gk := range desired.Kinds() {
		if !IsRelevantKind(gk) || gk.Group == wellknown.ClusterAPIGroup {
			continue
		}

		for _, o := range desired.List(gk, "") {
			old, exists := base.Get(gk, o.Namespace, o.Name)
			if !exists || old == o {
				continue
			}
			if old.Rendered() { // a manifest has no server defaults
				continue
			}
			old = convertedLike(old, o)
			if serverSet := serverSetFields(old, o); len(serverSet) > 0 {
				trimmed := *old
				trimmed.Value = old.Trim(serverSet, nil, nil)
				out = append(out, &trimmed)
			}
		}
	}

	if len(out) == 0 {
		return base
	}
	return base.With(out...)
}

// serverSetFields lists the fields of a stored spec that the manifest omits, and that no manifest has set.
func serverSetFields(stored, manifest *model.Object) []model.Value {
	owned := ownership.Of(stored, convertedLike)
	fields := lists.Map(owned.Get("spec").Unowned(stored.Get("spec"), manifest.Get("spec")), func(f ownership.Field) model.Value { return f.Value })

	// The controller writes a join token into the KubeadmConfig of a MachinePool. That kind is read without managedFields.
	token := []string{"spec", "joinConfiguration", "discovery"}
	if stored.Kind == "KubeadmConfig" && stored.Find(token...).Present() && !manifest.Find(token...).Present() && !owned.Certain() {
		fields = append(fields, stored.Find(token...))
	}
	return fields
}

// convertedLike is InVersionOf for the kinds whose conversion is compiled in. It returns any other object
// unchanged, because its provider may have renamed fields.
func convertedLike(o, like *model.Object) *model.Object {
	if engine.TypeOf(o.APIVersion, o.Kind) == nil {
		return o
	}
	return InVersionOf(o, like)
}
