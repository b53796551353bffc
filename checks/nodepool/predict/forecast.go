package predict

import "github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"

// forecast simulates the operator's reconciles. It returns nil unless the base (the existing state) has
// the pool's status and every effect is known.
func (p *pool) forecast(effects []effect) *nodepool.Forecast {
	var edit nodepool.Edit
	for _, e := range effects {
		switch {
		case e.rolls == nodepool.Unknown:
			return nil
		case e.kind == operatorImageEdit:
			edit.Management = true
		case e.rolls == nodepool.No: // nothing to simulate
		case e.kind == releaseEdit:
			edit.Version = p.newVersion.Value
		case e.kind == templateEdit:
			edit.Template = true
		case e.kind == resumingEdit:
			edit.Resume = true
		default:
			edit.Config = true
		}
	}

	if edit == (nodepool.Edit{}) || p.basePool == nil {
		return nil
	}
	return p.explainedBase().Forecast(edit)
}
