package argocd

import (
	"cmp"
	"regexp"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomization"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// planKustomize plans the kustomize build of an Application. Argo CD first writes options, which is
// spec.source.kustomize, into the kustomization in dir with `kustomize edit`. This edits a copy in memory.
func (r *sourceBuild) planKustomize(s *render.Source, dir string, options model.Value) {
	file := kustomize.File(s.Tree, dir)
	r.KustomizationMissing = r.KustomizationMissing || file == ""
	original := r.Graph.Store().File(s.Tree, file).Document()
	k := kustomization.Overlay{Base: original}
	k.AddCommonFields(options, s.Tree, dir)
	k.Replace("namespace", options.Find("namespace"))
	images := lists.Map(manifest.StringItems(options.Find("images")), r.env.expand) // expands $ARGOCD_APP_NAME and the like
	k.MergeImages(lists.Map(images, imageOverride))

	for key, v := range options.Find("commonAnnotations").Fields() {
		text := v.Text()
		if poolspec.IsTrue(options.Find("commonAnnotationsEnvsubst")) {
			text = r.env.expand(text)
		}
		k.Set(manifest.StringNode(text), "commonAnnotations", key)
	}

	// Kustomize adds commonLabels to selectors too. An entry of `labels` leaves them alone.
	if labels := options.Find("commonLabels"); !poolspec.IsTrue(options.Find("labelWithoutSelector")) {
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

// imageOverride turns [name=]image[:tag][@digest] into an entry of `images`. Any other text stays as it is.
func imageOverride(text string) model.Value {
	var image kustomization.Overlay
	if m := imageText.FindStringSubmatch(text); m != nil {
		oldName, newName, tag, digest := m[1], m[2], m[3], m[4]
		for field, value := range map[string]string{"name": cmp.Or(oldName, newName), "newName": newName, "newTag": tag, "digest": digest} {
			image.Set(manifest.StringNode(value), field)
		}
	}
	return cmp.Or(image.Value(), model.NewValue(manifest.StringNode(text)))
}
