package conditions

import (
	"regexp"
	"strings"
)

// Failed reports whether the message tells of a failure. Programs reach it through Pool.Health.
//
// Deprecated: Words prove nothing, as they include the names of objects. Use Fault.
func (c Condition) Failed() bool {
	// Every kubelet reports this until its network plugin runs.
	return failureWords.MatchString(strings.ReplaceAll(strings.ToLower(c.Message), "network plugin returns error", ""))
}

var failureWords = regexp.MustCompile(`\b(fail|error|cannot|denied|forbidden|invalid|insufficient|exceed|not found|unauthorized)|quota|limit\s?exceeded`)
