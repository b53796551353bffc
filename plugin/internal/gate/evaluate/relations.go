package evaluate

import (
	"maps"
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// relation says why an object of a kind that the rules do not read still affects machines.
type relation int

const (
	noRelation relation = iota
	// makesMachines is for the cluster of a product such as Rancher, and the kinds of the setting machineKinds.
	makesMachines
	// configuresNodes is for a ConfigMap or Secret whose content HyperShift puts on nodes.
	configuresNodes
	// hostsMachines is for a server.
	hostsMachines
	// indirectInput is read by a product, an operator or a unit that is not rendered.
	indirectInput
	// embedsManifests is for a wrapper, an object with manifests inside; see wrappers.go.
	embedsManifests
	// definesParts is for the CRD of what a pool or Cluster refers to; see parts.go.
	definesParts
)

// relations finds out why an object is machine-related although its kind does not say so. A ConfigMap,
// for example, is usually of no interest. But a NodePool may list it in spec.config, a HelmRelease that
// was not rendered may take values from it, or its data may be the manifest of a pool.
//
// The function fields compute their results when first needed.
type relations struct {
	machineKinds []kinds.Link
	// nodeContent are the ConfigMaps and Secrets that HyperShift puts on nodes.
	nodeContent map[model.Reference]bool
	// mayHidePools is true if something that could not be rendered may contain pools.
	mayHidePools bool
	// unitKeys are the keys of the units that have a definition.
	unitKeys map[string]bool
	// unrenderedInputs are the objects that unrendered parts of units read, and renderedInputs those
	// that units refer to.
	unrenderedInputs []unitLink
	renderedInputs   func() []unitLink
	// clusterInputs are the objects that existing pools and clusters read indirectly.
	clusterInputs func() *kinds.IndirectInputs
	// referencedParts are the objects that pools and Clusters refer to, on either side.
	referencedParts func() *kinds.Required
	poolNamespaces  func() []string
	// baseIsPlain is true if the base may be a cluster or a dump.
	baseIsPlain bool
}

// unitLink is an input of a unit.
type unitLink struct {
	kinds.Link
	unit string
}

func newRelations(change *pipeline.Change, mgmtResults []mgmtResult, machineKinds []kinds.Link) *relations {
	r := &relations{machineKinds: machineKinds, nodeContent: map[model.Reference]bool{}, unitKeys: map[string]bool{}}
	for _, evaluated := range mgmtResults {
		maps.Copy(r.nodeContent, nodeContent(evaluated.mgmt.SyncPlan))
	}

	units := headAndBaseUnits(change)
	for _, u := range units {
		if isControllerManaged(u) {
			r.unitKeys[u.Key()] = true
		}
		for _, gap := range u.Gaps {
			if gap.Excluded {
				continue
			}
			if !rendersDespite(gap) && gap.Extent != render.OnlyListed {
				r.mayHidePools = true
			}
			if inBothRevisions(u) { // a new or removed unit fails the gate itself
				r.unrenderedInputs = append(r.unrenderedInputs, linksOf(u, gap.MayRead.Objects)...)
			}
		}
	}

	r.renderedInputs = sync.OnceValue(func() []unitLink { return renderedLinks(units) })
	r.clusterInputs = sync.OnceValue(func() *kinds.IndirectInputs { return kinds.NewIndirectInputs(existingObjects(mgmtResults)) })
	r.referencedParts = sync.OnceValue(func() *kinds.Required { return findRequired(mgmtResults) })
	r.poolNamespaces = sync.OnceValue(func() []string { return findPoolNamespaces(mgmtResults) })
	r.baseIsPlain = change.BaseIsPlain()
	return r
}

func existingObjects(mgmtResults []mgmtResult) []*model.Object {
	var out []*model.Object
	for _, evaluated := range mgmtResults {
		out = append(out, evaluated.mgmt.Existing().All()...)
		out = append(out, evaluated.mgmt.SyncPlan.Deleted()...)
	}
	return out
}

func linksOf(u *target.Unit, links []kinds.Link) []unitLink {
	return lists.Map(links, func(l kinds.Link) unitLink { return unitLink{l, u.String()} })
}

func renderedLinks(units []*target.Unit) []unitLink {
	var out []unitLink
	for _, u := range units {
		if isControllerManaged(u) {
			out = append(out, linksOf(u, kinds.Links(u.Definition.Find("spec")))...)
		}
	}
	return out
}

// nodeContent lists the ConfigMaps and Secrets of a scope whose content reaches nodes.
func nodeContent(s *pipeline.Scope) map[model.Reference]bool {
	out := map[model.Reference]bool{}
	for _, side := range []*model.Snapshot{s.Desired, s.Base} {
		if side == nil {
			continue
		}
		for _, o := range slices.Concat(side.List(manifest.NodePool, ""), side.List(manifest.HostedCluster, "")) {
			for _, ref := range kinds.NodeContent(o) {
				out[ref] = true
			}
		}
	}
	return out
}

func (r *relations) isUnit(o *model.Object) bool {
	return manifest.DefinesUnit(o.GroupKind()) && r.unitKeys[o.Kind+"/"+o.Namespace+"/"+o.Name]
}

// classify sets the role of an object, and what relates it to machines.
func (r *relations) classify(c *objectChange) {
	o := c.object()
	ref := o.Reference()
	c.role = kinds.RoleOf(ref.GroupKind)
	switch {
	case kinds.AnyHasKind(r.machineKinds, ref.GroupKind) && !kinds.IsMachineAPIGroup(ref.Group):
		c.role = kinds.Product
		c.relation = makesMachines
		c.whyRelated = "the setting machineKinds lists this kind as one that creates machines"
	case c.role == kinds.Product:
		c.relation = makesMachines
		c.whyRelated = kinds.Manager(ref.GroupKind) + " creates machines from this object"
	case c.role != kinds.Unrelated: // its kind says enough
	case r.nodeContent[ref], r.mayHidePools && kinds.IsNodeConfig(o):
		c.relation = configuresNodes
		c.whyRelated = "its content reaches the nodes of a NodePool"
	case r.isPart(ref):
		c.role = r.referencedParts().RoleOf(ref)
		c.whyRelated = "a pool or Cluster refers to this object"
	case r.definesProviderPart(ref):
		c.relation = definesParts
	default:
		r.classifyByReaders(c)
	}
}

// classifyByReaders handles an object whose kind does not affect machines, and that no pool names.
func (r *relations) classifyByReaders(c *objectChange) {
	o := c.object()
	ref := o.Reference()
	c.relation, c.whyRelated = r.indirectRelation(c)
	if c.relation != noRelation {
		return
	}
	if link, found := findLink(r.unrenderedInputs, ref, manifest.SecretOf(o)); found {
		c.relation = indirectInput
		c.whyRelated = "this object is an input of " + link.unit + ", which was not rendered"
		c.mayBeSelectedByLabels = link.Name == ""
	} else if link, found := findLink(r.renderedInputs(), ref); found {
		c.renderedBy = link.unit
	} else if c.isWrapper() {
		c.relation = embedsManifests
		c.whyRelated = "this object embeds a pool, a cluster or a template"
	}
}

// indirectRelation finds out whether an existing pool or cluster reads the object indirectly. It checks
// both sides, as an edit may rename the Secret of an ExternalSecret.
func (r *relations) indirectRelation(c *objectChange) (relation, string) {
	if c.object().GroupKind() == manifest.Secret {
		notInDump := r.baseIsPlain && c.action == created
		if c.base == clusterBase || notInDump {
			return noRelation, "" // Secret values are never read from a cluster, so each would look changed
		}
	}
	for _, o := range []*model.Object{c.old, c.new} {
		if o == nil {
			continue
		}
		switch why := r.clusterInputs().WhyMachineRelated(o.Reference(), manifest.SecretOf(o)); {
		case why == "":
		case slices.Contains(r.clusterInputs().HostKinds(), o.GroupKind()):
			return hostsMachines, why
		default:
			return indirectInput, why
		}
	}
	return noRelation, ""
}

func findLink(links []unitLink, names ...model.Reference) (unitLink, bool) {
	for _, link := range links {
		if slices.ContainsFunc(names, link.Names) {
			return link, true
		}
	}
	return unitLink{}, false
}

func (c *objectChange) isWrapper() bool {
	if c.base == clusterBase && c.object().GroupKind() == manifest.Secret {
		return false // Secret values are never read from a cluster, so each would look changed
	}
	return embeds(c.old) || embeds(c.new)
}

func embeds(o *model.Object) bool { return o != nil && kinds.EmbedsMachineManifest(o) }

// UnreadKinds lists the kinds that the pools, Clusters and unrendered units of a change refer to or
// define, but that were not read from the input. The caller reads it again with these kinds.
func UnreadKinds(change *pipeline.Change, wasRead func(model.GroupKind) bool) []kinds.Link {
	out := unreadParts(change, wasRead)
	for _, u := range headAndBaseUnits(change) {
		for _, gap := range u.Gaps {
			if gap.Excluded {
				continue
			}
			for _, link := range gap.MayRead.Objects {
				if link.Group != "" && !wasRead(model.GroupKind{Group: link.Group, Kind: link.Kind}) {
					out = append(out, kinds.Link{Group: link.Group, Kind: link.Kind})
				}
			}
		}
	}
	return lists.Distinct(out)
}
