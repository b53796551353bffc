package model

import (
	"fmt"
	"strings"
	shared "unique"
)

// Meta describes a rule to people. Documentation, `rules explain`, SARIF help
// and the default severity of findings come from this one value.
type Meta struct {
	// ID is "group/name" and never changes once released.
	ID       string
	Severity Severity
	// Title is a short line; Why explains the harm; Fix says what to do.
	Title, Why, Fix string
	// Source is where the rule comes from: a seed section or an upstream rule.
	Source string
	// Fails and Passes are runnable examples. Tests run both: Fails must yield
	// the finding and Passes must not.
	Fails, Passes Example
	// CEL is the rule as the API server can decide it from the old and the new object
	// alone: an expression over the variables of its admission policy that lists what is
	// wrong as "SUBJECT: sentence". It is empty where that takes more.
	CEL string
	// RunsIn names the commands that run the rule; the catalog fills it in.
	RunsIn []string
}

// Variable is a part that the CEL expressions of several rules share.
type Variable struct{ Name, CEL string }

// Finding makes a finding of a rule that has no function of its own.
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

// Rule is one rule over inputs of type T: what it says and how it is decided.
type Rule[T any] struct {
	Meta
	// Check reports findings and missing evidence to out. It is pure and may
	// be called from any goroutine.
	Check func(in T, out *Sink)
}

// Sink collects what rules report, one after the other.
type Sink struct {
	meta   *Meta
	result Result
}

// Report adds a finding. The rule id, and the severity where it is empty, are
// those of the rule.
func (s *Sink) Report(f Finding) {
	f.Rule = s.meta.ID
	if f.Severity == "" {
		f.Severity = s.meta.Severity
	}
	f.Message = shared.Make(clipped(f.Message)).Value() // the same for many objects
	f.Field = shared.Make(f.Field).Value()
	s.result.Findings = append(s.result.Findings, f)
}

// clipped ends a message that quotes a value of absurd length.
func clipped(message string) string {
	const most = 2000
	if len(message) <= most {
		return message
	}
	return strings.ToValidUTF8(message[:most], "") + "..."
}

// Skip says that the rule lacked evidence. Rules of one kind often lack the same.
func (s *Sink) Skip(n NotEvaluated) {
	list := s.result.NotEvaluated
	for i := len(list) - 1; i >= max(0, len(list)-10) && len(n.Rules) == 0; i-- {
		if list[i].ID == n.ID && compareMissing(list[i], n) == 0 {
			list[i].Rules = append(list[i].Rules, s.meta.ID)
			return
		}
	}
	n.Rules = append(n.Rules, s.meta.ID)
	s.result.NotEvaluated = append(s.result.NotEvaluated, n)
}

// Run evaluates the rules over one input. A rule that panics yields
// InternalError instead of its findings, so that a bug is never a pass; the
// panic value is left out, because it could hold input text.
func Run[T any](rules []Rule[T], in T) Result {
	var sink Sink
	for i := range rules {
		runOne(&rules[i], in, &sink)
	}
	return sink.result
}

func runOne[T any](rule *Rule[T], in T, sink *Sink) {
	sink.meta = &rule.Meta
	findings, missing := len(sink.result.Findings), len(sink.result.NotEvaluated)
	defer func() {
		if p := recover(); p != nil {
			sink.result.Findings = sink.result.Findings[:findings]
			sink.result.NotEvaluated = append(sink.result.NotEvaluated[:missing], NotEvaluated{
				ID:      InternalError,
				Rules:   []string{rule.ID},
				Because: fmt.Sprintf("internal error in the rule (%T); this is a bug in rollout-pin", p),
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
