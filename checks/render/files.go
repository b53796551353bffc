package render

import (
	"bytes"
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// File is a file of a render that is no manifest, such as a script or an Ignition config.
type File struct {
	// Name is the path inside the render, with slashes.
	Name string
	Data []byte
	// Unread says why the content is not given, if it is not.
	Unread string
}

// filesPointer and a file's name are the path by which Options.Ignore leaves the file out.
const filesPointer = "/files/"

// addFiles adds each file as a document, with what all renders agree on.
func (out *Output) addFiles(renders [][]File, o Options) {
	out.hasFiles = renders != nil
	files := lists.Filter(slices.Concat(renders...), func(f File) bool { return !o.Ignore.Match(filesPointer + f.Name) })
	for _, copies := range lists.Groups(files, func(f File) string { return f.Name }) {
		name := copies[0].Name
		unread := slices.IndexFunc(copies, func(f File) bool { return f.Unread != "" })
		switch {
		case unread >= 0:
			out.unread = append(out.unread, name+" ("+copies[unread].Unread+")")
		case len(copies) != len(renders):
			out.unread = append(out.unread, name+" (only some renders have it)")
		default:
			doc, whole := mergeFile(copies, o)
			out.Documents = append(out.Documents, doc)
			if !whole {
				out.unread = append(out.unread, name+" (the renders differ in more than single words)")
			}
		}
	}
}

// mergeFile compares JSON path by path, and other text word by word. It is not whole if
// more than secrets had to be left out.
func mergeFile(copies []File, o Options) (doc Content, whole bool) {
	contents := lists.Map(copies, func(f File) []byte { return unpacked(f.Data) })
	doc, whole = mergeJSON(contents, o)
	if !whole {
		var text string
		text, whole = mergeText(contents)
		// Nothing tells the secrets of a script, so its text is never shown.
		doc = Content{Entries: []Entry{{Kind: String, Value: text, Masked: true}}}
	}
	doc.file, doc.Label = true, "file "+copies[0].Name
	doc.identity = doc.Label
	return doc, whole
}

func unpacked(data []byte) []byte {
	if plain := unzip(data); plain != nil {
		return plain
	}
	return data
}

func mergeJSON(contents [][]byte, o Options) (doc Content, ok bool) {
	var same []Content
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
		same = append(same, Content{Entries: entries, root: root})
	}
	return agree(same), true
}

// mergeText returns the text with a mark for each word in which the renders differ.
func mergeText(contents [][]byte) (text string, whole bool) {
	if slices.ContainsFunc(contents, func(data []byte) bool { return !utf8.Valid(data) }) {
		if slices.ContainsFunc(contents, func(data []byte) bool { return !bytes.Equal(data, contents[0]) }) {
			return differs, false
		}
		return strconv.Quote(string(contents[0])), true
	}
	lines := splitLines(contents[0])
	whole = true
	for _, other := range contents[1:] {
		otherLines := splitLines(other)
		whole = whole && len(lines) == len(otherLines)
		lines = mergeParts(lines, otherLines, func(a, b string) string {
			words := mergeParts(strings.Split(a, " "), strings.Split(b, " "), func(string, string) string { return differs })
			return strings.Join(words, " ")
		})
	}
	text = strings.Join(lines, "\n")
	return text, whole && strings.TrimSpace(text) != differs
}

// differs stands for a word, or a run of words or lines, on which the renders disagree.
const differs = "\x00"

func splitLines(data []byte) []string {
	return strings.Split(strings.ReplaceAll(string(data), "\r\n", "\n"), "\n")
}

// mergeParts merges lists of equal length pair by pair. Of others it keeps the common
// beginning and end.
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
	head, tail := 0, 0
	for head < shorter && a[head] == b[head] {
		head++
	}
	for head+tail < shorter && a[len(a)-1-tail] == b[len(b)-1-tail] {
		tail++
	}
	return slices.Concat(a[:head], []string{differs}, a[len(a)-tail:])
}

// skipUnread names the files in which a change may go unnoticed.
func skipUnread(c *Comparison, out *model.Sink) {
	var names []string
	for _, o := range c.Head.Outputs {
		for _, name := range o.unread {
			names = append(names, inCase(o.Case, name))
		}
	}
	if len(names) > 0 {
		out.Skip(model.NotEvaluated{
			ID: "unreadable-file", Rules: []string{"render/missing-bump"},
			Because: "changes in these files may go unnoticed: " + strings.Join(names, ", "),
			How:     "render them as plain files that differ only in their secrets, or leave them out with the ignored path " + filesPointer + "NAME",
		})
	}
}
