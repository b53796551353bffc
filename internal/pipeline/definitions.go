package pipeline

import (
	"bytes"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// EditedDefinition returns both sides of a CRD or Crossplane definition whose schema may differ. For
// any other object, ok is false. Most CRDs are parsed without their large spec, so those in changed
// files are parsed again.
func EditedDefinition(c *Change, o *apply.Outcome) (before, after *model.Object, ok bool) {
	if len(o.RenderedInBase) == 0 || len(o.RenderedInHead) == 0 {
		return nil, nil, false
	}

	switch o.GroupKind {
	case manifest.XRD:
		return o.Old[0], o.Desired[0], o.Action == apply.Update
	case manifest.CRD:
		before = c.crdWithSpec(o.RenderedInBase[0], func(before, _ []byte) []byte { return before })
		after = c.crdWithSpec(o.RenderedInHead[0], func(_, after []byte) []byte { return after })
	}
	return before, after, before != nil && after != nil
}

// crdWithSpec returns the CRD with its spec, or nil if it is in no changed file.
func (c *Change) crdWithSpec(m target.DeliveredObject, pickSide func(before, after []byte) []byte) *model.Object {
	for _, name := range m.Files() {
		file, changed := c.Files[c.WithoutRevision(name)]
		if !changed {
			continue
		}
		if spec := specOfCRD(pickSide(file.Texts()), m.Name); spec != nil {
			return manifest.EditedCopy(m.Object.Object, func(root *yaml.Node) { manifest.SetAt(root, []string{"spec"}, spec) })
		}
	}
	return nil
}

func specOfCRD(text []byte, name string) *yaml.Node {
	for document := range bytes.SplitSeq(text, []byte("\n---")) {
		var parsed yaml.Node
		if !bytes.Contains(document, []byte(name)) || yaml.Unmarshal(document, &parsed) != nil || len(parsed.Content) == 0 {
			continue
		}

		bounded, err := (&tree.Preparer{Bounds: *tree.DefaultBounds}).Tree(parsed.Content[0])
		if err != nil {
			continue
		}
		o := model.ObjectOf(model.ValueOf(bounded), model.Origin{})
		if o.Name == name && o.Find("spec", "versions").IsList() {
			return o.Find("spec").Node()
		}
	}
	return nil
}

func hasSchemaDefaults(text []byte) bool {
	return bytes.Contains(text, []byte("openAPIV3Schema")) && bytes.Contains(text, []byte("default"))
}
