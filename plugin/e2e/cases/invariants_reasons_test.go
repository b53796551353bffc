package cases

import (
	"encoding/json"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
)

// reason has the words that one line of a comment must show, such as a field and its new value.
type reason []string

type editInJSON struct {
	Path, From, To string
	Via            []string
}

func (e editInJSON) isInsideTemplate(name string) bool {
	return len(e.Via) == 1 && strings.HasSuffix(e.Via[0], " "+name)
}

type poolInJSON struct {
	Rolls, How, Due, Allowed, Reason string
	UnderWay                         bool
	Because                          []editInJSON
	Reasons                          []string
}

func (p poolInJSON) needsApproval() bool {
	return (p.Rolls == "yes" || p.Rolls == "unknown" || p.Due != "") && p.Allowed == "" && !p.UnderWay && p.How != "TemplateNewNodesOnly"
}

func readReasons(t *testing.T, file string) []reason {
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	var report struct{ Rollouts, NodePools []poolInJSON }
	require.NoError(t, json.Unmarshal(text, &report))

	var reasons []reason
	for _, p := range slices.Concat(report.Rollouts, report.NodePools) {
		if !p.needsApproval() {
			continue
		}
		for _, sentence := range append(p.Reasons, p.Reason) {
			reasons = append(reasons, reason{sentence})
		}
		for i, edit := range p.Because {
			switch {
			case p.How == "Deleted" && edit.Path == "metadata.name" && len(edit.Via) > 0:
				reasons = append(reasons, edit.Via)
			case endsInHash.MatchString(edit.From) && endsInHash.MatchString(edit.To) && i+1 < len(p.Because):
				// A tool has derived this name from the edits that follow.
			case i+1 < len(p.Because) && p.Because[i+1].isInsideTemplate(edit.To):
				// The differences of the two templates follow, so the comment may leave out their names.
				reasons = append(reasons, reason{edit.Path})
			default:
				key := lastKey.FindString(listItem.ReplaceAllString(edit.Path, ""))
				reasons = append(reasons, reason{key, strings.TrimPrefix(edit.To, wording.HiddenValue)})
			}
		}
	}
	return reasons
}

var (
	endsInHash = regexp.MustCompile(`[-.]([0-9a-f]{5,}|[2456789bcdfghkmt]{10})$`)
	// A comment names the item of a list by its key, and JSON by its index.
	listItem = regexp.MustCompile(`\[\d+\]`)
	lastKey  = regexp.MustCompile(`[^.]*$`)
)

func findUnseenReason(r printedReport) string {
	offersApproval := strings.HasPrefix(r.body, "### rollout-pin check") && strings.Contains(r.body, "\nkubectl rollout-pin approve ")
	if !offersApproval {
		return ""
	}

	lettersOf := func(text string) string { return markup.ReplaceAllString(strings.ToLower(text), "") }
	var lines []string
	for line := range strings.Lines(r.body) {
		lines = append(lines, lettersOf(line))
	}
	for _, words := range r.reasons {
		showsReason := func(line string) bool {
			return !slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(line, lettersOf(word)) })
		}
		if !slices.ContainsFunc(lines, showsReason) {
			return strings.Join(words, " ")
		}
	}
	return ""
}
