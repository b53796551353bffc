package render

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Object is a rendered object.
type Object struct {
	*model.Object
	// Opaque lists the fields whose real value is not known, or is secret.
	Opaque []Opaque
	// Secrets are the values of Secrets that Flux substituted into the object.
	Secrets []string
	// Argo CD has two modes of matching the paths of a git files generator. If an ApplicationSet generates
	// this Application in only one of them, Globbing names that mode.
	Globbing string
}

// Relabel returns a copy of the object with other file names in its positions.
func (o *Object) Relabel(name func(string) string) *Object {
	out := *o.Object
	out.Origin.File = name(out.Origin.File)
	out.Sources = lists.Map(o.Sources, func(s model.Source) model.Source {
		s.File = name(s.File)
		return s
	})
	out.Placeholders = lists.Map(o.Placeholders, func(p model.Placeholder) model.Placeholder {
		p.File = name(p.File)
		return p
	})
	out.Duplicates = lists.Map(o.Duplicates, func(d model.DuplicateKey) model.DuplicateKey {
		d.First.File, d.Second.File = name(d.First.File), name(d.Second.File)
		return d
	})
	relabeled := *o
	relabeled.Object = &out
	return &relabeled
}

// Files lists the files that the object was made from.
func (o *Object) Files() []string {
	return append(lists.Map(o.Sources, func(s model.Source) string { return s.File }), o.Origin.File)
}

// Public serializes v, a part of the object, without the keys in except. Where a variable is secret or has
// no value, the field gets its original text back, such as "${TOKEN}". So a run in the cluster, which
// knows the secrets, gets the same text as CI, which does not.
func (o *Object) Public(v model.Value, except ...string) string {
	isHidden := func(p model.Placeholder) bool { return p.Secret || LacksValue(p) }
	return o.withVariablesAsWritten(lists.Filter(o.Placeholders, isHidden), v, except...)
}

// AsWritten serializes the object as it was before any variable was substituted.
func (o *Object) AsWritten() string {
	return o.withVariablesAsWritten(lists.Filter(o.Placeholders, func(p model.Placeholder) bool { return p.Name != "" }), o.Value)
}

func (o *Object) withVariablesAsWritten(variables []model.Placeholder, v model.Value, except ...string) string {
	if len(variables) == 0 || !v.Present() {
		return manifest.Canonical(v, except...)
	}
	restored := model.EditedCopy(o.Object, func(root *yaml.Node) {
		for _, p := range lists.Filter(variables, func(p model.Placeholder) bool { return p.Field != "" }) {
			manifest.SetAt(root, manifest.SplitPath(p.Field), manifest.StringNode(p.Text))
		}
	})
	return manifest.Canonical(restored.Follow(v.Path()), except...)
}

// PublicSpec is the object's spec without the values of secret variables.
func (o *Object) PublicSpec() string { return o.Public(o.Find("spec")) }

// PublicContent is all of the object but its metadata and status, without the values of
// Secrets and of secret variables.
func (o *Object) PublicContent() string {
	if o.GroupKind() == manifest.Secret {
		return strings.Join(slices.Sorted(maps.Keys(manifest.DecodedData(o.Object))), ",")
	}
	return o.Public(o.Value, "metadata", "status")
}

// DestinationOf names the cluster to which a Flux or Argo CD object delivers. It is "" for the
// controller's own.
func DestinationOf(o *model.Object) string {
	spec := o.Find("spec")
	to := cmp.Or(spec.Find("destination", "name").Text(), spec.Find("destination", "server").Text())
	if to == "in-cluster" || strings.HasPrefix(to, "https://kubernetes.default.svc") {
		return ""
	}
	config := spec.Find("kubeConfig")
	if name := cmp.Or(config.Find("secretRef", "name").Text(), config.Find("configMapRef", "name").Text()); name != "" {
		return "kubeConfig " + o.Namespace + "/" + name
	}
	return to
}

// Link names a ConfigMap, Secret or Namespace as a pool would refer to it. An ExternalSecret or the like
// stands for the Secret that it generates.
func (o *Object) Link() kinds.Link {
	if kinds.MakesSecret(o.GroupKind()) {
		return kinds.Link{Kind: manifest.Secret.Kind, Name: cmp.Or(o.Find("spec", "target", "name").Text(), o.Name)}
	}
	return kinds.Link{Kind: o.Kind, Name: o.Name}
}

// LacksValue reports whether a ${variable} got no value when its object was rendered. That holds for
// Unsubstituted and all later constants, which differ in what became of the field.
func LacksValue(p model.Placeholder) bool { return p.Use >= model.Unsubstituted }
