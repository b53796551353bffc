package evaluate

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// The kind of a MachineDeployment shows that it affects machines, so it has a role. A ConfigMap has none, and
// its edit normally passes. But a NodePool may list it in spec.config, a HelmRelease that could not be rendered
// may take values from it, or its data may be the manifest of a pool. This file finds such relations.

// relation says why an object of a kind that the rules do not read still affects machines.
type relation int

const (
	noRelation relation = iota
	// makesMachines is for the cluster of a product such as Rancher, and the kinds of the setting machineKinds.
	makesMachines
	// configuresNodes is for a ConfigMap or Secret whose content HyperShift puts on nodes.
	configuresNodes
	// hostsMachines is for a host that machines run on, such as a BareMetalHost.
	hostsMachines
	// indirectInput is read by a product such as Rancher, by an operator, or by a release that is not rendered.
	indirectInput
	// possibleInput may be read from a source that was not downloaded.
	possibleInput
	// embedsManifests is for a wrapper, an object with manifests inside; see wrapped_pools.go.
	embedsManifests
	// embedsRelease is for a ConfigMap or Secret whose text is a HelmRelease or the like, with values that suggest machines.
	embedsRelease
	// mutatesPools is for an admission policy that edits pools or their templates.
	mutatesPools
	// definesParts is for the CRD of a part: an object that a pool or Cluster refers to, such as a machine template.
	definesParts
)

// classify sets the role of an object, and what relates it to machines. Its kind decides first, then a
// direct reference from a pool or Cluster, and last whatever else reads it.
func (r *relations) classify(c *objectChange) {
	o := c.object()
	ref := o.Reference()
	classifyByKind(c, r.machineKinds)
	c.isUnknownPart = r.isUnknownPart(ref)
	switch {
	case c.role != kinds.Unrelated: // its kind says enough
	case r.mayBeNodeContent(c):
		c.relation = configuresNodes
		c.whyRelated = "its content reaches the nodes of a NodePool"
	case r.isPart(ref):
		c.role = r.referencedParts().RoleOf(ref)
		c.whyRelated = "a pool or Cluster refers to this object"
	case r.definesProviderPart(ref):
		c.relation = definesParts
	default:
		r.classifyByConsumers(c)
	}
}

// isUnknownPart reports whether a pool or Cluster refers to an object whose kind has no known role there. Giant
// Swarm's AWSMachineDeployment stands where a template belongs, but an edit of it replaces the machines.
func (r *relations) isUnknownPart(ref model.Reference) bool {
	if role := kinds.RoleOf(ref.GroupKind); role != kinds.Unrelated && role != kinds.Unclassified || !r.isPart(ref) {
		return false
	}
	switch expected := r.referencedParts().RoleOf(ref); expected {
	case kinds.InfrastructurePool: // The rules compare its fields, and the verdict of the MachinePool is unknown.
		return false
	case kinds.InfrastructureCluster: // Only a provider's description says which of its fields are harmless.
		return true
	default:
		return kinds.RoleOfPart(ref.GroupKind) != expected
	}
}

// mayBeNodeContent reports whether a NodePool uses a ConfigMap or Secret. A ConfigMap in the form of a node
// configuration has no other use, so its edit counts even if its NodePool is not in the input. Its deletion is an
// ordinary clean-up, unless some NodePools may not have been rendered.
func (r *relations) mayBeNodeContent(c *objectChange) bool {
	switch {
	case r.nodeContent[c.object().Reference()]:
		return true
	case c.action == updated:
		return kinds.IsNodeConfig(c.old) || kinds.IsNodeConfig(c.new)
	}
	return r.mayHidePools && kinds.IsNodeConfig(c.object())
}

// classifyByConsumers handles an object whose kind does not affect machines, and that no pool names.
func (r *relations) classifyByConsumers(c *objectChange) {
	o := c.object()
	ref := o.Reference()
	c.relation, c.whyRelated = r.indirectRelation(c)
	if c.relation != noRelation {
		return
	}
	hidden := r.findHiddenReaders(c)
	if link, found := findInput(r.unrenderedInputs, ref, kinds.SecretOf(o)); found {
		c.relation = indirectInput
		c.whyRelated = "this object is an input of " + link.unit + ", which was not rendered"
		c.mayBeSelectedByLabels = link.Name == "" // A label selector has no name.
	} else if values, found := r.findPossibleCopy(c); found {
		c.relation = indirectInput
		c.whyRelated = values.reader.String() + " reads " + values.Kind + " " + values.Name + ", which is not in the input and may be a copy of this object"
	} else if link, found := findInput(r.renderedInputs(), ref); found && len(hidden.sources) == 0 {
		c.renderedBy = link.unit // It needs no relation, because that release's output shows the effect.
	} else {
		r.classifyByContent(c, hidden)
	}
}

// classifyByContent is for an object whose effect no known reader shows. hidden says where it may have another.
func (r *relations) classifyByContent(c *objectChange, hidden hiddenReaders) {
	switch {
	case c.isWrapper(r.baseIsPlain):
		c.relation = embedsManifests
		c.whyRelated = "this object embeds a pool, a cluster or a template"
	case c.isPrunedInstaller():
		c.relation = makesMachines
		c.whyRelated = "the objects that it installed are unknown"
	case c.coverage == verdictInput && kinds.SecretOf(c.object()).GroupKind == manifest.Secret:
		c.renderedBy = "a MachinePool" // It has the user data, and the pool's verdict shows the effect.
	case len(hidden.sources) > 0:
		c.relation, c.whyRelated, c.missingSources = possibleInput, hidden.why, hidden.sources
	case c.editsEmbeddedRelease(r.baseIsPlain):
		c.relation = embedsRelease
		c.whyRelated = "its data has a Flux or Argo CD object whose values suggest machines"
	case c.editsPoolMutation(r.baseIsPlain):
		c.relation = mutatesPools
		c.whyRelated = "this policy mutates pools, clusters or their templates"
	}
}

// indirectRelation finds out whether an existing pool or cluster reads the object indirectly. It checks
// both versions, as an edit may rename the Secret of an ExternalSecret.
func (r *relations) indirectRelation(c *objectChange) (relation, string) {
	if c.object().GroupKind() == manifest.Secret {
		// Secret values are never read from a cluster, so each Secret would look changed or new.
		comparesWithCluster := c.base == clusterBase
		baseMayBeDump := r.baseIsPlain
		mayBeMissingFromDump := baseMayBeDump && c.action == created
		if comparesWithCluster || mayBeMissingFromDump {
			return noRelation, ""
		}
	}
	for _, o := range []*model.Object{c.old, c.new} {
		if o == nil {
			continue
		}
		switch why := r.clusterInputs().WhyMachineRelated(o.Reference(), kinds.SecretOf(o)); {
		case why == "":
		case slices.Contains(r.clusterInputs().HostKinds(), o.GroupKind()):
			return hostsMachines, why
		default:
			return indirectInput, why
		}
	}
	return noRelation, ""
}

// findInput returns the first of the releases' inputs that matches any of the objects.
func findInput(inputs []releaseInput, objects ...model.Reference) (releaseInput, bool) {
	for _, input := range inputs {
		if matches := input.Names; slices.ContainsFunc(objects, matches) {
			return input, true
		}
	}
	return releaseInput{}, false
}

// isPrunedInstaller reports whether an object such as a Giant Swarm App is pruned from a cluster or a dump.
// Between git revisions, the same removal is that of a unit which could not be rendered.
func (c *objectChange) isPrunedInstaller() bool {
	if c.old == nil || c.base != clusterBase || !inventory.IsInstaller(c.old.GroupKind()) {
		return false
	}
	if !manifest.IsWrapper(c.old.GroupKind()) {
		return c.action == deleted
	}
	return c.action == deleted && inventory.IsOpaqueWrapper(c.old) || c.losesLastPool()
}

// losesLastPool reports whether a wrapper such as a ManifestWork stays, but no longer embeds a pool.
func (c *objectChange) losesLastPool() bool {
	return c.action == updated && inventory.IsOpaqueWrapper(c.old) && !inventory.IsOpaqueWrapper(c.new)
}

func (c *objectChange) isWrapper(baseIsPlain bool) bool {
	if c.base == clusterBase && c.object().GroupKind() == manifest.Secret {
		return false // Secret values are never read from a cluster, so each would look changed
	}
	if c.mayEqualStored() || c.mayBeMissingFromBase(baseIsPlain) {
		return c.old != nil && kinds.EmbedsPlainManifest(c.old) || kinds.EmbedsPlainManifest(c.new)
	}
	return embeds(c.old) || embeds(c.new)
}

// editsEmbeddedRelease reports whether the change adds, edits or removes an entry of a ConfigMap or Secret whose text
// is the HelmRelease or Application of a cluster, as for a ClusterResourceSet.
func (c *objectChange) editsEmbeddedRelease(baseIsPlain bool) bool {
	releasesIn := func(o *model.Object) map[string]string {
		if o == nil {
			return nil
		}
		entries := manifest.DecodedData(o)
		maps.DeleteFunc(entries, func(_, text string) bool {
			return !manifest.ContentMentionedIn(text).Has(manifest.Definitions) || !render.HasMachineValues(text)
		})
		return entries
	}
	return c.isKnownChangeOfData(baseIsPlain) && !c.mayEqualStored() && !maps.Equal(releasesIn(c.old), releasesIn(c.new))
}

// editsPoolMutation reports whether the change is known to add, edit or remove a policy that mutates pools.
func (c *objectChange) editsPoolMutation(baseIsPlain bool) bool {
	mutates := func(o *model.Object) bool { return o != nil && kinds.MutatesMachines(o) }
	switch {
	case !mutates(c.old) && !mutates(c.new), c.mayEqualStored(), c.mayBeMissingFromBase(baseIsPlain):
		return false
	case c.action != updated:
		return true
	case c.base == clusterBase:
		return manifest.EditsStoredSpec(c.old, c.new)
	}
	return c.mayChangeInvisibly() || slices.ContainsFunc(c.fields, func(f field) bool { return f.path[0] == "spec" })
}

func embeds(o *model.Object) bool { return o != nil && kinds.EmbedsMachineManifest(o) }
