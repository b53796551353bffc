package render

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
)

const (
	argoHookKey = "argocd.argoproj.io/hook"
	helmHookKey = "helm.sh/hook"
)

var (
	// applyEvents are the events of Helm's hooks that an install or upgrade runs.
	applyEvents = []string{"pre-install", "post-install", "pre-upgrade", "post-upgrade"}
	testEvents  = []string{"test", "test-success"}
	helmEvents  = slices.Concat(applyEvents, testEvents, []string{"pre-delete", "post-delete", "pre-rollback", "post-rollback"})
)

// hookTypes splits the value of a hook annotation.
func hookTypes(annotation string) []string {
	return lists.Map(strings.Split(annotation, ","), strings.TrimSpace)
}

func containsAny(list []string, wanted ...string) bool {
	return slices.ContainsFunc(list, func(item string) bool { return slices.Contains(wanted, item) })
}

// keeps reports whether an object of a chart's output reaches the controller that applies it.
func (rel *release) keeps(o *checks.Object) bool {
	annotation, isHook := o.Annotation(helmHookKey)
	if !isHook {
		return true
	}
	events := hookTypes(strings.ToLower(annotation))
	for _, event := range events {
		if !slices.Contains(helmEvents, event) {
			return false // Helm drops a hook that it does not know
		}
	}
	if rel.templateOnly {
		return !rel.skipTests || !containsAny(events, testEvents...)
	}
	// The other hooks wait for a test, a rollback or the removal of the release.
	return containsAny(events, applyEvents...)
}

// IsHelmHook reports whether Helm leaves an object out of the manifest of its release.
func IsHelmHook(o *checks.Object) bool {
	_, isHook := o.Annotation(helmHookKey)
	return isHook
}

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
func SyncRoleOf(o *checks.Object) SyncRole {
	own, helm := o.Find("metadata", "annotations", argoHookKey), o.Find("metadata", "annotations", helmHookKey)
	types, events := hookTypes(own.Text()), hookTypes(helm.Text())
	skip := slices.Contains(types, "Skip")
	switch {
	case containsAny(types, "PreSync", "Sync", "PostSync", "SyncFail"):
		return SyncRecreates
	case !skip && containsAny(events, applyEvents...):
		return SyncRecreates
	case containsAny(types, "PreDelete", "PostDelete"), containsAny(events, "pre-delete", "post-delete"):
		return SyncIgnores
	case skip:
		return SyncSkips
	case own.Exists():
		return SyncIgnores
	case helm.Exists() && helm.Text() != "crd-install":
		return SyncIgnores
	}
	return SyncApplies
}
