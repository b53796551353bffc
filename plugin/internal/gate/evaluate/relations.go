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

// relation is what ties an object to machines although the rules do not read its API.
type relation int

const (
	noRelation relation = iota
	// makesMachines is for the cluster of a product, and the kinds of the setting machineKinds.
	makesMachines
	// configuresNodes is for a ConfigMap or Secret whose content HyperShift puts on nodes.
	configuresNodes
	// hostsMachines is for a server.
	hostsMachines
	// indirectInput is read by a product, an operator or a unit that is not rendered.
	indirectInput
	// embedsManifests is for a wrapper; see wrappers.go.
	embedsManifests
	// definesParts is for the CRD of what a pool or Cluster refers to; see parts.go.
	definesParts
)

// relations finds out why an object is machine-related although its kind does not say so.
type relations struct {
	machineKinds []kinds.Link
	// nodeContent are the ConfigMaps and Secrets that HyperShift puts on nodes.
	nodeContent map[model.Reference]bool
	// incomplete is true if a part that is not rendered may hold pools.
	incomplete bool
	// units are the keys of the units that a definition makes.
	units map[string]bool
	// unrendered are the inputs of parts that are not rendered, and rendered those of the rest.
	unrendered []unitLink
	rendered   func() []unitLink
	// inputs are those of the pools and clusters that exist.
	inputs func() *kinds.Inputs
	// required is what pools and Clusters refer to, on either side.
	required func() *kinds.Required
	// poolNamespaces are those that hold pools or clusters, in order.
	poolNamespaces func() []string
	// baseIsPlain is true if the base may be a cluster or a dump.
	baseIsPlain bool
}

// unitLink is an input of a unit.
type unitLink struct {
	kinds.Link
	unit string
}

func newRelations(change *pipeline.Change, judgements []judgement, machineKinds []kinds.Link) *relations {
	r := &relations{machineKinds: machineKinds, nodeContent: map[model.Reference]bool{}, units: map[string]bool{}}
	for _, j := range judgements {
		maps.Copy(r.nodeContent, nodeContent(j.sides.Delivery))
	}
	units := slices.Concat(change.Units.Head, change.Units.Base)
	for _, u := range units {
		if u.Definition != nil {
			r.units[u.Key()] = true
		}
		for _, gap := range u.Gaps {
			if gap.Excluded {
				continue
			}
			if gap.Cause != render.Latent && gap.Extent != render.OnlyListed {
				r.incomplete = true
			}
			if u.Peer != nil { // a new or removed unit fails the gate itself
				r.unrendered = append(r.unrendered, linksOf(u, gap.Uses)...)
			}
		}
	}
	r.rendered = sync.OnceValue(func() []unitLink { return renderedLinks(units) })
	r.inputs = sync.OnceValue(func() *kinds.Inputs { return kinds.NewInputs(existingObjects(judgements)) })
	r.required = sync.OnceValue(func() *kinds.Required { return findRequired(judgements) })
	r.poolNamespaces = sync.OnceValue(func() []string { return findPoolNamespaces(judgements) })
	r.baseIsPlain = change.BaseIsPlain()
	return r
}

func existingObjects(judgements []judgement) []*model.Object {
	var out []*model.Object
	for _, j := range judgements {
		out = append(out, j.sides.Existing().All()...)
		out = append(out, j.sides.Delivery.Deleted()...)
	}
	return out
}

func linksOf(u *target.Unit, links []kinds.Link) []unitLink {
	return lists.Map(links, func(l kinds.Link) unitLink { return unitLink{l, u.String()} })
}

func renderedLinks(units []*target.Unit) []unitLink {
	var out []unitLink
	for _, u := range units {
		if u.Definition != nil {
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
	return manifest.DefinesUnit(o.GroupKind()) && r.units[o.Kind+"/"+o.Namespace+"/"+o.Name]
}

// classify sets the role of an object, and what relates it to machines.
func (r *relations) classify(c *objectChange) {
	o := c.object()
	ref := o.Reference()
	c.role = kinds.RoleOf(ref.GroupKind)
	switch {
	case kinds.AnyHasKind(r.machineKinds, ref.GroupKind) && !kinds.InAPI(ref.Group):
		c.role = kinds.Product
		c.relation = makesMachines
		c.whyRelated = "the setting machineKinds names its kind"
		return
	case c.role == kinds.Product:
		c.relation = makesMachines
		c.whyRelated = kinds.Manager(ref.GroupKind) + " makes machines from it"
		return
	case c.role != kinds.Unrelated:
		return
	case r.nodeContent[ref], r.incomplete && kinds.IsNodeConfig(o):
		c.relation = configuresNodes
		c.whyRelated = "its content reaches the nodes of a NodePool"
		return
	case r.isPart(ref):
		c.role = r.required().RoleOf(ref)
		c.whyRelated = "a pool or Cluster refers to it"
		return
	case r.definesOwnGroup(ref):
		c.relation = definesParts
		return
	}

	c.relation, c.whyRelated = r.indirectRelation(c)
	if c.relation != noRelation {
		return
	}
	if link, found := findLink(r.unrendered, ref, manifest.SecretOf(o)); found {
		c.relation = indirectInput
		c.whyRelated = "it is an input of " + link.unit + ", which is not rendered"
		c.selectable = link.Name == ""
	} else if link, found := findLink(r.rendered(), ref); found {
		c.renderedBy = link.unit
	} else if c.isWrapper() {
		c.relation = embedsManifests
		c.whyRelated = "it embeds a pool, a cluster or a template"
	}
}

// indirectRelation asks about both sides: an edit may give the Secret of an ExternalSecret another name.
func (r *relations) indirectRelation(c *objectChange) (relation, string) {
	if c.object().GroupKind() == manifest.Secret {
		notInDump := r.baseIsPlain && c.action == created
		if c.base == clusterBase || notInDump {
			return noRelation, "" // a cluster is never asked for the values, so each Secret would look changed
		}
	}
	for _, o := range []*model.Object{c.old, c.new} {
		if o == nil {
			continue
		}
		switch why := r.inputs().Relation(o.Reference(), manifest.SecretOf(o)); {
		case why == "":
		case slices.Contains(r.inputs().HostKinds(), o.GroupKind()):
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
		return false // a cluster is never asked for the values, so each Secret would look changed
	}
	return embeds(c.old) || embeds(c.new)
}

func embeds(o *model.Object) bool { return o != nil && kinds.Embeds(o) }

// UnreadKinds lists what the pools, Clusters and unrendered units of a change refer to or define,
// and what the input was not searched for. The caller reads it again with these kinds.
func UnreadKinds(change *pipeline.Change, read func(model.GroupKind) bool) []kinds.Link {
	out := unreadParts(change, read)
	for _, u := range slices.Concat(change.Units.Head, change.Units.Base) {
		for _, gap := range u.Gaps {
			if gap.Excluded {
				continue
			}
			for _, link := range gap.Uses {
				if link.Group != "" && !read(model.GroupKind{Group: link.Group, Kind: link.Kind}) {
					out = append(out, kinds.Link{Group: link.Group, Kind: link.Kind})
				}
			}
		}
	}
	return lists.Distinct(out)
}
