package wording

import (
	"fmt"
	"strings"
)

// Reason explains a verdict. It has a text, which reports show and which can be reworded freely, and a
// key, which must never change because users' baselines and approvals store a hash of it.
//
// A key looks like a sentence because it is the text that the reason was first released with:
//
//	Format("%s no longer delivers it", "%s no longer includes the object", "Kustomization flux-system/pools")
//
// The zero value means that there is no reason.
type Reason struct{ key, text string }

// New returns a reason that is stored as key and shown as text. Edit only the text.
func New(key, text string) Reason { return Reason{key: key, text: text} }

// Name returns a reason whose key is its text. It is for data, such as the name of an object or the
// path of a field. Use New for words, so that an edit of them cannot change the key.
func Name(name string) Reason { return Reason{key: name, text: name} }

// Unstored returns a reason that no baseline or approval stores, such as why a pool does not roll.
func Unstored(text string) Reason { return Name(text) }

// Phrase is the key and the text of a reason as format strings, which take the same arguments.
type Phrase struct{ Key, Text string }

// With fills in the phrase. An argument that is a Reason adds its key to the key and its text to the
// text. Any other argument must be data, as for Name.
func (p Phrase) With(args ...any) Reason { return Format(p.Key, p.Text, args...) }

// Format is short for Phrase{keyFormat, textFormat}.With(args...).
func Format(keyFormat, textFormat string, args ...any) Reason {
	keyArgs := make([]any, len(args))
	for i, arg := range args {
		keyArgs[i] = arg
		if reason, isReason := arg.(Reason); isReason {
			keyArgs[i] = reason.key
		}
	}
	return Reason{key: fmt.Sprintf(keyFormat, keyArgs...), text: fmt.Sprintf(textFormat, args...)}
}

// Join concatenates reasons.
func Join(parts ...Reason) Reason {
	var key, text strings.Builder
	for _, part := range parts {
		key.WriteString(part.key)
		text.WriteString(part.text)
	}
	return Reason{key: key.String(), text: text.String()}
}

// Key returns what a stored digest hashes. Reports never show it.
func (r Reason) Key() string { return r.key }

// String returns the text that reports show.
func (r Reason) String() string { return r.text }

// IsZero reports whether there is no reason.
func (r Reason) IsZero() bool { return r == Reason{} }
