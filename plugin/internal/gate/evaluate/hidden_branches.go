package evaluate

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
)

// hiddenBranchSupplements returns an extra input for the approval of a pool whose chart computes fields
// from unreadable values, such as encrypted ones.
//
// An approval normally stores a digest of the pool's rendered manifests. Here those show only one branch
// of an `if` on such a value, or only a placeholder without the text around it. An edit of the rest would
// leave the approval valid. So the approval also stores a digest of all inputs of the chart. It cannot
// store the digests of the computed fields, which may be digests of secrets.
func hiddenBranchSupplements(mgmt management.Cluster, ref model.Reference) []approval.Supplement {
	outcome := mgmt.Scope.Outcome(ref)
	if outcome == nil || len(outcome.RenderedInHead) == 0 {
		return nil
	}
	now := computedFieldDigests(outcome.RenderedInHead)
	before := computedFieldDigests(outcome.RenderedInBase)
	if len(now)+len(before) == 0 {
		return nil
	}

	release := outcome.RenderedInHead[0].Unit
	// An older approval lacks this input. It still counts if the rendered manifests show the whole edit.
	manifestsShowEdit := outcome.WhyMayChange.IsZero()
	return []approval.Supplement{{
		Name:                hiddenBranchesName(ref),
		Digest:              digestOfAllInputs(release),
		Changed:             mgmt.Change.ComparesRevisions() && !slices.Equal(now, before),
		VisiblePartInDigest: manifestsShowEdit,
	}}
}

func hiddenBranchesName(ref model.Reference) string {
	return "the hidden branches of " + ref.Kind + "/" + ref.Namespace + "/" + ref.Name
}

func digestOfAllInputs(unit *target.Unit) string {
	inputs := []string{unit.ApprovalDigest}
	supplements := unit.Supplements()
	for _, name := range slices.Sorted(maps.Keys(supplements)) {
		inputs = append(inputs, name, supplements[name])
	}
	return manifest.Hash(inputs...)
}

// computedFieldDigests identifies the fields that can roll machines, and that a chart computes from unreadable values.
// rendered has a copy of one object for each release that renders it, and the first counts.
func computedFieldDigests(rendered []target.DeliveredObject) []string {
	if len(rendered) == 0 {
		return nil
	}
	var digests []string
	unknownFields := rendered[0].Opaque
	for _, field := range unknownFields {
		if field.Computed && render.AffectsSpec(manifest.SplitPath(field.Field)) {
			digests = append(digests, field.Token+field.Layout) // of the value, and of the text around it
		}
	}
	return lists.SortedUnique(digests)
}
