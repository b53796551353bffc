package delivered

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
)

// Baselines store a hash of each key, so edit only the texts.
var (
	forcedAfterRefusal = wording.Phrase{
		Key:  "force is turned on for %s %s, whose refusal was accepted",
		Text: "force is turned on for %s %s, whose refusal was accepted earlier; if the cluster still refuses that edit, the object is deleted and recreated",
	}
	uninstalledAfterRefusal = wording.Phrase{
		Key:  "uninstall is turned on for the release of %s %s, whose refusal was accepted",
		Text: "the remediation strategy uninstall is turned on for the release of %s %s, whose refusal was accepted earlier; if the cluster still refuses that edit, the release is uninstalled",
	}
)

const newForceAdvice = "leave the option force off until --base live shows that the cluster has taken the earlier edit"

// deletionsByNewForce finds what may be deleted because the change turns on force for an object that may be stuck.
func deletionsByNewForce(scope *pipeline.Scope, mayBeStuck map[model.Reference]bool) map[model.Reference]deletion {
	if len(mayBeStuck) == 0 {
		return nil
	}
	found := map[model.Reference]deletion{}
	whyUninstalled := map[*target.Unit]wording.Reason{}
	for _, o := range scope.Outcomes() {
		switch {
		case !mayBeStuck[o.Reference]:
		case o.NewForce == apply.RecreatesObject:
			found[o.Reference] = deletion{o, apply.MayDelete, forcedAfterRefusal.With(o.Kind, o.Name)}
		case o.NewForce == apply.UninstallsRelease:
			whyUninstalled[o.RenderedInHead[0].Unit] = uninstalledAfterRefusal.With(o.Kind, o.Name)
		}
	}

	for _, o := range scope.Outcomes() {
		if o.WhyUninstalledIfRefused.IsZero() { // It survives an uninstall.
			continue
		}
		if why, mayFail := whyUninstalled[o.RenderedInHead[0].Unit]; mayFail {
			found[o.Reference] = deletion{o, apply.MayDelete, why}
		}
	}
	return found
}

// newForceRemedy returns the advice for a deletion that deletionsByNewForce has found, and "" for any other.
func (d deletions) newForceRemedy(cause deletion) string {
	if d.byNewForce[cause.object.Reference] != cause {
		return ""
	}
	return newForceAdvice
}

// recreatedPartsByUser maps each user of a class or template to the deletion of that part. No machines go
// with it, but it returns with the edit that was refused.
func recreatedPartsByUser(scope *pipeline.Scope, byNewForce map[model.Reference]deletion) map[model.Reference]deletion {
	byUser := map[model.Reference]deletion{}
	for _, o := range scope.Outcomes() {
		if part, found := byNewForce[o.Reference]; found && !kinds.OwnsMachines(o.GroupKind) {
			for user := range scope.Dependencies().Users(o.Reference) {
				byUser[user] = cmp.Or(byUser[user], part)
			}
		}
	}
	return byUser
}
