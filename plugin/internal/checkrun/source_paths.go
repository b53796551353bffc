package checkrun

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
)

// pathSource is the common part of the Sources whose input is named with --filename or --kustomize.
type pathSource struct{}

// finish logs hints for a user who may have named the wrong paths.
func (pathSource) finish(req *Request, doc *check.Check, _ *comparison, evaluation *evaluate.Result) {
	looksBeyondSelection := req.Policy.isApproveCommand && len(req.Selectors) > 0 // It judges a named release whole.

	// Without findings, some output formats are empty, and would not say why no pool was examined.
	for _, reason := range doc.Coverage.Gaps(coverage.Rollouts, coverage.Subject) {
		if len(doc.Result.Findings) == 0 && !looksBeyondSelection {
			fmt.Fprintln(req.Log, "Nothing to check: "+req.Mask(reason.Because)+".")
		}
	}

	if len(evaluation.OnlyInBase) > 0 && !req.Policy.IsGated() {
		names := lists.Map(evaluation.OnlyInBase, func(o *model.Object) string { return o.Kind + " " + o.Namespace + "/" + o.Name })
		fmt.Fprintln(req.Log, "Only in the base: "+lists.JoinAtMost(names, 1)+". Use --prune to treat such pools as deleted.")
	}
}
