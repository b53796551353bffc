package render

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Document is one rendered document, and where it stands.
type Document struct {
	Root model.Value
	model.Position
	// FirstLine is what stands above the content and is no mere comment, such as #cloud-config.
	FirstLine string
}

// Render is the output of one run of the renderer: its non-empty documents in order.
type Render []Document

// Case is one output from fixed inputs. Its renders differ in nothing but the
// secrets that were put in; with a single one nothing tells secrets apart.
type Case struct {
	Name    string
	Renders []Render
	// SameOrder matches the documents of renders of equal length by position, so that
	// their names may be random too.
	SameOrder bool
	// Files has, for each render, its files that are no manifests. It is nil if no
	// render can have any, as with a chart.
	Files [][]File
}

// Output is what a case renders, secrets left out.
type Output struct {
	Case string
	// Single is set when one render was all there was.
	Single bool
	// Documents are sorted by identity; those without one by position.
	Documents []Content
	// Unequal names documents that only some of the renders have.
	Unequal []string

	// hasFiles is true if the renders were searched for other files.
	hasFiles bool
	// mayHaveFirstLines is true if a first line would count in one of the documents.
	mayHaveFirstLines bool
	// unread names the files that are not compared whole, each with the reason.
	unread []string
}

// Content is one document of an output.
type Content struct {
	// Label is Kind/namespace/name, or #N by position.
	Label string
	// Entries are sorted by path.
	Entries []Entry
	// Object and Position are those of the first render.
	Object *model.ObjectRef
	model.Position

	identity string
	root     model.Value
	// file is set for a file that is no manifest.
	file bool
}

// Merge reads the renders of a case as one output: documents are matched by
// apiVersion, kind, namespace and name, else by position, and a value stays only
// where all renders agree on it.
func (c Case) Merge(o Options) Output {
	out := Output{Case: c.Name, Single: len(c.Renders) == 1}
	byID := map[string][]Content{}
	renders := lists.Map(c.Renders, func(r Render) []Content { return r.contents(o) })
	for _, documents := range renders {
		for i, doc := range documents {
			if c.SameOrder && len(documents) == len(renders[0]) {
				doc.identity = renders[0][i].identity
			}
			byID[doc.identity] = append(byID[doc.identity], doc)
		}
	}
	for _, same := range byID {
		if len(same) != len(c.Renders) {
			out.Unequal = append(out.Unequal, same[0].Label)
			continue
		}
		out.Documents = append(out.Documents, agree(same))
		if same[0].Object == nil || o.OpenEmbedded {
			out.mayHaveFirstLines = true
		}
	}
	out.addFiles(c.Files, o)
	slices.Sort(out.Unequal)
	slices.SortFunc(out.Documents, func(a, b Content) int { return cmp.Compare(a.identity, b.identity) })
	return out
}

// contents flattens the documents of a render.
func (r Render) contents(o Options) []Content {
	out := make([]Content, 0, len(r))
	seen := map[string]int{}
	for i, doc := range r.opened() {
		c := Content{Position: doc.Position, root: doc.Root}
		c.identify(i, seen)
		if c.Object != nil {
			doc.FirstLine = "" // the API server never sees it
		}
		c.Entries = flatten(doc, o)
		mask(c.Entries, doc.Root, o.SecretPaths)
		out = append(out, c)
	}
	return out
}

// opened are the documents with the items of lists, as kubectl prints them, in their place.
func (r Render) opened() Render {
	return lists.Concat(r, func(doc Document) []Document {
		v := doc.Root
		isList := strings.HasSuffix(v.Get("kind").Text(), "List") && v.Get("items").IsList()
		if !isList || v.Get("metadata", "name").Exists() {
			return []Document{doc}
		}
		return lists.Map(v.Get("items").Items(), func(item model.Value) Document {
			return Document{Root: item.Alone(), Position: model.Position{File: doc.File, Line: item.Line(), Column: item.Column()}}
		})
	})
}

// identify sets identity, label and object of the document at a position.
func (c *Content) identify(index int, seen map[string]int) {
	o := model.ObjectOf(c.root, model.Origin{})
	if o.APIVersion == "" || o.Kind == "" || o.Name == "" {
		c.Label, c.identity = positionLabel(index), positionIdentity(index)
		return
	}
	c.Object = o.Ref()
	c.Label = o.Kind + "/" + o.Name
	if o.Namespace != "" {
		c.Label = o.Kind + "/" + o.Namespace + "/" + o.Name
	}
	c.identity = o.APIVersion + "/" + c.Label
	seen[c.identity]++
	if n := seen[c.identity]; n > 1 {
		c.Label += "#" + strconv.Itoa(n)
		c.identity += "#" + strconv.Itoa(n)
	}
}

// agree keeps of the same document in several renders what they have in common.
// A path that differs, or that only some have, stays with a mark for its value.
func agree(same []Content) Content {
	out := same[0]
	for _, other := range same[1:] {
		out.Entries = agreeEntries(out.Entries, other.Entries)
	}
	return out
}

func agreeEntries(a, b []Entry) []Entry {
	out := make([]Entry, 0, max(len(a), len(b)))
	walkPairs(a, b, Entry.key, func(x, y *Entry) {
		switch {
		case x == nil:
			out = append(out, varying(*y))
		case y == nil || x.Kind != y.Kind:
			out = append(out, varying(*x))
		case x.Secret || !x.equals(*y):
			out = append(out, x.droppedOut())
		default:
			out = append(out, *x)
		}
	})
	return out
}

// droppedOut keeps the key path of a value on which the secrets bundles disagree.
func (e Entry) droppedOut() Entry {
	out := Entry{Path: e.Path, Kind: e.Kind, Secret: true, Document: e.Document}
	if e.Kind == String && !e.Secret {
		out.Document = open(e.Value) != nil
	}
	return out
}

// equals compares what a fingerprint holds of two entries at one path.
func (e Entry) equals(other Entry) bool {
	if e.Kind != other.Kind || e.Secret != other.Secret {
		return false
	}
	return e.Value == other.Value
}

func varying(e Entry) Entry { return Entry{Path: e.Path, Kind: Varying, Secret: true} }

func (e Entry) key() string   { return e.Path }
func (c Content) key() string { return c.identity }

// walkPairs visits the union of two lists that are sorted by key.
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
