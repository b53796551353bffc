package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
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

func classifyContents(c *objectChange, own mgmtResult, allClusters []mgmtResult, options Options) wrapperContents {
	switch {
	case c.hiddenChange != "": // for example, an encrypted value changes
		return unknownContents
	case embedsOnlyPoolTemplates(c, own.templates(), allClusters):
		return poolTemplates
	case c.action == updated && keepsMachines(own.mgmt, c, options):
		return unaffectedPools
	}
	return unknownContents
}

// embedsOnlyPoolTemplates reports whether a wrapper embeds only templates that no ClusterClass may use.
// A pool rolls only if the name of its template changes, so an edit of the content is harmless. For a
// ClusterClass it is not, because the topology controller copies the content into its Clusters.
func embedsOnlyPoolTemplates(c *objectChange, use *templateUse, allClusters []mgmtResult) bool {
	for _, wrapper := range []*model.Object{c.old, c.new} {
		if wrapper == nil {
			continue
		}
		for _, embedded := range kinds.EmbeddedManifests(wrapper) {
			isThisTemplate := embedded.Names
			leavesWrappers := wrapper == c.old && !use.embedded[embedded]
			switch {
			case !kinds.IsTemplate(model.GroupKind{Group: embedded.Group, Kind: embedded.Kind}):
				return false
			case !slices.ContainsFunc(use.ofPools, isThisTemplate):
				return false // the objects that use it are elsewhere, and may be classes
			case leavesWrappers:
				return false // it may be deleted while its pool still uses it
			case slices.ContainsFunc(allClusters, func(evaluated mgmtResult) bool { return evaluated.templates().classMayUse(embedded) }):
				return false
			}
		}
	}
	return true
}

// templateUse says who uses and embeds the templates of one management cluster.
type templateUse struct {
	// ofPools are the templates of pools and control planes after the change, and ofClasses
	// those of ClusterClasses and their topologies before or after it.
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
	for _, state := range []*model.Snapshot{mgmt.Desired, mgmt.Base} {
		if state == nil {
			continue
		}
		for _, o := range state.All() {
			_, isOfTopology := o.Label(wellknown.TopologyOwnedLabel)
			switch {
			case isOfTopology, o.GroupKind() == model.ClusterClassKind:
				u.ofClasses = append(u.ofClasses, manifest.References(o)...)
			case lacksClassOf(mgmt, o):
				u.hasUnknownClass = true
			case state == mgmt.Desired:
				u.addPoolOrWrapper(o)
			}
		}
	}
	u.hasUnknownClass = u.hasUnknownClass || mayHaveClassOutsideSnapshots(mgmt)
	return u
}

// mayHaveClassOutsideSnapshots looks at what the snapshots lack: the Clusters that are not reported, and
// the units that were not rendered.
func mayHaveClassOutsideSnapshots(mgmt management.Cluster) bool {
	for _, o := range mgmt.Scope.Outcomes() {
		if slices.ContainsFunc(o.Desired, func(object *model.Object) bool { return lacksClassOf(mgmt, object) }) {
			return true
		}
	}
	for _, unit := range mgmt.Change.Units.Head {
		isUnrendered := unit.Pending
		if isUnrendered && !unit.IsAddOn() && unit.Content.Has(manifest.Clusters|manifest.Machines) {
			return true
		}
	}
	return false
}

func lacksClassOf(mgmt management.Cluster, o *model.Object) bool {
	class := model.ClassOf(o)
	return class.Name != "" && mgmt.Latest(class) == nil
}

func (u *templateUse) addPoolOrWrapper(o *model.Object) {
	if kinds.HasVerdict(o.GroupKind()) { // It is a pool or a cluster.
		u.ofPools = append(u.ofPools, manifest.References(o)...)
	} else if !kinds.IsMachineAPIGroup(o.Group()) { // It may be a wrapper.
		u.addWrapper(o)
	}
}

func (u *templateUse) addWrapper(o *model.Object) {
	for _, embedded := range kinds.EmbeddedManifests(o) {
		u.embedded[embedded] = true
		u.hasUnknownClass = u.hasUnknownClass || embedded.HasKind(model.ClusterClassKind)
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
		embedded := kinds.Link{Group: o.Group(), Kind: o.Kind, Name: o.Name}
		movesIntoWrapper := kinds.IsTemplate(o.GroupKind()) && use.embedded[embedded]
		return movesIntoWrapper && !use.classMayUse(embedded)
	})
}
