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

// supplies are the objects outside of Cluster API that rules read to tell whether a pool can get
// new machines. An unchanged unit that may hold one has to be rendered.
type supplies struct {
	// named are Secrets and ConfigMaps that must have some key.
	named []model.Reference
	// anyOf are the kinds of which every object counts.
	anyOf []string
	// contested is true if the pools of other Clusters may take the same hosts or addresses.
	contested bool
}

// stockKinds are the hosts and IP pools outside of the API groups of Cluster API.
var stockKinds = lists.Pick(slices.Concat(capacity.HostKinds, capacity.AddressKinds), func(gk model.GroupKind) (string, bool) {
	return gk.Kind, !kinds.InAPI(gk.Group)
})

// kinds lists the kinds of the manifests that may give a supply.
func (s supplies) kinds() []string {
	names := slices.Clone(s.anyOf)
	for _, ref := range s.named {
		names = append(names, ref.Kind)
	}

	if slices.Contains(names, manifest.Secret.Kind) {
		for _, maker := range lists.Filter(kinds.DataHolders, kinds.MakesSecret) {
			names = append(names, maker.Kind)
		}
	}
	return lists.Set(names)
}

// findSupplies lists those of the pools that the rendered changes reach.
func findSupplies(outcomes []*apply.Outcome) supplies {
	search := newSupplySearch(outcomes)
	changed := lists.Pick(outcomes, func(o *apply.Outcome) (model.Reference, bool) { return o.Reference, o.Changes() })
	reached := search.dependencies.Users(changed...)
	reachesAll := slices.ContainsFunc(outcomes, changesController)

	for _, o := range outcomes {
		if !kinds.HasVerdict(o.GroupKind) || len(o.Desired) == 0 {
			continue
		}
		if reachesAll || reached[o.Reference] || reached[clusterOf(o.Desired[0])] {
			search.addPool(o)
		}
	}
	return search.found
}

// supplySearch follows the references of pools through the rendered objects.
type supplySearch struct {
	dependencies *manifest.Dependencies
	// objects are those of Cluster API, and holders the Secrets and ConfigMaps with what makes them.
	objects map[model.Reference][]*model.Object
	holders map[model.Reference][]*apply.Outcome
	// content has the references of each object that was read, since many Clusters share a class.
	content map[*model.Object][]provider.ContentReference
	// hasAddresses is true if an IP pool is rendered.
	hasAddresses bool

	found supplies
}

func newSupplySearch(outcomes []*apply.Outcome) *supplySearch {
	s := &supplySearch{
		objects: map[model.Reference][]*model.Object{},
		holders: map[model.Reference][]*apply.Outcome{},
		content: map[*model.Object][]provider.ContentReference{},
	}

	var all []*model.Object
	for _, o := range outcomes {
		switch {
		case len(o.Desired) == 0:
		case slices.Contains(capacity.AddressKinds, o.GroupKind):
			s.hasAddresses = true
		case slices.Contains(kinds.DataHolders, o.GroupKind):
			name := kinds.SecretOf(o.Desired[0])
			s.holders[name] = append(s.holders[name], o)
		default:
			s.objects[o.Reference] = append(s.objects[o.Reference], o.Desired...)
			all = append(all, o.Desired...)
		}
	}
	s.dependencies = manifest.NewDependencies(all)
	return s
}

func (s *supplySearch) addPool(pool *apply.Outcome) {
	for part := range s.dependencies.Used(pool.Reference) {
		// A provider with an API group of its own does not make a chart name Cluster API.
		if !kinds.InAPI(part.Group) && !isBuiltIn(part.Group) {
			s.addKinds([]string{part.Kind})
		}
		if claims, takesStock := provider.ClaimsOf(part.Kind); takesStock {
			s.addKinds(stockKinds)
			if claims.HostSelector != "" || s.hasAddresses {
				s.found.contested = true
			}
		}

		for _, o := range s.objects[part] {
			for _, ref := range s.contentOf(o) {
				s.addContent(pool, ref)
			}
		}
	}
}

func (s *supplySearch) addKinds(names []string) {
	for _, name := range names {
		if !slices.Contains(s.found.anyOf, name) {
			s.found.anyOf = append(s.found.anyOf, name)
		}
	}
}

// contentOf also notes the kinds that patches and variables may refer to, by names that only the
// topology's generator knows.
func (s *supplySearch) contentOf(o *model.Object) []provider.ContentReference {
	if refs, known := s.content[o]; known {
		return refs
	}

	switch o.GroupKind() {
	case manifest.ClusterClass:
		s.addKinds(provider.ContentKindsIn(manifest.Canonical(o.Find("spec"))))
	case manifest.Cluster:
		s.addKinds(provider.ContentKindsIn(manifest.Canonical(o.Find("spec", "topology"))))
	}

	s.content[o] = provider.ContentReferencesOf(o)
	return s.content[o]
}

// addContent leaves out what no unchanged unit can make a finding of. A Secret that neither side
// has is not reported, so only a key can be missing, and only if no definition has it.
func (s *supplySearch) addContent(pool *apply.Outcome, ref provider.ContentReference) {
	if ref.Key == "" {
		return
	}

	name := ref.Holder(pool.Namespace)
	for _, holder := range s.holders[name] {
		keys, _ := kinds.DataKeys(holder.Desired[0])
		if holder.Target == pool.Target && slices.Contains(keys, ref.Key) {
			return
		}
	}
	s.found.named = append(s.found.named, name)
}
