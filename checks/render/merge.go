package render

import "strings"

// Secrets are found by rendering the same inputs with different secrets. Whatever differs is one:
//
//	path              first render   second render   merged
//	/spec/hostname    worker-1       worker-1        worker-1
//	/spec/joinToken   secret-of-a    secret-of-b     a secret string, without its value

// mergeCopies merges one document of several renders. A path whose value differs, or that only some
// have, is kept and marked as secret.
func mergeCopies(copies []Content) Content { return textMerger{}.mergeCopies(copies) }

func (m textMerger) mergeCopies(copies []Content) Content {
	out := copies[0]
	for _, other := range copies[1:] {
		out.Entries = mergeEntries(out.Entries, other.Entries)
	}
	if out.hasVaryingEntry() {
		out.unequalFields = fieldsOfSomeCopies(copies)
	}
	return m.withScripts(out, copies)
}

func mergeEntries(a, b []Entry) []Entry {
	out := make([]Entry, 0, max(len(a), len(b)))
	walkPairs(a, b, Entry.key, func(x, y *Entry) {
		switch {
		case x == nil:
			out = append(out, varyingEntry(*y))
		case y == nil || x.Kind != y.Kind:
			out = append(out, varyingEntry(*x))
		case x.Secret || !x.equals(*y):
			out = append(out, x.asSecret())
		default:
			out = append(out, *x)
		}
	})
	return out
}

// asSecret returns the entry without its value.
func (e Entry) asSecret() Entry {
	out := Entry{Path: e.Path, Kind: e.Kind, Secret: true, Document: e.Document}
	if e.Kind == String && !e.Secret {
		out.Document = decodeEmbedded(e.Value) != nil
	}
	return out
}

// equals compares the parts of two entries that a fingerprint covers, other than the path.
func (e Entry) equals(other Entry) bool {
	if e.Kind != other.Kind || e.Secret != other.Secret {
		return false
	}
	return e.Value == other.Value && e.scriptDigest() == other.scriptDigest()
}

func varyingEntry(e Entry) Entry { return Entry{Path: e.Path, Kind: Varying, Secret: true} }

func (e Entry) key() string { return e.Path }

func (c Content) key() string { return c.identity }

// walkPairs visits the union of two lists that are sorted by key. x or y is nil if only one list has
// the key.
func walkPairs[T any](a, b []T, key func(T) string, visit func(x, y *T)) {
	for len(a) > 0 && len(b) > 0 {
		switch order := strings.Compare(key(a[0]), key(b[0])); {
		case order < 0:
			visit(&a[0], nil)
			a = a[1:]
		case order > 0:
			visit(nil, &b[0])
			b = b[1:]
		default:
			visit(&a[0], &b[0])
			a = a[1:]
			b = b[1:]
		}
	}

	for i := range a {
		visit(&a[i], nil)
	}
	for i := range b {
		visit(nil, &b[i])
	}
}
