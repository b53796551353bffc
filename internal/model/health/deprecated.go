package health

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"

// Names of package conditions that callers still take from here.
var (
	Conditions = conditions.Of
	Quote      = conditions.Quote
	HasStatus  = conditions.HasStatus
	SpecEdited = conditions.SpecEdited
)

// PausedAnnotation stops the reconciliation of a Cluster API object.
const PausedAnnotation = conditions.PausedAnnotation
