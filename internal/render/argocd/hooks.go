package argocd

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
)

const hookKey = "argocd.argoproj.io/hook"

// SyncRole is what a sync of Argo CD does with an object.
type SyncRole int

// The roles of an object in a sync.
const (
	// SyncApplies is the role of an ordinary object.
	SyncApplies SyncRole = iota
	// SyncSkips means that the object is neither applied nor pruned.
	SyncSkips
	// SyncRecreates is the role of a hook, which is deleted and created again.
	SyncRecreates
	// SyncIgnores is the role of a hook that no sync runs. A live object of its name is pruned.
	SyncIgnores
)

// SyncRoleOf reads the hook annotations as Argo CD does, in any kind of source. It cannot tell
// an install from an upgrade, and uses Helm's annotation only where its own names no phase.
func SyncRoleOf(o *model.Object) SyncRole {
	own, ofHelm := o.Find("metadata", "annotations", hookKey), o.Find("metadata", "annotations", chart.HookKey)
	types, events := chart.HookTypes(own.Text()), chart.HookTypes(ofHelm.Text())
	skip := slices.Contains(types, "Skip")
	switch {
	case namesAny(types, "PreSync", "Sync", "PostSync", "SyncFail"):
		return SyncRecreates
	case !skip && namesAny(events, chart.ApplyEvents...):
		return SyncRecreates
	case namesAny(types, "PreDelete", "PostDelete"), namesAny(events, "pre-delete", "post-delete"):
		return SyncIgnores
	case skip:
		return SyncSkips
	case own.Exists():
		return SyncIgnores
	case ofHelm.Exists() && ofHelm.Text() != "crd-install":
		return SyncIgnores
	}
	return SyncApplies
}

func namesAny(types []string, wanted ...string) bool {
	return slices.ContainsFunc(types, func(name string) bool { return slices.Contains(wanted, name) })
}
