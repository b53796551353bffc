package render

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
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
	// Globbing is set for an Application that only one of Argo CD's file globbing modes generates, and
	// names that mode.
	Globbing string
}

// Opaque describes a field of a rendered object whose real value is unknown or secret. Two revisions
// are then compared by Token.
//
// Digests that approvals store hash fmt.Sprint of this type, so no field may be added, removed or moved.
type Opaque struct {
	Field string
	// Token is a digest that is equal in two revisions if the real value is.
	Token string
	// Layout is a second digest, of the template text around the value. It detects changes as Token
	// does, but stored approvals do not include it.
	Layout string
	// Reason completes a sentence that begins with the field.
	Reason wording.Reason
	// Remedy, if set, says how the user can make the field known.
	Remedy string
	// Encrypted is true if SOPS encrypted the value. Variable is the Flux variable that supplied it, if any.
	Encrypted bool
	Variable  string
	// Masked is true if the field holds a placeholder, which must not be compared.
	Masked bool
	// Random is true if every render gives another value.
	Random bool
	// Assumed is true if the field holds its probable value, which the rules compare like a real one.
	Assumed bool
	// Computed is true if the token stands for how a chart computes the field.
	Computed bool
	// Unanswered is true if the field depends on a `lookup` without an answer.
	Unanswered bool
	// Guard is true if the token stands for the conditions under which the object exists.
	Guard bool

	// Conditional is true if a branch on an encrypted value writes the field, so that it may be absent.
	Conditional bool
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

// markEncrypted finds the values that SOPS encrypted or that a generator could not read.
func (o *Object) markEncrypted() {
	if o.Find("sops").Exists() {
		o.Object = manifest.EditedCopy(o.Object, func(root *yaml.Node) { manifest.SetAt(root, []string{"sops"}, nil) })
	}
	if !o.Mentions(manifest.CiphertextPrefix) && !o.Mentions(kustomize.Unavailable) {
		return
	}
	manifest.VisitScalars(o.Value, func(v model.Value) {
		if reason := WhyHidden(v.Text()); !reason.IsZero() {
			o.Opaque = append(o.Opaque, Opaque{Field: v.Path(), Token: manifest.Hash(v.Text()), Reason: reason, Encrypted: IsEncrypted(v.Text()), Masked: true})
		}
	})
}

// IsEncrypted reports whether a text holds ciphertext of SOPS.
func IsEncrypted(text string) bool { return strings.Contains(text, manifest.CiphertextPrefix) }

// IsHidden reports whether a text only stands for a value that cannot be read.
func IsHidden(text string) bool { return !WhyHidden(text).IsZero() }

// WhyHidden says why a text is not the real value. It returns no reason for a real value.
func WhyHidden(text string) wording.Reason {
	switch {
	case IsEncrypted(text):
		return valueIsEncrypted
	case strings.HasPrefix(text, kustomize.Unavailable):
		return valueFileIsMissing
	}
	return wording.Reason{}
}

// Tokens returns a fingerprint of the object's unknown values: the digests of its opaque fields outside
// the metadata.
func (o *Object) Tokens() string {
	return strings.Join(lists.FilterMap(o.Opaque, func(field Opaque) (string, bool) {
		return field.Token + field.Layout, !strings.HasPrefix(field.Field, "metadata.")
	}), "")
}

// Public serializes a part of the object with variable names in place of secret or unknown values. A
// preflight in the cluster, which knows those values, gets the same text as CI, which does not.
func (o *Object) Public(v model.Value, except ...string) string {
	isHidden := func(p model.Placeholder) bool { return p.Secret || p.Use >= model.Unsubstituted } // or has no value
	hidden := lists.Filter(o.Placeholders, isHidden)
	if len(hidden) == 0 || !v.Present() {
		return manifest.Canonical(v, except...)
	}
	restored := manifest.EditedCopy(o.Object, func(root *yaml.Node) {
		for _, p := range lists.Filter(hidden, func(p model.Placeholder) bool { return p.Field != "" }) {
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
