package wording

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// HiddenValue stands for a value that a report does not show, such as a list or a possible secret.
const HiddenValue = "(changed)"

// Edit is an edited field of a manifest.
type Edit struct {
	Path string
	// From and To are empty for an absent field, and HiddenValue for a value that is not shown.
	From, To string
	model.Position
}

// String describes the edit in a few words: "spec.version v1.31.4 -> v1.32.1". Package mask recognizes
// the values in this form when it hides secrets in a message.
func (e Edit) String() string {
	switch {
	case e.Path == OperatorUpgrade: // It is an event, and no field.
		return e.Path
	case e.From == e.To: // neither value is shown
		return e.Path + " changed"
	case e.From == "" && e.To == HiddenValue:
		return e.Path + " set"
	case e.From == "":
		return e.Path + " set to " + e.To
	case e.To == "":
		return e.Path + " removed"
	}
	return e.Path + " " + e.From + " -> " + e.To
}

// Effect says what some edits do to the nodes of a NodePool. It keeps the values apart from the words,
// so that a report can hide secrets before it writes the sentence:
//
//	HostedCluster shop: spec.platform.aws.region us-east-1 -> us-east-2, which changes the machine template
//	Prefix              Edits                                          Text
type Effect struct {
	Prefix string
	// Edits are empty if no edit of the change has this effect, as when the pool is paused.
	Edits []Edit
	// ListsEdits is false if Text describes the edits itself, as in "the SSH key in Secret ssh changes".
	ListsEdits bool
	Text       string
	// IsCause is true for the effect that decides that the nodes roll, or may roll.
	IsCause bool
	// MayRoll is true for each effect that by itself rolls the nodes, or may roll them.
	MayRoll bool
}

// String writes the sentence.
func (e Effect) String() string {
	if !e.ListsEdits {
		return e.Prefix + e.Text
	}
	return e.Prefix + strings.Join(lists.Map(e.Edits, Edit.String), ", ") + e.Text
}
