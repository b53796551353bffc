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
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// This file answers for a Machine or a Secret, which the user names instead of its pool.

var machineKind = model.GroupKind{Group: pools.ClusterKind.Group, Kind: poolname.Machine}

// namedPart is a Machine or Secret that the user named.
type namedPart struct {
	poolname.Part
	// object is nil for a Secret that only its name ties to a pool.
	object *model.Object
	// pool is nil if the input lacks it, or if there is none.
	pool *model.Object
}

// wantedParts are the arguments that name a Machine or Secret, and no pool.
func (v *view) wantedParts() []poolname.Part {
	return lists.Filter(poolname.Parts(v.selection.args), func(p poolname.Part) bool {
		return slices.ContainsFunc(v.missing, func(n poolname.Ref) bool { return n.Text == p.Words[0] })
	})
}

// chooseByParts adds the pools of the named parts, and returns the chosen NodePools.
func (v *view) chooseByParts(nodePools []*model.Object, own []*pools.Pool, chosen []*model.Object) []*model.Object {
	v.parts = nil
	v.unfound = nil

	wanted := v.wantedParts()
	if len(wanted) == 0 {
		return chosen
	}

	for _, part := range wanted {
		found := v.findPart(part, nodePools, own)
		if len(found) == 0 {
			v.unfound = append(v.unfound, part)
		}
		v.parts = append(v.parts, found...)
	}

	v.missing = lists.Filter(v.missing, func(n poolname.Ref) bool {
		return !slices.ContainsFunc(wanted, func(p poolname.Part) bool { return slices.Contains(p.Words, n.Text) })
	})
	v.clusterPools = lists.Filter(own, func(p *pools.Pool) bool { return v.hasPartOf(p.Object) || slices.Contains(v.clusterPools, p) })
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

// findPart takes the namespace of a NodePool for that of its Machines and Secrets too.
func (v *view) findPart(part poolname.Part, nodePools []*model.Object, own []*pools.Pool) []namedPart {
	namespace := cmp.Or(part.Namespace, v.Selection.Namespace)
	isIn := func(own string, pool *model.Object) bool {
		return namespace == "" || namespace == own || pool != nil && namespace == pool.Namespace
	}

	var found []namedPart
	for _, o := range v.snapshot.List(kindOf(part), "") {
		if o.Name != part.Name {
			continue
		}
		if pool := v.poolOf(o, nodePools, own); isIn(o.Namespace, pool) {
			found = append(found, namedPart{Part: part, object: o, pool: pool})
		}
	}
	if len(found) > 0 || part.Kind != poolname.Secret {
		return found
	}

	// Most dumps have no Secrets, but they show what references one.
	for _, pool := range nodePools {
		_, hash := secretstate.PayloadOf(pool.Name, part.Name)
		plane := live.PlaneOf(pool)
		if hash != "" && isIn(plane, pool) && !v.snapshot.Complete(nodepool.SecretKind, plane) {
			found = append(found, namedPart{Part: part, pool: pool})
		}
	}
	return found
}

// poolOf follows the annotation of HyperShift, or else the owners of a Machine. It is nil without a pool.
func (v *view) poolOf(o *model.Object, nodePools []*model.Object, own []*pools.Pool) *model.Object {
	lineage := []*model.Object{o}
	if o.GroupKind() == machineKind {
		lineage = v.withOwners(o)
	}

	for _, member := range lineage {
		owner, _ := nodepool.Owner(member)
		if i := slices.IndexFunc(nodePools, func(p *model.Object) bool { return p.Namespace+"/"+p.Name == owner }); i >= 0 {
			return nodePools[i]
		}
		if i := slices.IndexFunc(own, func(p *pools.Pool) bool { return p.Object == member }); i >= 0 {
			return member
		}
	}
	return nil
}

// poolLabels name the pool of a Machine whose owners are not in the input.
var poolLabels = map[string]model.GroupKind{
	"cluster.x-k8s.io/deployment-name": pools.MachineDeploymentKind,
	"cluster.x-k8s.io/pool-name":       pools.MachinePoolKind,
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

// addParts finds the parts that the reading lacks, and reads again with the namespaces of their pools.
func (v *view) addParts(ctx context.Context, c *source.Cluster) error {
	var objects []*model.Object
	var spaces []string
	for _, part := range v.wantedLive() {
		namespace, err := v.liveNamespace(v.Config, nil)
		if err != nil {
			return err
		}

		named, err := live.Named(ctx, c, kindOf(part), cmp.Or(part.Namespace, namespace), part.Name)
		if err != nil {
			return err
		}
		objects = append(objects, named...)
		spaces = append(spaces, cmp.Or(part.Namespace, namespace))
	}
	if len(spaces) == 0 {
		return nil
	}

	for _, o := range objects {
		if owner, hosted := nodepool.Owner(o); hosted {
			namespace, _, _ := strings.Cut(owner, "/")
			spaces = append(spaces, namespace)
		}
	}
	if spaces = lists.Set(append(spaces, v.namespace)); slices.Contains(spaces, "") {
		spaces = nil
	}

	s, err := live.Pools(ctx, c, spaces, nil)
	if err != nil {
		return err
	}
	v.judge(s.With(objects...))
	return nil
}

// wantedLive are all named parts, if the first reading has not tied each to a pool.
func (v *view) wantedLive() []poolname.Part {
	loose := slices.ContainsFunc(v.parts, func(p namedPart) bool { return p.pool == nil })
	if len(v.unfound) == 0 && !loose {
		return nil
	}
	return append(lists.Map(v.parts, func(p namedPart) poolname.Part { return p.Part }), v.unfound...)
}

// partsError is about parts that cannot be answered for.
func (v *view) partsError() error {
	if len(v.unfound) > 0 {
		where := "in the input"
		if v.live() {
			where = "in the cluster: give its namespace with -n, or search all with -A"
		}
		return fmt.Errorf("%s %q not found %s%s", strings.ToLower(v.unfound[0].Kind), v.unfound[0].Name, where, v.refusedHint())
	}

	secrets := lists.Filter(v.parts, func(p namedPart) bool { return p.Kind == poolname.Secret })
	for _, p := range v.parts {
		if p.Kind == poolname.Machine && p.pool == nil {
			return errors.New(machineWithoutPool(p.object))
		}
	}

	words := lists.Concat(secrets, func(p namedPart) []string { return p.Words })
	mixed := slices.ContainsFunc(v.selection.names, func(n poolname.Ref) bool { return !slices.Contains(words, n.Text) })
	if len(secrets) > 0 && mixed {
		return errors.New("name either Secrets or pools: their reports differ")
	}
	return nil
}

func machineWithoutPool(machine *model.Object) string {
	if _, hosted := nodepool.Owner(machine); hosted {
		return ownerMissing(machine)
	}
	return fmt.Sprintf("Machine %s/%s belongs to no pool in the input: add its MachineDeployment, MachinePool or control plane", machine.Namespace, machine.Name)
}

// answerParts puts each named Machine on the page of its pool. The answers about Secrets replace the pools.
func (v *view) answerParts() {
	for _, part := range v.parts {
		i := slices.IndexFunc(v.pools, func(p *nodepool.Pool) bool { return p.Object == part.pool })
		j := slices.IndexFunc(v.clusterPools, func(p *pools.Pool) bool { return p.Object == part.pool })

		switch {
		case part.Kind == poolname.Secret && i >= 0:
			v.judgements = append(v.judgements, judgeSecret(v.pools[i], part))
		case part.Kind == poolname.Secret && part.pool == nil:
			v.judgements = append(v.judgements, secretstate.Unjudged(part.object))
		case i >= 0:
			focus(v.pools[i].Health(), part.object)
		case j >= 0:
			focus(v.clusterPools[j].Health(), part.object)
		}
	}
	if len(v.judgements) == 0 {
		return
	}

	for _, p := range v.pools {
		v.left[p.Object] = true
	}
	v.pools = nil
}

// judgeSecret does not take a copy in another namespace for the pool's own Secret.
func judgeSecret(p *nodepool.Pool, part namedPart) secretstate.Judgement {
	if part.object != nil && part.object.Namespace != p.ControlPlaneNamespace {
		return secretstate.NotOfPool(part.object.Namespace, part.Name)
	}
	return secretstate.Judge(p, part.Name)
}

func focus(r *health.Report, machine *model.Object) {
	if r.Pool != nil { // else the pool cannot be read
		health.Focus(r, machine)
	}
}
