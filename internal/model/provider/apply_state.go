package provider

import "slices"

// ApplyState is what a condition says about the Job with which a provider applies an object's Terraform module.
type ApplyState int

// The states, the worst last.
const (
	// NoApplyLeft is for a condition that is True, or is about something else.
	NoApplyLeft ApplyState = iota
	// ApplyPending means that an apply is due, but none runs.
	ApplyPending
	ApplyRunning
	// ApplyBlocked means that no apply can start, because an input is missing or invalid.
	ApplyBlocked
	// ApplyFailed describes the last apply that has ended, even while the next one runs.
	ApplyFailed
)

// applyFacts is the key applies of links.yaml.
type applyFacts struct {
	Kinds      []string           `json:"kinds"`
	Conditions []string           `json:"conditions"`
	Running    conditionPattern   `json:"running"`
	Failed     []conditionPattern `json:"failed"`
	Blocked    []conditionPattern `json:"blocked"`
}

// ReportsApplies reports whether the provider of a kind applies its edits with a Job, and has conditions for that.
func ReportsApplies(kind string) bool { return slices.Contains(statusFacts().Applies.Kinds, kind) }

// ApplyStateOf classifies a condition. A reason that is not listed still counts as unfinished work.
func ApplyStateOf(typ, status, reason string) ApplyState {
	switch facts := statusFacts().Applies; {
	case status == "True":
		return NoApplyLeft
	case status == "False" && anyPatternMatches(facts.Failed, typ, reason):
		return ApplyFailed
	case anyPatternMatches(facts.Blocked, typ, reason):
		return ApplyBlocked
	case facts.Running.matches(typ, reason):
		return ApplyRunning
	case slices.Contains(facts.Conditions, typ):
		return ApplyPending
	}
	return NoApplyLeft
}
