package coverage

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Holder is embedded in a report to store its Record and Policy. It exports nothing, since reports are public API.
type Holder struct {
	held   Record
	policy Policy
}

func (h *Holder) holder() *Holder { return h }

// Report is a document that embeds a Holder.
type Report interface{ holder() *Holder }

// AddTo stores the record in a report, and adds its notes to result, which belongs to that report. The
// exit code and a stored report then reflect everything that the verdict does.
func (r Record) AddTo(report Report, result *model.Result) {
	result.NotEvaluated = append(result.NotEvaluated, r.Notes()...)
	stored := &report.holder().held
	*stored = append(*stored, r...)
}

// Of returns the entries that were added to a report.
func Of(report Report) Record { return report.holder().held }

// StoreIn tells a report which policy decides the exit code, so that its verdict agrees.
func (p Policy) StoreIn(report Report) { report.holder().policy = p }

// PolicyOf returns the policy that was stored in a report, or else the default.
func PolicyOf(report Report) Policy {
	p := report.holder().policy
	p.FailOn = cmp.Or(p.FailOn, string(model.Error))
	return p
}
