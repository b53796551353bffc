package rendercheck

import (
	"cmp"
	"fmt"
	"slices"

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

// Renamed returns the removed object whose name differs from head's only in a hash, or nil.
func Renamed(head *rendering.Object, removed []*rendering.Object) *rendering.Object {
	var found []*rendering.Object
	for _, base := range removed {
		if base.Kind != head.Kind || base.Namespace != head.Namespace {
			continue
		}
		if len(render.Objects(outputWithIdentityOnly(base), outputWithIdentityOnly(head), versionKey)) > 0 { // they pair up
			found = append(found, base)
		}
	}
	if len(found) == 0 {
		return nil
	}

	// A cluster that does not prune has all earlier objects, so take the newest.
	return slices.MaxFunc(found, func(a, b *rendering.Object) int {
		return a.Find("metadata", "creationTimestamp").Time().Compare(b.Find("metadata", "creationTimestamp").Time())
	})
}

// outputWithIdentityOnly returns an output with only the object's kind, name and version, for pairing.
func outputWithIdentityOnly(o *rendering.Object) render.Output {
	root := &yaml.Node{Kind: yaml.MappingNode}
	manifest.SetAt(root, []string{"apiVersion"}, manifest.StringNode(o.APIVersion))
	manifest.SetAt(root, []string{"kind"}, manifest.StringNode(o.Kind))
	manifest.SetAt(root, []string{"metadata", "name"}, manifest.StringNode(o.Name))
	if version, ok := o.Annotation(render.DefaultVersionKey); ok {
		manifest.SetAt(root, []string{"metadata", "annotations", render.DefaultVersionKey}, manifest.StringNode(version))
	}

	singleRender := render.Case{Renders: []render.Render{{{Root: model.NewValue(root)}}}}
	return singleRender.Merge(render.Options{Ignore: render.Globs{"/*"}})
}

// Object checks that an object's render version (an annotation) was raised if its content changed from
// base to head, as render-version diff does. If base comes from a cluster, only applied fields count.
func Object(head, base *rendering.Object) (model.Result, error) {
	hiddenFields, uncertainFields := findHiddenFields(head, base)
	sides, err := comparableSides(head.Object, base.Object)
	if err != nil {
		return model.Result{}, err
	}
	uncertainFields = append(uncertainFields, sides.uncertainFields...)

	baseOutput := outputOf(blankFields(sides.base, hiddenFields), sides.ignored)
	headOutput := outputOf(blankFields(sides.head, hiddenFields), sides.ignored)
	pairs, out := Pairs(baseOutput, headOutput, versionKey)
	for _, c := range pairs {
		c.Object = head.Ref()
		c.Where = head.Origin.At(head.Line(), head.Column())
		version := head.Get("metadata", "annotations", render.DefaultVersionKey)
		// Point at the version only in a user's file. The manifests that a controller passes to a hook
		// are in none.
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

	applied := ownership.AppliedTo(base, render.DefaultVersionKey, sentHead.Value)
	appliedBase, err := withContent(base, applied.Manifest)
	if err != nil {
		return objectSides{}, err
	}
	return objectSides{head: sentHead, base: appliedBase, ignored: deliveryFields, uncertainFields: sent.allUncertainFields(applied)}, nil
}

// runObjectRules runs the rules on one object. If the content looks unchanged but some fields are
// uncertain, a missing bump gives a not-evaluated note, and a bump is not called needless.
func runObjectRules(c *render.Comparison, uncertain []string) model.Result {
	if c.Base == nil || c.Base.Digests.Fingerprint != c.Head.Digests.Fingerprint {
		return model.Run(render.Rules(), c)
	}

	passes := c.Verdict() == render.OK
	inDoubt := len(uncertain) > 0
	switch {
	case passes && inDoubt:
		return NotCompared(c.Object, "the render version is not raised, and it is not known whether the change edits "+lists.JoinAtMost(lists.SortedUnique(uncertain), maxNamedFields),
			"raise the version if the change edits those fields; to find out, use check --base-ref, which compares manifests without the defaults that a cluster adds")
	case passes, inDoubt && c.Verdict() == render.NeedlessBump:
		return model.Result{}
	}
	return model.Run(render.Rules(), c)
}

// findHiddenFields returns the fields whose real value is hidden on either side, such as encrypted ones,
// and those among them that may have changed.
func findHiddenFields(head, base *rendering.Object) (hidden, uncertain []string) {
	for _, field := range slices.Concat(head.Opaque, base.Opaque) {
		if field.Guard || field.Assumed {
			continue // it is a condition for the whole object, or its probable value is compared
		}
		if field.Field != "" {
			hidden = append(hidden, field.Field)
		}

		// Token and Layout are digests that stay the same if the real value does.
		sameHiddenValue := func(other rendering.Opaque) bool {
			return other.Field == field.Field && cmp.Or(other.Token, other.Layout) == cmp.Or(field.Token, field.Layout)
		}
		onBothSides := slices.ContainsFunc(head.Opaque, sameHiddenValue) && slices.ContainsFunc(base.Opaque, sameHiddenValue)
		if !onBothSides && !field.Random { // a random value differs in every render
			uncertain = append(uncertain, cmp.Or(field.Field, "the object"))
		}
	}
	return hidden, uncertain
}

func blankFields(o *model.Object, paths []string) *model.Object {
	return manifest.EditedCopy(o, func(root *yaml.Node) {
		for _, field := range paths {
			if o.Follow(field).Present() {
				manifest.SetAt(root, manifest.SplitPath(field), manifest.StringNode(""))
			}
		}
	})
}

// withContent returns a copy of o with other content. It keeps the render version, whichever manager
// wrote it.
func withContent(o *model.Object, content any) (*model.Object, error) {
	var root yaml.Node
	if err := root.Encode(content); err != nil {
		return nil, fmt.Errorf("compare %s %s: %w", o.Kind, o.Name, err)
	}
	if version, ok := o.Annotation(render.DefaultVersionKey); ok {
		manifest.SetAt(&root, []string{"metadata", "annotations", render.DefaultVersionKey}, manifest.StringNode(version))
	}
	out := *o
	out.Value = model.NewValue(&root)
	return &out, nil
}

// outputOf returns the output of one object, with the namespace filled in because a manifest may omit
// it.
func outputOf(o *model.Object, ignored render.Globs) render.Output {
	whole := manifest.EditedCopy(o, func(root *yaml.Node) {
		manifest.SetAt(root, []string{"metadata", "namespace"}, manifest.StringNode(o.Namespace))
	})
	singleRender := render.Case{Renders: []render.Render{{{Root: whole.Value}}}}
	return singleRender.Merge(versionKey.Options(render.Options{Ignore: ignored}))
}
