package model

// The IDs of the "not evaluated" notes that several packages write or read.
const (
	// RemovalNoteID is for an object that the input no longer has, and that pruning may delete.
	RemovalNoteID = "removed"
	// IntermediateStateNoteID is for a state through which a sync can pass, such as a new chart with the old values.
	IntermediateStateNoteID = "chart-and-values"
)
