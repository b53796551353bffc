package apply

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/argocd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// hasFluxSetting reports whether a label or annotation of kustomize-controller has the given value.
func hasFluxSetting(o *model.Object, key, value string) bool {
	key = manifest.Kustomization.Group + "/" + key
	label, _ := o.Label(key)
	annotation, _ := o.Annotation(key)
	return strings.EqualFold(label, value) || strings.EqualFold(annotation, value)
}

// fluxKeeps reports whether an object opts out of deletion by a Kustomization.
func fluxKeeps(o *model.Object) bool {
	unmanaged := hasFluxSetting(o, "reconcile", "disabled") || hasFluxSetting(o, "ssa", "Ignore")
	return unmanaged || hasFluxSetting(o, "prune", "disabled")
}

const helmResourcePolicy = "helm.sh/resource-policy"

// helmKeeps reports whether an object opts out of deletion by an upgrade, and by Argo CD.
func helmKeeps(o *model.Object) bool {
	policy, _ := o.Annotation(helmResourcePolicy)
	return policy == "keep"
}

// isInCRDFolder reports whether a CRD is in the folder crds of a chart. Helm installs those apart
// from the release, and never deletes them.
func isInCRDFolder(o *model.Object) bool {
	folders := strings.Split(o.Origin.Template, "/")
	if o.GroupKind() != manifest.CRD || slices.Contains(folders, "templates") {
		return false
	}
	return slices.Contains(folders, "crds")
}

// helmKeepsOnUninstall is helmKeeps for an uninstall. Only there does Helm ignore case and spaces.
func helmKeepsOnUninstall(o *model.Object) bool {
	policy, _ := o.Annotation(helmResourcePolicy)
	return strings.EqualFold(strings.TrimSpace(policy), "keep")
}

// deliveredBy reports whether the unit that renders the object m is of a kind, such as Kustomization.
func deliveredBy(m target.DeliveredObject, gk model.GroupKind) bool {
	return definedBy(m.Unit, gk)
}

// byHelmController is also true for a ClusterDeployment, whose HelmRelease has the default settings.
func byHelmController(u *target.Unit) bool {
	return definedBy(u, manifest.HelmRelease) || definedBy(u, manifest.ClusterDeployment)
}

// syncOption returns an option of Argo CD from the object, or else from its Application.
func syncOption(u *target.Unit, o *model.Object, name string) string {
	return optionIn(append(annotatedOptions(o), manifest.StringItems(u.Definition.Find("spec", "syncPolicy", "syncOptions"))...), name)
}

func annotatedOptions(o *model.Object) []string {
	own, _ := o.Annotation(wellknown.ArgoSyncOptionsAnnotation)
	return strings.Split(own, ",")
}

func optionIn(options []string, name string) string {
	for _, option := range options {
		if value, ok := strings.CutPrefix(strings.TrimSpace(option), name+"="); ok {
			return value
		}
	}
	return ""
}

// settingThatSkipsUpdates returns the setting that keeps a controller from updating an object, or "".
func settingThatSkipsUpdates(m target.DeliveredObject) string {
	if deliveredBy(m, manifest.Application) && argocd.SyncRoleOf(m.Object.Object) == argocd.SyncSkips {
		return "hook: Skip"
	}
	for _, setting := range [][2]string{{"reconcile", "disabled"}, {"ssa", "Ignore"}, {"ssa", "IfNotPresent"}} {
		if deliveredBy(m, manifest.Kustomization) && hasFluxSetting(m.Object.Object, setting[0], setting[1]) {
			return setting[0] + ": " + setting[1]
		}
	}
	return ""
}

// SettingThatSkipsEdit returns the setting that keeps a controller from applying an edit of an object's
// manifest, such as "reconcile: disabled". It returns "" if the manifest is not edited, or is applied.
func SettingThatSkipsEdit(o *Outcome) string {
	if o.Changes() || len(o.RenderedInHead) == 0 || len(o.RenderedInBase) == 0 {
		return ""
	}

	head := o.RenderedInHead[0]
	base := o.RenderedInBase[0]
	setting := settingThatSkipsUpdates(head)
	if setting == "" || base.Unit.FromCluster || manifest.Equal(head.Object.Object, base.Object.Object) {
		return ""
	}
	return setting
}

// UsesServerSideApply reports whether the controller is known to use server-side apply for the object.
func (o *Outcome) UsesServerSideApply() bool {
	if len(o.RenderedInHead) == 0 || settingThatSkipsUpdates(o.RenderedInHead[0]) != "" {
		return false
	}

	m := o.RenderedInHead[0]
	switch {
	case deliveredBy(m, manifest.Application):
		return !syncsWith(m, "Replace") && syncsWith(m, "ServerSideApply")
	case deliveredBy(m, manifest.HelmRelease):
		return m.Unit.Definition.Find("spec", "upgrade", "serverSideApply").Text() == "enabled"
	}
	return deliveredBy(m, manifest.Kustomization) || deliveredBy(m, manifest.FluxInstance)
}

// whyForced says why a refused update deletes and recreates an object, or returns no reason.
func whyForced(m target.DeliveredObject) wording.Reason {
	if !usesForce(m) {
		return wording.Reason{}
	}
	return recreatedByForce.With(m.Unit.String())
}

func usesForce(m target.DeliveredObject) bool {
	if deliveredBy(m, manifest.Kustomization) {
		return manifest.IsTrue(m.Unit.Definition.Find("spec", "force")) || hasFluxSetting(m.Object.Object, "force", "enabled")
	}
	return deliveredBy(m, manifest.Application) && syncsWith(m, "Force")
}

// syncsWith reports whether an option of Argo CD is true for an object of an Application.
func syncsWith(m target.DeliveredObject, option string) bool {
	return syncOption(m.Unit, m.Object.Object, option) == "true"
}

// whyRecreated says why a sync deletes and recreates an object even if its update is accepted.
func whyRecreated(m target.DeliveredObject, updated bool) wording.Reason {
	syncs := updated || m.Unit.Changed()
	switch {
	case !syncs:
		return wording.Reason{}
	case byHelmController(m.Unit):
		return whyHelmRecreates(m)
	case deliveredBy(m, manifest.Application):
		return whyArgoCDRecreates(m, updated)
	}
	return wording.Reason{}
}

func whyHelmRecreates(m target.DeliveredObject) wording.Reason {
	hook, _ := m.Annotation(wellknown.HelmHookAnnotation)
	if strings.Contains(strings.ToLower(hook), "upgrade") {
		return recreatedAsHelmHook
	}
	return wording.Reason{}
}

func whyArgoCDRecreates(m target.DeliveredObject, updated bool) wording.Reason {
	switch {
	case argocd.SyncRoleOf(m.Object.Object) == argocd.SyncRecreates:
		return recreatedAsArgoCDHook
	case !updated && syncsWith(m, "ApplyOutOfSyncOnly"):
		return wording.Reason{}
	case syncsWith(m, "Force") && syncsWith(m, "Replace"):
		return recreatedByReplace.With(m.Unit.String())
	}
	return wording.Reason{}
}

// whyEarlierEditsApply says why edits of earlier commits may reach the cluster only now, or returns no reason.
func whyEarlierEditsApply(base, head target.DeliveredObject) wording.Reason {
	if settingThatSkipsUpdates(head) != "" {
		return wording.Reason{}
	}
	if setting := settingThatSkipsUpdates(base); setting != "" {
		return updatesNoLongerSkipped.With(setting)
	}
	for _, field := range ignoredFields(base) {
		if render.AffectsMachines(field) && !slices.ContainsFunc(ignoredFields(head), func(other []string) bool { return slices.Equal(field, other) }) {
			return fieldNoLongerIgnored.With(strings.Join(field, "."))
		}
	}
	return wording.Reason{}
}

// IsSuspended reports whether edits of a unit do not reach the cluster for now: it or its
// source is suspended, or its parent does not update its definition.
func IsSuspended(u *target.Unit) bool {
	if setsSuspend(u) || u.SourceSuspended {
		return true
	}
	return u.ParentUnit != nil && settingThatSkipsUpdates(target.DeliveredObject{Object: u.Definition, Unit: u.ParentUnit}) != ""
}

func setsSuspend(u *target.Unit) bool { return manifest.IsTrue(u.Definition.Find("spec", "suspend")) }
