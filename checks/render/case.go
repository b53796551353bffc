package render

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Document is one rendered document with its position.
type Document struct {
	Root model.Value
	model.Position
	// FirstLine is a significant comment above the content, such as #cloud-config.
	FirstLine string
}

// Render is the output of one run of the renderer: its non-empty documents in order.
type Render []Document

// Case is the output for one set of inputs, rendered once for each set of secrets. Values that differ
// between its renders are taken to be secrets, so a single render reveals none.
type Case struct {
	Name    string
	Renders []Render
	// SameOrder matches the documents of renders of equal length by position, so that
	// their names may be random too.
	SameOrder bool
	// Files has, for each render, the files that are not manifests. It is nil if renders cannot have
	// any, as with a chart.
	Files [][]File
}

// Output is what a case renders, secrets left out.
type Output struct {
	Case string
	// Single is true if the case has only one render.
	Single bool
	// Documents are sorted by identity; those without one by position.
	Documents []Content
	// Unequal names documents that only some of the renders have.
	Unequal []string
	// ChartFiles has a digest of each file that decides the output of a chart, by its path in the chart.
	// It is nil for other renderers, and is no part of the fingerprint.
	ChartFiles map[string]string `json:"-"`

	// hasFiles is true if the renders were searched for other files.
	hasFiles bool
	// mayHaveFirstLines is true if a leading comment such as #cloud-config would count in one of the documents.
	mayHaveFirstLines bool
	// incomparableFiles names the files that are not fully compared, each with the reason.
	incomparableFiles []string
}

// Content is one document of an output.
type Content struct {
	// Label is Kind/namespace/name, or #N by position.
	Label string
	// Entries are the document's flattened values, sorted by path.
	Entries []Entry
	// Object and Position are those of the first render.
	Object *model.ObjectRef
	model.Position

	// identity matches the document across renders, and is hashed: the API version and Label, or the position.
	identity string
	root     model.Value
	// isFile is true for a file that is not a manifest.
	isFile bool
	// unequalFields are the paths that only some renders have.
	unequalFields []string
}

// isUnnamed reports whether the document is not a Kubernetes object, so that only its position identifies it.
func (c Content) isUnnamed() bool { return c.Object == nil && !c.isFile }

// Merge combines the renders of a case into one Output. It matches documents by apiVersion, kind,
// namespace and name, or else by position, and keeps a value only if all renders agree on it.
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

	for _, copies := range byID {
		if len(copies) != len(c.Renders) {
			out.Unequal = append(out.Unequal, copies[0].Label)
			continue
		}
		out.Documents = append(out.Documents, mergeCopies(copies))
		if copies[0].Object == nil || o.OpenEmbedded {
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
	for i, doc := range r.expandLists() {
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

// expandLists replaces each List, as kubectl prints them, with its items.
func (r Render) expandLists() Render {
	return lists.FlatMap(r, func(doc Document) []Document {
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

// identify sets the identity, Label and Object of the document at index. seen counts repeated
// identities.
func (c *Content) identify(index int, seen map[string]int) {
	o := model.ObjectOf(c.root, model.Origin{})
	if o.APIVersion == "" || o.Kind == "" || o.Name == "" {
		c.Label = positionLabel(index)
		c.identity = positionIdentity(index)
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
