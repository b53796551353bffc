package approval

import (
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// source returns what an approval stores about one manifest: one digest of all ordinary fields, and a
// Reference for each secret field. Secret fields are kept apart because they look different inside the
// cluster, where SOPS values are decrypted and ${VARIABLES} are substituted. The digest of the ordinary
// fields still matches there.
func (e *excerpt) source() Source {
	s := Source{Object: e.id()}
	for _, path := range slices.Sorted(maps.Keys(e.fields)) {
		f := e.fields[path]
		if !f.isSecret() {
			continue
		}
		r := Reference{Field: path, Digest: hash(f.redacted)}
		if f.beforeSubstitution != "" {
			r.Template = hash(f.beforeSubstitution)
		}
		s.References = append(s.References, r)
	}
	s.Digest = e.digestWithout(s.References)
	return s
}

// referencedField returns the scalar that a reference names.
func (e *excerpt) referencedField(r Reference) (_ field, found bool) {
	if f, ok := e.fields[r.Field]; ok {
		return f, true
	}
	for path, f := range e.fields {
		if r.storedForm(path) == r.Field {
			return f, true
		}
	}
	return field{}, false
}

func (e *excerpt) digestWithout(secretFields []Reference) string {
	var parts []string
	for _, path := range slices.Sorted(maps.Keys(e.fields)) {
		if !slices.ContainsFunc(secretFields, func(r Reference) bool { return r.covers(path) }) {
			parts = append(parts, path, e.fields[path].value)
		}
	}
	return hash(parts...)
}

// covers reports whether path is the reference's field or below it, since a variable may expand to a
// list or a map.
func (r Reference) covers(path string) bool {
	rest, found := strings.CutPrefix(r.storedForm(path), r.Field)
	return found && (rest == "" || rest[0] == '.' || rest[0] == '[')
}

// matches reports whether the manifest is as it was when an approval stored s.
func (e *excerpt) matches(s Source, insideCluster bool) bool {
	for _, r := range s.References {
		if !e.matchesSecretField(r, insideCluster) {
			return false
		}
	}
	// Releases up to v0.13.0 hashed the tokens in keys themselves.
	return e.digestWithout(s.References) == s.Digest || e.withoutTokens().digestWithout(s.References) == s.Digest
}

func (e *excerpt) matchesSecretField(stored Reference, insideCluster bool) bool {
	f, _ := e.referencedField(stored)
	if hash(f.redacted) == stored.Digest {
		return true
	}
	if !insideCluster {
		return false
	}

	// Template is the digest of the text with its variables. A secret field without any was encrypted.
	wasEncrypted := stored.Template == ""
	isDecrypted := wasEncrypted && !f.isSecret()
	sameBeforeSubstitution := hash(f.beforeSubstitution) == stored.Template
	return isDecrypted || sameBeforeSubstitution || e.expandsToCollection(stored)
}

// expandsToCollection reports whether the variable of a reference expanded to a list or a map.
func (e *excerpt) expandsToCollection(r Reference) bool {
	_, scalar := e.referencedField(r)
	return !scalar && slices.ContainsFunc(e.object.Placeholders, func(p model.Placeholder) bool { return hash(p.Text) == r.Template })
}

// hash is the first 128 bits of a SHA-256 over an unambiguous encoding of the parts.
func hash(parts ...string) string { return manifest.Hash(parts...)[:32] }
