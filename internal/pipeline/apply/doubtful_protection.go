package apply

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// A setting protects an object from deletion only if it is readable and has reached the cluster:
//
//	Monday   A commit annotates a pool with reconcile: disabled. Flux skips the manifest, annotation included.
//	Tuesday  A commit removes the pool. Flux finds no annotation on the stored object, and prunes it.

// doubtAboutProtection says why an object that seems to outlive its removal from a unit of the base may be
// deleted after all, or returns no reason.
func (options Options) doubtAboutProtection(base *target.Unit, o *model.Object) wording.Reason {
	if !hasController(base) {
		return wording.Reason{}
	}
	isStored := options.Live || base.FromCluster

	if optsOut(base, o) {
		doubt := doubtAboutOptOut(base, o)
		if isStored || doubt.IsZero() {
			return wording.Reason{}
		}
		if options.effectOnceSynced(base, objectWithoutOverrides()).action.mayDelete() {
			return doubt
		}
	}

	// Only the settings of the unit keep the object.
	current, fields := base.OtherSide, []string{"spec.prune", "spec.syncPolicy"}
	if current == nil { // The change removes it.
		if options.effectOnDefinition(base).action == Keep {
			return wording.Reason{}
		}
		current, fields = base, append(fields, "spec.deletionPolicy", "spec.suspend", "metadata.finalizers")
	}
	if field := unreadableField(current.Definition, fields...); field != "" {
		return protectionUnreadable.With(field, current.String())
	}
	if !isStored && parentSkipsUpdates(base) {
		return settingsMayBeOutdated.With(base.String())
	}
	return wording.Reason{}
}

// optsOut reports whether the object itself tells the unit not to delete it.
func optsOut(base *target.Unit, o *model.Object) bool {
	switch {
	case definedBy(base, manifest.Kustomization):
		return fluxKeeps(o)
	case definedBy(base, manifest.Application) && base.OtherSide != nil:
		return optionIn(annotatedOptions(o), "Prune") == "false"
	case definedBy(base, manifest.Application):
		return optionIn(annotatedOptions(o), "Delete") == "false" || helmKeeps(o)
	}
	return helmKeepsOnUninstall(o) || isInCRDFolder(o)
}

// doubtAboutOptOut says why the cluster may lack the annotation that a manifest has, or returns no reason.
func doubtAboutOptOut(base *target.Unit, o *model.Object) wording.Reason {
	i := slices.IndexFunc(base.Objects, func(rendered *render.Object) bool { return rendered.Reference() == o.Reference() })
	if i < 0 || base.FromCluster {
		return wording.Reason{}
	}
	rendered := base.Objects[i]
	if setting := settingThatSkipsUpdates(target.DeliveredObject{Object: rendered, Unit: base}); setting != "" {
		return protectionNotApplied.With(base.String(), setting)
	}

	for _, key := range []string{manifest.Kustomization.Group + "/prune", helmResourcePolicy} {
		if value := o.Find("metadata", "annotations", key); value.Exists() && unreadableField(rendered, value.Path()) != "" {
			return protectionUnreadable.With(key, o.Kind+" "+o.Name)
		}
	}
	return wording.Reason{}
}

// unreadableField returns the first of the fields in which a value is unknown, or "".
func unreadableField(o *render.Object, fields ...string) string {
	for _, field := range fields {
		isOpaque := slices.ContainsFunc(o.Opaque, func(value render.Opaque) bool { return strings.HasPrefix(value.Field, field) })
		lacksValue := slices.ContainsFunc(o.Placeholders, func(p model.Placeholder) bool {
			return render.LacksValue(p) && strings.HasPrefix(p.Field, field)
		})
		if isOpaque || lacksValue || model.ContainsVariable(manifest.Canonical(o.Follow(field))) {
			return field
		}
	}
	return ""
}

// doubtfulProtectionRemedy advises no commit, because a protection in git may not reach the object.
func doubtfulProtectionRemedy(o *Outcome) string {
	how := "so that it is not pruned"
	if annotation := safeguardOf(o).annotation; annotation != "" {
		how = "with `" + annotation + "`"
	}
	return "to keep the machines, annotate the object in the cluster " + how + ", and confirm that with --base live"
}
