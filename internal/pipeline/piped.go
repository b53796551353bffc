package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// markedPipes names the pipes whose manifests may name the unit that delivers them.
func (s Streamed) markedPipes(pipes []*Source) []string {
	return lists.Pick(pipes, func(pipe *Source) (string, bool) { return pipe.Name, inventory.MayNameUnit(s.objectsOf(pipe)) })
}

// Against lists the selected units for a comparison with a cluster, which is nil until it is read.
// Piped manifests are in the units that their tracking labels name. It is empty for other plain input.
func (s *Side) Against(cluster *model.Snapshot) []*render.Unit {
	units := s.Selected()
	if len(s.markedPipes) == 0 {
		return units
	}
	if s.Plain != nil {
		units = []*render.Unit{render.Plain(s.Plain.Every())}
	}
	piped := func(o *render.Object) bool { return slices.Contains(s.markedPipes, o.Origin.File) }
	var tracked []*render.Unit
	for _, u := range units {
		if u.Definition != nil {
			continue
		}
		found, rest := inventory.Tracked(lists.Filter(u.Objects, piped), cluster)
		if len(found) > 0 {
			u.Objects, tracked = append(slices.DeleteFunc(slices.Clone(u.Objects), piped), rest...), append(tracked, found...)
		}
	}
	if s.Plain != nil && len(tracked) == 0 {
		return nil
	}
	return append(tracked, units...)
}

// missesDeletions reports whether a cluster may have pools that the input no longer delivers,
// while nothing says which pools are the input's.
func (c *Change) missesDeletions(units []*render.Unit) bool {
	switch {
	case c.base == nil, c.base.Plain == nil, len(c.head.Extra) > 0, c.Prune:
		return false
	case slices.ContainsFunc(units, inventory.IsOwner):
		return false
	case c.Live:
		return true // only the namespaces of the input are read
	}
	var desired *model.Snapshot
	for _, o := range c.base.Plain.All() {
		if !kinds.HasVerdict(o.GroupKind()) || !ownership.Stored(o) || inventory.Generated(o) {
			continue
		}
		if desired == nil {
			desired = c.head.Snapshot()
		}
		if _, stays := desired.Get(o.GroupKind(), o.Namespace, o.Name); !stays {
			return true
		}
	}
	return false
}
