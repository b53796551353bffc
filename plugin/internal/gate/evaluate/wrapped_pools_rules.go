package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/delivery"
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
