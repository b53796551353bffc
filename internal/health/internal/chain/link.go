// Package chain builds cause chains. A chain follows an object to its children, such as a Machine to
// its AWSMachine, and has a link for what each reports. The first link is the deepest: the root cause.
package chain

import (
	"cmp"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/memo"
)

// Link is what one object in a cause chain reports. Credentials in its texts are masked.
type Link struct {
	Object *model.Object
	// Type and Status are those of a condition, or empty.
	Type, Status    string
	Reason, Message string
	// SimilarCount is how many other objects of the kind report the same.
	SimilarCount int

	// At is the field in Object that reports it.
	At model.Value
	// Since is when the object began to report it, zero if that is not recorded.
	Since        time.Time
	Significance Significance
}

// Significance ranks how much a link explains. It follows from types and severities, never from wording.
type Significance int

// The levels of significance, the lowest first.
const (
	// ReportsNothing means that this plugin wrote the message.
	ReportsNothing Significance = iota
	// ReportsWait means that the controller only says that something is missing.
	ReportsWait
	// ReportsDetails means that the controller gives details, and does not call them routine.
	ReportsDetails
	ReportsError
)

// ConditionLink returns the link that quotes a condition of an object.
func ConditionLink(o *model.Object, c conditions.Condition) Link {
	return Link{
		Object:       o,
		Type:         c.Type,
		Status:       c.Status,
		Reason:       c.Reason,
		Message:      Sanitize(conditions.UsefulMessage(c)),
		At:           c.Value,
		Since:        c.Changed,
		Significance: significanceOf(c),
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

func (l *Link) appendFact(fact string) {
	if l.Message != "" {
		l.Message += "; "
	}
	l.Message += fact
}

// RootCauseIsAtLeast reports whether a chain's first link has at least that significance.
func RootCauseIsAtLeast(links []Link, level Significance) bool {
	return len(links) > 0 && links[0].Significance >= level
}

// MoreSignificant returns the chain with the more significant cause. The first wins a tie.
func MoreSignificant(first, second []Link) []Link {
	if len(first) == 0 || RootCauseIsAtLeast(second, first[0].Significance+1) {
		return second
	}
	return first
}

// significanceOf ranks a condition. One without a type was made up by this plugin.
func significanceOf(c conditions.Condition) Significance {
	switch {
	case c.Type == "":
		return ReportsNothing
	case conditions.IsFailure(c):
		return ReportsError
	case c.Severity() == "Info", conditions.IsActivityType(c):
		return ReportsWait
	case conditions.UsefulMessage(c) != "", IsFailedPrerequisite(c):
		return ReportsDetails
	case c.Severity() == "Warning" && !conditions.HasGenericReason(c):
		return ReportsDetails
	}
	return ReportsWait
}

// Sanitize puts a controller's message on one line, without credentials.
func Sanitize(message string) string { return recentMessages.Get(message, maskedLine) }

var recentMessages memo.Cache[string]

func maskedLine(message string) string {
	return strings.Join(strings.Fields(conditions.MaskMessage(message)), " ")
}
