package approval

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/unicode17"
)

// field is one scalar, or an empty map.
//
// An approval is committed to git, so it must not hold the digest of a secret. It must also match both in
// CI and in the cluster, where the same field has different values:
//
//	                       In CI       In the cluster  Stored as a digest of
//	encrypted with SOPS    ciphertext  plain text      the ciphertext
//	${TOKEN} of a Secret   no value    the value       the text with the variable's name
type field struct {
	value string
	// redacted is hashed instead of a value that may be secret. It is empty for an ordinary field.
	redacted string
	// beforeSubstitution is the text with all its ${VARIABLES}. It is empty if there were none.
	beforeSubstitution string
}

func (f field) isSecret() bool { return f.redacted != "" }

// scalarField returns the field for one value of the manifest.
func (e *excerpt) scalarField(v model.Value) field {
	rendered := v.Written()
	text := scalarText{rendered: rendered, masked: e.mask(rendered)}
	for _, variable := range e.object.Placeholders {
		if variable.Field == v.Path() {
			text.variables = append(text.variables, variable)
		}
	}

	f := field{value: text.rendered, redacted: text.redact(e.mask), beforeSubstitution: text.beforeSubstitution()}
	if decoded, err := v.Plain(); err == nil {
		f.value = fmt.Sprintf("%#v", decoded) // tells the number 1 from the string "1"
		if text, isText := decoded.(string); isText {
			f.value = unicode17.Quote(text)
		}
	}
	if f.isSecret() && f.beforeSubstitution != "" {
		// The name of a variable stays the same when its encrypted source is edited, but this digest does not.
		f.redacted += e.inputDigests[v.Path()]
	}
	return f
}

// scalarText is the text of a value after Flux has substituted its variables.
type scalarText struct {
	rendered string
	// masked is the rendered text with ${NAME} in place of each value that came from a Secret.
	masked string
	// variables are those that the text had before the substitution.
	variables []model.Placeholder
}

func (t scalarText) beforeSubstitution() string {
	switch {
	case len(t.variables) > 0:
		wholeFieldAsWritten := t.variables[len(t.variables)-1].Text
		return wholeFieldAsWritten
	case t.masked != t.rendered && !mask.IsEncrypted(t.rendered):
		return t.masked
	}
	return ""
}

// redact returns a text that is safe to hash in place of the value, or "" if the value itself is.
func (t scalarText) redact(maskText func(string) string) string {
	if slices.ContainsFunc(t.variables, t.escapedMasking) {
		return t.beforeSubstitution()
	}

	// If a field has several such variables, the last one decides. Another order would give other digests,
	// and the approvals that users have committed would no longer match.
	for _, variable := range slices.Backward(t.variables) {
		hasNoValue := variable.Use == model.Unsubstituted || variable.Use == model.ReplacedByName
		switch {
		case variable.Use == model.LeftToMachine: // a shell variable of a boot script
			textInApprovals := variable.Default // for this Use, it holds a text of the whole field
			return maskText(textInApprovals)
		case variable.Secret, hasNoValue: // a value that CI lacks may come from a Secret in the cluster
			return t.masked
		}
	}

	switch {
	case mask.IsEncrypted(t.rendered):
		return t.rendered
	case t.masked != t.rendered:
		return t.masked
	}
	return ""
}

// escapedMasking reports whether the masked text may still hold the secret value of a variable. Masking
// misses values that are very short, or that the substitution transformed.
func (t scalarText) escapedMasking(variable model.Placeholder) bool {
	return variable.Secret && !strings.Contains(t.masked, variable.String())
}
