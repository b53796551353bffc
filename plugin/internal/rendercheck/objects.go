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

// fewFields is how many fields a note names.
const fewFields = 3

var versionKey, _ = render.ParseVersionKey(render.DefaultVersionKey) // a valid constant

// HasVersion reports whether an object has the annotation with a render version.
func HasVersion(object model.Value) bool {
	return object.Find("metadata", "annotations", render.DefaultVersionKey).Present()
}

// Renamed finds the object that another replaces under a name with a new hash, or else nil.
func Renamed(head *rendering.Object, removed []*rendering.Object) *rendering.Object {
	var found []*rendering.Object
	for _, base := range removed {
		if base.Kind != head.Kind || base.Namespace != head.Namespace {
			continue
		}
		if len(render.Objects(nameOf(base), nameOf(head), versionKey)) > 0 {
			found = append(found, base)
		}
	}
	if len(found) == 0 {
		return nil
	}

	// A cluster that prunes nothing keeps every earlier one.
	return slices.MaxFunc(found, func(a, b *rendering.Object) int {
		return a.Find("metadata", "creationTimestamp").Time().Compare(b.Find("metadata", "creationTimestamp").Time())
	})
}

// nameOf is an output with no more of an object than pairing needs.
func nameOf(o *rendering.Object) render.Output {
	root := &yaml.Node{Kind: yaml.MappingNode}
	manifest.Set(root, []string{"apiVersion"}, manifest.String(o.APIVersion))
	manifest.Set(root, []string{"kind"}, manifest.String(o.Kind))
	manifest.Set(root, []string{"metadata", "name"}, manifest.String(o.Name))
	if version, ok := o.Annotation(render.DefaultVersionKey); ok {
		manifest.Set(root, []string{"metadata", "annotations", render.DefaultVersionKey}, manifest.String(version))
	}

	only := render.Case{Renders: []render.Render{{{Root: model.NewValue(root)}}}}
	return only.Merge(render.Options{Ignore: render.Globs{"/*"}})
}

// Object judges an object that has a version on either side, as render-version diff does.
// Of a base from a cluster, only what was applied counts.
func Object(head, base *rendering.Object) (model.Result, error) {
	unknown, doubtful := unknownFields(head, base)
	now := head.Object
	before := base.Object
	var ignored render.Globs

	againstCluster := ownership.Stored(before) && !ownership.Stored(now)
	if againstCluster && now.APIVersion == before.APIVersion {
		next, err := asSent(now, before)
		if err != nil {
			return model.Result{}, err
		}
		if now, err = withContent(now, next.content); err != nil {
			return model.Result{}, err
		}

		applied := ownership.AppliedTo(before, render.DefaultVersionKey, now.Value)
		doubtful = append(doubtful, next.doubts(applied)...)
		ignored = deliveryFields
		if before, err = withContent(before, applied.Manifest); err != nil {
			return model.Result{}, err
		}
	}

	pairs, out := Pairs(outputOf(without(before, unknown), ignored), outputOf(without(now, unknown), ignored), versionKey)
	for _, c := range pairs {
		c.Object = head.Ref()
		c.Where = head.Origin.At(head.Line(), head.Column())
		version := head.Get("metadata", "annotations", render.DefaultVersionKey)
		// The manifests that a controller hands to a hook are in no file of the user.
		if at := head.Origin.At(version.Line(), version.Column()); at.Line > 0 && !ownership.Stored(base.Object) {
			c.Head.Version.Position = at
		}
		out.Merge(judgeObject(c, doubtful))
	}
	return out, nil
}

// judgeObject runs the rules, unless the output is the same as far as is known and that settles it.
func judgeObject(c *render.Comparison, doubtful []string) model.Result {
	if c.Base == nil || c.Base.Digests.Fingerprint != c.Head.Digests.Fingerprint {
		return model.Run(render.Rules(), c)
	}

	passes := c.Verdict() == render.OK
	inDoubt := len(doubtful) > 0
	switch {
	case passes && inDoubt:
		return NotCompared(c.Object, "the render version is not raised, and it is not known whether the change edits "+lists.Few(lists.Set(doubtful), fewFields),
			"raise the version if it does; check --base-ref compares manifests without the defaults of a cluster")
	case passes, inDoubt && c.Verdict() == render.NeedlessBump:
		return model.Result{}
	}
	return model.Run(render.Rules(), c)
}

// unknownFields lists the fields whose real value a side does not have, and those of them that may differ.
func unknownFields(head, base *rendering.Object) (unknown, doubtful []string) {
	for _, field := range slices.Concat(head.Opaque, base.Opaque) {
		if field.Guard || field.Assumed {
			continue
		}
		if field.Field != "" {
			unknown = append(unknown, field.Field)
		}

		same := func(other rendering.Opaque) bool {
			return other.Field == field.Field && cmp.Or(other.Token, other.Layout) == cmp.Or(field.Token, field.Layout)
		}
		onBothSides := slices.ContainsFunc(head.Opaque, same) && slices.ContainsFunc(base.Opaque, same)
		if !onBothSides && !field.Random {
			doubtful = append(doubtful, cmp.Or(field.Field, "the object"))
		}
	}
	return unknown, doubtful
}

// without blanks those of the fields that an object has.
func without(o *model.Object, paths []string) *model.Object {
	return manifest.Edited(o, func(root *yaml.Node) {
		for _, field := range paths {
			if o.Follow(field).Present() {
				manifest.Set(root, manifest.Keys(field), manifest.String(""))
			}
		}
	})
}

// withContent gives an object other content. Its version stays, whoever wrote it.
func withContent(o *model.Object, content any) (*model.Object, error) {
	var root yaml.Node
	if err := root.Encode(content); err != nil {
		return nil, fmt.Errorf("compare %s %s: %w", o.Kind, o.Name, err)
	}
	if version, ok := o.Annotation(render.DefaultVersionKey); ok {
		manifest.Set(&root, []string{"metadata", "annotations", render.DefaultVersionKey}, manifest.String(version))
	}
	out := *o
	out.Value = model.NewValue(&root)
	return &out, nil
}

// outputOf makes an output of one object. What a manifest may leave out is filled in on both sides.
func outputOf(o *model.Object, ignored render.Globs) render.Output {
	whole := manifest.Edited(o, func(root *yaml.Node) {
		manifest.Set(root, []string{"metadata", "namespace"}, manifest.String(o.Namespace))
	})
	only := render.Case{Renders: []render.Render{{{Root: whole.Value}}}}
	return only.Merge(versionKey.Options(render.Options{Ignore: ignored}))
}
