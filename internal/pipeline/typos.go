package pipeline

import (
	"bytes"
	"cmp"
	"path"
	"regexp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A folder with a missing "---" or a misspelt kind may still build. This file handles the change that
// corrects such a typo.

// typoLine matches the lines that the correction edits: a separator, a kind, or an empty line.
var typoLine = regexp.MustCompile(`(?m)^(?:---|kind: \w+)?[ \t\r]*\n`)

// onlyCorrectsTypos reports whether the change repairs the damaged objects of u, a unit of the base, and edits
// nothing else. Only then may u be compared with the last commit before the typo. Argo CD and kubectl
// have kept applying the other objects, so a revert of one of those would look like no change.
func (r *Revisions) onlyCorrectsTypos(u *target.Unit) bool {
	if u.OtherSide == nil || !u.HasDamagedObject() || u.OtherSide.HasDamagedObject() {
		return false
	}
	for _, file := range r.Files {
		isDocumentation := path.Ext(file.name) == ".md"
		if isDocumentation || file.head.IsApproval(file.head.Tree, file.name) {
			continue
		}
		before, after := file.Texts()
		if !bytes.Equal(typoLine.ReplaceAll(before, nil), typoLine.ReplaceAll(after, nil)) {
			return false
		}
	}
	return true
}

// renameJoinedDocuments handles the documents of the base that lack a "---". Each has the kind of its last
// object and the name of its first, so its repair would seem to delete an object that never existed. A document
// that the head still has keeps its name, which baselines store.
func renameJoinedDocuments(base, head []*render.Unit) {
	inHead := joinedDocuments(head)
	for _, o := range joinedDocuments(base) {
		if !slices.ContainsFunc(inHead, func(other *render.Object) bool { return other.Reference() == o.Reference() }) {
			o.Object = withLastName(o.Object)
		}
	}
}

func joinedDocuments(units []*render.Unit) []*render.Object {
	return lists.FlatMap(units, func(u *render.Unit) []*render.Object {
		return lists.Filter(u.Objects, func(o *render.Object) bool { return model.JoinsDocuments(o.Object) })
	})
}

func withLastName(o *model.Object) *model.Object {
	renamed := *o
	for key, metadata := range o.Fields() {
		if key != "metadata" {
			continue
		}
		renamed.Name = cmp.Or(metadata.Find("name").Text(), o.Name)
		if !manifest.ClusterScoped(o.GroupKind()) {
			renamed.Namespace = cmp.Or(metadata.Find("namespace").Text(), o.Namespace)
		}
	}
	return &renamed
}
