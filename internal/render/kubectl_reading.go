package render

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// The digests that users store cover YAML as kustomize reads it. Helm and Argo CD may read other values
// (model.Dispute), so this file records those too. Otherwise, this edit of Helm values would look like none:
//
//	workers:
//	  version: v1.33.0
//	  <<: {version: v1.33.1}    ->    <<: {version: v1.33.2}

// recordDisputes makes a unit depend on what kubectl reads in place of kustomize's values.
func (r *Recipe) recordDisputes(disputes []model.Dispute) {
	for _, d := range disputes {
		digest := manifest.KubectlDigest(d)
		if d.IsFinalNewline() { // Many files lack that newline, so it must alter no stored digest.
			r.RecordPossibleInput(digest)
			r.RecordInCacheKey(digest)
		} else {
			r.RecordInput(digest)
		}
	}
}

// RecordValuesAsHelmReads makes a unit depend on the values of a file that Helm reads otherwise than the parser. The
// caller must record the file's parsed content.
func RecordValuesAsHelmReads(r *Recipe, t *revision.Tree, name string) {
	disputes := DisputesInValuesFile(r.Graph, t, name)
	r.recordDisputes(disputes)
	r.mergedValues = append(r.mergedValues, lists.Map(manifest.OfMergeKeys(disputes), manifest.KubectlDigest)...)
}

// DisputesInValuesFile lists the values that Helm reads otherwise than the parser.
func DisputesInValuesFile(g *Graph, t *revision.Tree, name string) []model.Dispute {
	return lists.FlatMap(g.Store().File(t, name).Other, model.FindDisputes)
}

type disputesInTextKey string

// recordValuesTextAsHelmReads makes a unit depend on the values in an embedded text that Helm reads otherwise than the
// parser. Approvals cover that text as it is written.
func (r *Recipe) recordValuesTextAsHelmReads(text string) {
	mayHaveDisputes := strings.Contains(text, "<<") || text != "" && !strings.HasSuffix(text, "\n")
	if !mayHaveDisputes {
		return
	}
	r.recordDisputes(OncePerRenderer(r.Graph, disputesInTextKey(text), func() []model.Dispute {
		return lists.FlatMap(r.Graph.Parse("values.yaml", []byte(text), 0).Other, model.FindDisputes)
	}))
}

// asStoredDigestsRead returns a definition and one of its fields without the values that merge keys override.
func asStoredDigestsRead(def *Object, field model.Value) (*Object, model.Value) {
	if len(manifest.MergeDisputes(def.Object)) == 0 {
		return def, field
	}
	restored := *def
	restored.Object = manifest.AsKustomizeReads(def.Object)
	return &restored, manifest.FieldIn(restored.Object, def.Object, field)
}
