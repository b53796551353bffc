package approval

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// manifestCollector decides what the approval of one pool covers. It starts at the pool's manifest, and
// follows the references:
//
//	MachineDeployment prod-md-0     its spec, without replicas and other fields that are updated in place
//	  -> DockerMachineTemplate prod its spec
//
// The selected fields of one manifest are an excerpt. An approval stores a digest of each.
type manifestCollector struct {
	// desired has the objects after the change, and base those before it.
	desired, base *model.Snapshot
	// mask replaces secret values in a text by the names of their variables.
	mask func(string) string
	// manifestAsWritten, if set, returns a desired object without the defaults of its CRD.
	manifestAsWritten func(model.Reference) Written
	// readsAsKubectl is set only to compute a supplement; see kubectl_reading.go.
	readsAsKubectl bool

	excerpts []*excerpt
}

// collect returns the excerpts of a pool's manifests, sorted by kind and name.
func (s *manifestCollector) collect(pool rollout.Rollout) []*excerpt {
	switch ref := definitionOf(pool); {
	case ref.GroupKind == model.NodePoolKind:
		s.includeNodePool(ref)
	case isTopologyEntry(pool):
		s.includeTopologyPool(ref, pool)
	default:
		s.includeStandalonePool(ref, pool)
	}
	// A live object has defaults that git lacks, so CI could not compute the same digest. It served
	// only to find the manifests that it refers to.
	out := slices.DeleteFunc(s.excerpts, s.existsOnlyInCluster)
	slices.SortFunc(out, func(a, b *excerpt) int { return strings.Compare(a.id(), b.id()) })
	return out
}

func (s *manifestCollector) existsOnlyInCluster(e *excerpt) bool {
	// Rendered means that an object has neither a status nor a resourceVersion. Loading may have dropped an
	// empty status, but existing approvals were computed with it, so AsRead brings it back.
	isLive := !e.object.AsRead().Rendered()
	return isLive && s.desired.Find(e.object.Reference()) == nil
}

// include adds an excerpt with the fields that pick selects. Any references among those fields, such as an
// infrastructureRef, end up in providerRefs. Their objects are included too, without the fields for scaling.
func (s *manifestCollector) include(ref model.Reference, pick func(*excerpt)) {
	o := s.find(ref)
	if o == nil || slices.ContainsFunc(s.excerpts, func(e *excerpt) bool { return e.object.Reference() == ref }) {
		return
	}
	written := s.asWritten(ref)
	e := &excerpt{
		object: o, fields: map[string]field{}, mask: s.mask,
		// A value that cannot be read, such as an encrypted one, is covered by digests of its inputs.
		inputDigests: written.Tokens, supplements: written.HiddenInputs,
	}
	pick(e)
	e.supplements = slices.Concat(e.supplements, s.editedProviderAnnotations(o))
	s.excerpts = append(s.excerpts, e)
	for _, providerRef := range e.providerRefs {
		s.include(providerRef, func(e *excerpt) { e.addFieldsExcept("spec", e.object.Get("spec"), scaling...) })
	}
}

// editedProviderAnnotations returns a supplement for each edited annotation that a provider reads like a field of the
// spec, such as the one that selects the Windows image of an AzureMachinePool.
func (s *manifestCollector) editedProviderAnnotations(o *model.Object) []Supplement {
	description, isDescribed := provider.Lookup(o.Group(), o.Kind)
	old := s.base.Find(o.Reference())
	if !isDescribed || old == nil {
		return nil
	}
	return lists.FilterMap(description.Annotations, func(key string) (Supplement, bool) {
		before, _ := old.Annotation(key)
		after, _ := o.Annotation(key)
		return Supplement{Name: "the annotation " + key + " of " + o.Kind + " " + o.Name, Digest: after, Changed: true}, before != after
	})
}

// find returns an object as it will be after the change.
func (s *manifestCollector) find(ref model.Reference) *model.Object {
	o := s.base.Find(ref)
	if desired := s.desired.Find(ref); desired != nil {
		o = cmp.Or(s.asWritten(ref).Object, desired)
	}
	if s.readsAsKubectl {
		return manifest.AsKubectlReads(o)
	}
	return manifest.AsKustomizeReads(o)
}

func (s *manifestCollector) asWritten(ref model.Reference) Written {
	if s.manifestAsWritten == nil {
		return Written{}
	}
	return s.manifestAsWritten(ref)
}

// isRemoved reports whether the desired state no longer has the pool.
func (s *manifestCollector) isRemoved(pool rollout.Rollout) bool {
	ref := definitionOf(pool)
	o := s.desired.Find(ref)
	if o == nil {
		return pool.How == rollout.Deleted || s.find(ref) == nil
	}
	isTopologyWorker := isTopologyEntry(pool) && pool.Pool != ""
	return isTopologyWorker && !pool.TopologyEntry(o).Exists()
}

// includeStandalonePool adds a pool or control plane of Cluster API that has a manifest of its own.
func (s *manifestCollector) includeStandalonePool(ref model.Reference, pool rollout.Rollout) {
	s.include(ref, func(e *excerpt) {
		e.addFieldsExcept("spec", e.object.Get("spec"), standaloneInPlaceFields...)
		e.addMetadata("metadata", e.object.Value, isHoldAnnotation)
	})
	if len(s.excerpts) > 0 && s.base != nil { // Without a base, nothing is edited.
		s.excerpts[0].supplements = append(s.excerpts[0].supplements, s.userDataSupplements(pool)...)
		s.includeEditedVariables(pool)
	}
	if !strings.HasSuffix(pool.Kind, "MachinePool") {
		return
	}
	// Machine pools inherit tags and image lookups from the Cluster's infrastructure.
	s.include(clusterOf(pool), func(e *excerpt) {
		e.addProviderRef(e.object.Get("spec", "infrastructureRef"))
		if controlPlane := e.object.Get("spec", "controlPlaneRef"); strings.HasSuffix(controlPlane.Get("kind").Text(), "ManagedControlPlane") {
			e.addProviderRef(controlPlane)
		}
	})
	s.includeHostedControlPlane(pool)
}

// includeHostedControlPlane adds a hosted control plane whose kind does not end in
// "ManagedControlPlane". Its settings may roll the pools too.
func (s *manifestCollector) includeHostedControlPlane(pool rollout.Rollout) {
	cluster := s.find(clusterOf(pool))
	if cluster == nil {
		return
	}
	controlPlane := cluster.Get("spec", "controlPlaneRef")
	ref := model.Reference{GroupKind: model.RefKind(controlPlane), Namespace: pool.Namespace, Name: controlPlane.Get("name").Text()}
	if kind, known := provider.Lookup(ref.Group, ref.Kind); known && kind.Role == provider.RoleHosted {
		s.include(ref, func(e *excerpt) {
			e.addFieldsExcept("spec", e.object.Get("spec"), slices.Concat(scaling, []string{"replicas"})...)
			e.providerRefs = nil // do not follow its references
			// Approvals of earlier releases lack this object. To keep them matching, it stays out of the
			// approval's combined digest, and is compared separately.
			e.outsideEntryDigest = true
		})
	}
}

// includeNodePool adds a HyperShift NodePool, its HostedCluster, and the ConfigMaps that either puts on the nodes.
func (s *manifestCollector) includeNodePool(ref model.Reference) {
	nodePool := s.find(ref)
	if nodePool == nil {
		return
	}
	refInNamespace := func(kind model.GroupKind, name model.Value) model.Reference {
		return model.Reference{GroupKind: kind, Namespace: ref.Namespace, Name: name.Text()}
	}
	isHyperShiftKey := func(key string) bool { return strings.HasPrefix(key, model.NodePoolKind.Group+"/") }
	s.include(ref, func(e *excerpt) {
		e.addFieldsExcept("spec", nodePool.Get("spec"), nodePoolInPlaceFields...)
		e.addMetadata("metadata", nodePool.Value, isHyperShiftKey)
	})
	configs := slices.Concat(nodePool.Get("spec", "config").Items(), nodePool.Get("spec", "tuningConfig").Items())
	s.include(refInNamespace(nodepool.HostedClusterKind, nodePool.Get("spec", "clusterName")), func(e *excerpt) {
		spec := e.object.Get("spec")
		e.addFieldsExcept("spec", spec, "autoscaling")
		e.addMetadata("metadata", e.object.Value, isHyperShiftKey)
		configs = append(configs, spec.Get("additionalTrustBundle"), spec.Get("configuration", "proxy", "trustedCA"))
	})
	for _, config := range configs {
		s.include(refInNamespace(nodepool.ConfigMapKind, config.Get("name")), func(e *excerpt) { e.addFieldsExcept("data", e.object.Get("data")) })
	}
}
