package health

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
)

// Link is what one object on the way to the cause reports. Its texts are masked.
type Link struct {
	Object *checks.Object
	// Type and Status are those of a condition, or empty.
	Type, Status    string
	Reason, Message string
	// Alike is how many other objects of the kind report the same.
	Alike int

	at     checks.Value
	since  time.Time
	weight weight
}

// weight is how much a link says. It follows from types and severities, never from words.
type weight int

const (
	// silent: the words are ours.
	silent weight = iota
	// waiting: the controller says that something is missing.
	waiting
	// explained: it says more, and does not call it routine.
	explained
	// failed: it calls it an error.
	failed
)

// Subject is "Kind/name".
func (l Link) Subject() string { return subject(l.Object) }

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

// String is the link on one line.
func (l Link) String() string {
	who := l.Object.Kind + " " + l.Object.Name
	if l.Alike > 0 {
		who += fmt.Sprintf(" and %d more", l.Alike)
	}
	return who + ": " + l.Text()
}

// repeats reports whether a link mirrors another.
func (l Link) repeats(other Link) bool {
	if l.Object == other.Object && l.Type == other.Type && l.Type != "" {
		return true
	}
	if l.Message != "" {
		return l.Message == other.Message
	}
	return l.Reason == other.Reason
}

func linkOf(o *checks.Object, c Condition) Link {
	return Link{
		Object: o, Type: c.Type, Status: c.Status, Reason: c.Reason, Message: printable(c.Words()),
		at: c.Value, since: c.Changed, weight: weigh(c),
	}
}

func weigh(c Condition) weight {
	switch {
	case c.Type == "":
		return silent
	case c.Fault():
		return failed
	case c.Severity() == "Info", c.Activity():
		return waiting
	case c.Words() != "", c.Severity() == "Warning" && !c.Generic():
		return explained
	}
	return waiting
}

// compareConditions orders the open conditions of one object by how much they say.
func compareConditions(x, y Condition) int {
	specific := func(c Condition) bool { return c.Role() != conditions.Summary }
	// A provider's words only break a tie.
	alarming := func(c Condition) bool {
		return strings.Contains(c.Reason, "Fail") || strings.Contains(c.Reason, "Error")
	}
	for _, better := range []func(Condition) bool{Condition.Fault, hasWords, specific, Condition.False, alarming} {
		switch {
		case better(x) && !better(y):
			return 1
		case better(y) && !better(x):
			return -1
		}
	}
	return cmp.Compare(weigh(x), weigh(y))
}

func hasWords(c Condition) bool { return c.Words() != "" && !c.Mirrors("NodeHealthy") }

// printable puts a controller's message on one line, without credentials.
func printable(message string) string {
	return strings.Join(strings.Fields(mask.Message(message)), " ")
}
