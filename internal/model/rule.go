package model

import (
	"cmp"
	"fmt"
	"strings"
	shared "unique"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/panics"
)

// Meta describes a rule to people. Documentation, `rules explain`, SARIF help
// and the default severity of findings come from this one value.
type Meta struct {
	// ID is "group/name" and never changes once released.
	ID       string
	Severity Severity
	// Assumes says why an error of the rule can be mistaken. Every rule that can fail a gate sets it.
	Assumes Assumption
	// IfStanding says what becomes of an error that the unchanged manifests get too.
	IfStanding StandingPolicy
	// RefusedBy says who keeps an edit with such an error from reaching the machines. If the user accepts the
	// error, the gate judges the pools again.
	RefusedBy Refuser
	// NeedsBase is true if the rule compares with the previous state, and reports nothing without it.
	NeedsBase bool
	// ChecksSkew is true if the rule compares the version of a pool with that of its control plane.
	ChecksSkew bool
	// Title is a short line; Why explains the harm; Fix says what to do.
	Title, Why, Fix string
	// Source names the specification or upstream code that the rule is based on.
	Source string
	// Fails and Passes are runnable examples. Tests run both: Fails must yield
	// the finding and Passes must not.
	Fails, Passes Example
	// CEL is the rule as an expression for a ValidatingAdmissionPolicy. It returns a list of
	// violations, each as "SUBJECT: sentence". It is empty if the rule needs more than the old and the
	// new object.
	CEL string
	// RunsIn names the commands that run the rule; the catalog fills it in.
	RunsIn []string
}

// Assumption is what must hold for an error to be right. An error that assumes something is a prediction,
// which users can approve by the name of its rule.
type Assumption int

const (
	// AssumesNothing is for errors about the team's own limits, or about the text of its files. They are final.
	AssumesNothing Assumption = iota + 1
	// AssumesState is for errors that take the input for the state of the cluster. For example, a lower
	// version is a downgrade only if the cluster has reached the version of the base.
	AssumesState
	// AssumesTables is for errors that rest on schemas, tables or copies of upstream's logic, which grow old.
	AssumesTables
)

// StandingPolicy says when the gate lowers a standing error, one that existed before the change, to a warning.
type StandingPolicy int

const (
	// StaysError is the default. It suits a check of a schema or webhook, which fails the sync even for an
	// unchanged object.
	StaysError StandingPolicy = iota
	// WarnsUnlessWorse is for a fault with which the object can still be applied.
	WarnsUnlessWorse
	// WarnsUnlessRolled is like WarnsUnlessWorse, for a fault that breaks a rollout. It stays an error if the
	// change rolls the pool.
	WarnsUnlessRolled
	// WarnsUnlessAffected is for an invalid manifest. It is lowered only between git revisions in which the
	// object and all its inputs are the same.
	WarnsUnlessAffected
	// WarnsUnlessCopied is for an object with several manifests. It is lowered only between git revisions, if
	// the change adds no further one.
	WarnsUnlessCopied
)

// Refuser is who rejects an edit.
type Refuser int

const (
	// RefusedByNobody is the default. The edit takes effect, although it may break a pool.
	RefusedByNobody Refuser = iota
	// RefusedByAdmission is for an object that the API server or a webhook rejects as invalid.
	RefusedByAdmission
	// RefusedByController is for an object that a controller cannot apply or reconcile. A forced apply does
	// not delete it.
	RefusedByController
	// RefusedByTopology is for an error that stops the whole change of a Cluster with a managed topology, as
	// a downgrade does. On an object of another kind, the error refuses nothing.
	RefusedByTopology
)

// IsPrediction reports whether the errors of a rule can be approved by its name.
func IsPrediction(rule Meta) bool {
	return rule.Assumes == AssumesState || rule.Assumes == AssumesTables
}

// Variable is a named CEL expression that several rules share.
type Variable struct{ Name, CEL string }

// Finding returns a finding of the rule, with its default severity and advice. It serves rules that are
// not run through Run.
func (m Meta) Finding(message string) *Finding {
	return &Finding{Rule: m.ID, Severity: m.Severity, Message: message, Fix: &Fix{Description: m.Fix}}
}

// Example is one runnable command with its input files.
type Example struct {
	// Args follow `kubectl rollout-pin`, for example "check -f new.yaml --base none".
	Args string
	// Files is a txtar archive: "-- name --" lines, each followed by the content.
	Files string
}

// Rule is a rule about inputs of type T: its description and its check.
type Rule[T any] struct {
	Meta
	// Check reports findings and missing input to out. It is pure, and may be called from any
	// goroutine.
	Check func(in T, out *Sink)
}

// Sink collects the findings and notes of rules that run one after the other.
type Sink struct {
	currentRule *Meta
	result      Result
}

// Report adds a finding of the current rule. An empty severity becomes the rule's default.
func (s *Sink) Report(f Finding) {
	f.Rule = s.currentRule.ID
	f.Severity = cmp.Or(f.Severity, s.currentRule.Severity)

	// Many objects get the same message and field, so the strings are interned.
	f.Message = shared.Make(truncateMessage(f.Message)).Value()
	f.Statement = truncateMessage(f.Statement)
	f.Field = shared.Make(f.Field).Value()
	s.result.Findings = append(s.result.Findings, f)
}

// truncateMessage shortens a message that quotes a very long value.
func truncateMessage(message string) string {
	const maxLength = 2000
	if len(message) <= maxLength {
		return message
	}
	return strings.ToValidUTF8(message[:maxLength], "") + "..."
}

// Skip records that the current rule lacked input.
func (s *Sink) Skip(n NotEvaluated) {
	// Related rules often lack the same input, so add the rule to an equal one among the last ten
	// notes.
	list := s.result.NotEvaluated
	for i := len(list) - 1; i >= max(0, len(list)-10) && len(n.Rules) == 0; i-- {
		if list[i].ID == n.ID && compareNotes(list[i], n) == 0 {
			list[i].Rules = append(list[i].Rules, s.currentRule.ID)
			return
		}
	}
	n.Rules = append(n.Rules, s.currentRule.ID)
	s.result.NotEvaluated = append(s.result.NotEvaluated, n)
}

// Run evaluates the rules on one input. A rule that panics yields an InternalError note instead of its
// findings, so that a bug is never a pass. The note omits the panic value, which could hold a secret
// from the input.
func Run[T any](rules []Rule[T], in T) Result {
	var sink Sink
	for i := range rules {
		runOne(&rules[i], in, &sink)
	}
	return sink.result
}

func runOne[T any](rule *Rule[T], in T, sink *Sink) {
	sink.currentRule = &rule.Meta
	findingsBefore, notesBefore := len(sink.result.Findings), len(sink.result.NotEvaluated)
	defer func() {
		if p := recover(); p != nil {
			sink.result.Findings = sink.result.Findings[:findingsBefore]
			sink.result.NotEvaluated = append(sink.result.NotEvaluated[:notesBefore], NotEvaluated{
				ID:      InternalError,
				Rules:   []string{rule.ID},
				Because: fmt.Sprintf("internal error in %s (%T); this is a bug in rollout-pin", panics.Origin(), p),
				How:     "report it with the input that caused it, secrets removed",
			})
		}
	}()
	rule.Check(in, sink)
}

// Metas returns the descriptions of the rules, in order.
func Metas[T any](rules []Rule[T]) []Meta {
	out := make([]Meta, len(rules))
	for i, r := range rules {
		out[i] = r.Meta
	}
	return out
}
