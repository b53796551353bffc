package coverage

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// Holder is embedded in a report to store its Record. It exports nothing, since reports are public API.
type Holder struct{ held Record }

func (h *Holder) record() *Record { return &h.held }

// Report is a document that embeds a Holder.
type Report interface{ record() *Record }

// AddTo stores the record in a report, and adds its notes to result, which belongs to that report. The
// exit code and a stored report then reflect everything that the verdict does.
func (r Record) AddTo(report Report, result *model.Result) {
	result.NotEvaluated = append(result.NotEvaluated, r.Notes()...)
	stored := report.record()
	*stored = append(*stored, r...)
}

// Of returns the entries that were added to a report.
func Of(report Report) Record { return *report.record() }
