package render

import (
	"path"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// kustomization plans a Flux Kustomization: build, substitute, add common metadata.
//
// Flux's generator works only on a folder on disk, so its rules are repeated here. A test
// in hack/gitops compares the result with what kustomize-controller applies.
func (r *recipe) kustomization() {
	def := r.node.def
	spec := def.Find("spec")
	r.dependOn(spec, append([]string{"path", "sourceRef"}, scheduling...)...)
	r.noteUnmodeled(def, spec, kustomizationFields)
	substitute := r.postBuild(spec.Find("postBuild"))
	s, err := r.artifact(sourceRef(def, spec.Find("sourceRef")), spec.Find("path").Text())
	if err != nil {
		r.gap(unavailable(err))
		return
	}
	dir, ok := r.folder(s, spec.Find("path").Text())
	if !ok {
		return
	}
	r.own(s, dir)
	var k overlay
	if file := kustomize.File(s.tree, dir); file != "" {
		k.base = r.graph.store.File(s.tree, file).Document()
	} else {
		k.set(sequence(lists.Map(r.scan(s, dir, "."), manifest.String)), "resources")
	}
	k.replace("namespace", spec.Find("targetNamespace"))
	k.flux(spec, s.tree, dir)
	r.kustomize(s, dir, k.value(), spec.Find("patches").Items())
	if substitute != nil {
		r.step(substitute)
	} else {
		r.fill()
	}
	r.commonMetadata(spec.Find("commonMetadata"))
}

// scan lists the resources of a folder that has no kustomization.
func (r *recipe) scan(s *origin, dir, below string) []string {
	entries, _ := s.tree.ReadDir(path.Join(dir, below)) // discovery reports a folder that cannot be read
	var out []string
	for _, e := range entries {
		relative := below + "/" + e.Name()
		switch name := path.Join(dir, relative); {
		case e.IsDir() && kustomize.File(s.tree, name) != "":
			out = append(out, relative)
		case e.IsDir():
			out = append(out, r.scan(s, dir, relative)...)
		case path.Ext(name) == ".yaml" || path.Ext(name) == ".yml":
			// Flux fails on YAML that is no object. Since the repository is in use, a source
			// that is not in it must ignore such a file.
			if f := r.graph.store.File(s.tree, name); f.Stats.Documents > 0 || f.Err != nil {
				out = append(out, relative)
			}
		}
	}
	return out
}

func (r *recipe) commonMetadata(metadata checks.Value) {
	if metadata.Blank() {
		return
	}
	r.step(func(out *output) {
		for _, o := range out.objects {
			o.Object = manifest.Edited(o.Object, func(root *yaml.Node) {
				for _, field := range []string{"labels", "annotations"} {
					for key, value := range metadata.Find(field).Fields() {
						manifest.Set(root, []string{"metadata", field, key}, manifest.String(value.Text()))
					}
				}
			})
		}
	})
}
