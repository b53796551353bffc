package size

import (
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/delivery"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// Pace returns how many machines the rollout of a pool takes at once, or nothing if the pool does not roll.
// The warning is nil unless a rollout may leave the pool without an available machine.
func (s *Reader) Pace(r *rollout.Rollout) (_ poolspec.Pace, warning *model.Finding) {
	mayRoll := r.MayRoll()
	if !IsScalable(r) || r.Empty() || !mayRoll && s.mgmt.IsUnaffected(verdict.DefinitionOf(r)) || s.mayChangeUnseen(r) {
		return poolspec.Pace{}, nil
	}
	after := s.strategyIn(r, s.objectAfter)
	if !after.isKnown || !mayRoll && after.Strategy == (poolspec.Strategy{}) {
		return poolspec.Pace{}, nil
	}
	sizeBefore, sizeAfter := s.sizeIn(r, s.objectBefore), s.sizeIn(r, s.objectAfter)
	if sizeBefore.object == nil || sizeAfter.object == nil {
		return poolspec.Pace{}, nil
	}

	machinesBefore, _ := s.Before(r)
	machines := r.Machines
	if machinesBefore == nil && sizeAfter.current() == nil {
		machines = nil // Without replicas, the verdict counts the default, but anybody may have scaled the pool.
	}
	pool := pacedPool(r, sizeAfter, machines)
	before := s.strategyIn(r, s.objectBefore)
	poolBefore := pacedPool(r, sizeBefore, machinesBefore)
	// Deleting first is the only way to replace a single machine where there is no room for a second.
	hadSeveral := poolBefore.Most > 1 || poolBefore.Most == 0 && machinesBefore == nil

	own := after.pace(pool)
	pace := own
	for _, other := range s.otherStrategies(r, before, after) {
		pace = pace.Worse(other.pace(pool))
	}
	pace.NoneAvailable = pace.NoneAvailable && hadSeveral
	if !isControlPlane(r) && (s.Shrinks(r) || lowersMaximum(sizeBefore, sizeAfter)) {
		pace.AtOnce = 0 // The machines that are not replaced go too.
	}

	at := after.MaxUnavailable.At
	switch startsRollout := r.Replaces() && !r.UnderWay; {
	case startsRollout && pace.NoneAvailable && !own.NoneAvailable:
		warning = new(delivery.NoneAvailable(sizeAfter.object, after.holder, at, r, delivery.ByPreviousStrategy))
	case startsRollout && pace.NoneAvailable:
		warning = new(delivery.NoneAvailable(sizeAfter.object, after.holder, at, r, delivery.InThisRollout))
	case hadSeveral && pool.Most != 1 && own.NoneAvailable && before.isKnown && !before.pace(poolBefore).NoneAvailable:
		warning = new(delivery.NoneAvailable(sizeAfter.object, after.holder, at, r, delivery.InNextRollout))
	}
	contradictsVerdict := r.Machines != nil && pace.AtOnce > *r.Machines
	if !mayRoll || contradictsVerdict {
		return poolspec.Pace{}, warning
	}
	return pace, warning
}

// mayChangeUnseen reports whether the pool's manifest after the change is missing, or does not show every edit.
func (s *Reader) mayChangeUnseen(r *rollout.Rollout) bool {
	outcome := s.mgmt.OutcomeOfPool(r)
	return outcome != nil && (len(outcome.Desired) == 0 || outcome.WhyMayChange.String() != "")
}

// pacedPool describes one side of a pool. machines is nil if its size is unknown.
func pacedPool(r *rollout.Rollout, state size, machines *int) poolspec.PacedPool {
	autoscaled := state.scaling.Autoscaled()
	return poolspec.PacedPool{
		Kind: r.Kind, Autoscaled: autoscaled, IsFixed: machines != nil && !autoscaled,
		Most: ptr.Deref(machines, ptr.Deref(state.maximum(), 0)),
	}
}

// strategy is what the base or the desired state says about the way in which a pool replaces its machines.
type strategy struct {
	poolspec.Strategy
	// holder is the pool, its Cluster or its ClusterClass, whichever has the fields.
	holder *model.Object
	// isKnown is false if an object is missing, or hides a field.
	isKnown bool
}

func (s strategy) pace(pool poolspec.PacedPool) poolspec.Pace {
	if !s.isKnown {
		return poolspec.Pace{}
	}
	return s.Pace(pool)
}

// strategyIn reads the strategy of a pool from the objects that find returns: objectBefore or objectAfter.
func (s *Reader) strategyIn(r *rollout.Rollout, find poolspec.Finder) strategy {
	o := find(verdict.DefinitionOf(r))
	switch {
	case o == nil:
		return strategy{}
	case o.Kind == r.Kind:
		return strategy{Strategy: poolspec.OwnStrategy(o), holder: o, isKnown: !hidesStrategy(o, o.Find("spec"))}
	case isControlPlane(r):
		return strategy{holder: o, isKnown: true}
	}

	entry := s.entries.find(r, o)
	if hidesStrategy(o, entry) {
		return strategy{}
	}
	if own := poolspec.StrategyOf(r.Kind, entry); own != (poolspec.Strategy{}) {
		return strategy{Strategy: own, holder: o, isKnown: true}
	}
	class := find(model.ClassOf(o))
	if class == nil {
		return strategy{}
	}
	worker := class.Find("spec", "workers", model.WorkerListOf(r.Kind).Field).ItemWith("class", entry.Find("class").Text())
	return strategy{Strategy: poolspec.StrategyOf(r.Kind, entry, worker), holder: class, isKnown: worker.Present() && !hidesStrategy(class, worker)}
}

// hidesStrategy reports whether a field of the strategy in spec comes from a value that is missing or encrypted.
// The field is then absent, or has a stand-in.
func hidesStrategy(o *model.Object, spec model.Value) bool {
	return slices.ContainsFunc(o.Placeholders, func(p model.Placeholder) bool {
		isUnknown := p.Name == "" || p.Use == model.FieldDropped
		return isUnknown && slices.ContainsFunc([]string{"rollout.strategy", "strategy", "management"}, func(key string) bool {
			field := spec.Path() + "." + key
			return model.IsAtOrBelow(p.Field, field) || model.IsAtOrBelow(field, p.Field)
		})
	})
}

// otherStrategies returns what may apply to the rollout in place of the new manifest's strategy.
//
// A MachineDeployment gets its strategy and its template in one update. In a topology or a NodePool, the edit
// of another object, such as a template or a ConfigMap, may start the rollout under the previous strategy.
func (s *Reader) otherStrategies(r *rollout.Rollout, before, after strategy) []strategy {
	var others []strategy
	if !hasOwnObject(r) && !before.OnDelete() {
		others = append(others, before)
	}

	pool := verdict.DefinitionOf(r)
	pool.Kind, pool.Name = r.Kind, r.Name // A topology generates the object that has the strategy in a cluster.
	if live := s.objectBefore(pool); ownership.IsFromCluster(live) {
		others = append(others, withRetainedFields(after, live))
	}
	return others
}

// withRetainedFields adds the fields that somebody set in the cluster, unless applying the manifest removes them.
func withRetainedFields(written strategy, live *model.Object) strategy {
	retain := func(inManifest, inCluster poolspec.Setting) poolspec.Setting {
		if inManifest.Text != "" || inCluster.Text == "" {
			return inManifest
		}
		isGenerated := written.holder.Kind != live.Kind
		if !isGenerated && ownership.Removes(live, written.holder, strings.Split(inCluster.At.Path(), ".")...) {
			return inManifest
		}
		return inCluster
	}

	stored := poolspec.OwnStrategy(live)
	written.Type = retain(written.Type, stored.Type)
	written.MaxSurge = retain(written.MaxSurge, stored.MaxSurge)
	written.MaxUnavailable = retain(written.MaxUnavailable, stored.MaxUnavailable)
	return written
}
