package argocd

import (
	"cmp"
	"regexp"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomization"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// planKustomize applies an Application's options as `kustomize edit` would.
func (r *sourceBuild) planKustomize(s *render.Source, dir string, options model.Value) {
	k := kustomization.Overlay{Base: r.Graph.Store().File(s.Tree, kustomize.File(s.Tree, dir)).Document()}
	k.AddCommonFields(options, s.Tree, dir)
	k.Replace("namespace", options.Find("namespace"))
	k.MergeImages(lists.Map(lists.Map(manifest.StringItems(options.Find("images")), r.env.expand), imageOverride))
	for key, v := range options.Find("commonAnnotations").Fields() {
		text := v.Text()
		if manifest.IsTrue(options.Find("commonAnnotationsEnvsubst")) {
			text = r.env.expand(text)
		}
		k.Set(manifest.StringNode(text), "commonAnnotations", key)
	}
	if labels := options.Find("commonLabels"); !manifest.IsTrue(options.Find("labelWithoutSelector")) {
		for key, v := range labels.Fields() {
			k.Set(manifest.StringNode(r.env.expand(v.Text())), "commonLabels", key)
		}
	} else if !labels.Blank() {
		var entry kustomization.Overlay
		for key, v := range labels.Fields() {
			entry.Set(manifest.StringNode(r.env.expand(v.Text())), "pairs", key)
		}
		entry.Set(options.Find("labelIncludeTemplates").Node(), "includeTemplates")
		k.Extend("labels", []*yaml.Node{entry.Node()})
	}
	kustomization.Plan(r.Recipe, s, dir, kustomization.Options{Root: k.Value(), Patches: options.Find("patches").Items()})
}

var imageText = regexp.MustCompile(`^(?:([^=]*)=)?(.*?)(?::([^:/@]*))?(?:@(.*))?$`)

// imageOverride parses [name=]image[:tag][@digest].
func imageOverride(text string) model.Value {
	var image kustomization.Overlay
	if m := imageText.FindStringSubmatch(text); m != nil {
		for field, value := range map[string]string{"name": cmp.Or(m[1], m[2]), "newName": m[2], "newTag": m[3], "digest": m[4]} {
			image.Set(manifest.StringNode(value), field)
		}
	}
	return cmp.Or(image.Value(), model.NewValue(manifest.StringNode(text)))
}
