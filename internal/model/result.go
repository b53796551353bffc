package model

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Result is the outcome of running rules.
type Result struct {
	Findings     []Finding
	NotEvaluated []NotEvaluated
}

// Merge appends the other result.
func (r *Result) Merge(other Result) {
	r.Findings = append(r.Findings, other.Findings...)
	r.NotEvaluated = append(r.NotEvaluated, other.NotEvaluated...)
}

// Sort puts the findings into report order, removes duplicates, and merges equal notes. Afterwards the
// result is the same for any number of workers.
func (r *Result) Sort() {
	slices.SortStableFunc(r.Findings, compareFindings)
	r.Findings = slices.CompactFunc(r.Findings, sameFinding)
	r.NotEvaluated = JoinNotEvaluated(r.NotEvaluated)
}

func compareFindings(a, b Finding) int {
	return cmp.Or(
		cmp.Compare(a.Severity.Rank(), b.Severity.Rank()),
		a.Object.Compare(b.Object),
		cmp.Compare(a.Order, b.Order),
		cmp.Compare(a.Subject, b.Subject),
		cmp.Compare(a.Rule, b.Rule),
		cmp.Compare(a.Folder, b.Folder),
		cmp.Compare(a.File, b.File),
		cmp.Compare(a.Line, b.Line),
		cmp.Compare(a.Column, b.Column),
		cmp.Compare(a.Message, b.Message),
	)
}

// Compare orders references by namespace, kind and name. A nil reference comes first.
func (a *ObjectRef) Compare(b *ObjectRef) int {
	switch {
	case a == b:
		return 0
	case a == nil:
		return -1
	case b == nil:
		return 1
	}
	return cmp.Or(
		cmp.Compare(a.Namespace, b.Namespace),
		cmp.Compare(a.Kind, b.Kind),
		cmp.Compare(a.Name, b.Name),
		cmp.Compare(a.APIVersion, b.APIVersion),
	)
}

// Redacted stands for a secret in the texts of a finding.
const Redacted = "REDACTED"

// sameFinding reports whether two findings are duplicates. Findings without an object, such as those
// about Terraform modules, must also have the same position.
func sameFinding(a, b Finding) bool {
	if a.Rule != b.Rule || a.Subject != b.Subject || a.Folder != b.Folder || a.Object.Compare(b.Object) != 0 {
		return false
	}
	if strings.Contains(a.Subject, Redacted) {
		// Two secret keys look alike once they are hidden, and a baseline may accept only one of them.
		return a.Position == b.Position && (a.Suppressed == nil) == (b.Suppressed == nil)
	}
	return a.Object != nil || a.Position == b.Position
}

// JoinNotEvaluated sorts the notes, and merges those with the same id, reason and object into one that
// lists all their rules.
func JoinNotEvaluated(list []NotEvaluated) []NotEvaluated {
	list = slices.Clone(list)
	slices.SortStableFunc(list, compareNotes)
	out := list[:0]
	for len(list) > 0 {
		merged := list[0]
		var rules []string
		count := 0
		for ; count < len(list) && compareNotes(merged, list[count]) == 0; count++ {
			rules = append(rules, list[count].Rules...)
		}
		merged.Rules = lists.SortedUnique(rules)
		out = append(out, merged)
		list = list[count:]
	}
	return out
}

func compareNotes(a, b NotEvaluated) int {
	return cmp.Or(a.Object.Compare(b.Object), cmp.Compare(a.ID, b.ID), cmp.Compare(a.Because, b.Because))
}

// CountBySeverity returns the number of unsuppressed findings of each severity.
func CountBySeverity(findings []Finding) (errors, warnings, infos int) {
	for _, f := range findings {
		if f.Suppressed != nil {
			continue
		}
		switch f.Severity {
		case Error:
			errors++
		case Warning:
			warnings++
		case Info:
			infos++
		}
	}
	return errors, warnings, infos
}
