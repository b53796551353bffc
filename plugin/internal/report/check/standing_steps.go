package check

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// StandingEntries are entries of the setting ignore that "Next" offers after the approval, because they let more
// through than this change.
type StandingEntries struct {
	// File is the name of the settings file. HasList is true if that has entries of the setting already.
	File    string
	HasList bool
	// Indent is the number of spaces before the dashes of that list. YAML refuses an item with another number.
	Indent int
	// ScaleDowns let pools of workers shrink. Providers let unreviewed releases of providers pass.
	ScaleDowns, Providers []suppress.Ignore
}

// mostEntries fit into a comment.
const mostEntries = 12

func (s StandingEntries) steps(style display.Style) []Step {
	var steps []Step
	if len(s.ScaleDowns) > 0 {
		effect := "From then on, each pool that it names may shrink without an approval, even to zero, but may not roll or be deleted."
		if slices.ContainsFunc(s.ScaleDowns, func(e suppress.Ignore) bool { return e.Rule == gate.TooManyID }) {
			effect += " Such a scale-down no longer counts towards maxMachines."
		}
		effect += " That holds in every management cluster. If you have a preflight, repeat `preflight init` with `--overwrite`."
		steps = append(steps, s.step("If such a scale-down is routine", effect, s.ScaleDowns, style))
		s.HasList = true // The next step continues that list.
	}
	if len(s.Providers) > 0 {
		const effect = "From then on, every change of each object that it names passes if its effect is unknown, even a later release that replaces machines. " +
			"A pool that is known to roll still needs an approval. A preflight does not read this entry, and still asks for one."
		steps = append(steps, s.step("If you read the provider's release notes before each upgrade anyway", effect, s.Providers, style))
	}
	return steps
}

func (s StandingEntries) step(condition, effect string, entries []suppress.Ignore, style display.Style) Step {
	place, lines := s.File, []string{"ignore:"}
	if s.HasList {
		place, lines = "the list `ignore` in "+s.File, nil
	}
	text := condition + ", add this to " + place + ", and merge it first, in a pull request of its own. " + effect
	if len(entries) > mostEntries && style.Limit > 0 && !style.Wide {
		text += " These are " + display.Thousands(mostEntries) + " of " + display.Thousands(len(entries)) + " entries (--limit 0 lists all)."
		entries = entries[:mostEntries]
	}
	for _, line := range lists.FlatMap(entries, suppress.Ignore.Lines) {
		lines = append(lines, strings.Repeat(" ", s.Indent)+line)
	}
	return Step{Text: text, Settings: lines}
}
