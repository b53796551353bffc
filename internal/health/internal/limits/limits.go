// Package limits has the one table of how long each step may take. The table in
// docs/time-limits.md is generated from it, and TestEachStepAndItsLimit needs a case for every row.
package limits

import (
	"time"
)

// Limit names a row of the table.
type Limit int

type row struct {
	// situation is a sentence that says when the row applies.
	situation string
	// start is when the clock starts.
	start    string
	duration time.Duration
	// adjustment is text after the duration, if an object's own settings can change the limit.
	adjustment string
	reason     string
}

// Duration is how long the step may take.
func (l Limit) Duration() time.Duration { return table[l].duration }

func (l Limit) String() string { return table[l].situation }

// All lists the rows in the order of the table.
func All() []Limit {
	all := make([]Limit, len(table))
	for i := range all {
		all[i] = Limit(i)
	}
	return all
}
