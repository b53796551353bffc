package chain

import (
	"cmp"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
)

// Evidence is one abnormal thing that an object reports: a condition, a failure field or an Event.
type Evidence struct {
	Link
	// Condition is zero for the other two.
	Condition tree.Condition
	// LastSeen is zero unless it is an Event.
	LastSeen time.Time
	Source   Source
}

// Source is where an object keeps a piece of evidence.
type Source int

// The sources.
const (
	FromCondition Source = iota
	FromField
	FromEvent
)

// EvidenceOf lists all that is abnormal about one object. It judges nothing.
func EvidenceOf(o *tree.Object) []Evidence {
	var all []Evidence
	for _, link := range failureFields(o) {
		all = append(all, Evidence{Link: link, Source: FromField})
	}

	for _, c := range o.Conditions() {
		if !c.Open() {
			continue
		}

		// The older API version repeats a type, often without its words.
		link := LinkOf(o.Object, c)
		repeated := slices.ContainsFunc(all, func(e Evidence) bool {
			return e.Type == link.Type && (link.Message == "" || link.Message == e.Message)
		})
		if !repeated {
			all = append(all, Evidence{Link: link, Condition: c})
		}
	}

	for _, event := range o.Warnings {
		all = append(all, Evidence{Link: eventLink(o.Object, event), LastSeen: event.LastSeen, Source: FromEvent})
	}
	return all
}

// FormerEvidence lists the Events about a pool's machines that are gone, as the pool's own.
func FormerEvidence(t *tree.Tree) []Evidence {
	var all []Evidence
	for _, event := range t.FormerEvents() {
		link := eventLink(t.Pool.Object, event)
		link.Message = "its former " + event.Kind + " " + event.Name + " had " + link.Message
		if event.Reason == tree.MarkedUnhealthy {
			link.Weight = Waiting // it does not say what was wrong
		}
		all = append(all, Evidence{Link: link, LastSeen: event.LastSeen, Source: FromEvent})
	}
	return all
}

// failureFields has the failure that a chain would quote, and those that it hides.
func failureFields(o *tree.Object) []Link {
	first, fails := FailureOf(o)
	if !fails {
		return nil
	}

	links := []Link{first}
	for _, path := range conditions.StatusPaths {
		for _, field := range []string{"failureMessage", "errorMessage"} {
			value := o.Find(path...).Find(field)
			if value.Text() != "" && value.Node() != first.At.Node() {
				links = append(links, Link{Object: o.Object, Reason: "Failed", Message: Printable(value.Text()), At: value, Weight: Failed})
			}
		}
	}
	return links
}

func eventLink(o *model.Object, event tree.Event) Link {
	return Link{
		Object:  o,
		Reason:  event.Reason,
		Message: "Event " + event.Reason + ": " + Printable(event.Message),
		Since:   event.FirstSeen,
		Weight:  Explained,
	}
}

// Time is when an Event was last seen, or a condition changed. It is zero if that is not recorded.
func (e Evidence) Time() time.Time { return tree.Latest(e.Since, e.LastSeen) }

// CompareEvidence puts first what says most, and then what is newest.
func CompareEvidence(a, b Evidence) int {
	return cmp.Or(cmp.Compare(b.rank(), a.rank()), b.Time().Compare(a.Time()))
}

// rank is the weight, but running work and summaries count for less than a wait.
func (e Evidence) rank() Weight {
	if e.Source != FromCondition || e.Weight == Failed {
		return e.Weight
	}

	sumsUp := e.Condition.Role() == conditions.Summary || e.Condition.Role() == conditions.MachineSummary
	if e.Condition.Activity() || sumsUp && e.Condition.Generic() {
		return Silent
	}
	return e.Weight
}

// IsCurrent is false for an Event that an API server would no longer have.
func (r Reader) IsCurrent(e Evidence) bool {
	return e.Source != FromEvent || !r.Timer.Reached(e.LastSeen.Add(eventLifetime))
}
