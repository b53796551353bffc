package render

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Stop is a fault at which the delivery tool stops, although the unit can be rendered here. Unlike
// a Gap it hides nothing, so the pools of a unit that has always had it keep their verdicts.
type Stop struct {
	model.Position
	Kind StopKind
	// Subject tells the faults of one kind apart, wherever their files move. It may hold a secret.
	Subject     string
	Reason, How string
	// Unless, if set, says what the cluster may have that lets the tool go on.
	Unless string
}

// StopKind is the sort of fault.
type StopKind string

// The kinds of a stop.
const (
	NotAnObject     StopKind = "not an object"
	UsesPlugin      StopKind = "plugin"
	BadSubstitution StopKind = "substitution"
	UnsetVariable   StopKind = "unset variable"
	FailedBuild     StopKind = "failed build"
	LostDependency  StopKind = "dependency"
)

// IsCertain reports whether nothing in the cluster can avert the stop.
func (s Stop) IsCertain() bool { return s.Unless == "" }

// PlanStop records a stop that planning finds. Its file need not be an input of the unit.
func PlanStop(r *Recipe, s *Source, stop Stop) {
	coverage := Incidental
	if stop.IsCertain() {
		coverage = InDigest // its repair applies what was held back
	}
	if !slices.Contains(r.Recorded(coverage), string(stop.Kind)) {
		r.Record(coverage, string(stop.Kind))
	}

	r.Record(Incidental, stop.Subject)
	r.Record(InCacheKey, fmt.Sprintf("%#v", stop))
	r.AddStep(func(out *Output) { AddStop(out, s, stop) })
}

// AddStop records a stop that a step finds in a source.
func AddStop(out *Output, s *Source, stop Stop) {
	stop.File = s.Show(stop.File)
	out.stops = append(out.stops, stop)
}

// StopsOf lists the stops of a rendered unit.
func StopsOf(u *Unit) []Stop { return u.stops }

func (g *Graph) exportStops(out *Output, u *Unit) {
	for _, stop := range out.stops {
		stop.File = g.position(stop.File)
		if stop.File == "" {
			stop.Position = u.Position()
		}
		u.stops = append(u.stops, stop)
	}
}

// SetScan gives a unit that takes every manifest below its folder the answer to WouldTake.
func SetScan(r *Recipe, takes func(name string) bool) { r.wouldTake = takes }

// WouldTake reports whether a unit would take a new file of the revision for a manifest.
func WouldTake(u *Unit, name string) bool {
	if u.node == nil || u.node.wouldTake == nil {
		return false
	}
	return u.node.wouldTake(name)
}
