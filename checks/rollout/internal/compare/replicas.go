package compare

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// deleteUnsized makes a deletion of a dropped size whose default removes machines. Unlike a
// lower number, nobody asked for it.
func (p *pool) deleteUnsized() {
	if p.dropsHiddenSize() {
		p.Machines = nil
		p.lack(model.NotEvaluated{
			ID:      "opaque-value",
			Because: "the hidden spec.replicas of " + p.Kind + " " + p.Name + " is removed, which can delete machines",
			How:     "keep spec.replicas, or review the change and approve it",
		})
		return
	}

	had, at := p.unsized()
	if !at.Present() || p.sizeIsPlaceholder() {
		return
	}

	left, _ := p.defaulted(had)
	if left >= had {
		return
	}

	gone := had - left
	if p.Rolls != No {
		gone = had // the rest is replaced
	}

	cause := Cause{Path: at.Path() + ".replicas", From: strconv.Itoa(had), Position: p.new.At(at)}
	p.Rolls = Yes
	p.How = Deleted
	p.Machines = &gone
	p.UnderWay = false
	p.Because = append([]Cause{cause}, p.Because...)
}

// sizeIsPlaceholder reports whether replicas is missing only for want of a variable's value.
func (p *pool) sizeIsPlaceholder() bool {
	return slices.ContainsFunc(p.new.Placeholders, func(v model.Placeholder) bool { return v.Use == model.Dropped })
}

// unsized is how many machines there are of what no longer says so, and where it did
// not; absent when the change takes nothing away.
func (p *pool) unsized() (int, model.Value) {
	ours := []string{DeploymentKind.Kind, MachinePoolKind.Kind, KubeadmPlaneKind.Kind}
	updated := p.old != nil && p.Rolls != Refused
	if !updated || !slices.Contains(ours, p.Kind) {
		return 0, model.Value{}
	}

	was := p.old.Get("spec")
	is := p.new.Get("spec")
	observed := model.Value{}
	switch t := p.topology; {
	case t == nil && !ownership.Removes(p.old, p.new, "spec", "replicas"):
		return 0, model.Value{} // what a cluster says may never have been in the manifest
	case t != nil:
		was = p.old.Get("spec", "topology", "controlPlane")
		is = p.new.Get("spec", "topology", "controlPlane")
		if p.Pool != "" {
			if is = p.entry; is.Find("replicas").Exists() {
				return 0, model.Value{}
			}
			was = entries(p.old)[p.key]
		}
		if p.seen != nil {
			observed = poolspec.SizeOf(p.seen).Replicas
		}
	}

	had, said := was.Get("replicas").Int()
	if !said || is.Get("replicas").Exists() {
		return 0, model.Value{}
	}
	if n, ok := observed.Int(); ok {
		had = n
	}
	if !is.Present() {
		is = p.new.Get("spec", "topology")
	}
	return had, is
}

// defaulted is the size that admission gives to what had another one, and what it comes
// from.
func (p *pool) defaulted(had int) (int, string) {
	least, errLeast := strconv.Atoi(p.annotation(poolspec.AutoscalerMin))
	most, errMost := strconv.Atoi(p.annotation(poolspec.AutoscalerMax))
	hasLimits := errLeast == nil && errMost == nil
	if p.Kind == KubeadmPlaneKind.Kind || !hasLimits {
		return 1, "1"
	}
	return max(least, min(had, most)), "the autoscaler's maximum"
}

// annotation is one that the object of a pool has: its own, or for an entry of a topology
// also that of its class.
func (p *pool) annotation(key string) string {
	path := []string{"metadata", "annotations", key}
	if p.topology == nil {
		return p.new.Find(path...).Text()
	}
	class := p.topology.after.workerClass(p.Kind, p.entry)
	return cmp.Or(p.entry.Find(path...).Text(), class.Find(path...).Text(), class.Find("template").Find(path...).Text())
}

// workerClass is the part of the ClusterClass that an entry names. It is absent for a control plane.
func (v *view) workerClass(kind string, entry model.Value) model.Value {
	if v.blueprint == nil {
		return model.Value{}
	}
	for _, lane := range lanes {
		if lane.kind.Kind == kind {
			return NamedItem(v.blueprint.class.Find("spec", "workers", lane.list), entry.Find("class").Text())
		}
	}
	return model.Value{}
}
