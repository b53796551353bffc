package render

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Digests are hashes of the inputs of a unit. Take this HelmRelease, whose chart is in git and has a
// template that calls .Files.Get:
//
//	spec:
//	  interval: 10m
//	  chart: {spec: {chart: ./pool, sourceRef: {kind: GitRepository, name: flux-system}}}
//	  values: {size: small}
//	  valuesFrom:
//	  - {kind: ConfigMap, name: sizes}
//	  - {kind: Secret, name: credentials}
//
// An x marks the digests that an edit changes. TestDigestTable reads this example and checks each row.
//
//	Edit                                Change  Approval  PossibleInputs  Supplements
//	spec.interval                       -       -         -               -
//	spec.values                         x       x         -               -
//	a template of the chart             x       x         x               -
//	the chart's README                  -       -         x               -
//	a value in the ConfigMap            x       x         -               -
//	a comment in the ConfigMap          -       x         -               -
//	a value in the Secret               x       -         -               -
//	an unknown field of spec.upgrade    -       -         x               x
//
// The last column is Unit.Supplements, which an approval stores in addition to Approval.
type Digests struct {
	// Change answers "has the unit changed between the base and the head?"
	//
	// It is also the default digest of the unit's gaps, and the token of some unknown fields. Approvals
	// store hashes of those, for example for a plain chart that lacks a required value. So its formula
	// must not change either; see RecordInput.
	Change string

	// Approval answers "is this still the change that was reviewed?" Users commit it, so it covers no
	// secret, and must stay the same in every release. That is why a comment in the ConfigMap counts: a
	// release has hashed that text.
	Approval string

	// PossibleInputs answers "must the unit be rendered although Change is equal?" The chart above is
	// unlikely to print its README, but only a render can show that. It is never stored.
	PossibleInputs string
}

// inputRecorder collects the texts that a recipe's digests hash. Their order matters.
type inputRecorder struct {
	// approval enters Digests.Approval. It also enters Digests.Change, except for the texts in ignoredChanges.
	approval, ignoredChanges []string
	// change enters only Digests.Change.
	change   []string
	possible []string
	cacheKey []string
}

// reserve makes room for more texts in the lists that grow with every file.
func (in *inputRecorder) reserve(count int) {
	in.approval = slices.Grow(in.approval, count)
	in.cacheKey = slices.Grow(in.cacheKey, count)
}

func (in *inputRecorder) digests() Digests {
	approval := manifest.Hash(in.approval...)

	change := approval
	if len(in.ignoredChanges) > 0 {
		ignored := lists.SortedUnique(in.ignoredChanges)
		change = manifest.Hash(lists.Filter(in.approval, func(text string) bool {
			_, isIgnored := slices.BinarySearch(ignored, text)
			return !isIgnored
		})...)
	}
	if len(in.change) > 0 {
		change = manifest.Hash(append(in.change, change)...)
	}
	return Digests{Change: change, Approval: approval, PossibleInputs: strings.Join(in.possible, "")}
}

// RecordInput makes the unit count as changed when one of the texts changes. They may be secret.
//
// A new call alters Digests.Change, and so can invalidate stored approvals of the units that reach it.
// To add an input without that risk, pass it to both RecordPossibleInput and RecordInCacheKey.
func (r *Recipe) RecordInput(texts ...string) { r.inputs.change = append(r.inputs.change, texts...) }

// RecordPossibleInput makes a comparison render the unit when one of the texts changes.
func (r *Recipe) RecordPossibleInput(texts ...string) {
	r.inputs.possible = append(r.inputs.possible, texts...)
}

// RecordInCacheKey keeps two units from sharing an output if one of the texts differs. It changes no
// digest. For example, a file that moves gives the same objects, but with other positions.
func (r *Recipe) RecordInCacheKey(texts ...string) {
	r.inputs.cacheKey = append(r.inputs.cacheKey, texts...)
}

// RecordedInputs returns the inputs of the approval digest and the change digest so far.
func (r *Recipe) RecordedInputs() []string { return slices.Concat(r.inputs.approval, r.inputs.change) }
