package check

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// missingInput is the first missing input that leaves it unknown whether machines roll. The verdict
// line names only this one, and the "not evaluated" notes list all.
type missingInput struct {
	scope missingScope
	// description is the reason that the verdict may quote.
	description string
	// note is the "not evaluated" note that the description is taken from, if any. isShortened is true
	// if the description lacks a part of it.
	note        model.NotEvaluated
	isShortened bool
	// unit is set if the scope is missingForUnit.
	unit Unit
}

// missingScope says what could not be evaluated for lack of the input.
type missingScope int

const (
	nothingMissing     missingScope = iota
	missingForUnit                  // A HelmRelease, Kustomization or the like was not rendered.
	missingForPool                  // A pool lacks its ClusterClass or a template, for example.
	missingForChange                // No rule evaluated a changed object or file.
	missingForAllPools              // Any pool may depend on the input.
)

// longestReason keeps the error of a patch from filling the verdict.
const longestReason = 240

func newMissingInput(scope missingScope, n model.NotEvaluated) missingInput {
	whole := display.Clean(n.Because)
	description := shortenReason(whole)
	return missingInput{scope: scope, description: description, note: n, isShortened: description != whole}
}

// shortenReason drops the details that follow a long reason's statement, since its note has them all.
func shortenReason(reason string) string {
	if len(reason) <= longestReason {
		return reason
	}
	start := reason[:longestReason]
	if end := max(strings.LastIndex(start, ": "), strings.LastIndex(start, "; ")); end >= shortestStatement {
		return reason[:end]
	}
	return display.WithoutMiddle(reason, longestReason)
}

// shortestStatement tells a statement from a mere name or position before a colon.
const shortestStatement = 40

// descriptionFor returns the description if the input is missing for that scope, or else "".
func (m missingInput) descriptionFor(scope missingScope) string {
	if m.scope != scope {
		return ""
	}
	return m.description
}

// longestBriefReason is the longest reason that a verdict quotes. It is enough for "its chart is
// remote", but not for the error of a template.
const longestBriefReason = 60

// briefReason says why the unit was not rendered, or returns "" if that takes too many words for a verdict.
func (u Unit) briefReason() string {
	if len(u.Reason) > longestBriefReason {
		return ""
	}
	return display.Clean(u.Reason)
}
