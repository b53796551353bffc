package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

const pausedReason = "paused"

// manualReplacement says why a pool's machines must be replaced by hand (paused or OnDelete), and where
// that is set. The reason is empty if a controller replaces them. The entry takes precedence over the
// class, and the class over the existing object.
func (c *Change) manualReplacement(p *Pool) (at model.Value, reason string) {
	if p.New == nil || poolspec.SizeIn(p.New.Value).ScaledToZero() {
		return model.Value{}, ""
	}
	if v := poolspec.PauseAnnotation(p.New.Value); v.Present() {
		return v, pausedReason
	}
	sources := []model.Value{p.New.Value}
	if c.class != nil {
		sources = append(sources, c.class.workerClasses[entryKey{p.Lane, p.New.class}])
	}
	if p.worker != nil {
		if poolspec.OwnPause(p.worker.Object).Active() {
			return model.Value{}, pausedReason
		}
		sources = append(sources, p.worker.Get("spec"))
	}
	if strategy := poolspec.StrategyOf("MachineDeployment", sources...); strategy.OnDelete() {
		return strategy.Type.At, "set to the strategy " + poolspec.OnDelete
	}
	return model.Value{}, ""
}

func (c *Change) needsManualReplacement(p *Pool) bool {
	_, reason := c.manualReplacement(p)
	return reason != ""
}
