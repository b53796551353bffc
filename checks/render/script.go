package render

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// script is what is known about a string that has other text besides a secret:
//
//	first render    kubeadm join api:6443 --token aaaaaa.1111
//	second render   kubeadm join api:6443 --token aaaaaa.2222
//	compared        kubeadm join api:6443 --token
//
// The text is kept only as a digest, because it may hold a password that is the same in all renders.
type script struct {
	// digest covers the text that the renders share. It is empty if none of it can be compared.
	digest string
	// incomplete is true if more than the secrets may have been left out.
	incomplete bool
	// pinLacksText is true for a file in the form of an older pin, if that form drops text beside a secret.
	pinLacksText bool
	// olderEntries stand for the string in a pin that does not cover scripts.
	olderEntries []Entry
}

func (e Entry) scriptDigest() string {
	if e.script == nil {
		return ""
	}
	return e.script.digest
}

func (e Entry) isIncompleteScript() bool { return e.script != nil && e.script.incomplete }

// passphrasePath matches a field whose whole value is secret, even if the renders share some of its words.
var passphrasePath = regexp.MustCompile(`(?i)pass(word|phrase)$`)

// withScripts adds to the merged document what its secret strings have in common in all copies.
func (m textMerger) withScripts(merged Content, copies []Content) Content {
	for _, e := range lists.Filter(merged.Entries, Entry.mayBeScriptWithSecret) {
		texts := lists.Map(copies, func(doc Content) string { return doc.textAt(e.Path) })
		if _, remains := merged.indexOf(e.Path); !remains || allEqual(texts) || passphrasePath.MatchString(e.Path) {
			continue
		}
		shared := m.mergeString(texts)
		if shared.hasText() || shared.incomplete || e.unopened != "" {
			merged = merged.withScriptAt(e.Path, shared)
		}
	}
	return merged
}

func (e Entry) mayBeScriptWithSecret() bool { return e.isSecretString() || e.unopened != "" }

func (e Entry) isSecretString() bool { return e.Secret && e.Kind == String }

func (c Content) indexOf(path string) (index int, found bool) {
	return slices.BinarySearchFunc(c.Entries, path, func(e Entry, path string) int { return strings.Compare(e.Path, path) })
}

func (c Content) textAt(path string) string {
	if i, found := c.indexOf(path); found {
		return cmp.Or(c.Entries[i].unopened, c.Entries[i].Value)
	}
	return ""
}

// withScriptAt replaces the entry at path, in place. If Options.OpenEmbedded has taken the script for YAML, the
// entries below it are removed, because their paths consist of its words.
func (c Content) withScriptAt(path string, shared sharedText) Content {
	i, _ := c.indexOf(path)
	older := []Entry{c.Entries[i]}
	if c.Entries[i].unopened != "" {
		isInside := func(other string) bool { return strings.HasPrefix(other, path+"/") }
		isEntryInside := func(e Entry) bool { return isInside(e.Path) }
		older = append(older, lists.Filter(c.Entries, isEntryInside)...)
		c.Entries = slices.DeleteFunc(c.Entries, isEntryInside)
		c.unequalFields = slices.DeleteFunc(c.unequalFields, isInside)
	}

	c.Entries[i] = Entry{
		Path: path, Kind: String, Secret: true, Document: older[0].Document && shared.isDocument,
		script: &script{digest: shared.digest(), incomplete: shared.incomplete, olderEntries: older},
	}
	return c
}

// readsAsCommands reports whether text that parses as YAML is a script all the same, such as:
//
//	curl -H 'Authorization: Bearer abc' https://example.com
func readsAsCommands(docs Render) bool {
	for key := range docs[0].Root.Fields() {
		if strings.Contains(key, " ") {
			return true
		}
	}
	return strings.HasPrefix(docs[0].FirstLine, "#!")
}

// hasEntry reports whether any document of the output has a matching entry.
func (out Output) hasEntry(matches func(Entry) bool) bool {
	return slices.ContainsFunc(out.Documents, func(doc Content) bool { return slices.ContainsFunc(doc.Entries, matches) })
}

func (out Output) hasScript() bool {
	return out.hasEntry(func(e Entry) bool { return e.script != nil })
}

// withoutScripts returns the output as releases up to v0.18.0 hashed it.
func (out Output) withoutScripts() Output {
	if !out.hasScript() {
		return out
	}
	out.omitsScripts = true
	out.Documents = lists.Map(out.Documents, Content.withoutScripts)
	return out
}

func (c Content) withoutScripts() Content {
	c.Entries = lists.FlatMap(c.Entries, func(e Entry) []Entry {
		if e.script != nil {
			return e.script.olderEntries
		}
		return []Entry{e}
	})
	slices.SortFunc(c.Entries, func(a, b Entry) int { return strings.Compare(a.Path, b.Path) })
	return c
}

// withoutScripts returns s itself if it has no scripts.
func (s *Side) withoutScripts() *Side {
	if !slices.ContainsFunc(s.Outputs, Output.hasScript) {
		return s
	}
	return s.withOutputs(lists.Map(s.Outputs, Output.withoutScripts))
}

func (s *Side) omitsScripts() bool {
	return slices.ContainsFunc(s.Outputs, func(o Output) bool { return o.omitsScripts })
}
