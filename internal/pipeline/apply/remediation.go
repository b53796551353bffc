package apply

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// uninstallsOnFailure reports whether helm-controller uninstalls a release whose upgrade fails.
func uninstallsOnFailure(u *target.Unit) bool {
	if !definedBy(u, manifest.HelmRelease) {
		return false
	}
	upgrade := u.Definition.Find("spec", "upgrade")
	remediation := upgrade.Find("remediation")
	if remediation.Find("strategy").Text() != "uninstall" || upgrade.Find("strategy", "name").Text() == "RetryOnFailure" {
		return false
	}
	// Each retry follows a remediation, and a negative number retries for ever.
	retries := remediation.Find("retries")
	hasRetries := retries.Exists() && retries.Text() != "0"
	return hasRetries || poolspec.IsTrue(remediation.Find("remediateLastFailure"))
}

// exposesPoolsToUninstall reports whether the change lets a failed upgrade delete machines. It turns on the strategy
// uninstall, or ends the resource policy that protects a pool from it. u is the release in the head.
func exposesPoolsToUninstall(u *target.Unit) bool {
	if !uninstallsOnFailure(u) {
		return false
	}
	deleted := lists.Filter(u.Objects, func(o *render.Object) bool {
		return mayTakeMachinesAlong(o, u.Kinds()) && !helmKeepsOnUninstall(o.Object)
	})
	if !uninstallsOnFailure(u.OtherSide) {
		return u.LeadsToPools() && (len(deleted) > 0 || u.IsUnbuilt())
	}

	wasKept := map[model.Reference]bool{}
	for _, o := range u.OtherSide.Objects {
		wasKept[o.Reference()] = helmKeepsOnUninstall(o.Object)
	}
	return slices.ContainsFunc(deleted, func(o *render.Object) bool { return wasKept[o.Reference()] }) && u.LeadsToPools()
}

// mayTakeMachinesAlong reports whether machines may be deleted with an object of a release that leads to pools.
// Those that were made from a template or class outlive it.
func mayTakeMachinesAlong(o *render.Object, machineKinds kinds.Set) bool {
	if role := machineKinds.RoleOf(o.GroupKind()); role == kinds.Template || role == kinds.Class {
		return false
	}
	return machineKinds.ShapesMachines(o.Object) || o.GroupKind() == manifest.Namespace || manifest.IsUnit(o.Object)
}

// markUninstallRemediation handles HelmReleases with the remediation strategy uninstall. If a webhook
// refuses one edit, such as that of an immutable machine template, the upgrade fails, and helm-controller
// deletes all objects of the release, including its pools.
func markUninstallRemediation(outcomes []*Outcome) {
	releases := map[*target.Unit][]*Outcome{}
	for _, o := range outcomes {
		if len(o.RenderedInHead) == 0 { // The change removes the object.
			continue
		}
		if u := o.RenderedInHead[0].Unit; uninstallsOnFailure(u) {
			releases[u] = append(releases[u], o)
		}
	}

	for u, objects := range releases {
		markReleaseObjects(u, objects)
	}
}

// markReleaseObjects records on the objects of one release why a refusal would delete them, in case later
// validation finds one. If a refusal is likely already, it also raises their action to MayDelete.
func markReleaseObjects(u *target.Unit, objects []*Outcome) {
	uninstall := uninstalledAsRemediation.With(u.String())

	var risk effect // The zero value raises nothing.
	if i := slices.IndexFunc(objects, (*Outcome).mayBeRefused); i >= 0 {
		risk = effect{MayDelete, ifEditIsRefused.With(objects[i].Kind, objects[i].Name, uninstall)}
	}

	for _, o := range objects {
		if len(o.Old) == 0 || helmKeepsOnUninstall(o.Old[0]) { // An object without an old version is new.
			continue
		}
		why := helmUpgradeRefused.With(uninstall)
		o.WhyUninstalledIfRefused = why // if any object of the release is refused
		if o.Action == Update {
			o.WhyDeletedIfRefused = why // if its own update is refused
		}
		o.escalate(risk)
	}
}

// mayBeRefused reports whether an update edits a field that its provider may treat as immutable.
func (o *Outcome) mayBeRefused() bool {
	if o.Action != Update {
		return false
	}
	before, after := o.Old[0], o.Desired[0]
	if manifest.Canonical(before.Find("spec")) == manifest.Canonical(after.Find("spec")) {
		return false
	}

	kind, isKnownKind := provider.Lookup(o.Group, o.Kind)
	if !isKnownKind {
		// The Cluster API contract asks for immutable infrastructure templates.
		return kinds.DescribesMachines(o.GroupKind) && strings.HasSuffix(o.Kind, "MachineTemplate")
	}
	admission := kind.Admit(manifest.ToMap(before), manifest.ToMap(after))
	return admission.Uncertain || len(admission.Refusals) > 0
}
