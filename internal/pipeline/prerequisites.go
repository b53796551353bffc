package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/capacity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// prerequisites are the objects outside of Cluster API that a pool needs for new machines. For example, a
// KubeadmConfigTemplate may take a file from the key of a Secret, and a Metal3MachineTemplate needs free
// BareMetalHosts. The rules check those when a pool changes, so even --changed-only has to render an
// unchanged chart that may contain them.
type prerequisites struct {
	// objects are Secrets and ConfigMaps that must have some key.
	objects []model.Reference
	// wholeKinds are the kinds of which every object counts.
	wholeKinds []string
	// sharesHostsOrAddresses is true if other pools may take the same hosts or addresses.
	sharesHostsOrAddresses bool
}

// hostAndAddressKinds are the hosts and IP pools outside of the API groups of Cluster API.
var hostAndAddressKinds = lists.FilterMap(slices.Concat(capacity.HostKinds, capacity.AddressKinds), func(gk model.GroupKind) (string, bool) {
	return gk.Kind, !kinds.IsMachineAPIGroup(gk.Group)
})

// kinds lists the kinds of the manifests that may provide a prerequisite.
func (s prerequisites) kinds() []string {
	names := slices.Clone(s.wholeKinds)
	for _, ref := range s.objects {
		names = append(names, ref.Kind)
	}

	if slices.Contains(names, manifest.Secret.Kind) {
		for _, maker := range lists.Filter(kinds.SecretAndConfigMapKinds, kinds.MakesSecret) {
			names = append(names, maker.Kind)
		}
	}
	return lists.SortedUnique(names)
}

// findPrerequisites returns the prerequisites of the pools and Clusters that the change affects.
func findPrerequisites(outcomes []*apply.Outcome) prerequisites {
	search := newPrerequisiteSearch(outcomes)
	changed := lists.FilterMap(outcomes, func(o *apply.Outcome) (model.Reference, bool) { return o.Reference, o.Changes() })
	affected := search.dependencies.Users(changed...)         // the changed objects, and all that refer to them
	controllerChanged := len(controllerChanges(outcomes)) > 0 // an upgrade may roll any pool

	for _, o := range outcomes {
		if o.GroupKind == kinds.OpenShiftMachineSet && o.Changes() { // An autoscaler decides whether a higher size passes.
			search.addKinds([]string{kinds.MachineAutoscaler.Kind})
		}
		isPoolOrCluster, isRemoved := kinds.HasVerdict(o.GroupKind), len(o.Desired) == 0
		if !isPoolOrCluster || isRemoved {
			continue
		}
		if controllerChanged || affected[o.Reference] || affected[clusterOf(o.Desired[0])] {
			search.addPool(o)
		}
	}
	return search.found
}

// prerequisiteSearch follows the references of pools through the rendered objects.
type prerequisiteSearch struct {
	dependencies *manifest.Dependencies
	// objects are the pools, templates and classes, and whatever else is no Secret, ConfigMap or IP pool.
	objects map[model.Reference][]*model.Object
	// dataSources has, for each Secret or ConfigMap, its manifests or those that generate it, such as a SealedSecret.
	dataSources map[model.Reference][]*apply.Outcome
	// dataRefs caches the references of objects to Secrets and ConfigMaps, since many Clusters share a class.
	dataRefs        map[*model.Object][]provider.ContentReference
	inputHasIPPools bool

	found prerequisites
}

func newPrerequisiteSearch(outcomes []*apply.Outcome) *prerequisiteSearch {
	s := &prerequisiteSearch{
		objects:     map[model.Reference][]*model.Object{},
		dataSources: map[model.Reference][]*apply.Outcome{},
		dataRefs:    map[*model.Object][]provider.ContentReference{},
	}

	var all []*model.Object
	for _, o := range outcomes {
		switch {
		case len(o.Desired) == 0: // it is removed
		case slices.Contains(capacity.AddressKinds, o.GroupKind):
			s.inputHasIPPools = true
		case slices.Contains(kinds.SecretAndConfigMapKinds, o.GroupKind):
			name := kinds.SecretOf(o.Desired[0])
			s.dataSources[name] = append(s.dataSources[name], o)
		default:
			s.objects[o.Reference] = append(s.objects[o.Reference], o.Desired...)
			all = append(all, o.Desired...)
		}
	}
	s.dependencies = manifest.NewDependencies(all)
	return s
}

// addPool records what the pool, or any template or class that it uses, needs for new machines.
func (s *prerequisiteSearch) addPool(pool *apply.Outcome) {
	for used := range s.dependencies.Used(pool.Reference) {
		// Some providers have an API group of their own. A chart with only their objects does not mention
		// Cluster API, and can be found only by the kind.
		hasOwnAPIGroup := !kinds.IsMachineAPIGroup(used.Group) && !isBuiltIn(used.Group)
		if hasOwnAPIGroup {
			s.addKinds([]string{used.Kind})
		}
		if claims, claimsHostsOrAddresses := provider.ClaimsOf(used.Kind); claimsHostsOrAddresses {
			s.addKinds(hostAndAddressKinds)
			if claims.HostSelector != "" || s.inputHasIPPools {
				s.found.sharesHostsOrAddresses = true
			}
		}

		for _, o := range s.objects[used] {
			if _, visited := s.dataRefs[o]; !visited {
				s.dataRefs[o] = provider.ContentReferencesOf(o)
				s.addKinds(kindsOfPatchedReferences(o))
			}
			for _, ref := range s.dataRefs[o] {
				s.addDataRef(pool, ref)
			}
		}
	}
}

func (s *prerequisiteSearch) addKinds(names []string) {
	for _, name := range names {
		if !slices.Contains(s.found.wholeKinds, name) {
			s.found.wholeKinds = append(s.found.wholeKinds, name)
		}
	}
}

// kindsOfPatchedReferences lists Secret or ConfigMap if the patches of a ClusterClass, or the variables of
// a Cluster, may add a reference to one. Its name is unknown, so every object of the kind counts.
func kindsOfPatchedReferences(o *model.Object) []string {
	switch o.GroupKind() {
	case model.ClusterClassKind:
		return provider.ContentKindsIn(manifest.Canonical(o.Find("spec")))
	case model.ClusterKind:
		return provider.ContentKindsIn(manifest.Canonical(o.Find("spec", "topology")))
	}
	return nil
}

// addDataRef records a Secret or ConfigMap that must be searched for, because no manifest rendered so far
// has the wanted key. Rules report only missing keys, so a reference without a key is skipped.
func (s *prerequisiteSearch) addDataRef(pool *apply.Outcome, ref provider.ContentReference) {
	if ref.Key == "" {
		return
	}

	dataSource := ref.Holder(pool.Namespace)
	for _, holder := range s.dataSources[dataSource] {
		keys, _ := kinds.DataKeys(holder.Desired[0])
		inSameManagementCluster := holder.Target == pool.Target
		if inSameManagementCluster && slices.Contains(keys, ref.Key) {
			return
		}
	}
	s.found.objects = append(s.found.objects, dataSource)
}
