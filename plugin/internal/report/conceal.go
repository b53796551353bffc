package report

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/conceal"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
)

// Conceal masks secret values in every text of a document. It must run before a format escapes or wraps
// the texts. The secrets function scans the whole input, so it is called only if the document shows
// values.
func Conceal(doc document.Document, secrets func() *mask.Secrets) {
	roots, quotesValues := []any{doc}, false
	switch d := doc.(type) {
	case *explain.Explain:
		roots = append(roots, explain.Assessments(d), explain.StuckClusters(d))
		quotesValues = explain.QuotesControllers(d)
	case *check.Check:
		roots = append(roots, check.Parts(d))
		quotesValues = len(d.Result.Findings) > 0
	}
	texts := conceal.Find(roots...)
	texts.Replace(mask.Report)
	if quotesValues || texts.ShowsChangedValues() {
		texts.Redact(secrets())
	}
	if d, isCheck := doc.(*check.Check); isCheck {
		for _, part := range check.Parts(d) {
			for i := range part.NodePools {
				verdict.RewriteReasons(&part.NodePools[i])
			}
		}
	}
}
