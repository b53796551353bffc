package conditions

import (
	"regexp"
	"strings"
)

// Failed reports whether the message has a word such as "error". Other programs can call it through
// Pool.Health.
//
// Deprecated: Such a word may be part of an object's name. Use Fault.
func (c Condition) Failed() bool {
	// Every kubelet reports this until its network plugin runs.
	return failureWords.MatchString(strings.ReplaceAll(strings.ToLower(c.Message), "network plugin returns error", ""))
}

var failureWords = regexp.MustCompile(`\b(fail|error|cannot|denied|forbidden|invalid|insufficient|exceed|not found|unauthorized)|quota|limit\s?exceeded`)
