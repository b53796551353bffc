package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
)

// A wrapper is an object that embeds manifests, such as an ExternalSecret or a Job's script.
// Where and when they are applied is not known, so they never get a verdict. This file finds
// the changes that are harmless even if they are applied, such as more replicas for an embedded
// MachineDeployment.

// wrapperContents says what a change does to the manifests in a wrapper.
type wrapperContents int

const (
	// unknownContents may roll machines.
	unknownContents wrapperContents = iota
	// poolTemplates means that the wrapper embeds only templates, and only pools use them.
	poolTemplates
	// unaffectedPools means that only embedded pools change, and the rules say that they do not roll.
	unaffectedPools
)

func classifyContents(c *objectChange, current mgmtResult, all []mgmtResult, options Options) wrapperContents {
	switch {
	case c.whyMayChange != "":
		return unknownContents
	case embedsOnlyPoolTemplates(c, current.templates(), all):
		return poolTemplates
	case c.action == updated && keepsMachines(current.mgmt, c, options):
		return unaffectedPools
	}
	return unknownContents
}

// embedsOnlyPoolTemplates reports whether a wrapper embeds only templates that no ClusterClass may use.
// A pool rolls only if the name of its template changes, so an edit of the content is harmless. For a
// ClusterClass it is not, because the topology controller copies the content into its Clusters.
func embedsOnlyPoolTemplates(c *objectChange, use *templateUse, all []mgmtResult) bool {
	for _, wrapper := range []*model.Object{c.old, c.new} {
		if wrapper == nil {
			continue
		}
		for _, link := range kinds.EmbeddedManifests(wrapper) {
			switch {
			case !kinds.IsTemplate(model.GroupKind{Group: link.Group, Kind: link.Kind}):
				return false
			case !slices.ContainsFunc(use.ofPools, link.Names):
				return false // its users are elsewhere, and may be classes
			case wrapper == c.old && !use.embedded[link]:
				return false // it may be deleted while its pool still uses it
			case slices.ContainsFunc(all, func(evaluated mgmtResult) bool { return evaluated.templates().classMayUse(link) }):
				return false
			}
		}
	}
	return true
}

// templateUse says who uses and embeds the templates of one management cluster.
type templateUse struct {
	// ofPools are the templates of pools and control planes after the change, and ofClasses
	// those of ClusterClasses and their topologies on either side.
	ofPools, ofClasses []model.Reference
	// hasUnknownClass is true if there is a ClusterClass whose templates are not known.
	hasUnknownClass bool
	// embedded are the manifests in wrappers after the change.
	embedded map[kinds.Link]bool
}

func (u *templateUse) classMayUse(template kinds.Link) bool {
	return u.hasUnknownClass || slices.ContainsFunc(u.ofClasses, template.Names)
}

func findTemplateUse(mgmt management.Cluster) *templateUse {
	u := &templateUse{embedded: map[kinds.Link]bool{}}
	for _, side := range []*model.Snapshot{mgmt.Desired, mgmt.Base} {
		if side == nil {
			continue
		}
		for _, o := range side.All() {
			_, owned := o.Label(wellknown.TopologyOwnedLabel)
			switch {
			case owned, o.GroupKind() == manifest.ClusterClass:
				u.ofClasses = append(u.ofClasses, manifest.References(o)...)
			case lacksClassOf(mgmt, o):
				u.hasUnknownClass = true
			case side != mgmt.Desired: // the rest counts only after the change
			case kinds.HasVerdict(o.GroupKind()):
				u.ofPools = append(u.ofPools, manifest.References(o)...)
			case !kinds.IsMachineAPIGroup(o.Group()):
				u.addWrapper(o)
			}
		}
	}
	u.hasUnknownClass = u.hasUnknownClass || mayHaveClassOutsideSnapshots(mgmt)
	return u
}

// mayHaveClassOutsideSnapshots looks at what the snapshots lack: the Clusters that are not reported, and
// the units that were not rendered.
func mayHaveClassOutsideSnapshots(mgmt management.Cluster) bool {
	for _, o := range mgmt.SyncPlan.Outcomes() {
		if slices.ContainsFunc(o.Desired, func(object *model.Object) bool { return lacksClassOf(mgmt, object) }) {
			return true
		}
	}
	for _, unit := range mgmt.Change.Units.Head {
		unseen := unit.Pending && !unit.IsAddOn()
		if unseen && unit.Content.Has(manifest.Clusters|manifest.Machines) {
			return true
		}
	}
	return false
}

func lacksClassOf(mgmt management.Cluster, o *model.Object) bool {
	class := model.ClassOf(o)
	return class.Name != "" && mgmt.Latest(class) == nil
}

func (u *templateUse) addWrapper(o *model.Object) {
	for _, link := range kinds.EmbeddedManifests(o) {
		u.embedded[link] = true
		u.hasUnknownClass = u.hasUnknownClass || link.HasKind(manifest.ClusterClass)
	}
}

// withoutMovedIntoWrappers drops, from the removed classes and templates, the templates of pools that
// move into a wrapper.
func withoutMovedIntoWrappers(gone []*model.Object, templates func() *templateUse) []*model.Object {
	if len(gone) == 0 {
		return nil
	}
	use := templates()
	return slices.DeleteFunc(slices.Clone(gone), func(o *model.Object) bool {
		link := kinds.Link{Group: o.Group(), Kind: o.Kind, Name: o.Name}
		movesIntoWrapper := kinds.IsTemplate(o.GroupKind()) && use.embedded[link]
		return movesIntoWrapper && !use.classMayUse(link)
	})
}

// keepsMachines reports whether the edit of a wrapper would replace no machine. It evaluates the
// embedded manifests of both versions as an ordinary change.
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

// editsOnlyPoolValues reports whether an embedded manifest is unchanged, or is a pool or auxiliary object
// with edited values. Pools outside the wrapper may depend on any other object.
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
		if !isUnaffected(p) {
			return false
		}
	}
	for _, f := range r.Findings {
		if f.Severity == model.Error || f.Rule == scaleDownRule {
			return false
		}
	}
	return !slices.ContainsFunc(r.Changes, func(c Change) bool { return c.Disposition == Unaccounted })
}

const scaleDownRule = "rollout/scale-down"
