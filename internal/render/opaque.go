package render

import (
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// markEncrypted finds the values that SOPS encrypted or that a generator could not read.
func (o *Object) markEncrypted() {
	if o.Find("sops").Exists() {
		o.Object = manifest.Edited(o.Object, func(root *yaml.Node) { manifest.Set(root, []string{"sops"}, nil) })
	}
	if !o.Mentions(manifest.Ciphertext) && !o.Mentions(kustomize.Unavailable) {
		return
	}
	manifest.Leaves(o.Value, func(v checks.Value) {
		if reason := whyHidden(v.Text()); reason != "" {
			o.Opaque = append(o.Opaque, Opaque{Field: v.Path(), Token: manifest.Hash(v.Text()), Reason: reason, Masked: true})
		}
	})
}

// whyHidden says why a text is not the real value, "" if it is.
func whyHidden(text string) string {
	switch {
	case strings.Contains(text, manifest.Ciphertext):
		return "is encrypted with SOPS"
	case strings.HasPrefix(text, kustomize.Unavailable):
		return "comes from a file that is not in the repository"
	}
	return ""
}

// tokens joins the tokens of the opaque fields outside the metadata.
func (o *Object) tokens() string {
	return strings.Join(lists.Pick(o.Opaque, func(field Opaque) (string, bool) {
		return field.Token, !strings.HasPrefix(field.Field, "metadata.")
	}), "")
}

// public writes a part of the object with placeholders instead of secret or unknown values.
// A hook, which knows those values, and CI, which does not, get the same text.
func (o *Object) public(v checks.Value, except ...string) string {
	hidden := lists.Filter(o.Placeholders, func(p checks.Placeholder) bool { return p.Secret || p.Use >= checks.Open })
	if len(hidden) == 0 || !v.Present() {
		return manifest.Canonical(v, except...)
	}
	restored := manifest.Edited(o.Object, func(root *yaml.Node) {
		for _, p := range lists.Filter(hidden, func(p checks.Placeholder) bool { return p.Field != "" }) {
			manifest.Set(root, manifest.Keys(p.Field), manifest.String(p.Text))
		}
	})
	return manifest.Canonical(restored.Follow(v.Path()), except...)
}

// PublicSpec is the object's spec without the values of secret variables.
func (o *Object) PublicSpec() string { return o.public(o.Find("spec")) }

// Malformed reports an object that no rule can look into, so that its content would pass unseen.
func Malformed(o *checks.Object) (gap Gap, bad bool) {
	switch {
	case strings.Contains(o.Namespace, "{{") || strings.Contains(o.Name, "{{"):
		return Gap{Position: o.At(o.Value), Reason: "a template that is not rendered", How: "render it and pipe the result to -f -, or leave the file out with --ignore"}, true
	case o.Name == "" && !o.Find("metadata", "generateName").Exists():
		return Gap{Position: o.At(o.Value), Reason: "a " + o.Kind + " without metadata.name cannot be compared with anything", Nameless: true, How: "give it a name, or leave the file out with --ignore"}, true
	case o.GroupKind() != manifest.Cluster:
		return Gap{}, false
	}
	workers := o.Find("spec", "topology", "workers")
	for _, v := range []checks.Value{o.Find("spec"), o.Find("spec", "topology"), workers} {
		if v.Exists() && !v.IsMap() {
			return broken(manifest.Errorf(o.At(v), "%s must be a map", v.Path())), true
		}
	}
	for _, v := range []checks.Value{workers.Find("machineDeployments"), workers.Find("machinePools")} {
		if v.Exists() && !v.IsList() {
			return broken(manifest.Errorf(o.At(v), "%s must be a list", v.Path())), true
		}
	}
	return Gap{}, false
}
