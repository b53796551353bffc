package render

import (
	"slices"
	"strconv"
	"strings"

	"github.com/go-openapi/jsonpointer"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Entry is one path of a flattened document, with its value.
type Entry struct {
	// Path is an RFC 6901 JSON pointer; list items by index.
	Path string
	Kind Kind
	// Value is the canonical text of a scalar, "" for maps and lists.
	Value string
	// Secret is true if the value differs between two renders that were given different secrets. Value is
	// then dropped, so it is never shown. Flatten leaves this and the next two fields false.
	Secret bool
	// Document is true if such a secret value was a whole embedded document.
	Document bool
	// Masked is true if the value is compared, but must not be shown.
	Masked bool

	// script is set if a secret string has other text too, which is compared.
	script *script
	// unopened is the original string, if Options.OpenEmbedded has opened a script that happens to be valid YAML.
	unopened string
}

// Options control which parts of a document are compared and shown.
type Options struct {
	// Ignore matches the paths that are left out.
	Ignore Globs
	// SecretPaths holds globs over JSON pointers whose values are never shown.
	SecretPaths Globs
	// OpenEmbedded flattens documents that are embedded in strings too.
	OpenEmbedded bool
}

// Flatten lists every path of a document, sorted by path. Key order, comments, quoting
// and layout leave no trace in the result. `files: [a]` gives the map "", the list "/files" and the string "/files/0".
func Flatten(root model.Value, o Options) []Entry { return flatten(Document{Root: root}, o) }

func flatten(doc Document, o Options) []Entry {
	f := flattener{options: o}
	f.document("", doc, 0)
	entries := append(dropIgnored(f.entries, o.Ignore), f.firstLines...)
	slices.SortFunc(entries, func(a, b Entry) int { return strings.Compare(a.Path, b.Path) })
	return entries
}

type flattener struct {
	options Options
	entries []Entry
	// firstLines are leading comments that have a meaning, such as #cloud-config. They bypass dropIgnored,
	// so that the other entries are the same with and without them.
	firstLines []Entry
}

// document adds the entries of doc below path. depth counts the strings in which doc is embedded.
func (f *flattener) document(path string, doc Document, depth int) {
	f.walk(path, doc.Root, depth)
	if doc.FirstLine != "" && !doc.Root.IsScalar() && !f.options.Ignore.Match(path+firstLinePointer) {
		f.firstLines = append(f.firstLines, Entry{Path: path + firstLinePointer, Kind: String, Value: doc.FirstLine})
	}
}

func (f *flattener) walk(path string, v model.Value, depth int) {
	switch {
	case v.IsMap():
		f.add(path, Map, "")
		for key, field := range v.Fields() {
			f.walk(path+"/"+jsonpointer.Escape(key), field, depth)
		}
	case v.IsList():
		f.add(path, List, "")
		for i, item := range v.Items() {
			f.walk(path+"/"+strconv.Itoa(i), item, depth)
		}
	default:
		f.scalar(path, v, depth)
	}
}

func (f *flattener) scalar(path string, v model.Value, depth int) {
	kind, value := canonicalScalar(v)
	if kind == String && f.options.OpenEmbedded && depth < maxEmbeddingDepth {
		if inner := decodeEmbedded(value); inner != nil {
			root := len(f.entries)
			f.embedded(path, inner, depth+1)
			if readsAsCommands(inner) {
				f.entries[root].unopened = value
			}
			return
		}
	}
	f.add(path, kind, value)
}

// embedded walks the documents inside a string. A single document continues the path, and several get
// an index each.
func (f *flattener) embedded(path string, docs Render, depth int) {
	if len(docs) == 1 {
		f.document(path, docs[0], depth)
		return
	}
	f.add(path, List, "")
	for i, doc := range docs {
		f.document(path+"/"+strconv.Itoa(i), doc, depth)
	}
}

func (f *flattener) add(path string, kind Kind, value string) {
	if len(f.entries) == cap(f.entries) {
		// Doubling saves copies, because append grows a long slice by only a quarter.
		f.entries = slices.Grow(f.entries, len(f.entries))
	}
	f.entries = append(f.entries, Entry{Path: path, Kind: kind, Value: value})
}
