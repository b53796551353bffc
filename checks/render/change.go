package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Change is one path that differs between two outputs.
type Change struct {
	Case string `json:"case,omitempty"`
	// Document is Kind/namespace/name, or #N by position if it has no kind.
	Document string `json:"document"`
	// File is where a document without a name is, as FILE or FILE:LINE. A pin does not record it.
	File string `json:"file,omitempty"`
	// Path is a JSON pointer, "" for a whole document.
	Path string `json:"path"`
	// Kind is "added", "removed" or "changed".
	Kind string `json:"change"`
	// From and To are the values of scalars, absent for secrets.
	From *string `json:"from,omitempty"`
	To   *string `json:"to,omitempty"`
	// FromKind and ToKind are given when the kind changed.
	FromKind Kind `json:"fromKind,omitempty"`
	ToKind   Kind `json:"toKind,omitempty"`
	// Secret says that the values are left out because they are, or may be, secret.
	Secret bool `json:"secret,omitempty"`
}

// The kinds of change.
const (
	Added   = "added"
	Removed = "removed"
	Changed = "changed"
)

// Diff lists what differs, sorted by case, document and path. An added or
// removed document or case is one change per document.
func Diff(base, head []Output) []Change {
	var out []Change
	for _, name := range caseNames(base, head) {
		b, h := find(base, name), find(head, name)
		out = append(out, diffDocuments(name, b, h, withValues)...)
	}
	return out
}

func caseNames(sides ...[]Output) []string {
	return lists.Set(lists.Map(slices.Concat(sides...), func(o Output) string { return o.Case }))
}

func find(outputs []Output, name string) []Content {
	for _, o := range outputs {
		if o.Case == name {
			return o.Documents
		}
	}
	return nil
}

// detail is how much a change tells. Values are costly, since each is searched for secrets.
type detail int

const (
	pathsOnly detail = iota
	withValues
)

func diffDocuments(name string, base, head []Content, level detail) []Change {
	var out []Change
	for _, p := range pairHashedNames(pairDocuments(base, head)) {
		switch b, h := p.base, p.head; {
		case h == nil:
			out = append(out, Change{Case: name, Document: b.Label, Kind: Removed})
		case b == nil:
			out = append(out, Change{Case: name, Document: h.Label, Kind: Added})
		default:
			out = append(out, diffEntries(name, *b, *h, level)...)
		}
	}
	if level == withValues {
		maskCopies(out, slices.Concat(base, head))
	}
	return out
}

func diffEntries(name string, base, head Content, level detail) []Change {
	var out []Change
	walkPairs(base.Entries, head.Entries, Entry.key, func(x, y *Entry) {
		c := Change{Case: name, Document: head.Label}
		switch {
		case x == nil:
			c.Path, c.Kind = y.Path, Added
		case y == nil:
			c.Path, c.Kind = x.Path, Removed
		case x.equals(*y):
			return
		default:
			c.Path, c.Kind = y.Path, Changed
			if x.Kind != y.Kind {
				c.FromKind, c.ToKind = x.Kind, y.Kind
			}
		}

		isTextFile := head.file && c.Path == ""
		if level == withValues && !isTextFile {
			c.values(x, y)
		}
		out = append(out, c)
	})
	return out
}

// values fills in what may be shown.
func (c *Change) values(x, y *Entry) {
	c.Secret = hidden(x) || hidden(y)
	if c.Secret {
		return
	}
	c.From, c.To = shown(x), shown(y)
}

// hidden opens embedded documents only here, for the few values that changed.
func hidden(e *Entry) bool { return e != nil && (e.Secret || e.Masked || embedsSecret(e.Value)) }

func shown(e *Entry) *string {
	if e == nil || e.Kind == Map || e.Kind == List {
		return nil
	}
	text := e.Value
	if e.Kind == Null {
		text = "null"
	}
	return &text
}
