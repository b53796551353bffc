package explainrun

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
)

var machineKind = model.GroupKind{Group: model.ClusterKind.Group, Kind: poolname.Machine}

// namedParts are the parts of a query: the Machines and Secrets that the user named instead of a pool.
type namedParts struct {
	found   []namedPart
	missing []poolname.Part
}

// namedPart is a Machine, Node or Secret that the user named.
type namedPart struct {
	poolname.Part
	// object is the Secret, the Machine, or the Node's Machine. It is nil for a Secret that is not in the input,
	// but whose name matches a pool, and for a Node without a Machine.
	object *model.Object
	// pool is nil if the input lacks it, or if there is none.
	pool *model.Object
}

// allHavePools reports whether each part was found together with its pool.
func (p namedParts) allHavePools() bool {
	anyWithoutPool := slices.ContainsFunc(p.found, func(part namedPart) bool { return part.pool == nil })
	return len(p.missing) == 0 && !anyWithoutPool
}

// names returns the arguments for all parts, found or not.
func (p namedParts) names() []poolname.Part {
	return append(lists.Map(p.found, func(part namedPart) poolname.Part { return part.Part }), p.missing...)
}

func kindOfPart(part poolname.Part) model.GroupKind {
	if part.Kind == poolname.Secret {
		return nodepool.SecretKind
	}
	return machineKind
}

// findNamedParts looks up arguments such as machine/NAME and `secret NAME`. A pool takes precedence, since
// machines/web may also be the pool web in the namespace machines. So it tries only the arguments that
// are among unmatched, the names that match no pool. It returns those that remain.
func findNamedParts(finder partFinder, args []string, unmatched []poolname.Ref) (namedParts, []poolname.Ref) {
	var parts namedParts
	var consumedArgs []string
	for _, part := range poolname.Parts(args) {
		matchesNoPool := slices.ContainsFunc(unmatched, func(n poolname.Ref) bool { return n.Text == part.Words[0] })
		if !matchesNoPool {
			continue
		}
		consumedArgs = append(consumedArgs, part.Words...)

		found := finder.find(part)
		if len(found) == 0 {
			parts.missing = append(parts.missing, part)
		}
		parts.found = append(parts.found, found...)
	}
	return parts, lists.Filter(unmatched, func(n poolname.Ref) bool { return !slices.Contains(consumedArgs, n.Text) })
}

// partFinder finds Machines and Secrets, and the pools that they belong to.
type partFinder struct {
	snapshot *model.Snapshot
	pools    poolSet
	query    query
	// namespace is the value of -n. It applies to a part that is named without one.
	namespace string
}

// find returns the Machines or Secrets that an argument names, each with its pool.
func (f partFinder) find(part poolname.Part) []namedPart {
	var found []namedPart
	for _, o := range f.snapshot.List(kindOfPart(part), "") {
		if !part.Matches(o) {
			continue
		}
		if pool := f.poolOf(o); f.matchesNamespace(part, o.Namespace, pool) {
			found = append(found, namedPart{Part: part, object: o, pool: pool})
		}
	}
	if part.Kind == poolname.Node {
		found = append(found, f.findNodeInMachinePools(part, found)...)
		return lists.Filter(found, func(node namedPart) bool { return f.query.matchesCluster(node.cluster()) })
	}
	if len(found) == 0 && part.Kind == poolname.Secret {
		return f.inferSecretFromName(part)
	}
	return found
}

// inferSecretFromName finds the NodePool of a Secret that was not read, since most dumps have no Secrets.
// HyperShift names them token-POOL-HASH and user-data-POOL-HASH. If all Secrets of the namespace were
// read, the Secret is known not to exist.
func (f partFinder) inferSecretFromName(part poolname.Part) []namedPart {
	var found []namedPart
	for _, pool := range f.pools.nodePools {
		if _, hash := secretstate.PayloadOf(pool.Name, part.Name); hash == "" {
			continue
		}
		namespace := live.ControlPlaneNamespace(pool)
		allSecretsWereRead := f.snapshot.Complete(nodepool.SecretKind, namespace)
		if f.matchesNamespace(part, namespace, pool) && !allSecretsWereRead {
			found = append(found, namedPart{Part: part, pool: pool})
		}
	}
	return found
}

// matchesNamespace lets the user give the namespace of the object or of its pool, which differ for a NodePool.
func (f partFinder) matchesNamespace(part poolname.Part, objectNamespace string, pool *model.Object) bool {
	wanted := cmp.Or(part.Namespace, f.namespace)
	return wanted == "" || wanted == objectNamespace || pool != nil && wanted == pool.Namespace
}

// poolOf returns an object's pool, by HyperShift's annotation or a Machine's owners, or nil.
func (f partFinder) poolOf(o *model.Object) *model.Object {
	lineage := []*model.Object{o}
	if o.GroupKind() == machineKind {
		lineage = f.withOwners(o)
	}

	for _, member := range lineage {
		owner, _ := nodepool.Owner(member)
		if i := slices.IndexFunc(f.pools.nodePools, func(p *model.Object) bool { return p.Namespace+"/"+p.Name == owner }); i >= 0 {
			return f.pools.nodePools[i]
		}
		if i := slices.IndexFunc(f.pools.clusterAPIPools, func(p *pools.Pool) bool { return p.Object == member }); i >= 0 {
			return member
		}
	}
	return nil
}

// poolLabels name the pool of a Machine whose owners are not in the input.
var poolLabels = map[string]model.GroupKind{
	wellknown.MachineDeploymentNameLabel: model.MachineDeploymentKind,
	wellknown.MachinePoolNameLabel:       model.MachinePoolKind,
}

// withOwners lists a Machine, its owners, theirs, and then the pool that its labels name.
func (f partFinder) withOwners(machine *model.Object) []*model.Object {
	lineage := []*model.Object{machine}
	add := func(kind model.GroupKind, name string) {
		if o, found := f.snapshot.Get(kind, machine.Namespace, name); found && !slices.Contains(lineage, o) {
			lineage = append(lineage, o)
		}
	}

	for i := 0; i < len(lineage); i++ {
		for _, owner := range lineage[i].Find("metadata", "ownerReferences").Items() {
			add(model.RefKind(owner), owner.Find("name").Text())
		}
	}
	for label, kind := range poolLabels {
		name, _ := machine.Label(label)
		add(kind, name)
	}
	return lineage
}
