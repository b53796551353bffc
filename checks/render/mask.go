package render

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	masking "github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
)

// mask marks entries whose values must not be shown: those of Secret objects, at the
// configured paths, and those that internal/model/mask hides.
func mask(entries []Entry, apiVersion, kind string, paths Globs) {
	names := pairNames(entries)
	for i := range entries {
		e := &entries[i]
		if e.Kind == Map || e.Kind == List || e.Kind == Null || e.Kind == Bool {
			continue
		}
		field := masking.Field{Group: checks.GroupOf(apiVersion), Kind: kind, Path: pathKeys(e.Path), Names: names[e.Path]}
		if e.Kind == String {
			field.Text = e.Value
		}
		e.Masked = paths.Match(e.Path) || (kind == "Secret" && !identityPath(e.Path)) || field.Hidden()
	}
}

// pairNames finds the names that stand beside values, as in the environment of a
// container: {name: DB_PASSWORD, value: ...}.
func pairNames(entries []Entry) map[string][]string {
	out := map[string][]string{}
	for _, e := range entries {
		for _, key := range []string{"/name", "/key", "/path"} {
			if parent, ok := strings.CutSuffix(e.Path, key); ok && e.Kind == String {
				out[parent+"/value"] = append(out[parent+"/value"], e.Value)
			}
		}
	}
	return out
}

// maskCopies hides the changes that show a value which is secret elsewhere in the documents.
func maskCopies(changes []Change, documents []Content) {
	if len(changes) == 0 {
		return
	}
	var secrets masking.Secrets
	var roots []checks.Value
	for _, doc := range documents {
		roots = append(roots, doc.root)
		for _, e := range doc.Entries {
			if e.Masked && e.Kind == String {
				secrets.AddGenerated(e.Value)
			}
		}
	}
	secrets.Collect(roots)
	hides := func(value *string) bool { return value != nil && secrets.Hides(*value) }
	for i := range changes {
		if c := &changes[i]; hides(c.From) || hides(c.To) {
			c.From, c.To, c.Secret = nil, nil, true
		}
	}
}

// identityPath reports whether the path names the object rather than holding
// its content.
func identityPath(path string) bool {
	switch path {
	case "/apiVersion", "/kind", "/type", "/immutable", "/metadata/name", "/metadata/namespace":
		return true
	}
	return strings.HasPrefix(path, "/metadata/labels/")
}

func pathKeys(path string) []string { return lists.Map(strings.Split(path, "/")[1:], unescape) }

// Secret reports whether a value under a key must not be shown: the key looks like
// that of a secret, or the text holds one.
func Secret(key, text string) bool { return masking.Value(key, text) }
