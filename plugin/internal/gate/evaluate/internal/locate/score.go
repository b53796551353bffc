package locate

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// The score of an edited line is the sum of the evidence that it caused a rollout.
const (
	cannotBeCause = -1

	// The line contains the old or new value of this cause, or of another cause of the same rollout.
	showsOwnValue   = 16
	showsOtherValue = 8

	// clues.score adds the first of these that applies to the line.
	namesAffectedFile = 40 // it names the file of a deleted or moved object
	changesIdentity   = 24 // it sets a key such as namePrefix, and a pool is deleted
	wholeLineOfValue  = 24 // it is a line of a long value, such as a script
	partOfValue       = 16 // it is a piece of such a value

	// The line changes only white space; see layoutScore.
	changesLayoutOfValue      = 16
	changesLayoutOfHashedText = 3

	// These break ties.
	maxCloseness     = 4
	belowNameOfPool  = 2
	inFileOfCause    = 1
	outsideChartFile = 1
)

// score rates how likely an edited line is to be the source of cause, a changed field that rolls the pool r.
func (e edit) score(cause rollout.Cause, r *rollout.Rollout, clues clues) int {
	layoutScore := e.layoutScore(cause, r)
	if e.comment && !clues.isLineOfValue(e) && layoutScore < changesLayoutOfValue {
		return cannotBeCause // a comment counts only inside a value, such as a script
	}
	score := clues.score(e) + layoutScore
	showsValueOf := func(c rollout.Cause) bool { return mentions(e.added, c.To) || mentions(e.removed, c.From) }
	if showsValueOf(cause) {
		score += showsOwnValue + e.closeness(cause)
	} else if otherCauses := lists.Filter(r.Because, showsValueOf); len(otherCauses) > 0 {
		// No edited line shows a template's hashed name. It changes because of a value inside the template,
		// so the line with that value is its source too.
		closest := 0
		for _, other := range otherCauses {
			if other.Inside { // It is inside a template.
				closest = max(closest, e.closeness(other))
			}
		}
		score += showsOtherValue + closest
	}
	for _, word := range e.context { // the YAML keys and names that enclose the line
		if isPartOfPoolName(word, r) {
			score += belowNameOfPool
		}
	}
	if e.File == cause.File {
		score += inFileOfCause
	}
	if path.Base(e.File) != discover.ChartFile { // A version in Chart.yaml is often raised along with the real edit.
		score += outsideChartFile
	}
	return score
}

// closeness is higher the more of the rendered value the edited value makes up. An image name may
// contain the Kubernetes version, and each must lead to its own line.
func (e edit) closeness(cause rollout.Cause) int {
	line := e.added
	rendered := cause.To
	if !mentions(line, rendered) {
		line = e.removed
		rendered = cause.From
	}

	value := lineValue(line)
	return maxCloseness * min(len(value), len(rendered)) / max(len(value), len(rendered), 1)
}

// mentions reports whether a line contains a rendered value, or the line's value is a part of that.
func mentions(line, rendered string) bool {
	if rendered == "" {
		return false
	}
	if strings.Contains(line, rendered) {
		return true
	}
	_, value := keyValue(line)
	return containsValue(rendered, value)
}

// containsValue is false for a value so short that it may be in any text by chance.
func containsValue(text, value string) bool { return len(value) > 2 && strings.Contains(text, value) }

func keyValue(line string) (key, value string) {
	key, value, _ = strings.Cut(strings.TrimLeft(withoutComment(line), " -"), ":")
	return key, strings.Trim(value, " \r\"',")
}

// lineWithComment matches a line that ends in a comment. A # inside quotes or inside a word begins none.
var lineWithComment = regexp.MustCompile(`^(\s*(?:"[^"]*"|'[^']*'|[^\s"'#])(?:"[^"]*"|'[^']*'|[^"'])*?)\s+#`)

func withoutComment(line string) string {
	if !strings.Contains(line, "#") {
		return line
	}
	if match := lineWithComment.FindStringSubmatch(line); match != nil {
		return match[1]
	}
	return line
}

// layout matches white space, and what controls it in a template or a YAML block: {{-, -}}, nindent 4 and |-.
var layout = regexp.MustCompile(`\{\{-?|-?\}\}|\|\s*(?:n?indent \d+|trim\b)|[|>][-+]?\s*$|\s`)

// changesOnlyLayout reports whether an edit can have no other effect than on white space.
func (e edit) changesOnlyLayout() bool {
	return layout.ReplaceAllString(e.added, "") == layout.ReplaceAllString(e.removed, "")
}

// layoutScore favors an edit of white space if nothing else differs in the value. A template that gets another name
// without any difference suggests one too, since a chart may hash the text of the template.
func (e edit) layoutScore(cause rollout.Cause, r *rollout.Rollout) int {
	onlyRenames := strings.HasSuffix(cause.Path, "Ref.name") && !slices.ContainsFunc(r.Because, func(c rollout.Cause) bool { return c.Inside && !c.OnlyWhiteSpace })
	switch {
	case !cause.OnlyWhiteSpace && !onlyRenames, !e.changesOnlyLayout():
		return 0
	case cause.OnlyWhiteSpace:
		return changesLayoutOfValue
	}
	return changesLayoutOfHashedText
}

// isPartOfPoolName reports whether a word is a dash-separated part of the name of a pool or its cluster.
func isPartOfPoolName(word string, r *rollout.Rollout) bool {
	return strings.Contains("-"+r.Name+"-"+r.Pool+"-"+r.Cluster+"-", "-"+word+"-")
}
