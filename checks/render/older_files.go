package render

import (
	"crypto/sha256"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/unicode17"
)

// Pins up to v0.19.0 hashed most text files with a secret in another form, which splits lines only at spaces:
//
//	a render     TOKEN=abc join api:6443
//	compared     TOKEN=    join api:6443
//	older pins             join api:6443
//
// A pin with "scripts: true" may have either form. The two never have the same digest, so the pin's digest of the
// file decides.
//
// Unchanged output needs no bump with a pin of any age. The report says what the pin does not cover, and to pin again:
//
//   - If the pin has a file in the older form, and that form drops words such as TOKEN=, pinLacksText is set.
//     An info then says that edits of the words next to the secrets pass.
//   - A pin without "scripts: true", as up to v0.18.0, has mayLackScripts. It has every file in the older form, and
//     may omit a manifest's whole script with a secret. The script's olderEntries are then compared in its place,
//     and render/files-unpinned fails until the pin is renewed.
//   - A pin with "scripts: true" and the newer form of each file gets neither message.

// olderFileEntry adds to the result of mergeText what reports must say about it.
func olderFileEntry(entry Entry, shared sharedText) *Entry {
	if lacksText := hasWordBeyond(shared.text, withBlocksAsWords(entry.Value)); lacksText || shared.incomplete {
		entry.script = &script{incomplete: shared.incomplete, pinLacksText: lacksText, olderEntries: []Entry{entry}}
	}
	return &entry
}

// hasWordBeyond reports whether text has a run of letters and digits more often than other does.
func hasWordBeyond(text, other string) bool {
	withoutPunctuation := func(r rune) rune {
		if unicode17.IsLetterOrDigit(r) {
			return r
		}
		return ' '
	}
	return lacksCommonWord(strings.Map(withoutPunctuation, other), []string{strings.Map(withoutPunctuation, text)})
}

func (c Content) isPartlyPinnedFile() bool {
	return slices.ContainsFunc(c.Entries, func(e Entry) bool { return e.script != nil && e.script.pinLacksText })
}

func (s *Side) hasPartlyPinnedFile() bool {
	return slices.ContainsFunc(s.Outputs, func(o Output) bool { return slices.ContainsFunc(o.Documents, Content.isPartlyPinnedFile) })
}

// withFilesHashedLike puts each file into its older form if the pin has that form. It returns s itself
// if there is no such file.
func (s *Side) withFilesHashedLike(pin *Side) *Side {
	if !pin.hasOnlyDigests() || s.sameFingerprint(pin) {
		return s
	}

	// A pin that lists no documents has only its fingerprint, which has not matched the newer form.
	mayHaveNewerForm := !pin.mayLackScripts && len(pin.Digests.Documents) > 0
	hasOlderFile := false
	outputs := lists.Map(s.Outputs, func(o Output) Output {
		o.Documents = lists.Map(o.Documents, func(doc Content) Content {
			if doc.olderFile == nil {
				return doc
			}
			older := doc
			older.Entries, older.olderFile = []Entry{*doc.olderFile}, nil
			if mayHaveNewerForm && pin.Digests.Documents[o.Case][doc.Label] != older.digest() {
				return doc
			}
			hasOlderFile = true
			return older
		})
		return o
	})
	if !hasOlderFile {
		return s
	}
	return s.withOutputs(outputs)
}

func (c Content) digest() string {
	h := sha256.New()
	c.writeCanonical(h)
	return formatDigest(h)
}
