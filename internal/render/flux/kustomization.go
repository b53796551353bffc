// Package flux plans the units of Flux: Kustomizations, HelmReleases and FluxInstances, with
// their sources.
package flux

import (
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomization"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Kustomization says how to plan a Flux Kustomization.
var Kustomization = render.Kind{Plan: planKustomization, Paths: kustomizationPaths, Supplement: supplementSources}

func kustomizationPaths(g *render.Graph, def *render.Object) []render.SourcePath {
	spec := def.Find("spec")
	var paths []render.SourcePath
	for _, source := range g.Provided(sourceRef(def, spec.Find("sourceRef"))) {
		paths = append(paths, render.SourcePath{URL: source.Find("spec", "url").Text(), Path: spec.Find("path").Text()})
	}
	return paths
}

// planKustomization records the inputs of a Flux Kustomization, and adds the steps that render it:
// build, substitute variables, add common metadata.
//
// Flux's generator works only on a folder on disk, so its rules are repeated here. A test in
// test/gitops compares the result with what kustomize-controller applies.
func planKustomization(r *render.Recipe) {
	def := r.Definition()
	spec := def.Find("spec")
	// The spec is an input, except for its location and for fields such as interval that do not affect output.
	r.RecordField(spec, append([]string{"path", "sourceRef"}, render.FluxSchedulingFields...)...)
	r.NoteUnmodeled(def, spec, kustomizationFields)
	substitution := planPostBuild(r, spec.Find("postBuild"))

	s, err := openSource(r, sourceRef(def, spec.Find("sourceRef")), spec.Find("path").Text())
	if err != nil {
		r.AddGap(render.UnavailableGap(err))
		return
	}
	dir, ok := r.Folder(s, spec.Find("path").Text())
	if !ok {
		return
	}
	r.ClaimFolder(s, dir)

	options := kustomization.Options{Root: generateKustomization(r, s, dir), Patches: spec.Find("patches").Items(), ByFlux: true}
	if substitution != nil && substitution.willSubstitute != never { // report errors that would make Flux fail
		check := substitution.newCheck()
		options.FindSubstitutionErrors = check.findStops
		check.reportInvalidNames(r, s)
	}
	kustomization.Plan(r, s, dir, options)
	if substitution != nil {
		r.AddStep(substitution.step(r.Graph))
	} else {
		r.FillVariables() // only those that the user gave on the command line
	}
	addCommonMetadata(r, spec.Find("commonMetadata"))
}

// generateKustomization returns the kustomization.yaml that Flux builds: that of the folder, or else one
// that lists its manifests, extended by the settings of the Kustomization object.
func generateKustomization(r *render.Recipe, s *render.Source, dir string) model.Value {
	spec := r.Definition().Find("spec")
	var k kustomization.Overlay
	if file := kustomize.File(s.Tree, dir); file != "" {
		k.Base = r.Graph.Store().File(s.Tree, file).Document()
	} else {
		k.SetList("resources", lists.Map(scanFolder(r, s, dir), manifest.StringNode))
	}
	k.Replace("namespace", spec.Find("targetNamespace"))
	addPatches(&k, spec, s.Tree, dir)
	return k.Value()
}

// addPatches adds the patches and images of a Kustomization or of a post-renderer.
func addPatches(k *kustomization.Overlay, from model.Value, t *revision.Tree, dir string) {
	k.AddCommonFields(from, t, dir)
	k.MergeImages(from.Find("images").Items())
	k.Extend("patchesStrategicMerge", lists.Map(from.Find("patchesStrategicMerge").Items(), inlinePatch))
	var patches []*yaml.Node
	for _, v := range from.Find("patchesJson6902").Items() {
		patch := v.Node()
		manifest.SetAt(patch, []string{"patch"}, inlinePatch(v.Get("patch")))
		patches = append(patches, patch)
	}
	k.Extend("patchesJson6902", patches)
}

func inlinePatch(v model.Value) *yaml.Node {
	text, _ := manifest.ToJSON(v) // kustomize refuses the empty patch
	return manifest.StringNode(string(text) + "\n")
}

func addCommonMetadata(r *render.Recipe, metadata model.Value) {
	if metadata.Blank() {
		return
	}
	r.AddStep(func(out *render.Output) {
		for _, o := range out.Objects {
			o.Object = model.EditedCopy(o.Object, func(root *yaml.Node) {
				for _, field := range []string{"labels", "annotations"} {
					for key, value := range metadata.Find(field).Fields() {
						manifest.SetAt(root, []string{"metadata", field, key}, manifest.StringNode(value.Text()))
					}
				}
			})
		}
	})
}
