package render

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
)

// Stop is a fault at which Flux or Argo CD stops applying a unit, although its objects can be rendered
// here. For example, Flux fails on a values.yaml in a folder without a kustomization.yaml, because it takes
// every YAML file for a manifest. The pools beside that file can still be compared.
type Stop struct {
	model.Position
	Kind StopKind
	// Subject distinguishes faults of one kind, even if their files move. It may hold a secret.
	Subject string
	// Reason is part of the approval of a stop that is not certain.
	Reason wording.Reason
	// How tells the user how to repair the fault.
	How string
	// Unless, if set, describes a state of the cluster in which the tool does not stop.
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

// PlanStop records a stop that is found before rendering, and makes it an input of the unit. A certain
// stop marks the unit as changed when it comes or goes. An uncertain one only forces a render.
func (r *Recipe) PlanStop(s *Source, stop Stop) {
	switch kind := string(stop.Kind); {
	case !stop.IsCertain():
		r.RecordPossibleInput(kind)
	case !slices.Contains(r.inputs.change, kind):
		r.RecordInput(kind) // repairing the fault applies the changes that it blocked
	}
	r.RecordPossibleInput(stop.Subject)
	r.RecordInCacheKey(fmt.Sprintf("%#v", stop))
	r.AddStep(func(out *Output) { out.AddStop(s, stop) })
}

// AddStop records a stop that a step finds in a source.
func (out *Output) AddStop(s *Source, stop Stop) {
	stop.File = s.Show(stop.File)
	out.stops = append(out.stops, stop)
}

// Stops lists the stops of a rendered unit.
func (u *Unit) Stops() []Stop { return u.stops }

func (g *Graph) exportStops(out *Output, u *Unit) {
	for _, stop := range out.stops {
		stop.File = g.positionFile(stop.File)
		if stop.File == "" {
			stop.Position = u.Position()
		}
		u.stops = append(u.stops, stop)
	}
}

// SetFileScan sets the function behind WouldPickUp, for a unit that scans its folder for manifests.
func (r *Recipe) SetFileScan(scansFile func(name string) bool) { r.scansFile = scansFile }

// WouldPickUp reports whether a unit would apply a new file of that name as a manifest.
func (u *Unit) WouldPickUp(name string) bool {
	if u.node == nil || u.node.scansFile == nil {
		return false
	}
	return u.node.scansFile(name)
}
