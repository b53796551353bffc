package compare

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// asApplied is the base without the fields that API servers and the webhooks of
// providers filled in: to apply a manifest that lacks them takes nothing away. Of Clusters,
// classes and pools the defaults are known, and both sides get them.
func asApplied(base, desired *model.Snapshot) *model.Snapshot {
	var out []*model.Object
	for _, gk := range desired.Kinds() {
		if !Reads(gk) || gk.Group == ClusterGroup {
			continue
		}

		for _, o := range desired.List(gk, "") {
			old, exists := base.Get(gk, o.Namespace, o.Name)
			if !exists || old == o {
				continue
			}
			if old.Rendered() {
				continue
			}
			if old.Version() != o.Version() && strings.HasPrefix(gk.Group, "infrastructure.") {
				continue // a provider may have renamed fields from one version to the next
			}
			if old = InVersionOf(old, o); old.Version() != o.Version() {
				continue
			}
			if drop := ownership.Of(old, InVersionOf).Get("spec").Unowned(old.Get("spec"), o.Get("spec")); len(drop) > 0 {
				applied := *old
				applied.Value = old.Trim(lists.Map(drop, func(f ownership.Field) model.Value { return f.Value }), nil, nil)
				out = append(out, &applied)
			}
		}
	}

	if len(out) == 0 {
		return base
	}
	return base.With(out...)
}
