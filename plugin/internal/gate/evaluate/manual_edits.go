package evaluate

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// A field that somebody has set with kubectl can block a sync whose manifests did not change. Reverting a commit
// does not end that block, so this file names the field and its manager in the advice.

// withManualEditRemedies puts that advice first in each error that such a field causes.
func withManualEditRemedies(findings []model.Finding, evaluated mgmtResult, rules map[string]model.Meta) []model.Finding {
	pools := map[model.Reference][]verdict.Pool{}
	for _, p := range evaluated.Pools() {
		definition := verdict.DefinitionOf(p.Rollout)
		pools[definition] = append(pools[definition], p)
	}

	for i := range findings {
		f := &findings[i]
		if f.Severity != model.Error || f.Object == nil || !gate.Approvable(f.Rule) && !IsRefusal(f) {
			continue
		}
		if edits := manualEditsBehind(f, pools[f.Object.Reference()], evaluated.mgmt); len(edits) > 0 {
			f.Fix = withFirstRemedy(f.Fix, rules[f.Rule], manualEditRemedy(edits))
		} else if fields := possibleDefaults(f, evaluated.input); len(fields) > 0 {
			f.Fix = withFirstRemedy(f.Fix, rules[f.Rule], "if the chart never had "+lists.JoinAtMost(fields, 3)+
				", pass the provider's CRDs with --crds, because a release that Helm 3 installed also owns the defaults of a CRD")
		}
	}
	return findings
}

// manualEditsBehind returns the manual edits at the fields that cause a finding. pools are those that its object
// defines. If no field is known to be the cause, as in a change with an unknown effect, every manual edit counts.
func manualEditsBehind(f *model.Finding, pools []verdict.Pool, mgmt management.Cluster) []ownership.ManualEdit {
	objects := []model.Reference{f.Object.Reference()}
	var causes []string
	if IsRefusal(f) {
		causes = append(causes, f.Field)
	}
	for _, p := range pools {
		objects = append(objects, p.Inputs...)
		causes = append(causes, lists.Map(p.Because, func(c rollout.Cause) string { return c.Path })...)
	}

	edits := lists.FlatMap(objects, func(ref model.Reference) []ownership.ManualEdit {
		stored, written := mgmt.Base.Find(ref), mgmt.Written.Find(ref)
		if !ownership.IsFromCluster(stored) || written == nil {
			return nil
		}
		return ownership.ManualEdits(stored, written)
	})
	return lists.Filter(edits, func(e ownership.ManualEdit) bool {
		overlaps := func(cause string) bool { return strings.HasPrefix(cause, e.Path) || strings.HasPrefix(e.Path, cause) }
		return len(causes) == 0 || slices.ContainsFunc(causes, overlaps)
	})
}

func manualEditRemedy(edits []ownership.ManualEdit) string {
	fields := lists.JoinAtMost(lists.SortedUnique(lists.Map(edits, func(e ownership.ManualEdit) string {
		return e.Path + " (set by hand, with " + e.Manager + ")"
	})), 3)
	if edits[0].AppliedByHelm3 {
		return "copy " + fields + " from the cluster into the chart, because in a release that Helm 3 installed, such a field counts as removed until the chart has it"
	}
	return "copy " + fields + " from the cluster into the manifest, because an apply replaces the whole list"
}
