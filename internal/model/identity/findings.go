package identity

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
)

// CountsOnce reports whether equal findings of several management clusters count as one, in a report and
// for a baseline entry without a folder. For example, a HelmRelease that 50 clusters share and that cannot
// be rendered is one problem. A pool that rolls in each of them counts 50 times.
//
// The counts in stored baselines depend on these cases.
func CountsOnce(f *model.Finding) bool {
	if f.Object == nil {
		return false
	}
	switch gk := f.Object.Reference().GroupKind; {
	case strings.HasPrefix(f.Rule, "render/"):
		return true
	case f.Rule == "rollout/not-known":
		return !kinds.HasVerdict(gk)
	default:
		return !kinds.DescribesMachines(gk) // This includes a deleted pool, whose finding has no API group.
	}
}
