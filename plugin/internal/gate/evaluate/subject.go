package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
)

// subject is an unaccounted change as the gate sees it.
type subject struct {
	gate.Unit
	// annotation is the reason that a changed object gives itself.
	annotation string
	// coveredBy are units whose approvals, all together, stand for this one.
	coveredBy []gate.Unit
	// formerDigests are those under which earlier releases may have approved the same change.
	formerDigests []string
}

func (s *subject) note() *model.NotEvaluated {
	return &model.NotEvaluated{ID: unaccountedID, Because: s.Message, How: s.How}
}

// approver adds to the recorded approvals the other ways in which a subject is allowed.
type approver struct {
	*approval.Matcher
	gate *gatekeeper
}

// Unit implements gate.Approver.
func (a approver) Unit(u gate.Unit) gate.Approval {
	own := a.Matcher.Unit(u)
	s := a.gate.subjects[u]
	if own.Reason != "" || s == nil {
		return own
	}
	for _, digest := range s.formerDigests {
		former := u
		former.Digest = digest
		if answer := a.Matcher.Unit(former); answer.Reason != "" {
			return answer
		}
	}
	if covering := a.all(s.coveredBy); covering.Reason != "" {
		return covering
	}
	if covering := a.all(a.gate.generating(s.coveredBy)); covering.Reason != "" {
		return covering
	}
	if u.Object != nil && !manifest.IsUnit(u.Object) {
		if covering := a.repairOf(u.Target, u.Object.Reference()); covering.Reason != "" {
			return covering
		}
	}
	if s.annotation != "" && !a.Change.RequireApproval {
		return gate.Approval{Reason: s.annotation}
	}
	return own
}

func (a approver) all(units []gate.Unit) (last gate.Approval) {
	for _, u := range units {
		if last = a.Matcher.Unit(u); last.Reason == "" {
			break
		}
	}
	return last
}

// setKey is for approval.Matcher.Generator.
func (g *gatekeeper) setKey(application string) string {
	if set := g.sets()[application]; set != nil {
		return set.Key()
	}
	return ""
}

// generating lists the ApplicationSets that generate the units, nil unless each has one.
func (g *gatekeeper) generating(units []gate.Unit) []gate.Unit {
	var out []gate.Unit
	for _, u := range units {
		set := g.sets()[approval.UnitSubject(u).ID]
		if set == nil {
			return nil
		}
		digest := g.digests.of(u.Target, set.Key())
		out = append(out, gate.Unit{Kind: set.Kind, Namespace: set.Namespace, Name: set.Name, Target: u.Target, Digest: digest})
	}
	return out
}

// findSets finds the ApplicationSet whose approval covers an Application, by the key of that.
// The set may not have been expanded where the approval was recorded.
func findSets(change *pipeline.Change) map[string]*render.Unit {
	sets := map[string]*render.Unit{}
	for _, u := range slices.Concat(change.Units.Base, change.Units.Head) {
		delete(sets, u.Key()) // the head decides
		set := u.Unit.Parent
		isGenerated := set != nil && set.Kind == manifest.ApplicationSet.Kind
		if isGenerated && digestCovers(set, u.Unit, change) {
			sets[u.Key()] = set
		}
	}
	return sets
}

// digestCovers reports whether the digest of a set accounts for all that changes in one of its
// Applications. It holds the set's definition but no content of files, so no file may change.
func digestCovers(set, application *render.Unit, change *pipeline.Change) bool {
	for _, name := range slices.Concat(set.Inputs, application.Inputs) {
		if _, changed := change.Files[name]; changed {
			return false
		}
	}
	return change.ComparesRevisions()
}
