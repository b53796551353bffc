package rollout

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
)

// replicasReset warns about machines that go because nobody says how many there are.
var replicasReset = Rule{Meta: checks.Meta{
	ID: "rollout/replicas-reset", Severity: checks.Warning,
	Title: "Applying the change resets replicas and deletes machines",
	Why: "Removing replicas from a manifest removes it from the object, and the webhook then defaults it to 1. All other machines are deleted, even in a control plane. The same applies to the entries of a topology. " +
		"A pool keeps its size only if it has both cluster autoscaler annotations and the size is within their range. " +
		"If a manifest has both replicas and these annotations, every apply overrides the autoscaler.",
	Fix:    "Keep replicas, or add the autoscaler annotations in the same change with a range that includes the current size. If the pool already has them, omit replicas.",
	Source: "the webhooks of Cluster API " + ClusterAPI + ": defaults of replicas",
	Fails:  update([]string{strings.Replace(workers{}.yaml(), "  replicas: 4\n", "", 1)}, []string{workers{}.yaml()}),
	Passes: update([]string{workers{}.yaml()}, []string{workers{}.yaml()}),
}, Check: eachPool(func(m *model, p *pool, out *checks.Sink) {
	if had, wanted := p.undone(); wanted.Exists() {
		out.Report(p.finding(wanted, fmt.Sprintf("%s has %d machines, set by the autoscaler: applying replicas: %s deletes some of them", p.title(), had, wanted.Text())))
		return
	}
	had, why := p.unsized()
	if !why.Present() {
		return
	}
	left, by := p.defaulted(had)
	if left >= had {
		return
	}
	f := p.finding(why, fmt.Sprintf("replicas is removed and defaults to %s: %d of %d machines of %s are deleted", by, had-left, had, p.title()))
	if p.topology != nil && p.topology.after.blueprint == nil {
		unless := map[bool]string{true: ", if it is a KubeadmControlPlane", false: ", unless its class has the autoscaler annotations"}
		f.Message, f.Assumed = f.Message+unless[p.Pool == ""], true
	}
	out.Report(f)
})}

// deleteUnsized makes a deletion of a dropped size whose default removes machines. Unlike a
// lower number, nobody asked for it.
func (p *pool) deleteUnsized() {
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
	p.Rolls, p.How, p.Machines, p.UnderWay = Yes, Deleted, &gone, false
	p.Because = append([]Cause{cause}, p.Because...)
}

// sizeIsPlaceholder reports whether replicas is missing only for want of a variable's value.
func (p *pool) sizeIsPlaceholder() bool {
	return slices.ContainsFunc(p.new.Placeholders, func(v checks.Placeholder) bool { return v.Use == checks.Dropped })
}

// undone is how many machines an autoscaler made of a MachineDeployment, and the lower
// number that the manifest asks for; absent when there is none. Those of topologies cannot
// have both.
func (p *pool) undone() (int, checks.Value) {
	if p.Kind != deploymentKind.Kind || p.topology != nil || p.old == nil || p.old.Rendered() || p.annotation(autoscalerMax) == "" {
		return 0, checks.Value{}
	}
	wanted := p.new.Get("spec", "replicas")
	had, _ := p.old.Get("spec", "replicas").Int()
	if n, said := wanted.Int(); !said || n >= had || p.Rolls == Refused {
		return 0, checks.Value{}
	}
	return had, wanted
}

// unsized is how many machines there are of what no longer says so, and where it did
// not; absent when the change takes nothing away.
func (p *pool) unsized() (int, checks.Value) {
	ours := []string{deploymentKind.Kind, machinePoolKind.Kind, kubeadmPlaneKind.Kind}
	if !slices.Contains(ours, p.Kind) || p.old == nil || p.Rolls == Refused {
		return 0, checks.Value{}
	}
	was, is, observed := p.old.Get("spec"), p.new.Get("spec"), checks.Value{}
	switch t := p.topology; {
	case t == nil && !ownership.Removes(p.old, p.new, "spec", "replicas"):
		return 0, checks.Value{} // what a cluster says may never have been in the manifest
	case t != nil:
		was, is = p.old.Get("spec", "topology", "controlPlane"), p.new.Get("spec", "topology", "controlPlane")
		if p.Pool != "" {
			if is = p.entry; is.Find("replicas").Exists() {
				return 0, checks.Value{}
			}
			was = entries(p.old)[p.key]
		}
		if p.seen != nil {
			observed = p.seen.Get("spec", "replicas")
		}
	}
	had, said := was.Get("replicas").Int()
	if !said || is.Get("replicas").Exists() {
		return 0, checks.Value{}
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
	least, low := strconv.Atoi(p.annotation(autoscalerMin))
	most, high := strconv.Atoi(p.annotation(autoscalerMax))
	if p.Kind == kubeadmPlaneKind.Kind || low != nil || high != nil {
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
	text := p.entry.Find(path...).Text()
	if b := p.topology.after.blueprint; b != nil && p.Pool != "" {
		workers := b.class.Get("spec", "workers")
		for _, lane := range lanes {
			if class := named(workers.Get(lane.list), p.entry.Get("class").Text()); lane.kind.Kind == p.Kind {
				text = cmp.Or(text, class.Get(path...).Text(), class.Get("template").Get(path...).Text())
			}
		}
	}
	return text
}
