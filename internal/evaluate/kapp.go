package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/kinds"
)

// Carvel's kapp does not edit an object with this annotation. It creates a copy under a new name,
// and puts that name into the objects that refer to it. So an edit of a template, which
// otherwise replaces nothing, rolls its pools.
const kappVersioned = "kapp.k14s.io/versioned"

// versionedByKapp is for a changed object whose users are known.
func (a *accountant) versionedByKapp(c *objectChange) bool {
	if c.role != kinds.Template || c.action != updated {
		return false
	}
	_, before := c.old.Annotation(kappVersioned)
	_, after := c.new.Annotation(kappVersioned)
	switch {
	case before, after:
		return true
	case c.ofClass:
		return false // its edit is evaluated as a rollout anyway, so the files need not be searched
	}
	return slices.Contains(a.kindsVersionedByOverlay(), c.new.Kind)
}

// dropRefusals is for a versioned object: admission never sees the edit that it would refuse.
// The object fails the gate all the same, but an approval can resolve that.
func (s *scope) dropRefusals(versioned checks.Reference) {
	s.Findings = slices.DeleteFunc(s.Findings, func(f checks.Finding) bool {
		return slices.Contains(refusalRules, f.Rule) && f.Object != nil && f.Object.Reference() == versioned
	})
}
