package steps

import "time"

// observation is what a detector returns: unfinished work, and how long it may take. applyLimit
// compares it with the clock. For a remediation that does not start, that gives:
//
//	limit: after(limits.Blocked.Duration())  Overdue once that time has passed
//	listedAtOnce: true                       BlockingWithinLimit until then, instead of WithinLimit
type observation struct {
	// unmet describes the work. applyLimit sets its State, Since and TimeoutAt.
	unmet Unmet
	limit timeLimit
	// listedAtOnce shows a Blocking step among the pool's blockers even before it is overdue.
	listedAtOnce bool
	// explain, if set, adds the causes once the step is overdue. Until then, the search is not worth its cost.
	explain func(*Input, Unmet) Unmet
}

// applyLimit returns the observed step with its State. No other function sets that field.
func applyLimit(in *Input, observed observation) Unmet {
	unmet := observed.unmet
	measured := observed.limit(in, unmet)
	unmet.State, unmet.Since, unmet.TimeoutAt = measured.state, measured.since, measured.timeoutAt

	if unmet.State == WithinLimit && observed.listedAtOnce && unmet.ReportAs == Blocking {
		unmet.State = BlockingWithinLimit
	}
	if unmet.IsOverdue() && observed.explain != nil {
		return observed.explain(in, unmet)
	}
	return unmet
}

// appendObserved applies each limit as it appends the step, so that the next detector sees what is overdue.
func appendObserved(in *Input, found UnmetList, observations []observation) UnmetList {
	for _, observed := range observations {
		found = append(found, applyLimit(in, observed))
	}
	return found
}

// timeLimit measures a step against in.Clock. Asking the clock also tells --watch when to look again.
type timeLimit func(in *Input, unmet Unmet) timing

// timing is the result of a timeLimit. Its fields become those of the same name in Unmet.
type timing struct {
	state     State
	since     time.Time
	timeoutAt time.Time
}

// after is the usual limit, which runs from the step's Since. If retries reset that time, use stepTimes.
func after(limit time.Duration) timeLimit {
	return func(in *Input, unmet Unmet) timing { return afterStart(unmet.Since, limit)(in, unmet) }
}

// afterStart is a limit that runs from start, whichever time the report shows for the step.
func afterStart(start time.Time, limit time.Duration) timeLimit {
	return func(in *Input, unmet Unmet) timing {
		if in.Clock.IsOverdue(start, limit) {
			return timing{state: Overdue, since: unmet.Since}
		}
		return timing{state: WithinLimit, since: unmet.Since}
	}
}

// excused is for a step that waits for its turn. It is not overdue, but --watch still looks again at the limit.
func excused(limit timeLimit) timeLimit {
	return func(in *Input, unmet Unmet) timing { return timing{state: WithinLimit, since: limit(in, unmet).since} }
}

// noLimit is for a step that may take any time, such as a pause.
func noLimit(_ *Input, unmet Unmet) timing { return timing{state: WithinLimit, since: unmet.Since} }

// alreadyOverdue is for a step whose evidence is enough by itself, such as a terminal failure.
func alreadyOverdue(_ *Input, unmet Unmet) timing { return timing{state: Overdue, since: unmet.Since} }

// unknownStart is for a step that may be a moment or a month old.
func unknownStart(_ *Input, unmet Unmet) timing {
	return timing{state: StartUnknown, since: unmet.Since}
}
