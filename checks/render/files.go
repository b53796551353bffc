package render

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/unicode17"
)

// File is a rendered file that is not a manifest, such as a script or an Ignition config.
type File struct {
	// Name is the path inside the render, with slashes.
	Name string
	Data []byte
	// Unread says why Data is missing, if it is.
	Unread string
}

// filesPointer followed by a file's name is the path by which Options.Ignore excludes the file.
const filesPointer = "/files/"

// addFiles adds the scripts and other files that a generator wrote to its output, each as one document. renders
// has the files of each run of the generator. The runs differ only in their secrets, so content on which they
// disagree is left out. A file of which more than the secrets is lost is listed in incomparableFiles.
func (out *Output) addFiles(renders [][]File, o Options) {
	out.hasFiles = renders != nil
	files := lists.Filter(slices.Concat(renders...), func(f File) bool { return !o.Ignore.Match(filesPointer + f.Name) })
	for _, copies := range lists.GroupBy(files, func(f File) string { return f.Name }) {
		name := copies[0].Name
		unread := slices.IndexFunc(copies, func(f File) bool { return f.Unread != "" })
		switch {
		case unread >= 0:
			out.incomparableFiles = append(out.incomparableFiles, name+" ("+copies[unread].Unread+")")
		case len(copies) != len(renders):
			out.incomparableFiles = append(out.incomparableFiles, name+" (only some renders have it)")
		default:
			doc, fullyCompared := mergeFile(copies, o)
			out.Documents = append(out.Documents, doc)
			if !fullyCompared {
				out.incomparableFiles = append(out.incomparableFiles, name+" (the renders differ in more than single words)")
			}
		}
	}
}

// mergeFile merges the copies of a file: JSON path by path, and other text word by word. fullyCompared
// is false if the file as a whole had to be left out.
func mergeFile(copies []File, o Options) (doc Content, fullyCompared bool) {
	contents := lists.Map(copies, func(f File) []byte { return unpacked(f.Data) })
	doc, isJSON := mergeJSON(contents, o)
	fullyCompared = true
	if !isJSON {
		doc, fullyCompared = mergeTextFile(contents)
	}

	doc.isFile = true
	doc.Label = "file " + copies[0].Name
	doc.identity = doc.Label
	return doc, fullyCompared
}

// mergeTextFile merges the copies of a script, as mergeScript does for one in a string. fullyCompared is false
// if they differ, and no text is left. A note about scripts names a file of which only a part is lost.
func mergeTextFile(contents [][]byte) (doc Content, fullyCompared bool) {
	text, fullyCompared := mergeText(contents)
	// The secrets of a script cannot be identified, so its text is never shown.
	doc = Content{Entries: []Entry{{Kind: String, Value: text, Masked: true}}}

	copies := lists.Map(contents, func(data []byte) string { return string(data) })
	if allEqual(copies) || !all(copies, utf8.ValidString) {
		return doc, fullyCompared
	}

	merge := textMerger{}.mergeScript
	if all(copies, pemBlock.MatchString) {
		merge = textMerger{}.mergeLines // A file with a chain of certificates keeps those that are the same in all renders.
	}
	shared := merge(copies)
	if !shared.keepsPartsOfWord {
		doc.olderFile = olderFileEntry(doc.Entries[0], shared)
	}
	return doc.withScriptAt("", shared), fullyCompared || shared.hasText() || all(copies, isKeyOrCertificate)
}

func unpacked(data []byte) []byte {
	if plain := unzip(data); plain != nil {
		return plain
	}
	return data
}

func mergeJSON(contents [][]byte, o Options) (doc Content, ok bool) {
	var copies []Content
	for _, data := range contents {
		if !json.Valid(data) {
			return Content{}, false
		}
		parsed, err := ParseRender("", data)
		if err != nil || len(parsed) != 1 || !parsed[0].Root.IsMap() {
			return Content{}, false
		}

		root := parsed[0].Root
		entries := Flatten(root, o)
		mask(entries, root, o.SecretPaths)
		copies = append(copies, Content{Entries: entries, root: root})
	}
	return mergeCopies(copies), true
}

// mergeText returns the text with a mark for each word in which the renders differ, where only spaces separate
// words. Older pins store a digest of that. Binary data is kept only if all renders agree on all of it.
func mergeText(contents [][]byte) (text string, fullyCompared bool) {
	if slices.ContainsFunc(contents, func(data []byte) bool { return !utf8.Valid(data) }) {
		if slices.ContainsFunc(contents, func(data []byte) bool { return !bytes.Equal(data, contents[0]) }) {
			return differenceMark, false
		}
		return unicode17.Quote(string(contents[0])), true
	}

	lines := splitLines(contents[0])
	fullyCompared = true
	for _, other := range contents[1:] {
		otherLines := splitLines(other)
		fullyCompared = fullyCompared && len(lines) == len(otherLines)
		lines = mergeParts(lines, otherLines, func(a, b string) string {
			words := mergeParts(strings.Split(a, " "), strings.Split(b, " "), func(string, string) string { return differenceMark })
			return strings.Join(words, " ")
		})
	}

	text = strings.Join(lines, "\n")
	return text, fullyCompared && strings.TrimSpace(text) != differenceMark
}

// differenceMark stands for a word, or a run of words or lines, on which the renders disagree.
const differenceMark = "\x00"

func splitLines(data []byte) []string {
	return strings.Split(strings.ReplaceAll(string(data), "\r\n", "\n"), "\n")
}

// mergeParts merges two lists of equal length element by element. If the lengths differ, it keeps their
// common beginning and end, with a differenceMark between.
func mergeParts(a, b []string, merge func(a, b string) string) []string {
	if len(a) == len(b) {
		out := slices.Clone(a)
		for i := range a {
			if a[i] != b[i] {
				out[i] = merge(a[i], b[i])
			}
		}
		return out
	}

	shorter := min(len(a), len(b))
	prefixLen, suffixLen := 0, 0
	for prefixLen < shorter && a[prefixLen] == b[prefixLen] {
		prefixLen++
	}
	for prefixLen+suffixLen < shorter && a[len(a)-1-suffixLen] == b[len(b)-1-suffixLen] {
		suffixLen++
	}
	return slices.Concat(a[:prefixLen], []string{differenceMark}, a[len(a)-suffixLen:])
}

// noteIncomparableFiles adds a not-evaluated note for the files in which a change may go unnoticed.
func noteIncomparableFiles(c *Comparison, out *model.Sink) {
	var names []string
	for _, o := range c.Head.Outputs {
		for _, name := range o.incomparableFiles {
			names = append(names, c.withCaseName(o.Case, name))
		}
	}
	if len(names) > 0 {
		out.Skip(model.NotEvaluated{
			ID: "unreadable-file", Rules: []string{"render/missing-bump"},
			Because: "changes in these files may go unnoticed: " + strings.Join(names, ", "),
			How:     "render these files as plain files that differ only in their secrets, or leave each file out with --ignore-path " + filesPointer + "NAME",
		})
	}
}
