package compare

import (
	"strings"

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
			if old.Version() != o.Version() && strings.HasPrefix(gk.Group, "infrastructure.") {
				continue // a provider may have renamed fields from one version to the next
			}
			old = InVersionOf(old, o)
			if old.Version() != o.Version() {
				continue
			}
			// Unowned lists the fields that the manifest neither has nor owns according to
			// managedFields.
			if serverSet := ownership.Of(old, InVersionOf).Get("spec").Unowned(old.Get("spec"), o.Get("spec")); len(serverSet) > 0 {
				trimmed := *old
				trimmed.Value = old.Trim(lists.Map(serverSet, func(f ownership.Field) model.Value { return f.Value }), nil, nil)
				out = append(out, &trimmed)
			}
		}
	}

	if len(out) == 0 {
		return base
	}
	return base.With(out...)
}
