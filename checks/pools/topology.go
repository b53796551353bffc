package pools

import (
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// readTopology finds a version that the Cluster asks for and the pool does not have
// yet.
func (p *Pool) readTopology() {
	if !p.inTopology() {
		return
	}

	wanted := p.owner.Get("spec", "topology", "version")
	if pin := p.pin(); pin.Exists() {
		wanted = pin
	}

	from := version.Read(p.Versions.Wanted)
	to := version.Read(wanted.Text())
	if !version.Older(from, to, version.BuildTags) || from.IsZero() {
		return
	}

	p.pending = &Cause{
		Cause: rollout.Cause{Path: wanted.Path(), From: p.Versions.Wanted, To: withV(wanted.Text()), Position: p.owner.At(wanted)},
		By:    editor(p.owner, wanted.Path()),
	}
	p.Versions.Wanted = p.pending.To
	p.Why = append(p.Why, *p.pending)
}

// pin is the worker version pin of the pool. It is absent if the controllers are known to ignore it.
func (p *Pool) pin() model.Value {
	pin := p.entry().Get("version")
	if !pin.Exists() {
		return pin
	}

	release := install.Release{Version: version.Read(p.fleet.Controllers)}
	if release.Version.IsZero() {
		release, _ = install.CoreReleases(p.fleet.Snapshot)
	}
	if release.HoldsNoPin() {
		return model.Value{}
	}
	return pin
}

// inTopology reports whether the topology controller manages the pool. A Cluster with
// a topology can have other workers too.
func (p *Pool) inTopology() bool {
	if p.owner == nil || !p.owner.Get("spec", "topology").Exists() {
		return false
	}
	if p.list() == "" {
		return true
	}

	_, owned := p.Object.Label(topologyOwnedLabel)
	return p.Entry != "" || owned
}

func withV(text string) string { return "v" + strings.TrimPrefix(text, "v") }

// list is the field of the topology that the pool is in, "" for control planes.
func (p *Pool) list() string {
	switch p.Object.GroupKind() {
	case MachineDeploymentKind:
		return "machineDeployments"
	case MachinePoolKind:
		return "machinePools"
	}
	return ""
}

// entry of the pool in the topology of its Cluster.
func (p *Pool) entry() model.Value {
	for _, e := range p.owner.Get("spec", "topology", "workers", p.list()).Items() {
		if p.Entry != "" && e.Get("name").Text() == p.Entry {
			return e
		}
	}
	return model.Value{}
}

// waits lists on what the controllers wait on purpose.
func (p *Pool) waits() {
	if p.Rollout.How == rollout.OnDelete && p.old() > 0 {
		p.WaitingFor = append(p.WaitingFor, ForDeletion)
	}
	if p.pending == nil {
		return
	}
	if p.list() == "" {
		if p.workersBehind() {
			p.WaitingFor = append(p.WaitingFor, ForChain)
		}
		return
	}

	kept := p.kept()
	p.WaitingFor = append(p.WaitingFor, kept...)
	p.WaitingFor = append(p.WaitingFor, p.behindPlane()...)
	if len(p.WaitingFor) == 0 && p.crowded() {
		p.WaitingFor = append(p.WaitingFor, ForConcurrency)
	}
}

// kept tells which annotations keep the pool at its version: its own, or a hold
// before it in the list.
func (p *Pool) kept() []string {
	var marks []plan.Mark
	for _, e := range p.owner.Get("spec", "topology", "workers", p.list()).Items() {
		annotation := func(key string) bool { return e.Get("metadata", "annotations", key).Present() }
		marks = append(marks, plan.Mark{Defer: annotation(deferAnnotation), Hold: annotation(holdAnnotation)})
		if e.Get("name").Text() != p.Entry {
			continue
		}

		own := marks[len(marks)-1]
		marks[len(marks)-1].Defer = false
		var out []string
		if plan.KeepBack(marks)[len(marks)-1] {
			out = append(out, ForHold)
		}
		if own.Defer {
			out = append(out, ForDefer)
		}
		return out
	}
	return nil
}

// behindPlane tells whether the control plane goes first, and whether it does so in
// several steps.
func (p *Pool) behindPlane() []string {
	plane := p.plane()
	if plane == nil {
		return nil
	}

	wanted := version.Read(p.pending.To)
	at := version.Read(plane.Get("spec", "version").Text())
	runs := version.Read(plane.Get("status", "version").Text())
	switch {
	case version.Older(at, wanted, version.Plain):
		out := []string{ForControlPlane}
		if wanted.Minor()-version.Read(p.pending.From).Minor() > 1 {
			out = append(out, ForChain)
		}
		return out
	case !runs.IsZero() && version.Older(runs, wanted, version.Plain):
		return []string{ForControlPlane}
	}
	return nil
}

func (p *Pool) plane() *model.Object { return p.referenced(p.owner.Get("spec", "controlPlaneRef")) }

// workers are the MachineDeployments of the Cluster.
func (p *Pool) workers() []*model.Object {
	return p.fleet.members[model.Reference{GroupKind: ClusterKind, Namespace: p.Namespace, Name: p.Cluster}]
}

// workersBehind reports whether workers have to follow before the control plane
// takes its next step.
func (p *Pool) workersBehind() bool {
	at := version.Read(p.Object.Get("spec", "version").Text())
	return slices.ContainsFunc(p.workers(), func(o *model.Object) bool {
		return version.Older(version.Read(o.Get("spec", "template", "spec", "version").Text()), at, version.Plain) || p.fleet.upgrades(o)
	})
}

// crowded reports whether as many pools upgrade as may do so at once.
func (p *Pool) crowded() bool {
	text, _ := p.owner.Annotation(concurrencyAnnotation)
	limit, err := strconv.Atoi(text)
	if err != nil || limit < 1 {
		limit = 1
	}
	return len(p.upgrading()) >= limit
}

// upgrading are the other MachineDeployments of the Cluster that are being upgraded.
func (p *Pool) upgrading() []*model.Object {
	return lists.Filter(p.workers(), func(o *model.Object) bool { return o != p.Object && p.fleet.upgrades(o) })
}

// upgrades reports whether machines of a MachineDeployment have another version
// than it asks for.
func (f *fleet) upgrades(md *model.Object) bool {
	wanted := md.Get("spec", "template", "spec", "version").Text()
	return slices.ContainsFunc(f.children(machineSetKind, md), func(set *model.Object) bool {
		return size(set) > 0 && set.Get("spec", "template", "spec", "version").Text() != wanted
	})
}
