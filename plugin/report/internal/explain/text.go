package explain

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/hazards"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/flowchart"
)

// Text is the page of one pool or the table of several.
func (d *Explain) Text(style display.Style) string {
	text := ""
	switch {
	case d.Since != nil:
		return comparison(d.Since, style)
	case d.Past:
		return d.past(style)
	case d.Count() == 1 && !d.NoHeaders && !d.ShowLabels:
		return d.one(style)
	case d.Count() > 0:
		if text = d.table(style); d.NoHeaders {
			return text
		}
	}
	findings, missing := document.Pointers(d.Result.Findings), d.Result.NotEvaluated
	if style.Wide {
		findings, missing = d.Findings(), d.NotEvaluated()
	}
	return text + underneath(findings, missing, style)
}

func (d *Explain) one(style display.Style) string {
	l := d.inOrder()[0]
	if !style.Wide {
		return l.story(style) + l.briefFindings(style) + underneath(document.Pointers(d.Result.Findings), d.Result.NotEvaluated, style)
	}
	// The page itself says what is undetermined.
	findings := slices.DeleteFunc(d.Findings(), func(f *checks.Finding) bool { return f.Rule == hazards.UndeterminedRule })
	return l.story(style) + l.details(style) + underneath(findings, d.NotEvaluated(), style)
}

// details are the evidence behind the page. A manifest has none.
func (l *Line) details(style display.Style) string {
	switch p, known := l.page(); {
	case !known, p.manifest != nil:
		return ""
	case l.pool != nil:
		return "\n" + nodePoolDetails(l.pool, style)
	}
	return "\n" + clusterPoolDetails(l.own, style)
}

// underneath are findings that stand under other text.
func underneath(findings []*checks.Finding, missing []checks.NotEvaluated, style display.Style) string {
	if len(findings) == 0 && len(missing) == 0 {
		return ""
	}
	return "\n" + document.FindingsText(findings, missing, style)
}

// Mermaid draws the decision about each pool.
func (d *Explain) Mermaid() string { return flowchart.Mermaid(d.sorted(), d.ClusterPools, stateOrder) }
