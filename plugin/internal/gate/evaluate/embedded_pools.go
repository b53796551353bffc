package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/delivery"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/gaps"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
)

// keepsMachines reports whether the edit of a wrapper, such as a ConfigMap whose data is the manifest of a
// MachineDeployment, would replace no machine. That holds for more replicas, but not for another version.
// It extracts the manifests of both versions, and evaluates them as an ordinary change.
func keepsMachines(mgmt management.Cluster, c *objectChange, options Options) bool {
	for _, f := range c.fields {
		if f.path[0] == "metadata" && c.mayHaveEffect(f) {
			return false
		}
	}

	old, oldIsPlainYAML := unwrap(c.old)
	changed, newIsPlainYAML := unwrap(c.new)
	if !oldIsPlainYAML || !newIsPlainYAML {
		return false
	}
	// Anything but the embedded manifests must be unchanged. Both then have the same objects in the same order.
	if old.restDigest != changed.restDigest {
		return false
	}

	before := model.NewBuilder()
	after := model.NewBuilder()
	for i, o := range changed.manifests {
		if !editsOnlyPoolValues(old.manifests[i], o) {
			return false
		}
		if !kinds.IsMachineAPIGroup(o.Group()) {
			continue
		}
		if mgmt.Latest(o.Reference()) != nil {
			return false // applying it again may undo what the other definition says
		}
		before.Add(old.manifests[i])
		after.Add(o)
	}

	return plainChangeKeepsMachines(before.Snapshot(), after.Snapshot(), options)
}

// plainChangeKeepsMachines runs a separate evaluation, without limits, of two sets of plain manifests.
func plainChangeKeepsMachines(before, after *model.Snapshot, options Options) bool {
	change, err := pipeline.Compare(&pipeline.Side{Plain: after}, &pipeline.Side{Plain: before}, pipeline.Mode{})
	if err != nil {
		return false
	}
	everything := func(*model.Object) bool { return true }
	result, err := Run(change, Options{Settings: options.Settings, Selects: everything, Now: options.Now, Store: options.Store})
	return err == nil && result.keepsEveryMachine()
}

// editsOnlyPoolValues reports whether an embedded manifest is unchanged, or is a pool, control plane or
// auxiliary object such as a health check whose existing fields get other values. Pools outside the wrapper
// may depend on any other object.
func editsOnlyPoolValues(old, changed *model.Object) bool {
	omitNothing := func(string, model.Value) bool { return false }
	if old.Canonical(omitNothing) == changed.Canonical(omitNothing) {
		return true
	}
	roles := []kinds.Role{kinds.Pool, kinds.ControlPlane, kinds.Auxiliary}
	if !slices.Contains(roles, kinds.RoleOf(changed.GroupKind())) || old.APIVersion != changed.APIVersion {
		return false
	}
	// The manifest may be a patch, in which a field that is left out does not have its default.
	for _, f := range changedFields(old, changed) {
		inBoth := f.old.Exists() && f.new.Exists()
		if !inBoth && f.path[0] != "metadata" {
			return false
		}
	}
	return true
}

func (r *Result) keepsEveryMachine() bool {
	for _, p := range r.Pools() {
		if p.Rolls != rollout.No || p.Replaces() || p.ScaledDown > 0 || p.GatedScaleDown != nil {
			return false
		}
	}
	for _, f := range r.Findings {
		if f.Severity == model.Error || f.Rule == delivery.ScaleDownID {
			return false
		}
	}
	return !slices.ContainsFunc(r.Changes, func(c Change) bool { return c.Disposition == Unaccounted })
}

// embeddedReleaseHazard reports the edit of a release of machines in a ManifestWork or the like, unless the release is
// rendered. A preflight never renders it, because its sources are in another cluster.
func embeddedReleaseHazard(mgmt management.Cluster, c *objectChange) string {
	if !mgmt.Change.Live || c.action != updated || c.mayEqualStored() || !inventory.EditsMachineRelease(c.old, c.new) {
		return ""
	}
	id := render.ID{Kind: c.new.Kind, Namespace: c.new.Namespace, Name: c.new.Name}
	if slices.ContainsFunc(mgmt.Change.Units.Head, func(u *target.Unit) bool { return u.ID == id && len(u.Children) > 0 }) {
		return ""
	}
	return "the change edits a release inside this object, which was not rendered, and whose values suggest machines"
}

// accountForUnreadInstallers finds the ManifestWorks and the like that are pruned although it is unknown what they
// have installed. It also finds those that stay but lose a pool, although the role cannot read them. While such a
// wrapper holds a pool, no sync passes without its approval, so the approvals show which of them held one.
func accountForUnreadInstallers(mgmt management.Cluster, options Options) ([]Change, error) {
	if !options.Limits.Active() {
		return nil, nil
	}
	hasLedger := options.Approvals.Ledger != nil
	if hasLedger && len(options.PrunedUnexamined)+len(options.UnreadWrappers) > 0 {
		if err := options.Approvals.load(&gate.Input{New: mgmt.Written}); err != nil {
			return nil, err
		}
	}

	changes := lists.FilterMap(options.PrunedUnexamined, func(ref model.Reference) (Change, bool) {
		entry := unreadInstallerChange(ref, "the sync may delete it, and with it what it has installed, which is unknown and may include pools")
		entry.needed.request.How = "grant the role the verb get on its kind, or add the object to the dump, if either lacks it"
		return entry, mayHaveInstalledPools(entry.needed.request, options.Approvals)
	})
	if !hasLedger {
		return changes, nil
	}
	return append(changes, lists.FilterMap(options.UnreadWrappers, func(ref model.Reference) (Change, bool) {
		entry := unreadInstallerChange(ref, "it cannot be read from the cluster, and its last approval is for content that this change removes, which may be a pool")
		return entry, hasApprovalOfOtherContent(mgmt, entry.needed.request, options)
	})...), nil
}

// mayHaveInstalledPools reports whether the removal of an object that cannot be read needs an approval. A preflight has
// checked the earlier syncs, so a wrapper without any approval, such as an ordinary Policy, held no pool.
func mayHaveInstalledPools(removal approvalRequest, approvals Approvals) bool {
	kind := removal.Object.GroupKind()
	isPreflight := approvals.EnforceWindows
	if isPreflight && manifest.IsWrapper(kind) {
		return len(approvals.Ledger.Entries(approval.UnitSubject(removal).ID, "")) > 0
	}
	return inventory.IsInstaller(kind)
}

// unreadInstallerChange asks for the approval that git gives to the removal of a unit.
func unreadInstallerChange(ref model.Reference, reason string) Change {
	entry := Change{Type: Object, Kind: ref.Kind, Namespace: ref.Namespace, Name: ref.Name, Disposition: Unaccounted, Reason: reason}
	entry.object = inventory.ObjectWithOnlyName(ref)
	entry.needed = &neededApproval{request: approvalRequest{
		Kind: ref.Kind, Namespace: ref.Namespace, Name: ref.Name, Object: entry.object,
		Message: entry.Title() + ": " + reason, Note: reason, OrReview: true,
		Digest: gaps.RemovalDigest(render.ID{Kind: ref.Kind, Namespace: ref.Namespace, Name: ref.Name}),
	}}
	return entry
}

// hasApprovalOfOtherContent reports whether a wrapper has an approval that is neither for its removal nor for
// its desired manifest. The latter exists without a pool if, for example, an embedded Namespace was removed.
func hasApprovalOfOtherContent(mgmt management.Cluster, removal approvalRequest, options Options) bool {
	subject := approval.UnitSubject(removal)
	upToDate := []string{subject.Entry().Digest}
	if desired := mgmt.Desired.Find(removal.Object.Reference()); desired != nil {
		edit := removal
		edit.Digest = objectReporter{mask: options.Approvals.mask}.digest(mgmt, &objectChange{action: created, new: desired})
		upToDate = append(upToDate, approval.UnitSubject(edit).Entry().Digest)
	}
	return slices.ContainsFunc(options.Approvals.Ledger.Entries(subject.ID, ""), func(e approval.Entry) bool {
		return !slices.Contains(upToDate, e.Digest)
	})
}
