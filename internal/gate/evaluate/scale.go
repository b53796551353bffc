package evaluate

import (
	"cmp"
	"fmt"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/delivery"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// This file counts the machines that a lower size removes. Asking for fewer is no rollout,
// and passes the gate. A size that is dropped is a deletion, which the rules report.

const autoscalerMax = "cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size"

// size is what one version of a pool says about its number of machines.
type size struct {
	// replicas is the written number, and maximum that of an autoscaler.
	replicas, maximum checks.Value
	// running is the number that a cluster shows.
	running *int
	in      *checks.Object
	// pool is that object, or its entry in the topology.
	pool checks.Value
}

// scaleDown is a change of size that removes machines, or may.
type scaleDown struct {
	// machines is 0 if the number is not known.
	machines int
	// warning, if set, says why the change may be a mistake.
	warning string
	at      checks.Value
}

func (s size) current() *int { return cmp.Or(s.replicas.Count(), s.running) }

// compareSizes finds the machines that go. A maximum cuts the size at once.
func compareSizes(before, after size, controlPlane bool) scaleDown {
	had, wanted, maximum := before.current(), after.replicas.Count(), number(after.maximum)
	switch {
	case had == nil && wanted != nil && before.maximum.Exists():
		return scaleDown{at: after.replicas, warning: fmt.Sprintf("replicas is added to an autoscaled pool: every machine above %d is deleted", *wanted)}
	case had == nil:
		return scaleDown{}
	case wanted != nil && *wanted < *had:
		d := scaleDown{machines: *had - *wanted, at: after.replicas}
		switch {
		case *wanted == 0:
			d.warning = fmt.Sprintf("it is scaled from %d to zero, which deletes all its machines", *had)
		case controlPlane:
			d.warning = fmt.Sprintf("the control plane shrinks from %d machines to %d", *had, *wanted)
		}
		return d
	case maximum != nil && *maximum < *had && after.maximum.Text() != before.maximum.Text():
		return scaleDown{
			machines: *had - *maximum, at: after.maximum,
			warning: fmt.Sprintf("the autoscaling maximum of %d is below its size of %d", *maximum, *had),
		}
	}
	return scaleDown{}
}

// number also reads an annotation, which is a string.
func number(v checks.Value) *int {
	n, err := strconv.Atoi(v.Text())
	if err != nil {
		return nil
	}
	return &n
}

func (s *scope) countScaleDowns() {
	if s.base == nil {
		return
	}
	s.addShrinkingMachineSets()
	for _, p := range s.judged {
		p.ScaledDown = s.scaleDownOf(p.Rollout)
	}
}

func (s *scope) scaleDownOf(r *rollout.Rollout) int {
	if r.How == rollout.Deleted || r.Rolls == rollout.Refused {
		return 0
	}
	if s.change.ComparesRevisions() && !s.Reached(definitionOf(r)) {
		return 0
	}
	before, after := s.sizeIn(r, s.base), s.sizeIn(r, s.desired, s.base)
	if before.in == nil || after.in == nil {
		return 0
	}
	controlPlane := r.Label() == "control plane"
	if controlPlane && r.Machines != nil && *r.Machines == 0 && after.replicas.Text() != "0" {
		return 0 // it is hosted, and its replicas are pods
	}
	d := compareSizes(before, after, controlPlane)
	if d.warning != "" {
		s.Findings = append(s.Findings, delivery.ScaleDown(after.in, d.at, r, d.warning))
	}
	return d.machines
}

// poolMaximums are where providers keep the autoscaling maximum of a MachinePool.
var poolMaximums = [][]string{{"maxSize"}, {"scaling", "maxSize"}, {"scaling", "maxCount"}, {"autoscaling", "maxReplicas"}}

// sizeIn reads the size of a pool on one side, whose objects hide those of the next.
func (s *scope) sizeIn(r *rollout.Rollout, sides ...*checks.Snapshot) size {
	o := find(definitionOf(r), sides...)
	switch {
	case o == nil:
		return size{}
	case r.Kind == manifest.NodePool.Kind:
		return size{
			in: o, pool: o.Value, replicas: o.Get("spec", "replicas"), maximum: o.Get("spec", "autoScaling", "max"),
			running: o.Find("status", "replicas").Count(),
		}
	case r.Group == "":
		entry := s.entries.find(r, o)
		return size{in: o, pool: entry, replicas: entry.Get("replicas"), maximum: entry.Get("metadata", "annotations", autoscalerMax)}
	}
	out := size{in: o, pool: o.Value, replicas: o.Get("spec", "replicas"), maximum: o.Get("metadata", "annotations", autoscalerMax)}
	for _, input := range r.Inputs {
		infrastructure := find(input, sides...)
		if infrastructure == nil || kinds.RoleOf(input.GroupKind) != kinds.InfrastructurePool {
			continue
		}
		for _, path := range poolMaximums {
			if v := infrastructure.Get("spec").Get(path...); v.Exists() && !out.maximum.Exists() {
				out.maximum = v
			}
		}
	}
	return out
}
