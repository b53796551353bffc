package evaluate

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/rules"
)

// Whoever accepts a refusal can be wrong, and git never shows that:
//
//	Monday   A downgrade of a Cluster is accepted as "never synced". The webhook refuses it, so Flux is stuck.
//	Tuesday  The change sets force: true. No manifest of the Cluster differs, yet Flux deletes it.
//
// A later edit of the manifest, such as a new size, does not end the refusal. So digests and dates are not
// compared here.

// newlyForcedAfterRefusal returns the objects for which the change turns on force, and of which an approval
// or a suppression has accepted a refusal.
func (a *acceptor) newlyForcedAfterRefusal() map[model.Reference]bool {
	possible := lists.FlatMap(lists.Filter(a.scope.Outcomes(), apply.IsNewlyForced), a.possibleRejections)
	if len(possible) == 0 {
		return nil
	}

	accepted := lists.Filter(possible, a.matcher().HasEverAccepted)
	if a.options.MayHaveSuppressed != nil {
		pipeline.AssignFindings(possible, a.scope)
		accepted = append(accepted, a.options.MayHaveSuppressed(possible)...)
	}
	objects := map[model.Reference]bool{}
	for _, f := range accepted {
		objects[f.Object.Reference()] = true
	}
	return objects
}

// possibleRejections returns an error without a message for each rule that can predict a failed update of an object.
func (a *acceptor) possibleRejections(o *apply.Outcome) []*model.Finding {
	object := o.Desired[0]
	f := model.Finding{Severity: model.Error, Object: object.Ref(), Position: object.At(object.Value)}

	var out []*model.Finding
	for id, rule := range a.options.Rules {
		if f.Rule = id; model.IsPrediction(rule) && failsUpdate(f) {
			out = append(out, new(f))
		}
	}
	return out
}

// rejectedObjects returns the objects whose update fails if the user is wrong. Unlike mayStillFail, it has
// those whose error is only a warning because the base had it.
func (r acceptedRefusals) rejectedObjects() map[model.Reference]bool {
	objects := map[model.Reference]bool{}
	for _, f := range r.findings {
		if failsUpdate(rules.BeforeDowngrade(f)) {
			objects[f.Object.Reference()] = true
		}
	}
	return objects
}

func failsUpdate(f model.Finding) bool {
	refuser := refuserOf(&f)
	return refuser == model.RefusedByAdmission || refuser == model.RefusedByTopology
}
