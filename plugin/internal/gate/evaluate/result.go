package evaluate

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/poolplan"
)

// Result is the evaluation of a change.
type Result struct {
	Verdicts
	// Plan has a row for each pool or control plane that the change touches, the gravest first.
	Plan []poolplan.Row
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
	// SchemaNotes name the objects that could not be validated for lack of a schema.
	SchemaNotes []string
	// UnprunedNotes are those of the Notes that say what to do about a pool that Argo CD leaves running.
	UnprunedNotes []string
	// RefusedReads are the kinds that the live cluster refused to show.
	RefusedReads []model.Problem
	// Predictions are those about the change, approved or not.
	Predictions []Prediction
	// IfAccepted has the further verdicts and unevaluated changes that follow if the user accepts the errors.
	// They decide nothing. It is nil if there are none.
	IfAccepted *Result

	acceptors []*acceptor
	windows   windowCheck
}
