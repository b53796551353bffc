package machinepool

import "github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"

// settingText is the value of a setting as text, user variables at their
// defaults.
func settingText(s flow.Setting) (text string, known bool) {
	v := s.Value
	if !v.IsWhollyKnown() {
		v = s.Usual
	}
	return flow.Scalar(v)
}
