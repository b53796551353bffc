package live

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Pruned is what a cluster shows of the objects that Flux or Argo CD may prune.
type Pruned struct {
	// Objects can affect machines.
	Objects []*model.Object
	// OnlyNamed can affect machines too, but were not read. They have only a kind and a name.
	OnlyNamed []*model.Object
	// Unexamined are the objects whose content is needed and unknown. The report names them.
	Unexamined []model.Reference
	// Refused are the forbidden reads of pools and clusters, without which there is no verdict.
	Refused []model.Problem
}

// ReadPruned reads those of the removed objects that may affect machines, in the API versions of the desired
// objects. It never reads a Secret.
func ReadPruned(ctx context.Context, c *source.Cluster, removed []model.Reference, desired *model.Snapshot, settings inventory.Settings) (Pruned, error) {
	relevance := inventory.NewClassifier(settings, desired.All(), nil)
	var pruned Pruned
	var wanted []model.Reference
	for _, ref := range lists.Distinct(removed) {
		switch byName := relevance.OfName(ref); {
		case byName == inventory.Irrelevant:
		case ref.GroupKind == manifest.Secret && byName == inventory.Undecided:
			pruned.Unexamined = append(pruned.Unexamined, ref)
		case ref.GroupKind == manifest.Secret:
			pruned.OnlyNamed = append(pruned.OnlyNamed, inventory.ObjectWithOnlyName(ref))
		default:
			wanted = append(wanted, ref)
		}
	}

	c.Versions = apiVersionsOf(desired)
	found, forbidden, err := getOrListAll(ctx, c, wanted)
	if err != nil {
		return Pruned{}, err
	}
	for _, o := range found.All() {
		switch relevance.OfObject(o) {
		case inventory.Relevant:
			pruned.Objects = append(pruned.Objects, o)
		case inventory.Undecided:
			pruned.Unexamined = append(pruned.Unexamined, o.Reference())
		}
	}
	for _, ref := range forbidden {
		if refusal, _ := Refusal(found, ref.GroupKind); kinds.OwnsMachines(ref.GroupKind) {
			pruned.Refused = lists.Distinct(append(pruned.Refused, refusal))
			continue
		}
		pruned.Unexamined = append(pruned.Unexamined, ref)
		if relevance.OfName(ref) == inventory.Relevant {
			pruned.OnlyNamed = append(pruned.OnlyNamed, inventory.ObjectWithOnlyName(ref))
		}
	}
	return pruned, nil
}

// getOrListAll gets objects, and lists their namespace if that is forbidden. Our roles allow only list for
// some kinds, such as ConfigMaps. forbidden has the objects for which both were refused.
func getOrListAll(ctx context.Context, c *source.Cluster, refs []model.Reference) (found *model.Snapshot, forbidden []model.Reference, err error) {
	reading, err := c.FollowAll(ctx, refs, "")
	if err != nil {
		return nil, nil, err
	}
	found = reading.Snapshot()
	refused := lists.Filter(refs, func(ref model.Reference) bool {
		_, wasRead := found.Get(ref.GroupKind, ref.Namespace, ref.Name)
		return !wasRead && wasRefused(found, ref.GroupKind)
	})

	kindAndNamespace := func(ref model.Reference) model.Reference {
		return model.Reference{GroupKind: ref.GroupKind, Namespace: ref.Namespace}
	}
	for _, group := range lists.GroupBy(refused, kindAndNamespace) {
		listing, err := ListKind(ctx, c, group[0].GroupKind, group[0].Namespace)
		if err != nil {
			return nil, nil, err
		}
		listed := listing.Snapshot()
		if len(listed.Problems()) > 0 {
			forbidden = append(forbidden, group...)
		}
		found = found.With(lists.Filter(listed.All(), func(o *model.Object) bool { return slices.Contains(group, o.Reference()) })...)
	}
	return found, forbidden, nil
}

// WithAbsent adds those of the objects that a snapshot does not have yet.
func WithAbsent(s *model.Snapshot, objects ...[]*model.Object) *model.Snapshot {
	return s.With(lists.Filter(slices.Concat(objects...), func(o *model.Object) bool {
		return s.Find(o.Reference()) == nil
	})...)
}
