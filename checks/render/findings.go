package render

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// finding fills in what all findings of a comparison share.
func (c *Comparison) finding(message string) model.Finding {
	return model.Finding{Message: message, Object: c.Object, Position: c.Where}
}

// withFix is for a finding whose message does not say what to do.
func withFix(f model.Finding, action string) model.Finding {
	f.Fix = &model.Fix{Description: action}
	return f
}

// before describes the state whose comparison with the head decided.
func (c *Comparison) before() (base *Side, what string) {
	if c.Base != nil && c.againstBase() == c.Verdict() {
		return c.Base, "the base"
	}
	return c.Pinned.Side(), "the pin"
}

// fewMoved is how many documents a message names, and how many fields of each.
const fewMoved = 3

// moved names the documents and fields that differ from an earlier side. A pin has no fields to name.
func (c *Comparison) moved(earlier *Side) string {
	changes := c.HeadAgainst(earlier).changesSince(earlier, pathsOnly)

	var documents []string
	for len(changes) > 0 {
		first := changes[0]
		end := slices.IndexFunc(changes, func(ch Change) bool { return ch.Document != first.Document || ch.Case != first.Case })
		if end < 0 {
			end = len(changes)
		}

		document := inCase(first.Case, cmp.Or(first.File, first.Document))
		switch fields := lists.Few(changedFields(changes[:end]), fewMoved); {
		case fields == "":
			documents = append(documents, document)
		case c.Object != nil:
			documents = append(documents, fields)
		default:
			documents = append(documents, fields+" in "+document)
		}
		changes = changes[end:]
	}

	if len(documents) == 0 {
		return ""
	}
	return " (" + lists.Few(documents, fewMoved) + ")"
}

// changedFields lets a map or list that comes or goes stand for all that is in it.
func changedFields(changes []Change) []string {
	fields := make([]string, 0, len(changes))
	for _, ch := range changes {
		inLast := len(fields) > 0 && strings.HasPrefix(ch.Path, fields[len(fields)-1]+"/")
		if ch.Path != "" && !inLast {
			fields = append(fields, ch.Path)
		}
	}
	return fields
}

// onVerdict makes the function of a rule that speaks exactly when the verdict is its own.
func onVerdict(v Verdict, message func(c *Comparison) string) func(*Comparison, *model.Sink) {
	return func(c *Comparison, out *model.Sink) {
		if c.Verdict() == v {
			out.Report(c.finding(message(c)))
		}
	}
}
