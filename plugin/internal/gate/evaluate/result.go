package evaluate

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Result is the evaluation of a change.
type Result struct {
	Verdicts
	// Changes has the disposition (whether and why it passes) of every changed object, unit and file.
	Changes []Change
	// Gaps are the selected parts that could not be rendered, changed or not.
	Gaps []Gap
	// MissingEvidence has notes about missing input that any verdict may depend on.
	MissingEvidence []model.NotEvaluated
	// Files is nil unless two revisions are compared.
	Files *FileCounts
	// OnlyInBase are the pools that the input lacks, and that are assumed to stay.
	OnlyInBase []*model.Object
	// DeletionsUnchecked is true if it is unknown which of the cluster's objects the input delivered.
	DeletionsUnchecked bool
	Notes              []string
	// Objects counts the objects that were evaluated.
	Objects int
	Gate    GateResult

	schemaNotes   []string
	unprunedNotes []string
	refusedReads  []model.Problem
	predictions   []Prediction
	ifAccepted    *Result
	acceptors     []*acceptor
}

// AddSchemaNotes adds notes about objects that could not be validated for lack of a schema. It is no
// method, because the public API reaches Result.
func AddSchemaNotes(r *Result, notes []string) { r.schemaNotes = append(r.schemaNotes, notes...) }

// SchemaNotes returns what AddSchemaNotes has added.
func SchemaNotes(r *Result) []string { return r.schemaNotes }

// UnprunedNotes returns the Notes that say what to do about a pool that Argo CD leaves running.
func UnprunedNotes(r *Result) []string { return r.unprunedNotes }

// RefusedReads lists the kinds that the live cluster refused to show.
func RefusedReads(r *Result) []model.Problem { return r.refusedReads }
