package explainrun

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// This file handles parts: Machines and Secrets that the user names instead of their pool. A view holds
// the pools that are explained for one input.

var machineKind = model.GroupKind{Group: pools.ClusterKind.Group, Kind: poolname.Machine}

// namedPart is a Machine or Secret that the user named.
type namedPart struct {
	poolname.Part
	// object is nil for a Secret that is not in the input, but whose name matches a pool.
	object *model.Object
	// pool is nil if the input lacks it, or if there is none.
	pool *model.Object
}

// wantedParts returns the arguments that name a Machine or Secret, and match no pool.
func (v *view) wantedParts() []poolname.Part {
	return lists.Filter(poolname.Parts(v.selection.args), func(p poolname.Part) bool {
		return slices.ContainsFunc(v.unmatchedNames, func(n poolname.Ref) bool { return n.Text == p.Words[0] })
	})
}

// selectPoolsOfParts adds the parts' pools to the selection. It returns chosen, the selected NodePools,
// extended.
func (v *view) selectPoolsOfParts(nodePools []*model.Object, clusterAPIPools []*pools.Pool, chosen []*model.Object) []*model.Object {
	v.parts = nil
	v.missingParts = nil

	wanted := v.wantedParts()
	if len(wanted) == 0 {
		return chosen
	}

	for _, part := range wanted {
		found := v.findPart(part, nodePools, clusterAPIPools)
		if len(found) == 0 {
			v.missingParts = append(v.missingParts, part)
		}
		v.parts = append(v.parts, found...)
	}

	v.unmatchedNames = lists.Filter(v.unmatchedNames, func(n poolname.Ref) bool {
		return !slices.ContainsFunc(wanted, func(p poolname.Part) bool { return slices.Contains(p.Words, n.Text) })
	})
	v.clusterAPIPools = lists.Filter(clusterAPIPools, func(p *pools.Pool) bool { return v.hasPartOf(p.Object) || slices.Contains(v.clusterAPIPools, p) })
	return lists.Filter(nodePools, func(o *model.Object) bool { return v.hasPartOf(o) || slices.Contains(chosen, o) })
}

func (v *view) hasPartOf(pool *model.Object) bool {
	return slices.ContainsFunc(v.parts, func(p namedPart) bool { return p.pool == pool })
}

func kindOf(part poolname.Part) model.GroupKind {
	if part.Kind == poolname.Secret {
		return nodepool.SecretKind
	}
	return machineKind
}

// findPart returns the objects that a part names. Its namespace may also be that of its NodePool.
func (v *view) findPart(part poolname.Part, nodePools []*model.Object, clusterAPIPools []*pools.Pool) []namedPart {
	namespace := cmp.Or(part.Namespace, v.Selection.Namespace)
	inNamespace := func(objectNamespace string, pool *model.Object) bool {
		return namespace == "" || namespace == objectNamespace || pool != nil && namespace == pool.Namespace
	}

	var found []namedPart
	for _, o := range v.snapshot.List(kindOf(part), "") {
		if o.Name != part.Name {
			continue
		}
		if pool := v.poolOf(o, nodePools, clusterAPIPools); inNamespace(o.Namespace, pool) {
			found = append(found, namedPart{Part: part, object: o, pool: pool})
		}
	}
	if len(found) > 0 || part.Kind != poolname.Secret {
		return found
	}

	// Most dumps have no Secrets. A NodePool's Secrets are named after it and a hash, so match the name
	// instead.
	for _, pool := range nodePools {
		_, hash := secretstate.PayloadOf(pool.Name, part.Name)
		controlPlaneNamespace := live.ControlPlaneNamespace(pool)
		if hash != "" && inNamespace(controlPlaneNamespace, pool) && !v.snapshot.Complete(nodepool.SecretKind, controlPlaneNamespace) {
			found = append(found, namedPart{Part: part, pool: pool})
		}
	}
	return found
}

// poolOf returns an object's pool, by HyperShift's annotation or a Machine's owners, or nil.
func (v *view) poolOf(o *model.Object, nodePools []*model.Object, clusterAPIPools []*pools.Pool) *model.Object {
	lineage := []*model.Object{o}
	if o.GroupKind() == machineKind {
		lineage = v.withOwners(o)
	}

	for _, member := range lineage {
		owner, _ := nodepool.Owner(member)
		if i := slices.IndexFunc(nodePools, func(p *model.Object) bool { return p.Namespace+"/"+p.Name == owner }); i >= 0 {
			return nodePools[i]
		}
		if i := slices.IndexFunc(clusterAPIPools, func(p *pools.Pool) bool { return p.Object == member }); i >= 0 {
			return member
		}
	}
	return nil
}

// poolLabels name the pool of a Machine whose owners are not in the input.
var poolLabels = map[string]model.GroupKind{
	wellknown.MachineDeploymentNameLabel: pools.MachineDeploymentKind,
	wellknown.MachinePoolNameLabel:       pools.MachinePoolKind,
}

// withOwners lists a Machine, its owners, theirs, and then the pool that its labels name.
func (v *view) withOwners(machine *model.Object) []*model.Object {
	lineage := []*model.Object{machine}
	add := func(kind model.GroupKind, name string) {
		if o, found := v.snapshot.Get(kind, machine.Namespace, name); found && !slices.Contains(lineage, o) {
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

// addParts reads the named parts from the cluster, and then the pools in their namespaces.
func (v *view) addParts(ctx context.Context, c *source.Cluster) error {
	var objects []*model.Object
	var namespaces []string
	for _, part := range v.partsToRead() {
		namespace, err := v.liveNamespace(v.Config, nil)
		if err != nil {
			return err
		}

		named, err := live.ListByName(ctx, c, kindOf(part), cmp.Or(part.Namespace, namespace), part.Name)
		if err != nil {
			return err
		}
		objects = append(objects, named...)
		namespaces = append(namespaces, cmp.Or(part.Namespace, namespace))
	}
	if len(namespaces) == 0 {
		return nil
	}

	for _, o := range objects {
		if owner, hosted := nodepool.Owner(o); hosted {
			namespace, _, _ := strings.Cut(owner, "/")
			namespaces = append(namespaces, namespace)
		}
	}
	namespaces = lists.SortedUnique(append(namespaces, v.namespace))
	if slices.Contains(namespaces, "") {
		namespaces = nil
	}

	s, err := live.Pools(ctx, c, namespaces, nil)
	if err != nil {
		return err
	}
	v.explainSnapshot(s.With(objects...))
	return nil
}

// partsToRead returns all named parts, unless each already has its pool.
func (v *view) partsToRead() []poolname.Part {
	anyWithoutPool := slices.ContainsFunc(v.parts, func(p namedPart) bool { return p.pool == nil })
	if len(v.missingParts) == 0 && !anyWithoutPool {
		return nil
	}
	return append(lists.Map(v.parts, func(p namedPart) poolname.Part { return p.Part }), v.missingParts...)
}

// partsError returns an error if a part is missing, a Machine has no pool, or both Secrets and pools
// are named.
func (v *view) partsError() error {
	if len(v.missingParts) > 0 {
		where := "in the input"
		if v.isLive() {
			where = "in the cluster: give its namespace with -n, or search all with -A"
		}
		return fmt.Errorf("%s %q not found %s%s", strings.ToLower(v.missingParts[0].Kind), v.missingParts[0].Name, where, v.refusedHint())
	}

	secrets := lists.Filter(v.parts, func(p namedPart) bool { return p.Kind == poolname.Secret })
	for _, p := range v.parts {
		if p.Kind == poolname.Machine && p.pool == nil {
			return errors.New(machineWithoutPool(p.object))
		}
	}

	words := lists.FlatMap(secrets, func(p namedPart) []string { return p.Words })
	namesPoolsToo := slices.ContainsFunc(v.selection.names, func(n poolname.Ref) bool { return !slices.Contains(words, n.Text) })
	if len(secrets) > 0 && namesPoolsToo {
		return errors.New("name either Secrets or pools: their reports differ")
	}
	return nil
}

func machineWithoutPool(machine *model.Object) string {
	if _, hosted := nodepool.Owner(machine); hosted {
		return missingNodePoolMessage(machine)
	}
	return fmt.Sprintf("Machine %s/%s belongs to no pool in the input: add its MachineDeployment, MachinePool or control plane", machine.Namespace, machine.Name)
}

// explainParts adds each named Machine to its pool's report. Reports about Secrets replace the pools.
func (v *view) explainParts() {
	for _, part := range v.parts {
		nodePoolIndex := slices.IndexFunc(v.nodePools, func(p *nodepool.Pool) bool { return p.Object == part.pool })
		clusterPoolIndex := slices.IndexFunc(v.clusterAPIPools, func(p *pools.Pool) bool { return p.Object == part.pool })

		switch {
		case part.Kind == poolname.Secret && nodePoolIndex >= 0:
			v.secretReports = append(v.secretReports, evaluateSecret(v.nodePools[nodePoolIndex], part))
		case part.Kind == poolname.Secret && part.pool == nil:
			v.secretReports = append(v.secretReports, secretstate.Unjudged(part.object))
		case nodePoolIndex >= 0:
			assessMachine(v.nodePools[nodePoolIndex].Health(), part.object)
		case clusterPoolIndex >= 0:
			assessMachine(v.clusterAPIPools[clusterPoolIndex].Health(), part.object)
		}
	}
	if len(v.secretReports) == 0 {
		return
	}

	for _, p := range v.nodePools {
		v.excluded[p.Object] = true
	}
	v.nodePools = nil
}

// evaluateSecret explains a NodePool's Secret. A copy in another namespace does not belong to the pool.
func evaluateSecret(p *nodepool.Pool, part namedPart) secretstate.Judgement {
	if part.object != nil && part.object.Namespace != p.ControlPlaneNamespace {
		return secretstate.NotOfPool(part.object.Namespace, part.Name)
	}
	return secretstate.Judge(p, part.Name)
}

func assessMachine(r *health.Report, machine *model.Object) {
	if r.Pool != nil { // else the pool cannot be read
		health.AssessMachine(r, machine)
	}
}
