package chart

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var (
	// ApplyEvents are the events of Helm's hooks that an install or upgrade runs.
	ApplyEvents = []string{"pre-install", "post-install", "pre-upgrade", "post-upgrade"}
	testEvents  = []string{"test", "test-success"}
	helmEvents  = slices.Concat(ApplyEvents, testEvents, []string{"pre-delete", "post-delete", "pre-rollback", "post-rollback"})
)

// HookTypes splits the value of a hook annotation.
func HookTypes(annotation string) []string {
	return lists.Map(strings.Split(annotation, ","), strings.TrimSpace)
}

// isApplied reports whether an object of a chart's output is applied on an install or upgrade.
func (rel *Release) isApplied(o *model.Object) bool {
	annotation, isHook := o.Annotation(wellknown.HelmHookAnnotation)
	if !isHook {
		return true
	}
	events := HookTypes(strings.ToLower(annotation))
	for _, event := range events {
		if !slices.Contains(helmEvents, event) {
			return false // Helm drops a hook that it does not know
		}
	}
	if rel.TemplateOnly {
		return !rel.SkipTests || !lists.ContainsAny(events, testEvents...)
	}
	// The other hooks wait for a test, a rollback or the removal of the release.
	return lists.ContainsAny(events, ApplyEvents...)
}

// IsHelmHook reports whether Helm leaves an object out of the manifest of its release.
func IsHelmHook(o *model.Object) bool {
	_, isHook := o.Annotation(wellknown.HelmHookAnnotation)
	return isHook
}
