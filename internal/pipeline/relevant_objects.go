package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// relevantObjects lists the objects that the rules need for one scope, such as the folder eu/prod. Giving
// each scope the whole repository would make a fleet with many such folders slow. Only the outermost
// scope, for the top of the repository, gets everything. applying selects the copies whose references count.
func (p *partition) relevantObjects(scope target.Key, applying func(objectCopies) objectCopies) []objectCopies {
	if scope == outermostScope {
		return p.objects
	}
	if p.index == nil {
		p.index = p.newIndex()
	}

	// If the folder has a template, the rules also need the pools that use it, and their other templates.
	own := p.index.byScope[scope]
	withUsers := reachable(own, p.usersOfOnlyCopy)
	withDependencies := reachable(withUsers, func(i objectID) []objectID { return p.referredToBy(applying(p.objects[i])) })
	all := lists.SortedUnique(append(withDependencies, p.index.shared...))
	return lists.Map(all, func(i objectID) objectCopies { return p.objects[i] })
}

// objectID is an index into partition.objects. It stands for a kind, namespace and name. If eu/prod and
// us/prod both define the ClusterClass "default", those are two copies with one id.
type objectID = int

// usersOfOnlyCopy lists the objects that refer to a name. If several folders define that name, it lists
// none, because a user in another folder may mean another copy.
func (p *partition) usersOfOnlyCopy(i objectID) []objectID {
	if len(p.objects[i]) > 1 {
		return nil
	}
	return p.index.users[p.objects[i].name()]
}

// referredToBy lists what any of the copies refers to.
func (p *partition) referredToBy(copies objectCopies) []objectID {
	var found []objectID
	for _, ref := range lists.FlatMap(copies, references) {
		if id, ok := p.index.byName[ref]; ok {
			found = append(found, id)
		}
	}
	return found
}

// reachable returns start and every index that repeated steps lead to, perhaps with duplicates.
func reachable(start []objectID, step func(objectID) []objectID) []objectID {
	found := slices.Clone(start)
	seen := map[objectID]bool{}
	for i := 0; i < len(found); i++ {
		if !seen[found[i]] {
			seen[found[i]] = true
			found = append(found, step(found[i])...)
		}
	}
	return found
}

// nameIndex finds objects by name, by scope, and by what they refer to.
type nameIndex struct {
	byName  map[model.Reference]objectID
	byScope map[target.Key][]objectID
	users   map[model.Reference][]objectID
	// shared are the objects that rules find without a reference: all controllers, and
	// the CRDs, approvals and the like of the outermost scope.
	shared []objectID
}

func (p *partition) newIndex() *nameIndex {
	x := &nameIndex{
		byName:  map[model.Reference]objectID{},
		byScope: map[target.Key][]objectID{},
		users:   map[model.Reference][]objectID{},
	}
	for i, copies := range p.objects {
		x.byName[copies.name()] = i
		if p.targets.controllerInstalledBy[copies.name()] != "" {
			x.shared = append(x.shared, i)
		}
		category := manifest.ContentOf(copies.name().GroupKind)
		isMachineOrGitOpsKind := category.Has(manifest.Clusters | manifest.Machines | manifest.Definitions)

		for _, o := range copies {
			scope := p.keys.scopeOf(o.Target)
			x.byScope[scope] = append(x.byScope[scope], i)
			if scope == outermostScope && !isMachineOrGitOpsKind {
				x.shared = append(x.shared, i)
			}
			for _, ref := range references(o) {
				x.users[ref] = append(x.users[ref], i)
			}
		}
	}
	return x
}

// references lists what an object refers to before or after the change, including its Cluster.
func references(o *apply.Outcome) []model.Reference {
	return lists.FlatMap(slices.Concat(o.Desired, o.Old), func(object *model.Object) []model.Reference {
		return append(manifest.References(object), clusterOf(object))
	})
}
