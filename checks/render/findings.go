package render

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// finding returns a finding with the comparison's object and position.
func (c *Comparison) finding(message string) model.Finding {
	return model.Finding{Message: message, Object: c.Object, Position: c.Where}
}

// withFix adds advice to a finding whose message does not say what to do.
func withFix(f model.Finding, action string) model.Finding {
	f.Fix = &model.Fix{Description: action}
	return f
}

// decidingSide returns the earlier state that a finding is about, and its name for the message. The new output is
// compared with both the base revision and the record in the RenderPin file, and the worse verdict counts.
func (c *Comparison) decidingSide() (base *Side, description string) {
	if c.Base != nil && c.againstBase() == c.Verdict() {
		return c.Base, "the base"
	}
	return c.Pinned.Side(), "the record in the RenderPin file"
}

// withCaseName says in the label of a document which case, or set of inputs, rendered it. With only one case,
// that is left out.
func (c *Comparison) withCaseName(name, label string) string {
	if name != "" && c.hasCaseOtherThan(name) {
		return label + " for the set of inputs named " + name
	}
	return label
}

func (c *Comparison) hasCaseOtherThan(name string) bool {
	sides := c.sides()
	if c.Pinned != nil {
		sides = append(sides, c.Pinned.Side())
	}
	for _, side := range sides {
		for other := range side.Digests.Documents {
			if other != name {
				return true
			}
		}
	}
	return false
}

// maxNamed is how many documents a message names, and how many fields of each.
const maxNamed = 3

// changesText returns a sentence to append to a message, such as ". What changed: /spec/hostname in
// NodeConfig/worker". Against a RenderPin, which stores only digests, it names no fields.
func (c *Comparison) changesText(earlier *Side) string {
	changes := c.HeadAgainst(earlier).changesSince(earlier, pathsOnly)

	var documents []string
	for len(changes) > 0 {
		var ofDocument []Change
		ofDocument, changes = cutFirstDocument(changes)
		first := ofDocument[0]
		document := c.withCaseName(first.Case, cmp.Or(first.File, first.Document))
		switch fields := lists.JoinAtMost(changedFields(ofDocument), maxNamed); {
		case fields == "":
			documents = append(documents, document)
		case c.Object != nil: // the finding already names the object
			documents = append(documents, fields)
		default:
			documents = append(documents, fields+" in "+document)
		}
	}

	if len(documents) == 0 {
		return ""
	}
	return ". What changed: " + lists.JoinAtMost(documents, maxNamed)
}

// cutFirstDocument splits the changes of the first document from those that follow.
func cutFirstDocument(changes []Change) (ofDocument, rest []Change) {
	first := changes[0]
	end := slices.IndexFunc(changes, func(ch Change) bool { return ch.Document != first.Document || ch.Case != first.Case })
	if end < 0 {
		return changes, nil
	}
	return changes[:end], changes[end:]
}

// changedFields returns the changed paths, without those below an added or removed map or list.
func changedFields(changes []Change) []string {
	fields := make([]string, 0, len(changes))
	for _, ch := range changes {
		isBelowPrevious := len(fields) > 0 && strings.HasPrefix(ch.Path, fields[len(fields)-1]+"/")
		if ch.Path != "" && !isBelowPrevious {
			fields = append(fields, ch.Path)
		}
	}
	return fields
}

// onVerdict returns a rule's check that reports a finding exactly when the comparison has verdict v.
func onVerdict(v Verdict, message func(c *Comparison) string) func(*Comparison, *model.Sink) {
	return func(c *Comparison, out *model.Sink) {
		if c.Verdict() == v {
			out.Report(c.finding(message(c)))
		}
	}
}
