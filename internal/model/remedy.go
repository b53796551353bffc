package model

import (
	"slices"
	"strings"
)

// Remedy is one part of the advice of a finding. A later stage that has better advice finds the part
// to replace by its kind.
type Remedy struct {
	Kind RemedyKind
	Text string
}

// RemedyKind says what a remedy asks the user to do.
type RemedyKind int

const (
	// RemedyOther is any alternative that needs no kind of its own.
	RemedyOther RemedyKind = iota
	// RemedyApprove is to record an approval.
	RemedyApprove
	// RemedyKeepPool is to prevent the deletion of a pool.
	RemedyKeepPool
	// RemedyStep is one step of a sequence, and not an alternative to the remedy before it.
	RemedyStep
	// RemedyCaveat is a remark about the remedies before it.
	RemedyCaveat
	// RemedyCommand is a command line in backticks, which ends the advice.
	RemedyCommand
	// RemedyConsequence says what happens to machines if the user accepts an error.
	RemedyConsequence
	// RemedyFollowNotes is to follow the advice that the report gives about an unknown verdict.
	RemedyFollowNotes
	// RemedyRevert is to undo a change that certainly replaces or deletes machines.
	RemedyRevert
	// RemedyAssumption says what an error assumes. The offer to accept the error and its command follow.
	RemedyAssumption
	// RemedyReview is to review a change whose effect is unknown, and to approve it.
	RemedyReview
)

// Advice that rules, renderers and reports share.
const (
	// ReviewAdvice is the last remedy for whatever cannot be evaluated.
	ReviewAdvice = "review the change and approve it with `kubectl rollout-pin approve`"
	// CompareRenderedAdvice follows the advice to render both revisions.
	CompareRenderedAdvice = "run `check -f NEW --base OLD --prune` with the same gate flags"
	// RealValuesAdvice is for values that only the cluster has. They may be secret, so they must stay out of git.
	RealValuesAdvice = "render both revisions with their real values, and " + CompareRenderedAdvice
	// RenderAdvice is for manifests that only the user's own tools can render.
	RenderAdvice = "render both revisions yourself, and " + CompareRenderedAdvice
)

// FollowNotes promises no missing input, because for some unknown verdicts no input would help.
func FollowNotes() Remedy {
	return Remedy{Kind: RemedyFollowNotes, Text: "supply any input that is missing"}
}

// NewFix joins remedies into advice, as in "revert the change, or record an approval".
func NewFix(remedies ...Remedy) *Fix {
	var description strings.Builder
	for i, remedy := range remedies {
		if i > 0 {
			description.WriteString(remedy.Kind.conjunction())
		}
		description.WriteString(remedy.Text)
	}
	return &Fix{Description: description.String(), Remedies: remedies}
}

func (k RemedyKind) conjunction() string {
	switch k {
	case RemedyStep:
		return "; then "
	case RemedyCaveat, RemedyConsequence, RemedyAssumption:
		return "; "
	case RemedyCommand:
		return ": "
	default:
		return ", or "
	}
}

// PrependRemedy returns advice that offers text as its first alternative.
func PrependRemedy(fix *Fix, text string) *Fix {
	return NewFix(slices.Concat([]Remedy{{Text: text}}, fix.remedies())...)
}

// AppendRemedies returns advice that continues with more remedies. It keeps the edits.
func AppendRemedies(fix *Fix, more ...Remedy) *Fix {
	remedies := slices.Clone(fix.remedies())
	last := &remedies[len(remedies)-1]
	last.Text = strings.TrimSuffix(last.Text, ".")

	longer := NewFix(append(remedies, more...)...)
	longer.Edits = fix.Edits
	return longer
}

// CutCommand separates advice from the command that ends it, if any. A command cannot be pasted once it
// has been wrapped like prose.
func CutCommand(fix *Fix) (prose, command string) {
	remedies := fix.remedies()
	last := len(remedies) - 1
	if remedies[last].Kind != RemedyCommand {
		return fix.Description, ""
	}
	return NewFix(remedies[:last]...).Description + ":", strings.Trim(remedies[last].Text, "`")
}

// SubstituteRemedy returns advice that has another remedy in place of those of a kind.
func SubstituteRemedy(fix *Fix, kind RemedyKind, substitute Remedy) *Fix {
	remedies := slices.Clone(fix.remedies())
	for i := range remedies {
		if remedies[i].Kind == kind {
			remedies[i] = substitute
		}
	}
	return NewFix(remedies...)
}

// remedies treats advice that has only a description as a single remedy.
func (f *Fix) remedies() []Remedy {
	if len(f.Remedies) == 0 {
		return []Remedy{{Text: f.Description}}
	}
	return f.Remedies
}
