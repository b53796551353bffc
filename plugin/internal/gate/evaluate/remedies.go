package evaluate

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// The rules of the gate see only that a pool is unknown. What the renderer knows of a remedy is
// added afterwards, and not to the pool's reason, which is a part of the fingerprints in baselines.

const notKnownRule = "rollout/not-known"

func withRemedies(findings []model.Finding, remedies map[model.Reference]string) []model.Finding {
	for i := range findings {
		f := &findings[i]
		if f.Rule != notKnownRule || f.Object == nil {
			continue
		}
		if remedy := remedies[f.Object.Reference()]; remedy != "" && f.Fix != nil {
			f.Fix = &model.Fix{Description: remedy + ", or " + f.Fix.Description}
		}
	}
	return findings
}
