package topology

import (
	"cmp"
	"errors"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// Owner is a part of a topology that owns machines, and what the versions of a
// change do to it.
type Owner struct {
	// Kind of the object; "ControlPlane" where the kind of a control plane is not
	// known. Name is empty while the object does not exist or was not observed.
	Kind, Name string
	// Pool is its name in the topology, empty for the control plane.
	Pool string
	// Machines is how many are asked for, nil when that is not known.
	Machines *int
	// Manual is true when people replace the machines.
	Manual bool
	// Rolls is true when the plan takes it to another version, be it later.
	Rolls bool
	// From and To are those versions; Field and Position tell where To is written.
	// They are empty for what does not roll.
	From, To, Field string
	model.Position
}

// Owners lists the control plane and the pools of the new side.
func (c *Change) Owners() []Owner {
	if c.first != nil {
		out := c.first.Owners()
		for i := range out {
			out[i].Position = c.twins.Position(out[i].Position)
		}
		return out
	}
	rolls := c.rolling()
	out := make([]Owner, 0, 1+len(c.Pools))
	out = append(out, c.planeOwner(rolls[plan.ControlPlane]))
	for _, p := range c.Pools {
		if p.New != nil {
			out = append(out, c.poolOwner(p, rolls[p.String()]))
		}
	}
	return out
}

// rolling names what the plan takes to another version, with the pools that wait
// for others before they follow.
func (c *Change) rolling() map[string]bool {
	out := map[string]bool{}
	if errors.Is(c.planErr, plan.ErrStranded) {
		out[plan.ControlPlane] = true // it goes on alone
	}
	for _, s := range c.plan.Steps {
		if s.Create || s.Target == plan.Delete {
			continue
		}
		if s.Target == plan.ControlPlane {
			out[plan.ControlPlane] = true
		}
		for lane, batches := range map[plan.Lane][][]string{MachineDeployment: s.MachineDeployments, MachinePool: s.MachinePools} {
			for _, batch := range batches {
				for _, name := range batch {
					out[lane.String()+"/"+name] = true
				}
			}
		}
	}
	if c.plan.Stall != nil {
		for _, name := range c.plan.Stall.Waiting {
			out[name] = true
		}
	}
	return out
}

func (c *Change) planeOwner(rolls bool) Owner {
	o := Owner{Kind: "ControlPlane", Rolls: rolls}
	if rolls {
		present, _ := c.present()
		o.From, o.To = present.String(), c.To().String()
		o.Field, o.Position = c.New.version.Path(), c.New.At(c.New.version.Value)
	}
	if kind := c.planeKind(); kind != "" {
		o.Kind = kind
	}
	observed := model.Value{}
	if c.controlPlane.Object != nil {
		o.Name, observed = c.controlPlane.Name, poolspec.SizeOf(c.controlPlane.Object).Replicas
	}
	o.Machines = replicas(c.New.topology.Get("controlPlane", "replicas"), observed)
	return o
}

// planeKind is the kind of the control plane object, from whoever knows it.
func (c *Change) planeKind() string {
	if c.controlPlane.Object != nil {
		return c.controlPlane.Kind
	}
	for _, side := range []*Cluster{c.Old, c.New} {
		if side != nil && side.Get("spec", "controlPlaneRef", "kind").Present() {
			return side.Get("spec", "controlPlaneRef", "kind").Text()
		}
	}
	if c.class == nil {
		return ""
	}
	template := c.class.Get("spec", "controlPlane", "templateRef", "kind")
	if !template.Present() {
		template = c.class.Get("spec", "controlPlane", "ref", "kind")
	}
	return strings.TrimSuffix(template.Text(), "Template")
}

func (c *Change) poolOwner(p *Pool, rolls bool) Owner {
	o := Owner{Kind: p.Lane.String(), Pool: p.Name, Rolls: rolls}
	if rolls {
		c.moves(p, &o)
	}
	observed := model.Value{}
	if p.worker != nil {
		o.Name, observed = p.worker.Name, poolspec.SizeOf(p.worker.Object).Replicas
	}
	o.Machines = replicas(p.New.Get("replicas"), observed)
	return o
}

// moves tells from where to where a pool rolls.
func (c *Change) moves(p *Pool, o *Owner) {
	running, _ := c.running(p)
	_, why := c.byHand(p)
	o.From, o.To, o.Manual = running.String(), c.To().String(), why != ""
	at := c.New.version.Value
	if p.pinned() {
		at, o.To = p.New.pin.Value, p.pin.String()
	}
	o.Field, o.Position = at.Path(), c.New.At(at)
}

// replicas is what the topology asks for, else the observed number: then an
// autoscaler or a default decides.
func replicas(asked, observed model.Value) *int { return cmp.Or(asked.Count(), observed.Count()) }
