package rendercheck

import (
	"fmt"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	rendering "github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// deliveryFields are what Flux, Helm and Argo CD add to a manifest when they apply it.
var deliveryFields = render.Globs{
	"/metadata/labels/*.toolkit.fluxcd.io~1*", "/metadata/labels/app.kubernetes.io~1{instance,managed-by}",
	"/metadata/labels/argocd.argoproj.io~1instance", "/metadata/annotations/meta.helm.sh~1*",
	"/metadata/annotations/argocd.argoproj.io~1{tracking-id,installation-id}",
}

const maxNamedFields = 3

var versionKey, _ = render.ParseVersionKey(render.DefaultVersionKey) // a valid constant

// HasVersion reports whether an object has the annotation with a render version.
func HasVersion(object model.Value) bool {
	return object.Find("metadata", "annotations", render.DefaultVersionKey).Present()
}

// Object checks that the annotation rollout-pin.dev/render-version was raised if the rest of an object changed
// from base to head. Some tools update machines only when that version changes, so an edit without a bump
// would not reach the existing ones.
//
// Some fields cannot be compared: an encrypted value, or a field of a live object that may be a default. They
// are left out. If they may have changed, they are "uncertain", and the result says so instead of passing.
func Object(head, base *rendering.Object) (model.Result, error) {
	hiddenFields, uncertainFields := findHiddenFields(head, base)
	sides, err := comparableSides(head.Object, base.Object)
	if err != nil {
		return model.Result{}, err
	}
	uncertainFields = append(uncertainFields, sides.uncertainFields...)

	baseOutput := outputOf(blankFields(sides.base, hiddenFields), sides.ignored)
	headOutput := outputOf(blankFields(sides.head, hiddenFields), sides.ignored)
	// Pairs matches the objects of two outputs, so here it gives at most one comparison. If the object moves
	// to another apiVersion, out may have a note instead.
	comparisons, out := Pairs(baseOutput, headOutput, versionKey)
	for _, c := range comparisons {
		c.Object = head.Ref()
		c.Where = head.Origin.At(head.Line(), head.Column())
		version := head.Get("metadata", "annotations", render.DefaultVersionKey)
		// The advice names the line of the version, except against a cluster: the manifest may then come
		// from Flux or Argo CD instead of a file.
		if at := head.Origin.At(version.Line(), version.Column()); at.Line > 0 && !ownership.IsFromCluster(base.Object) {
			c.Head.Version.Position = at
		}
		out.Merge(runObjectRules(c, uncertainFields))
	}
	return out, nil
}

// objectSides is an object before and after a change, in forms that can be compared field by field.
type objectSides struct {
	head, base *model.Object
	ignored    render.Globs
	// uncertainFields may have changed, although the two sides do not show it.
	uncertainFields []string
}

// comparableSides prepares a manifest for comparison with an object from a cluster, which also has the API
// server's defaults and the fields of other managers. The head becomes the manifest as it would be sent,
// and the base the manifest that was last applied. Any other pair is returned as it is.
func comparableSides(head, base *model.Object) (objectSides, error) {
	againstCluster := ownership.IsFromCluster(base) && !ownership.IsFromCluster(head)
	if !againstCluster || head.APIVersion != base.APIVersion {
		return objectSides{head: head, base: base}, nil
	}

	sent, err := asSent(head, base)
	if err != nil {
		return objectSides{}, err
	}
	sentHead, err := withContent(head, sent.content)
	if err != nil {
		return objectSides{}, err
	}

	// managedFields or the last-applied annotation show which fields of the live object came from a manifest.
	applied := ownership.AppliedTo(base, render.DefaultVersionKey, sentHead.Value)
	appliedBase, err := withContent(base, applied.Manifest)
	if err != nil {
		return objectSides{}, err
	}
	return objectSides{head: sentHead, base: appliedBase, ignored: deliveryFields, uncertainFields: sent.allUncertainFields(applied)}, nil
}

// runObjectRules runs the rules on one object. If its content looks unchanged but some fields are
// uncertain, neither keeping the version nor raising it can be judged.
func runObjectRules(c *render.Comparison, uncertain []string) model.Result {
	looksUnchanged := c.Base != nil && c.Base.Digests.Fingerprint == c.Head.Digests.Fingerprint
	if !looksUnchanged {
		return model.Run(render.Rules(), c)
	}

	verdict := c.Verdict()
	mayHaveChanged := len(uncertain) > 0
	switch {
	case verdict == render.OK && mayHaveChanged:
		return NotCompared(c.Object, "the render version is not raised, and it is not known whether the change edits "+lists.JoinAtMost(lists.SortedUnique(uncertain), maxNamedFields),
			"raise the version if the change edits those fields; to find out, use check --base-ref, which compares manifests without the defaults that a cluster adds")
	case verdict == render.OK:
		return model.Result{}
	case verdict == render.NeedlessBump && mayHaveChanged:
		return model.Result{} // the bump may be for one of the uncertain fields
	}
	return model.Run(render.Rules(), c)
}

// withContent returns a copy of o with other content. It keeps the render version, whichever manager
// wrote it.
func withContent(o *model.Object, content any) (*model.Object, error) {
	root, err := model.NodeFromPlain(content)
	if err != nil {
		return nil, fmt.Errorf("compare %s %s: %w", o.Kind, o.Name, err)
	}
	if version, ok := o.Annotation(render.DefaultVersionKey); ok {
		manifest.SetAt(root, []string{"metadata", "annotations", render.DefaultVersionKey}, manifest.StringNode(version))
	}
	out := *o
	out.Value = model.NewValue(root)
	return &out, nil
}

// outputOf converts an object to the flattened form that the rules compare. It fills in the namespace,
// because a manifest may omit it.
func outputOf(o *model.Object, ignored render.Globs) render.Output {
	whole := model.EditedCopy(o, func(root *yaml.Node) {
		manifest.SetAt(root, []string{"metadata", "namespace"}, manifest.StringNode(o.Namespace))
	})
	// Merge flattens any number of renders. Here there is one, with one document.
	document := render.Document{Root: whole.Value}
	singleRender := render.Case{Renders: []render.Render{{document}}}
	return singleRender.Merge(versionKey.Options(render.Options{Ignore: ignored}))
}
