package rules

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// A ytt overlay may write spec.version into every control plane, so that the plain files leave it out.
// The rules refuse such a file, but the API server never sees it in that form.

var completedByOverlay = wording.New("a ytt overlay completes it", "a ytt overlay completes its manifest, and the plugin does not run ytt")

// withoutOverlaidRefusals replaces the refusals that an overlay may prevent by notes, and revises the
// verdicts that rested only on them.
func withoutOverlaidRefusals(mgmt management.Cluster, out Output) Output {
	overlaid, hasOtherError := map[model.Reference]bool{}, map[model.Reference]bool{}
	var kept []model.Finding
	for _, f := range out.Findings {
		switch {
		case f.Severity != model.Error || f.Object == nil:
			kept = append(kept, f)
		case !mayBePreventedByOverlay(mgmt, f):
			kept = append(kept, f)
			hasOtherError[f.Object.Reference()] = true
		case !overlaid[f.Object.Reference()]:
			overlaid[f.Object.Reference()] = true
			out.NotEvaluated = append(out.NotEvaluated, model.NotEvaluated{
				ID: "schema", Object: f.Object, Because: completedByOverlay.String(), How: "render both revisions with ytt, and " + model.CompareRenderedAdvice,
			})
		}
	}
	out.Findings = kept

	for _, p := range out.Pools {
		ref := verdict.DefinitionOf(p.Rollout)
		if p.Rolls != rollout.Refused || !overlaid[ref] || hasOtherError[ref] {
			continue
		}
		p.Revise(verdict.Revision{Rolls: rollout.Unknown, Reason: completedByOverlay})
		if mgmt.BaseIsComplete && mgmt.IsNew(ref) { // No overlay makes a new pool roll.
			p.Revise(verdict.Revision{Rolls: rollout.No, Reason: wording.Unstored("it is new")})
		}
	}
	return out
}

// mayBePreventedByOverlay reports whether a finding refuses a field that an overlay writes. In an existing
// object, the change must have removed that field: no overlay makes an edit of an immutable field valid.
func mayBePreventedByOverlay(mgmt management.Cluster, f model.Finding) bool {
	ref := f.Object.Reference()
	o, old := mgmt.Desired.Find(ref), mgmt.Base.Find(ref)
	if f.Rule != "admission/refused" || o == nil {
		return false
	}
	return slices.ContainsFunc(overlaidFields(mgmt, ref), func(path string) bool {
		if o.Follow(path).Exists() {
			return old == nil && f.Field == path
		}
		isNewlyMissing := old == nil || old.Follow(path).Exists()
		return isNewlyMissing && f.Field == nearestPresentPath(o, path)
	})
}

// MayBeOverlaid reports whether a ytt overlay may write a field of an object, a part of that field, or its parent.
func MayBeOverlaid(mgmt management.Cluster, ref model.Reference, field string) bool {
	return slices.ContainsFunc(overlaidFields(mgmt, ref), func(path string) bool {
		return model.IsAtOrBelow(path, field) || model.IsAtOrBelow(field, path)
	})
}

// overlaidFields lists the paths that ytt overlays may write into an object.
func overlaidFields(mgmt management.Cluster, ref model.Reference) []string {
	if isDeliveredWithoutYtt(mgmt, ref) {
		return nil
	}
	return mgmt.Change.OverlaidFields(ref.Kind)
}

// nearestPresentPath returns the path or its deepest parent in o. A finding about a missing field names that.
func nearestPresentPath(o *model.Object, path string) string {
	for !o.Follow(path).Present() && strings.Contains(path, ".") {
		path = path[:strings.LastIndex(path, ".")]
	}
	return path
}

// isDeliveredWithoutYtt reports whether Flux or Argo CD applies the manifest as it is written.
func isDeliveredWithoutYtt(mgmt management.Cluster, ref model.Reference) bool {
	o := mgmt.Scope.Outcome(ref)
	return o != nil && len(o.RenderedInHead) > 0 && o.RenderedInHead[0].Unit.Definition != nil
}
