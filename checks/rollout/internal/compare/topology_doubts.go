package compare

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Comparing a pool's old and new generated objects gives a yes or a no. Each function in this file turns
// that result into "unknown" if it depends on something that the comparison cannot see.

// doubtIfMayRollAnyway handles a pool that seems to keep its machines. They may still be replaced for a
// field that only a newer Cluster API has, or by a health check that now matches healthy machines. For a
// field that only an older one compares, the answer is even "yes" if that release is installed, and so it
// is for a newer field that is known to replace machines.
func (t *topology) doubtIfMayRollAnyway(result outcome, p *pool, before, after engine.Made) outcome {
	if result.rolls == No {
		if deferred, rolls := t.deferredFileOutcome(p, before, after); rolls {
			result = deferred
		} else if note, edited := t.unknownFieldNote(p, before, after); edited {
			result = result.inDoubt(note)
		} else if reason := generatedRemediationReason(before, after); reason != "" && !p.Hosted {
			result = result.inDoubt(remediationNote(p.title(), reason))
		} else {
			result = t.withDroppedFields(result, p, before, after)
		}
	}
	return result
}

// doubtIfTemplateMayBeRefused handles a rollout that needs an in-place edit of a template, which some
// releases of the provider refuse. A new Kubernetes version rolls the pool either way.
func (t *topology) doubtIfTemplateMayBeRefused(result outcome, before, after engine.Made) outcome {
	i := slices.IndexFunc(t.assessment.maybeRefusedTemplates, func(o *model.Object) bool { return t.usesClassTemplate(after, o) })
	if i >= 0 && result.replacesNowOrLater() && !versionsDiffer(before.Object, after.Object) {
		o := t.assessment.maybeRefusedTemplates[i]
		result = result.inDoubt(model.NotEvaluated{
			ID:      "provider",
			Because: "the content of " + o.Kind + " " + o.Name + " is edited in place: " + t.assessment.refusalRisk(o),
			How:     "create a template with a new name; if you did not edit the template, use --base live, or save the base with `kubectl get --show-managed-fields`, so that defaults do not look like edits",
		})
	}
	return result
}

// doubtIfDeferred handles the rollout of a pool that Cluster API may not be reconciling.
func (t *topology) doubtIfDeferred(result outcome, p *pool) outcome {
	if t.deferrals[p.key] == deferredMaybeBehind && result.replacesNowOrLater() {
		result.due = time.Time{} // a scheduled rollout may not reach the pool either
		result = result.inDoubt(model.NotEvaluated{
			ID:      "machines",
			Because: "the upgrade of " + p.title() + " is deferred, so Cluster API applies no change to the pool while its version is behind the Cluster's, and the base does not show the pool's version",
			How:     "add the " + p.Kind + " to --base, or use --base live",
		})
	}
	return result
}
