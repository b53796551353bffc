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
	fields := lists.Map(owned.Get("spec").Unowned(stored.Get("spec"), manifest.Get("spec")), valueOfField)
	if stored.GroupKind() == model.KubeadmControlPlaneKind { // Its size is needed, as that of a MachineDeployment is.
		fields = lists.Filter(fields, func(field model.Value) bool { return field.Path() != "spec.replicas" })
	}
	if stored.Kind == "KubeadmConfig" && !owned.Certain() { // That kind is read without managedFields.
		fields = append(fields, joinTokenFields(stored, manifest)...)
	}
	return fields
}

// joinTokenFields returns what the controller has written into the KubeadmConfig of a MachinePool, so that its
// machines can join. The manifest may have other settings beside it, as in "discovery: {timeout: 10m}".
func joinTokenFields(stored, manifest *model.Object) []model.Value {
	inCluster, written := stored.Find("spec", "joinConfiguration"), manifest.Find("spec", "joinConfiguration")
	for _, key := range []string{"discovery", "bootstrapToken"} {
		inCluster, written = inCluster.Find(key), written.Find(key)
		if inCluster.Present() && !written.Present() {
			return []model.Value{inCluster}
		}
	}
	return lists.Map(ownership.None().Unowned(inCluster, written), valueOfField)
}

func valueOfField(f ownership.Field) model.Value { return f.Value }

// convertedLike is InVersionOf for the kinds whose conversion is compiled in. It returns any other object
// unchanged, because its provider may have renamed fields.
func convertedLike(o, like *model.Object) *model.Object {
	if engine.TypeOf(o.APIVersion, o.Kind) == nil {
		return o
	}
	return InVersionOf(o, like)
}
