package suppress

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Comment is a comment in a source file that suppresses findings in a range of lines.
type Comment struct {
	// Rule is an id, or a pattern in which * stands for any text.
	Rule string
	// Reason is required: without one the comment suppresses nothing.
	Reason string
	// Position of the comment; its File is that of the findings.
	model.Position
	// From and To are the first and last line that it covers.
	From, To int
}

// Accepts reports whether the comment suppresses a finding.
func (c Comment) Accepts(f *model.Finding) bool {
	return c.matches(f) && strings.TrimSpace(c.Reason) != ""
}

func (c Comment) matches(f *model.Finding) bool {
	// A finding about a whole module stays on line 1 when the user inserts a comment above that line.
	isCovered := f.Line == c.Line || f.Line >= c.From && f.Line <= c.To
	return matchesRule(c.Rule, f.Rule) && f.File == c.File && isCovered
}

func (run *suppressionRun) suppressByComment(f *model.Finding) {
	for i, c := range run.Comments {
		if !c.matches(f) {
			continue
		}
		run.usedComment[i] = true
		if f.Suppressed == nil && c.Accepts(f) {
			f.Suppressed = &model.Suppression{Reason: c.Reason, By: "comment"}
		}
	}
}

// commentFindings reports problems with the suppression comments.
func (run *suppressionRun) commentFindings() []model.Finding {
	var out []model.Finding
	for i, c := range run.Comments {
		if f := run.checkSuppression(c.Rule, c.Reason, "", run.usedComment[i]); f != nil {
			f.Subject = c.Rule
			f.Position = c.Position
			out = append(out, *f)
		}
	}
	return out
}
