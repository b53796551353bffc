package pools

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// member is a Machine of a control plane with the verdict about it.
type member struct {
	object *model.Object
	fresh  nodepool.Answer
	differ []engine.Difference
	// told is the verdict of the controllers that run.
	told nodepool.Answer
}

// readPlane compares a control plane with its Machines.
func (p *Pool) readPlane() {
	if p.isManaged() {
		p.readManaged()
		return
	}

	have := deref(counter(p.Object, "replicas"))
	switch complete := p.fleet.Complete(machineKind, p.Namespace); {
	case complete:
	case len(p.machines) == 0:
		p.lackMachines("the input has no Machines of this control plane, so they cannot be compared with its spec")
		return
	case len(p.machines) < have:
		p.lackMachines(fmt.Sprintf("the control plane reports %d machines, but the input has %d", have, len(p.machines)))
		return
	}

	p.machinesOf(len(p.machines))
	members := p.members()
	p.rule(members)
	p.total = len(members)
	fresh := 0
	old := 0
	running := map[string]int{}
	var newest *member
	for i, m := range members {
		running[m.object.Get("spec", "version").Text()]++
		p.History = append(p.History, Revision{
			At: m.object.Get("metadata", "creationTimestamp").Text(), Object: "Machine/" + m.object.Name,
			Version: m.object.Get("spec", "version").Text(), Replicas: 1,
		})
		switch m.fresh {
		case nodepool.Yes:
			fresh++
			p.need(m.object)
		case nodepool.No:
			old++
			if !p.started {
				p.started = dying(m.object) || updating(m.object)
			}
			if newest == nil || made(m.object).After(made(newest.object)) {
				newest = &members[i]
			}
		}
	}

	sortHistory(p.History)
	p.Versions.Running = versions(running)
	p.Rollout.Available = availableOf(p.Object, p.machines, p.total)
	if newest != nil {
		p.explain(newest.differ)
		if fresh == 0 && newest.object == latest(p.machines) {
			p.outdatedNewest = newest.object
		}
	}

	if fresh+old < p.total {
		config := cmp.Or(p.machines[0].Get("spec", "bootstrap", "configRef", "kind").Text(), "bootstrap config")
		p.lack("pool-machines", "the input lacks the objects that the Machines were created from, and the control plane's status does not say which are up to date",
			"add the "+config+"s and infrastructure machines of namespace "+p.Namespace+" to the input")
		return
	}

	p.counted = true
	p.started = p.started || fresh > 0
	p.Rollout.UpToDate = &fresh
	p.Rollout.Old = &old
}

// members asks the engine about each Machine. The Machine's own condition has the
// last word where the engine lacks what the Machine was made from, and where other
// controllers than the engine's see a difference.
func (p *Pool) members() []member {
	out := make([]member, len(p.machines))
	for i, o := range p.machines {
		m := member{object: o}
		var whole, there bool
		if p.Object.GroupKind() == KubeadmPlaneKind {
			m.differ, whole, there = p.compare(o)
		} else {
			m.differ, whole = p.compareOther(o)
			there = whole
		}

		told := conditions.Of(o).Get("UpToDate")
		switch {
		case told.True():
			m.told = nodepool.Yes
		case told.False():
			m.told = nodepool.No
		}

		switch {
		case len(m.differ) > 0, updating(o): // in place, into what is wanted
			m.fresh = nodepool.No
		case m.told == nodepool.No && p.conditionDecides(whole, there):
			m.fresh = nodepool.No
			m.differ = reported(told)
		case whole, m.told == nodepool.Yes:
			m.fresh = nodepool.Yes
		}
		out[i] = m
	}
	return out
}

// conditionDecides reports whether a Machine's own condition counts for more than a comparison
// that found no difference. whole and there are the results of compare.
func (p *Pool) conditionDecides(whole, there bool) bool {
	if !whole {
		return true
	}
	if !there {
		return false
	}
	return current(p.Object) && !p.Controllers.is(Same)
}

// reported is the difference that a Machine's condition UpToDate names, if there is one.
func reported(upToDate conditions.Condition) []engine.Difference {
	return []engine.Difference{{Path: upToDate.OutdatedField()}}
}

// configOf is the KubeadmConfig that a Machine was made from, nil when the input
// lacks it.
func (p *Pool) configOf(machine *model.Object) *model.Object {
	config, _ := p.fleet.Get(configKind, p.Namespace, machine.Get("spec", "bootstrap", "configRef", "name").Text())
	return config
}

// compare reports the differences of a Machine, whether all that counts is known, and
// whether it is there. What does not exist counts as equal for the controllers: that is
// so in the last moments of a Machine that is deleted.
func (p *Pool) compare(o *model.Object) (differ []engine.Difference, whole, there bool) {
	config := p.configOf(o)
	ref := o.Get("spec", "infrastructureRef")
	infra := p.referenced(ref)
	plane, err := data(p.Object)
	if err != nil {
		return nil, false, false
	}

	differ, err = engine.MatchMember(plane, engine.Member{Machine: all(o), Config: all(config), Infra: all(infra)}, p.comparisonTime(o))
	known := func(o *model.Object, gk model.GroupKind) bool { return o != nil || p.fleet.Complete(gk, p.Namespace) }
	if err == nil {
		whole = known(config, configKind) && known(infra, model.RefKind(ref))
	}
	return differ, whole, config != nil && infra != nil
}

// all is a whole object as data, nil when there is none or it cannot be read.
func all(o *model.Object) engine.Object {
	if o == nil {
		return nil
	}
	out, _ := poolspec.Plain(o.Value)
	object, _ := out.(engine.Object)
	return object
}

// rule settles what the Machines leave open by what the controllers say, if they
// have seen the control plane as it is. Those that run have the last word about
// KubeadmConfigs: another release may see differences where they see none.
func (p *Pool) rule(members []member) {
	if !current(p.Object) {
		return
	}

	counted := -1 // when they counted other machines than there are now
	if n := counter(p.Object, "upToDateReplicas"); n != nil && deref(counter(p.Object, "replicas")) == len(members) {
		counted = *n
	}

	fresh := 0
	open := 0
	config := 0
	for _, m := range members {
		switch {
		case m.fresh == nodepool.Yes:
			fresh++
		case m.fresh == "":
			open++
		case onlyConfig(m.differ):
			config++
		}
	}

	otherRelease := !p.Controllers.is(Same)
	allCounted := counted >= fresh+open+config
	for i := range members {
		m := &members[i]
		switch {
		case m.fresh == "" && counted == fresh+open:
			m.fresh = nodepool.Yes
		case m.fresh == "" && counted == fresh:
			m.fresh = nodepool.No
			m.differ = reported(conditions.Condition{})
		case !otherRelease || !onlyConfig(m.differ):
		case m.told == nodepool.Yes, m.told == "" && allCounted:
			p.spare(m)
		}
	}

	noneDiffers := fresh+open == len(members)
	if !otherRelease || !noneDiffers {
		return
	}
	if counted >= 0 && counted < len(members) {
		trustCounter(members, counted)
	}
}

// trustCounter handles a controller that finds a difference where the comparison here
// finds none, and that is too old to say so on each Machine. The oldest Machines are
// taken to be the outdated ones.
func trustCounter(members []member, upToDate int) {
	for _, m := range members {
		canTell := m.told != "" || m.object.Version() == "v1beta2"
		if canTell || dying(m.object) {
			return
		}
	}

	slices.SortStableFunc(members, func(a, b member) int { return made(b.object).Compare(made(a.object)) })
	for i := range members {
		members[i].fresh = nodepool.AnswerOf(i < upToDate)
		if i >= upToDate {
			members[i].differ = reported(conditions.Condition{})
		}
	}
}

// spare takes a Machine for up to date that only the engine would replace.
func (p *Pool) spare(m *member) {
	p.spared++
	for _, d := range m.differ {
		p.unasked = append(p.unasked, d.Path)
	}
	m.fresh = nodepool.Yes
	m.differ = nil
}

func onlyConfig(list []engine.Difference) bool {
	for _, d := range list {
		if !strings.HasPrefix(d.Path, "spec.kubeadmConfigSpec") {
			return false
		}
	}
	return len(list) > 0
}
