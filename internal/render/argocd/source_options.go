package argocd

import (
	"cmp"
	"path"
	"slices"
	"strings"

	jsonpatch "github.com/evanphx/json-patch/v5"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// applyOverrideFiles returns an Application's spec.source with the overrides that Argo CD finds in its
// folder. For the Application argocd/shop, these are merge patches in .argocd-source.yaml,
// .argocd-source-shop.yaml and .argocd-source-argocd_shop.yaml. s has the repository's files.
func applyOverrideFiles(r *render.Recipe, s *render.Source, dir string, source model.Value) model.Value {
	app := r.Definition()
	for _, suffix := range []string{"", "-" + app.Name, "-" + app.Namespace + "_" + app.Name} {
		name := path.Join(dir, ".argocd-source"+suffix+".yaml")
		if !s.Tree.IsFile(name) {
			continue
		}
		r.Read(s, name) // records the file as an input of the Application
		f := r.Graph.Store().File(s.Tree, name)
		if f.Err == nil && !f.Document().Exists() { // The file is empty.
			continue
		}
		original, _ := manifest.ToJSON(source) // an error here or below makes MergePatch fail
		patch, _ := manifest.ToJSON(f.Document())
		merged, err := jsonpatch.MergePatch(original, patch)
		if err != nil || f.Err != nil {
			r.AddGap(render.BrokenGap(cmp.Or(f.Err, manifest.Errorf(model.Position{File: s.Show(name), Line: 1}, "not a map of source options"))))
			continue
		}
		source = r.Graph.Parse(name, merged, manifest.WithoutPositions).Document()
	}
	return source
}

// withoutEmptyOptions drops the tool sections that have only zero values, as the application controller
// does.
func withoutEmptyOptions(source model.Value) model.Value {
	// These only modify other options.
	modifiers := []string{"forceCommonLabels", "forceCommonAnnotations", "commonAnnotationsEnvsubst", "labelWithoutSelector", "labelIncludeTemplates"}
	var empty []string
	for _, tool := range []string{"helm", "kustomize", "directory"} {
		hasEffect := false
		for key, v := range source.Find(tool).Fields() {
			if !slices.Contains(modifiers, key) && !isZero(key, v) {
				hasEffect = true
			}
		}
		if source.Find(tool).Present() && !hasEffect {
			empty = append(empty, tool)
		}
	}
	if len(empty) == 0 {
		return source
	}
	root := source.Node()
	for _, tool := range empty {
		manifest.SetAt(root, []string{tool}, nil)
	}
	return model.NewValue(root)
}

// isZero reports whether an option has the zero value of its type.
func isZero(key string, v model.Value) bool {
	switch {
	case key == "jsonnet":
		return len(v.Find("extVars").Items())+len(v.Find("tlas").Items())+len(v.Find("libs").Items()) == 0
	case v.IsScalar():
		isFalse := poolspec.Text(v) == "false" // in any YAML spelling, such as no
		return v.Text() == "" || isFalse || !v.Exists()
	}
	return v.Blank()
}

// detectTool finds the tool for a source without options. The last file that names one wins.
func detectTool(t *revision.Tree, dir string) string {
	tool := "directory"
	entries, _ := t.ReadDir(dir) // what cannot be read names no tool
	for _, e := range entries {
		switch {
		case e.IsDir():
			continue
		case kustomize.IsFile(e.Name()):
			tool = "kustomize"
		case strings.HasSuffix(e.Name(), discover.ChartFile):
			tool = "helm"
		}
	}
	return tool
}
