package rules

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/evidence"
)

const notEvaluatedEffect = "If a check lacks the input that it needs, the report lists the check as not evaluated, and the check does not count as passed. " +
	"With --require-approval or --no-rollout, the command fails if the missing input leaves it unknown whether machines are replaced. " +
	"With --require-complete, the command fails if any check was not evaluated, unless that check is marked as optional."

const optionalEffect = "This check is optional. If it lacks input, the report lists it as not evaluated, " +
	"but the command does not fail for that reason, even with --require-approval, --no-rollout or --require-complete."

// evidenceText describes a kind of missing input, which reports list as "not evaluated".
func evidenceText(kind evidence.Kind, style display.Style) []byte {
	var b bytes.Buffer
	fmt.Fprintf(&b, "%s (not evaluated)\n%s\n", style.Bold(kind.ID), style.Wrap(kind.Title, "", ""))
	fmt.Fprintf(&b, "\n%s\n%s\n", style.Bold("FIX"), style.Wrap(kind.Fix, "  ", "  "))

	effect := notEvaluatedEffect
	if kind.Optional {
		effect = optionalEffect
	}
	fmt.Fprintf(&b, "\n%s\n%s\n", style.Bold("EFFECT"), style.Wrap(effect, "  ", "  "))
	return b.Bytes()
}

// evidenceTable describes kinds of missing input in Markdown.
func evidenceTable(kinds ...evidence.Kind) []byte {
	slices.SortFunc(kinds, func(a, b evidence.Kind) int { return strings.Compare(a.ID, b.ID) })

	var b bytes.Buffer
	b.WriteString(notEvaluatedEffect + "\n\n| Id | Meaning | Fix |\n|---|---|---|\n")
	for _, kind := range kinds {
		name := "`" + kind.ID + "`"
		if kind.Label != "" {
			name += " (text reports call it `" + kind.Label + "`)"
		}
		if kind.Optional {
			name += " (optional)"
		}
		fmt.Fprintf(&b, "| %s | %s | %s |\n", name, markdownText(kind.Title), markdownText(kind.Fix))
	}
	return b.Bytes()
}
