package size

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/delivery"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// This file counts the machines that a lower size removes. Asking for fewer is no rollout,
// and passes the gate. A size that is dropped is a deletion, which the rules report.

// ScaleDown counts the machines that a pool loses, and warns if that may be a mistake.
func (s *Reader) ScaleDown(r *rollout.Rollout) (machines int, warnings []model.Finding) {
	if r.How == rollout.Deleted || r.Rolls == rollout.Refused {
		return 0, nil
	}
	if s.sides.Untouched(verdict.DefinitionOf(r)) {
		return 0, nil
	}

	before := s.sizeIn(r, s.sides.Base)
	after := s.sizeIn(r, s.sides.Desired, s.sides.Base)
	if before.in == nil || after.in == nil {
		return 0, nil
	}
	if isHosted(r) && after.replicas.Text() != "0" {
		return 0, nil
	}

	d := compareSizes(before, after, isControlPlane(r))
	if d.warning != "" {
		warnings = append(warnings, delivery.ScaleDown(after.in, d.at, r, d.warning))
	}
	return d.machines, warnings
}

// Shrinks reports whether a pool of workers loses machines, or may.
func (s *Reader) Shrinks(r *rollout.Rollout) bool {
	return compareSizes(s.sizeIn(r, s.sides.Base), s.sizeIn(r, s.sides.Desired), false) != scaleDown{}
}

// scaleDown is a change of size that removes machines, or may.
type scaleDown struct {
	// machines is 0 if the number is not known.
	machines int
	// warning, if set, says why the change may be a mistake.
	warning string
	at      model.Value
}

// compareSizes finds the machines that go. A maximum cuts the size at once.
func compareSizes(before, after size, controlPlane bool) scaleDown {
	had := before.current()
	wanted := after.replicas.Count()
	maximum := poolspec.Number(after.maximum)
	fixesSize := wanted != nil && before.maximum.Exists()
	setsMaximum := maximum != nil && after.maximum.Text() != before.maximum.Text()

	switch {
	case had == nil && fixesSize:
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
	case setsMaximum && *maximum < *had:
		return scaleDown{
			machines: *had - *maximum, at: after.maximum,
			warning: fmt.Sprintf("the autoscaling maximum of %d is below its size of %d", *maximum, *had),
		}
	}
	return scaleDown{}
}
