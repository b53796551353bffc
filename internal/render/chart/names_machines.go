package chart

import (
	"path"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/words"
)

// NamesMachines reports whether a text of a chart or its values may produce something that affects
// Cluster API objects: such an object or its CRD, a controller, a Flux or Argo CD object, or an
// approval. If no text of a release does, it is an unrelated add-on, and need not be rendered.
// So this errs on the side of true.
func NamesMachines(text string) bool {
	if words.In(kinds.EncodedAPIVersion, text) { // `b64dec` may give any object.
		return true
	}
	var bounds outputBounds
	bounds.scanTypes(text)
	return bounds.mayMakeMachines || bounds.mentionsMachineType || install.MayInstallController(text) || strings.Contains(text, manifest.ApprovalLabel)
}

// SpecNamesMachines is NamesMachines for a spec. The added ": " makes each scalar look like a YAML value.
func SpecNamesMachines(spec model.Value) (found bool) {
	manifest.VisitScalars(spec, func(v model.Value) { found = found || NamesMachines(": "+v.Text()) })
	return found
}

type namesMachinesKey factsKey

func fileNamesMachines(g *render.Graph, t *revision.Tree, name string) bool {
	return render.OncePerRenderer(g, namesMachinesKey{t.ID(name), path.Base(name)}, func() bool { return anyFileMatches(t, []string{name}, NamesMachines) })
}

// anyFileMatches reports whether the text of one of some files matches, or cannot be read.
func anyFileMatches(t *revision.Tree, names []string, matches func(text string) bool) bool {
	found := false
	visit := func(name, text string) {
		if path.Base(name) == "values.yaml" {
			text = string(helm.WithoutComments([]byte(text)))
		}
		found = found || matches(text)
	}

	for _, name := range names {
		complete := visitTexts(t, name, 0, visit)
		if found || !complete {
			return true
		}
	}
	return false
}

// anyArchiveFileMatches searches all files of a packaged chart except Markdown.
func anyArchiveFileMatches(data []byte, matches func(text string) bool) bool {
	t, err := revision.Archive(data)
	if err != nil {
		return true
	}
	return anyFileMatches(t, lists.Filter(t.Files("."), func(name string) bool { return path.Ext(name) != ".md" }), matches)
}
