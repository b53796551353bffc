package argocd

import (
	"slices"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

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

// SyncRoleOf reads the hook annotations as Argo CD does, in any kind of source. Argo CD does not
// distinguish an install from an upgrade, and uses Helm's annotation only if its own names no phase.
func SyncRoleOf(o *model.Object) SyncRole {
	argoHook, helmHook := o.Find("metadata", "annotations", wellknown.ArgoHookAnnotation), o.Find("metadata", "annotations", wellknown.HelmHookAnnotation)
	types, events := chart.HookTypes(argoHook.Text()), chart.HookTypes(helmHook.Text())
	skip := slices.Contains(types, "Skip")
	switch {
	case lists.ContainsAny(types, "PreSync", "Sync", "PostSync", "SyncFail"):
		return SyncRecreates
	case !skip && lists.ContainsAny(events, chart.ApplyEvents...):
		return SyncRecreates
	case lists.ContainsAny(types, "PreDelete", "PostDelete"), lists.ContainsAny(events, "pre-delete", "post-delete"):
		return SyncIgnores
	case skip:
		return SyncSkips
	case argoHook.Exists():
		return SyncIgnores
	case helmHook.Exists() && helmHook.Text() != "crd-install":
		return SyncIgnores
	}
	return SyncApplies
}

// SyncWaveOf returns the wave in which a sync applies an object. Lower waves come first.
func SyncWaveOf(o *model.Object) int {
	return ParseSyncWave(o.Find("metadata", "annotations", wellknown.ArgoSyncWaveAnnotation).Text())
}

// ParseSyncWave returns 0 for an invalid wave, as Argo CD does.
func ParseSyncWave(text string) int {
	wave, _ := strconv.Atoi(text)
	return wave
}
