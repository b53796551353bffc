package render

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Change is one path that differs between two rendered outputs.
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
	// Secret is true if the values are left out because they are, or may be, secret.
	Secret bool `json:"secret,omitempty"`
	// Source says where a chart writes a value that is left out. It is nil for other changes.
	Source *Source `json:"source,omitempty"`
	// OnlyWhiteSpace is true if the old and the new text have the same words.
	OnlyWhiteSpace bool `json:"-"`
	// HidesDocument is true if a hidden value is itself a YAML or JSON document, whose fields --open-embedded
	// would compare one by one.
	HidesDocument bool `json:"-"`
}

// The kinds of change.
const (
	Added   = "added"
	Removed = "removed"
	Changed = "changed"
)

// Diff lists what differs between the old and the new output, sorted by case, document and path. Each Output is
// for one case, a set of inputs such as Helm values. An added or removed document or case is one change per
// document.
func Diff(base, head []Output) []Change {
	var out []Change
	for _, name := range caseNames(base, head) {
		before, after := documentsOfCase(base, name), documentsOfCase(head, name)
		changes := diffDocuments(name, before, after, withValues)
		setChangeFiles(changes, before, after)
		out = append(out, changes...)
	}
	setSources(out, base, head)
	return out
}

func caseNames(sides ...[]Output) []string {
	return lists.SortedUnique(lists.Map(slices.Concat(sides...), func(o Output) string { return o.Case }))
}

func documentsOfCase(outputs []Output, name string) []Content {
	for _, o := range outputs {
		if o.Case == name {
			return o.Documents
		}
	}
	return nil
}

// detailLevel selects whether changes include values. Values are costly, since each is searched for
// secrets.
type detailLevel int

const (
	pathsOnly detailLevel = iota
	withValues
)

func diffDocuments(caseName string, base, head []Content, level detailLevel) []Change {
	var out []Change
	for _, p := range pairAPIVersions(pairHashedNames(pairDocuments(base, head))) {
		switch b, h := p.base, p.head; {
		case h == nil:
			out = append(out, Change{Case: caseName, Document: b.Label, Kind: Removed})
		case b == nil:
			out = append(out, Change{Case: caseName, Document: h.Label, Kind: Added})
		default:
			out = append(out, diffEntries(caseName, *b, *h, level)...)
		}
	}
	if level == withValues {
		maskSecretsCopiedElsewhere(out, slices.Concat(base, head))
	}
	return out
}

func diffEntries(caseName string, base, head Content, level detailLevel) []Change {
	var out []Change
	walkPairs(base.Entries, head.Entries, Entry.key, func(before, after *Entry) {
		c := Change{Case: caseName, Document: head.Label}
		switch {
		case before == nil:
			c.Path = after.Path
			c.Kind = Added
		case after == nil:
			c.Path = before.Path
			c.Kind = Removed
		case before.equals(*after):
			return
		default:
			c.Path = after.Path
			c.Kind = Changed
			if before.Kind != after.Kind {
				c.FromKind, c.ToKind = before.Kind, after.Kind
			}
			c.OnlyWhiteSpace = level == withValues && differOnlyInWhiteSpace(*before, *after)
		}

		isTextFile := head.isFile && c.Path == "" // a script is one value, and is never shown
		if level == withValues && !isTextFile {
			c.setValues(before, after)
		}
		out = append(out, c)
	})
	return out
}

// differOnlyInWhiteSpace is false if a value has parts that were dropped as secret, since those are not known.
func differOnlyInWhiteSpace(before, after Entry) bool {
	if before.Kind != String || after.Kind != String || before.Secret || after.Secret {
		return false
	}
	return before.Value != after.Value && slices.Equal(strings.Fields(before.Value), strings.Fields(after.Value))
}

// setValues sets From and To, unless either value is secret.
func (c *Change) setValues(before, after *Entry) {
	c.From, c.To = displayValue(before), displayValue(after)
	if mustHide(before) || mustHide(after) {
		c.hideValues()
	}
	if after != nil && after.Document { // Its value was dropped, so hideValues cannot recognize it.
		c.HidesDocument = true
	}
}

// hideValues removes From and To, and records whether either was an embedded document.
func (c *Change) hideValues() {
	isDocument := func(value *string) bool { return value != nil && decodeEmbedded(*value) != nil }
	c.HidesDocument = isDocument(c.From) || isDocument(c.To)
	c.From = nil
	c.To = nil
	c.Secret = true
}

// mustHide reports whether an entry's value may be secret. Embedded documents are searched only here,
// for the few values that changed.
func mustHide(e *Entry) bool { return e != nil && (e.Secret || e.Masked || embedsSecret(e.Value)) }

func displayValue(e *Entry) *string {
	if e == nil || e.Kind == Map || e.Kind == List {
		return nil
	}
	text := e.Value
	if e.Kind == Null {
		text = "null"
	}
	return &text
}
