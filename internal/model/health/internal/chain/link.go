// Package chain follows an object to those behind it, and returns what each of them reports,
// the deepest first. Such a chain is how a cause is told.
package chain

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/memo"
)

// Link is what one object on the way to the cause reports. Its texts are masked.
type Link struct {
	Object *model.Object
	// Type and Status are those of a condition, or empty.
	Type, Status    string
	Reason, Message string
	// Alike is how many other objects of the kind report the same.
	Alike int

	// At is the place in Object.
	At model.Value
	// Since is when the object began to report it, zero if that is not recorded.
	Since  time.Time
	Weight Weight
}

// Weight is how much a link says. It follows from types and severities, never from words.
type Weight int

// The weights, the lightest first.
const (
	// Silent means that the words are ours.
	Silent Weight = iota
	// Waiting means that the controller says that something is missing.
	Waiting
	// Explained means that it says more, and does not call it routine.
	Explained
	// Failed means that it calls it an error.
	Failed
)

// LinkOf is a condition of an object as a link.
func LinkOf(o *model.Object, c conditions.Condition) Link {
	return Link{
		Object:  o,
		Type:    c.Type,
		Status:  c.Status,
		Reason:  c.Reason,
		Message: Printable(c.Words()),
		At:      c.Value,
		Since:   c.Changed,
		Weight:  weigh(c),
	}
}

// Subject is "Kind/name".
func (l Link) Subject() string { return l.Object.Kind + "/" + l.Object.Name }

// Text is the link without its object.
func (l Link) Text() string {
	if l.Type == "" {
		return l.Message
	}

	text := l.Type + " is " + cmp.Or(l.Status, "Unknown")
	if l.Reason != "" && l.Reason != "AsExpected" {
		text += " (" + l.Reason + ")"
	}
	if l.Message != "" {
		text += ": " + l.Message
	}
	return text
}

// SameCondition reports whether two links quote one condition of one object.
func (l Link) SameCondition(other Link) bool {
	if l.Type == "" {
		return false
	}
	return l.Object == other.Object && l.Type == other.Type
}

// Repeats reports whether a link mirrors another.
func (l Link) Repeats(other Link) bool {
	if l.SameCondition(other) {
		return true
	}
	if l.Message != "" {
		return l.Message == other.Message
	}
	return l.Reason == other.Reason
}

// extend continues the message with another fact.
func (l *Link) extend(fact string) {
	if l.Message != "" {
		l.Message += "; "
	}
	l.Message += fact
}

// Reaches reports whether the cause of a chain, which may be empty, has at least a weight.
func Reaches(links []Link, weight Weight) bool { return len(links) > 0 && links[0].Weight >= weight }

// Heavier is the chain whose cause says more. The first wins a tie.
func Heavier(first, second []Link) []Link {
	if len(first) == 0 || Reaches(second, first[0].Weight+1) {
		return second
	}
	return first
}

func weigh(c conditions.Condition) Weight {
	switch {
	case c.Type == "":
		return Silent
	case c.Fault():
		return Failed
	case c.Severity() == "Info", c.Activity():
		return Waiting
	case c.Words() != "", comesFirst(c):
		return Explained
	case c.Severity() == "Warning" && !c.Generic():
		return Explained
	}
	return Waiting
}

// MostInformative picks among some abnormal conditions of one object.
func MostInformative(abnormal conditions.List) tree.Condition {
	candidates := lists.Filter(abnormal, func(c tree.Condition) bool { return !hidesReason(c, abnormal) })
	return slices.MaxFunc(candidates, CompareConditions)
}

// hidesReason reports whether a summary stands in for another condition that has a reason of its own.
func hidesReason(summary tree.Condition, abnormal conditions.List) bool {
	if isSpecific(summary) {
		return false
	}

	for _, c := range abnormal {
		if !isSpecific(c) || c.Generic() {
			continue
		}

		// Only a summary that calls it an error tells more than the condition that it sums up.
		addsSeverity := summary.Fault() && !c.Fault()
		if summary.Mirrors(c.Type) && !addsSeverity {
			return true
		}
	}
	return false
}

// preferences say which of two abnormal conditions of one object tells more. The first that
// holds for only one of them decides.
var preferences = []func(tree.Condition) bool{tree.Condition.Fault, comesFirst, hasOwnMessage, isSpecific, tree.Condition.False, soundsAlarming}

// CompareConditions orders the abnormal conditions of one object by how much they say.
func CompareConditions(a, b tree.Condition) int {
	for _, preferred := range preferences {
		first := preferred(a)
		if first == preferred(b) {
			continue
		}
		if first {
			return 1
		}
		return -1
	}
	return cmp.Compare(weigh(a), weigh(b))
}

func comesFirst(c tree.Condition) bool { return provider.FirstCondition(c.Type) }

func hasOwnMessage(c tree.Condition) bool { return c.Words() != "" && !c.Mirrors("NodeHealthy") }

func isSpecific(c tree.Condition) bool { return c.Role() != conditions.Summary }

// soundsAlarming reads a provider's words, and so may only break a tie.
func soundsAlarming(c tree.Condition) bool {
	return strings.Contains(c.Reason, "Fail") || strings.Contains(c.Reason, "Error")
}

// Printable puts a controller's message on one line, without credentials.
func Printable(message string) string { return recentMessages.Get(message, maskedLine) }

var recentMessages memo.Cache[string]

func maskedLine(message string) string {
	return strings.Join(strings.Fields(conditions.Masked(message)), " ")
}
