package approval

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

// withoutTokens returns the excerpt as a snapshot has it, with digests in place of the tokens in its keys. An
// approval stores the source of this form, and so also matches a snapshot that adds such a key.
func (e *excerpt) withoutTokens() *excerpt {
	out := *e
	out.fields = make(map[string]field, len(e.fields))
	hasToken := false
	for path, f := range e.fields {
		masked := replaceKeys(path, mask.DigestTokens)
		out.fields[masked] = f
		hasToken = hasToken || masked != path
	}
	if !hasToken {
		return e // The caller can reuse the digests that it has.
	}
	if len(out.fields) < len(e.fields) { // It has a token and that token's digest.
		return e // Merging the two would hide an edit.
	}
	return &out
}

// WithoutSecretKeys returns the entry with digests in place of the secret keys in its paths. It matches the
// same manifests as before.
func (e Entry) WithoutSecretKeys(isSecret func(key string) bool) Entry {
	e.Sources = slices.Clone(e.Sources)
	for i, source := range e.Sources {
		e.Sources[i] = source.replaceKeys(func(key string) string {
			key = mask.DigestTokens(key)
			if isSecret(key) {
				return keyDigest(key)
			}
			return key
		})
	}
	return e
}

// keyDigest is longer than the checksum in a snapshot, so that no other key can match. It reveals no more than
// Entry.Digest, which covers the original path.
func keyDigest(key string) string { return mask.TokenDigestPrefix + hash(key) }

// storedForm writes a path as the reference does. Releases up to v0.13.0 stored the keys themselves.
func (r Reference) storedForm(path string) string {
	if !strings.Contains(r.Field, mask.TokenDigestPrefix) {
		return path
	}
	return replaceKeys(path, func(key string) string {
		key = mask.DigestTokens(key)
		if digest := keyDigest(key); strings.Contains(r.Field, digest) {
			return digest
		}
		return key
	})
}

func (s Source) replaceKeys(replace func(key string) string) Source {
	s.References = slices.Clone(s.References)
	for i, r := range s.References {
		s.References[i].Field = replaceKeys(r.Field, replace)
	}
	return s
}

// keyInPath matches a key as tree.Join writes it: ["a.b"] or .name, without the dot at the start of a path.
var keyInPath = regexp.MustCompile(`\["(?:\\.|[^"\\])*"\]|(?:^|\.)[^.\[]+`)

// replaceKeys returns the path that a field has after the keys of its manifest are replaced.
func replaceKeys(path string, replace func(key string) string) string {
	return keyInPath.ReplaceAllStringFunc(path, func(step string) string {
		key := strings.TrimPrefix(step, ".")
		if strings.HasPrefix(step, "[") {
			unquoted, _ := strconv.Unquote(step[1 : len(step)-1]) // If that fails, the whole step is the key.
			key = cmp.Or(unquoted, step)
		}
		replacement := replace(key)
		if replacement == key {
			return step
		}
		const parent = "parent"
		return strings.TrimPrefix(tree.Join(parent, replacement), parent)
	})
}
