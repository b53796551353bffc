package locate

import (
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

const valueMatch = 8

// score is negative for an edit that cannot be the cause.
func (e edit) score(cause rollout.Cause, r *rollout.Rollout, known clues) int {
	if e.comment && !known.inText(e) {
		return -1
	}
	score := known.score(e)
	has := func(c rollout.Cause) bool { return mentions(e.added, c.To) || mentions(e.removed, c.From) }
	if has(cause) {
		score += 2*valueMatch + e.closeness(cause)
	} else if shown := lists.Filter(r.Because, has); len(shown) > 0 { // a hashed name follows from a value inside the template
		inside := lists.Filter(shown, func(c rollout.Cause) bool { return c.Inside })
		score += valueMatch + slices.Max(append(lists.Map(inside, e.closeness), 0))
	}
	for _, word := range e.context {
		if strings.Contains("-"+r.Name+"-"+r.Pool+"-"+r.Cluster+"-", "-"+word+"-") {
			score += 2
		}
	}
	if e.File == cause.File {
		score++
	}
	if path.Base(e.File) != discover.ChartFile {
		score++
	}
	return score
}

// closeness grows with the share that the edited value and the rendered one have in common. An
// image name may hold the Kubernetes version, and each must lead to its own line.
func (e edit) closeness(cause rollout.Cause) int {
	line := e.added
	rendered := cause.To
	if !mentions(line, rendered) {
		line = e.removed
		rendered = cause.From
	}

	value := lineValue(line)
	return valueMatch / 2 * min(len(value), len(rendered)) / max(len(value), len(rendered), 1)
}

// mentions reports whether a line holds a rendered value, or its value is a part of it.
func mentions(line, rendered string) bool {
	if rendered == "" {
		return false
	}
	if strings.Contains(line, rendered) {
		return true
	}
	_, value := keyValue(line)
	return holdsValue(rendered, value)
}

// holdsValue is false for a value so short that it may be in any text by chance.
func holdsValue(text, value string) bool { return len(value) > 2 && strings.Contains(text, value) }

func keyValue(line string) (key, value string) {
	key, value, _ = strings.Cut(strings.TrimLeft(line, " -"), ":")
	return key, strings.Trim(value, " \r\"',")
}
