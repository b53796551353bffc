package render

import (
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Opaque describes a field of a rendered object whose real value is unknown or secret. For example, in
//
//	password: ENC[AES256_GCM,data:...]
//
// Field is the path of password, Token is a hash of the ciphertext, and Encrypted and Masked are true. A
// comparison takes the field as unchanged if both revisions have the same token.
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

// markEncrypted finds the values that SOPS encrypted or that a generator could not read.
func (o *Object) markEncrypted() {
	if o.Find("sops").Exists() {
		o.Object = model.EditedCopy(o.Object, func(root *yaml.Node) { manifest.SetAt(root, []string{"sops"}, nil) })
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
