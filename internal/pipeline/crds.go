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

// EditedDefinition returns the old and new version of a CRD or Crossplane XRD whose schema may differ. An
// edited default there can change objects whose own manifests stay the same. For any other object, ok is
// false.
func (c *Change) EditedDefinition(o *apply.Outcome) (before, after *model.Object, ok bool) {
	if len(o.RenderedInBase) == 0 || len(o.RenderedInHead) == 0 {
		return nil, nil, false
	}

	switch o.GroupKind {
	case manifest.XRD:
		return o.Old[0], o.Desired[0], o.Action == apply.Update
	case model.CRDKind:
		before = c.crdWithSpec(o.RenderedInBase[0], textInBase)
		after = c.crdWithSpec(o.RenderedInHead[0], textInHead)
		return before, after, before != nil && after != nil
	}
	return nil, nil, false
}

// crdWithSpec parses a CRD again, because the parser drops the large spec of most. It returns nil if the CRD
// comes from no chart, and is in no changed file.
func (c *Change) crdWithSpec(rendered target.DeliveredObject, textOf func(ChangedFile) []byte) *model.Object {
	texts := [][]byte{rendered.Unit.CRDText(rendered.Name)}
	for _, name := range rendered.Files() {
		if file, changed := c.Files[c.WithoutRevision(name)]; changed {
			texts = append(texts, textOf(file))
		}
	}
	for _, text := range texts {
		if spec := specOfCRD(text, rendered.Name); spec != nil {
			return model.EditedCopy(rendered.Object.Object, func(root *yaml.Node) { manifest.SetAt(root, []string{"spec"}, spec) })
		}
	}
	return nil
}

func textInBase(f ChangedFile) []byte {
	before, _ := f.Texts()
	return before
}

func textInHead(f ChangedFile) []byte {
	_, after := f.Texts()
	return after
}

func specOfCRD(text []byte, name string) *yaml.Node {
	for document := range bytes.SplitSeq(text, []byte("\n---")) {
		var parsed yaml.Node
		if !bytes.Contains(document, []byte(name)) || yaml.Unmarshal(document, &parsed) != nil || len(parsed.Content) == 0 {
			continue
		}

		bounded, err := (&tree.Preparer{Bounds: tree.DefaultBounds}).Tree(parsed.Content[0])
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
