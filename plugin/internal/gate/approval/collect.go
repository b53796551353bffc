package approval

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// These lists name the fields that are updated in place, and so are left out of an approval's digest.
// Every other field counts, so that an unknown field invalidates an approval instead of slipping
// through. Stored digests depend on these lists: changing one needs a new format version.
var (
	// machineInPlace is what Cluster API propagates to running Machines.
	machineInPlace = []string{"deletion", "nodeDrainTimeout", "nodeVolumeDetachTimeout", "nodeDeletionTimeout", "minReadySeconds", "readinessGates"}
	// poolInPlace is for pools, control planes and their entries in a topology.
	poolInPlace = slices.Concat(machineInPlace, []string{
		"replicas", "metadata", "healthCheck", "machineHealthCheck", "remediation",
		"strategy.rollingUpdate", "rollout.strategy.rollingUpdate", "rolloutStrategy.rollingUpdate",
	})
	standaloneInPlace = slices.Concat(poolInPlace, scaling, []string{"template.metadata", "machineTemplate.metadata"},
		withPrefix("template.spec.", machineInPlace), withPrefix("machineTemplate.", machineInPlace), withPrefix("machineTemplate.spec.", machineInPlace))
	// scaling is how providers size their machine pools.
	scaling         = []string{"minSize", "maxSize", "scaling", "autoscaling", "providerIDList"}
	nodePoolInPlace = []string{
		"replicas", "nodeCount", "autoScaling", "nodeLabels", "taints", "nodeDrainTimeout", "nodeVolumeDetachTimeout",
		"management.autoRepair", "management.replace.rollingUpdate", "management.inPlace",
	}
	// holdAnnotations keep a change from reaching the machines.
	holdAnnotations = []string{wellknown.PausedAnnotation, wellknown.DeferUpgradeAnnotation, wellknown.HoldUpgradeSequenceAnnotation}
	// deliveryMetadata is what Flux, Argo CD, Helm and kubectl add on the way to a cluster.
	deliveryMetadata = regexp.MustCompile(`(fluxcd\.io|argoproj\.io|helm\.sh|(kubectl|config)\.kubernetes\.io|config\.k8s\.io|rollout-pin\.dev)/|^app\.kubernetes\.io/(instance|managed-by)$`)
)

func withPrefix(prefix string, paths []string) []string {
	out := make([]string, len(paths))
	for i, p := range paths {
		out[i] = prefix + p
	}
	return out
}

// excerptCollector gathers the excerpts (the fields that can roll a pool) of the manifests that a pool's
// machines are made from. An approval stores their digest, so that it lapses when one of those fields
// changes.
type excerptCollector struct {
	desired, base     *model.Snapshot
	mask              func(string) string
	manifestAsWritten func(model.Reference) Written
	excerpts          []*excerpt
}

// find returns an object as it will be after the change.
func (s *excerptCollector) find(ref model.Reference) *model.Object {
	if o := getObject(s.desired, ref); o != nil {
		return cmp.Or(s.beforeDefaults(ref).Object, o)
	}
	return getObject(s.base, ref)
}

func (s *excerptCollector) beforeDefaults(ref model.Reference) Written {
	if s.manifestAsWritten == nil {
		return Written{}
	}
	return s.manifestAsWritten(ref)
}

func getObject(s *model.Snapshot, ref model.Reference) *model.Object {
	if s == nil {
		return nil
	}
	o, _ := s.Get(ref.GroupKind, ref.Namespace, ref.Name)
	return o
}

// include adds an excerpt with the fields that pick selects, and then those of the templates that these
// fields name.
func (s *excerptCollector) include(ref model.Reference, pick func(*excerpt)) {
	o := s.find(ref)
	if o == nil || slices.ContainsFunc(s.excerpts, func(e *excerpt) bool { return e.object.Reference() == ref }) {
		return
	}
	written := s.beforeDefaults(ref)
	e := &excerpt{object: o, fields: map[string]field{}, mask: s.mask, inputDigests: written.Tokens, hiddenInputs: written.HiddenInputs}
	pick(e)
	s.excerpts = append(s.excerpts, e)
	for _, template := range e.templates {
		s.include(template, func(e *excerpt) { e.addExcept("spec", e.object.Get("spec"), scaling...) })
	}
}

// collect returns the excerpts of a pool's manifests, sorted. An object that exists only in the cluster
// has defaults that git lacks, so it is left out, but its templates are not.
func (s *excerptCollector) collect(r rollout.Rollout) []*excerpt {
	switch ref := definitionOf(r); {
	case ref.GroupKind == nodepool.NodePoolKind:
		s.includeNodePool(ref)
	case inTopology(r):
		s.includeTopologyPool(ref, r)
	default:
		s.includeStandalonePool(ref, r)
	}
	out := slices.DeleteFunc(s.excerpts, func(e *excerpt) bool {
		// Stored digests leave out such an object if its file has any status, even an empty one.
		return !model.AsRead(e.object).Rendered() && getObject(s.desired, e.object.Reference()) == nil
	})
	slices.SortFunc(out, func(a, b *excerpt) int { return strings.Compare(a.id(), b.id()) })
	return out
}

// inTopology reports whether a pool is an entry of a Cluster's topology. The verdict r of such a pool
// has no API group, but neither has that of a NodePool, Cluster or Namespace.
func inTopology(r rollout.Rollout) bool {
	return r.Group == "" && r.Kind != nodepool.NodePoolKind.Kind && r.Kind != model.ClusterKind.Kind && r.Kind != "Namespace"
}

// definitionOf names the object in which a pool is written.
func definitionOf(r rollout.Rollout) model.Reference {
	switch {
	case r.Kind == nodepool.NodePoolKind.Kind:
		return model.Reference{GroupKind: nodepool.NodePoolKind, Namespace: r.Namespace, Name: r.Name}
	case r.Group == "":
		return clusterOf(r)
	}
	return model.Reference{GroupKind: model.GroupKind{Group: r.Group, Kind: r.Kind}, Namespace: r.Namespace, Name: r.Name}
}

func clusterOf(r rollout.Rollout) model.Reference {
	return model.Reference{GroupKind: model.ClusterKind, Namespace: r.Namespace, Name: r.Cluster}
}

// isRemoved reports whether the desired state no longer has the pool.
func (s *excerptCollector) isRemoved(r rollout.Rollout) bool {
	ref := definitionOf(r)
	o := getObject(s.desired, ref)
	if o == nil {
		return r.How == rollout.Deleted || s.find(ref) == nil
	}
	return inTopology(r) && r.Pool != "" && !r.TopologyEntry(o).Exists()
}

func (s *excerptCollector) includeStandalonePool(ref model.Reference, r rollout.Rollout) {
	s.include(ref, func(e *excerpt) {
		e.addExcept("spec", e.object.Get("spec"), standaloneInPlace...)
		e.addMetadata("metadata", e.object.Value, isHoldAnnotation)
	})
	if !strings.HasSuffix(r.Kind, "MachinePool") {
		return
	}
	// Machine pools inherit tags and image lookups from the Cluster's infrastructure.
	s.include(clusterOf(r), func(e *excerpt) {
		e.addTemplateRef(e.object.Get("spec", "infrastructureRef"))
		if controlPlane := e.object.Get("spec", "controlPlaneRef"); strings.HasSuffix(controlPlane.Get("kind").Text(), "ManagedControlPlane") {
			e.addTemplateRef(controlPlane)
		}
	})
	s.includeHostedControlPlane(r)
}

// includeHostedControlPlane adds a hosted control plane whose kind does not end in
// "ManagedControlPlane". Its settings may roll the pools too.
func (s *excerptCollector) includeHostedControlPlane(r rollout.Rollout) {
	cluster := s.find(clusterOf(r))
	if cluster == nil {
		return
	}
	controlPlane := cluster.Get("spec", "controlPlaneRef")
	ref := model.Reference{GroupKind: model.RefKind(controlPlane), Namespace: r.Namespace, Name: controlPlane.Get("name").Text()}
	if kind, known := provider.Lookup(ref.Group, ref.Kind); known && kind.Role == provider.RoleHosted {
		s.include(ref, func(e *excerpt) {
			e.addExcept("spec", e.object.Get("spec"), slices.Concat(scaling, []string{"replicas"})...)
			e.templates = nil // do not follow its references
			e.omittedFromMainDigest = true
		})
	}
}

func isHoldAnnotation(key string) bool { return slices.Contains(holdAnnotations, key) }

func (e *excerpt) addMetadata(path string, owner model.Value, keep func(key string) bool) {
	for _, section := range []string{"labels", "annotations"} {
		for key, v := range owner.Get("metadata", section).Fields() {
			if keep(key) {
				e.fields[tree.Join(path+"."+section, key)] = e.scalarField(v)
			}
		}
	}
}

func (s *excerptCollector) includeNodePool(ref model.Reference) {
	pool := s.find(ref)
	if pool == nil {
		return
	}
	refInNamespace := func(kind model.GroupKind, name model.Value) model.Reference {
		return model.Reference{GroupKind: kind, Namespace: ref.Namespace, Name: name.Text()}
	}
	isHyperShiftKey := func(key string) bool { return strings.HasPrefix(key, nodepool.NodePoolKind.Group+"/") }
	s.include(ref, func(e *excerpt) {
		e.addExcept("spec", pool.Get("spec"), nodePoolInPlace...)
		e.addMetadata("metadata", pool.Value, isHyperShiftKey)
	})
	configs := slices.Concat(pool.Get("spec", "config").Items(), pool.Get("spec", "tuningConfig").Items())
	s.include(refInNamespace(nodepool.HostedClusterKind, pool.Get("spec", "clusterName")), func(e *excerpt) {
		spec := e.object.Get("spec")
		e.addExcept("spec", spec, "autoscaling")
		e.addMetadata("metadata", e.object.Value, isHyperShiftKey)
		configs = append(configs, spec.Get("additionalTrustBundle"), spec.Get("configuration", "proxy", "trustedCA"))
	})
	for _, config := range configs {
		s.include(refInNamespace(nodepool.ConfigMapKind, config.Get("name")), func(e *excerpt) { e.addExcept("data", e.object.Get("data")) })
	}
}
