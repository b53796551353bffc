package chain

import (
	"cmp"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// Evidence is one abnormal thing that an object reports: a condition, a failure field or an Event. Its
// Link has the object, the message, and a Significance that says how much it explains.
type Evidence struct {
	Link
	// Condition is zero for a failure field or an Event.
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

// EvidenceOf returns everything abnormal that one object reports, unranked.
func EvidenceOf(o *tree.Object) []Evidence {
	var all []Evidence
	for _, link := range failureFields(o) {
		all = append(all, Evidence{Link: link, Source: FromField})
	}

	for _, c := range o.Conditions() {
		if !conditions.IsAbnormal(c) {
			continue
		}

		// An object can have a condition in both API versions, and the older one often lacks the
		// message. Keep only one.
		link := ConditionLink(o.Object, c)
		repeated := slices.ContainsFunc(all, func(e Evidence) bool {
			return e.Type == link.Type && (link.Message == "" || link.Message == e.Message)
		})
		if !repeated {
			all = append(all, Evidence{Link: link, Condition: c, Source: FromCondition})
		}
	}

	for _, event := range o.Warnings {
		all = append(all, Evidence{Link: eventLink(o.Object, event), LastSeen: event.LastSeen, Source: FromEvent})
	}
	return all
}

// EvidenceOfFormerMachines returns the Events about deleted machines, attributed to their pool.
func EvidenceOfFormerMachines(t *tree.Tree) []Evidence {
	var all []Evidence
	for _, event := range t.EventsOfFormerMachines() {
		link := eventLink(t.Pool.Object, event)
		link.Message = "its former " + event.Kind + " " + event.Name + " had " + link.Message
		if event.Reason == tree.MarkedUnhealthy {
			// A MachineHealthCheck's Event does not say what was wrong, so it ranks as low as a mere wait.
			link.Significance = ReportsWait
		}
		all = append(all, Evidence{Link: link, LastSeen: event.LastSeen, Source: FromEvent})
	}
	return all
}

// failureFields returns the object's main failure, and then any other failureMessage or errorMessage in its
// status. StatusPaths has the places at which different API versions keep those.
func failureFields(o *tree.Object) []Link {
	first, fails := FailureOf(o)
	if !fails {
		return nil
	}

	links := []Link{first}
	seen := map[string]bool{"": true, first.At.Text(): true}
	for _, path := range conditions.StatusPaths {
		for _, field := range []string{"failureMessage", "errorMessage"} {
			value := o.Find(path...).Find(field)
			if !seen[value.Text()] {
				seen[value.Text()] = true
				links = append(links, Link{Object: o.Object, Reason: "Failed", Message: Sanitize(value.Text()), At: value, Significance: ReportsError})
			}
		}
	}
	return links
}

func eventLink(o *model.Object, event tree.Event) Link {
	return Link{
		Object:       o,
		Reason:       event.Reason,
		Message:      "Event " + event.Reason + ": " + Sanitize(event.Message),
		Since:        event.FirstSeen,
		Significance: ReportsDetails,
	}
}

// Time is when an Event was last seen, or a condition changed. It is zero if that is not recorded.
func (e Evidence) Time() time.Time { return timestamps.Latest(e.Since, e.LastSeen) }

// CompareEvidence sorts the most significant evidence first, and then the newest.
func CompareEvidence(a, b Evidence) int {
	return cmp.Or(cmp.Compare(b.rank(), a.rank()), b.Time().Compare(a.Time()))
}

// rank returns the significance for sorting. Two sorts of abnormal condition explain nothing, unless they report
// an error: one about running work, such as Updating, and one that only repeats others.
func (e Evidence) rank() Significance {
	if e.Source != FromCondition || e.Significance == ReportsError {
		return e.Significance
	}
	if conditions.IsActivityType(e.Condition) || onlyRepeatsOthers(e.Condition) {
		return ReportsNothing
	}
	return e.Significance
}

// onlyRepeatsOthers is true for a condition that sums up those of the object or of its Machines, and gives no
// specific reason.
func onlyRepeatsOthers(c tree.Condition) bool {
	isSummary := c.Role() == conditions.Summary || c.Role() == conditions.MachineSummary
	return isSummary && conditions.HasGenericReason(c)
}

// IsCurrent is false for an Event that an API server would already have deleted.
func (r Reader) IsCurrent(e Evidence) bool {
	return e.Source != FromEvent || !r.Timer.Reached(e.LastSeen.Add(eventLifetime))
}
