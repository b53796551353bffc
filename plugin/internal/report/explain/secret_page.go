package explain

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// fewReferences is how many objects a page names without -o wide.
const fewReferences = 3

func secretPages(all []secretstate.Judgement, s display.Style) string {
	return strings.Join(lists.Map(all, func(j secretstate.Judgement) string { return secretPage(j, s) }), "\n")
}

// secretPage says whether an ignition Secret may be deleted, which NodePool owns it, what uses it, and
// what the operator will do with it.
func secretPage(j secretstate.Judgement, s display.Style) string {
	page := &display.Page{Style: s}
	page.Line(s.Bold(display.Clean("Secret "+j.Namespace+"/"+j.Name)) + "  " + deletableText(j, s))
	page.Line(s.Wrap(display.Clean(display.Sentence(j.Reason)), "", ""))

	type fact struct{ label, text string }
	var facts []fact
	if j.NodePool != "" {
		facts = []fact{{"Belongs to", ownerText(j)}, {"Used by", usersText(j, s)}, {"Outlook", operatorActionText(j, s)}}
	}
	if j.Next != "" {
		facts = append(facts, fact{"To be sure", j.Next})
	}

	for i, f := range facts {
		if i == 0 {
			page.BlankLine()
		}
		label := fmt.Sprintf("%-12s", f.label)
		indent := strings.Repeat(" ", len(label))
		page.Line(s.Cyan(label) + strings.TrimPrefix(s.Wrap(display.Clean(f.text), indent, indent), indent))
	}
	return page.String()
}

func deletableText(j secretstate.Judgement, s display.Style) string {
	const question = "Safe to delete: "

	switch j.Deletable {
	case nodepool.Yes:
		return question + s.Green("yes")
	case nodepool.No:
		return question + s.Red("no")
	default:
		return question + s.Yellow("unknown")
	}
}

func ownerText(j secretstate.Judgement) string {
	role := "token"
	if j.Role == nodepool.UserDataSecret {
		role = "user data"
	}
	return "NodePool " + j.NodePool + ", as the " + role + " for its payload " + j.Hash
}

func usersText(j secretstate.Judgement, s display.Style) string {
	switch {
	case len(j.ReferencedBy) > 0 && s.Wide:
		return strings.Join(j.ReferencedBy, ", ")
	case len(j.ReferencedBy) > 0:
		return display.Some(j.ReferencedBy, fewReferences)
	case j.Complete: // The input has every object that could refer to the Secret.
		return "nothing"
	}
	return "nothing in the input"
}

func operatorActionText(j secretstate.Judgement, s display.Style) string {
	reasons := ShortenAndClean(strings.Join(j.Why, "; "))
	switch {
	case j.Fate == nodepool.UnknownFate && !s.Wide:
		return unknownActionText(j.At)
	case j.Fate == nodepool.Deleted, j.Fate == nodepool.Created:
		// These values would read as if the action were done. The reasons say when it happens.
		return reasons
	}
	return display.JoinNonEmpty(": ", display.JoinNonEmpty(" at ", string(j.Fate), j.At), reasons)
}

// unknownActionText says that it is unknown what the operator does with a Secret. It still shows a
// token's expiry, which is cancelled only if the pool returns to that payload.
func unknownActionText(expiry string) string {
	if expiry == "" {
		return string(nodepool.UnknownFate)
	}
	return string(nodepool.UnknownFate) + ", marked to expire at " + expiry
}

func secretsSummary(all []secretstate.Judgement) string {
	safe := lists.Filter(all, func(j secretstate.Judgement) bool { return j.Deletable == nodepool.Yes })
	return fmt.Sprintf("%s: %d safe to delete", display.Count(len(all), "Secret"), len(safe))
}
