package manifest

import (
	"fmt"
	"strconv"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// scalingGroup is the infrastructure object of a pool: a TerraformMachinePool, or the template from
// which a ClusterClass creates one.
type scalingGroup struct {
	object *model.Object
	spec   model.Value
}

func scalingGroups(s *model.Snapshot) []*scalingGroup {
	var out []*scalingGroup
	for _, o := range s.ListUnambiguous(model.GroupKind{Group: wellknown.InfrastructureGroup, Kind: terraformPool}) {
		out = append(out, &scalingGroup{object: o, spec: o.Get("spec")})
	}
	for _, o := range s.ListUnambiguous(model.GroupKind{Group: wellknown.InfrastructureGroup, Kind: terraformTemplate}) {
		out = append(out, &scalingGroup{object: o, spec: o.Get("spec", "template", "spec")})
	}
	return out
}

func (g *scalingGroup) hasStatus() bool { return g.object.Get("status").Exists() }

// owner returns the MachinePool that refers to the group, or nil if it is not in the input.
func (g *scalingGroup) owner(in *Input) *pool {
	return in.indexed().owners[nameKey{g.object.Namespace, g.object.Name}]
}

func (g *scalingGroup) conditions() []model.Value {
	return g.object.Get("status", "conditions").Items()
}

// lastTransition returns the latest lastTransitionTime of the group's conditions. ok is false if no
// condition has a valid time.
func (g *scalingGroup) lastTransition() (newest time.Time, ok bool) {
	for _, c := range g.conditions() {
		t, err := time.Parse(time.RFC3339, c.Get("lastTransitionTime").Text())
		if err == nil && (!ok || t.After(newest)) {
			newest, ok = t, true
		}
	}
	return newest, ok
}

func (g *scalingGroup) newFinding(at model.Value, format string, args ...any) model.Finding {
	return model.Finding{
		Message: fmt.Sprintf(format, args...),
		Object:  g.object.Ref(), Field: at.Path(), Position: g.object.At(at),
	}
}

func isOutOfRange(v model.Value, low, high int) bool {
	if !v.Exists() {
		return false
	}
	n, ok := v.Int()
	return !ok || n < low || n > high
}

// formatNumberField formats the value of a numeric field for a message. A string is quoted, so that it
// is not mistaken for a number.
func formatNumberField(v model.Value) string {
	if !v.IsScalar() {
		return "not a number"
	}
	if _, ok := v.Int(); ok {
		return v.Text()
	}
	return strconv.Quote(v.Text())
}
