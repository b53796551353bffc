package render

import (
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Content is one rendered YAML or JSON document, flattened so that it can be compared and hashed path by path.
type Content struct {
	// Label is Kind/namespace/name, or #N by position.
	Label string
	// Entries are the document's flattened values, sorted by path.
	Entries []Entry
	// Object is nil unless the document is a Kubernetes object. If the document was rendered several times
	// to find its secrets, Object and Position are those of the first render.
	Object *model.ObjectRef
	model.Position

	// identity matches the document across renders, and is hashed: the API version and Label, or the position.
	identity string
	root     model.Value
	// isFile is true for a file that is not a manifest.
	isFile bool
	// olderFile, if set, stands for the text of such a file in an older pin; see older_files.go.
	olderFile *Entry
	// unequalFields are the paths that only some renders have.
	unequalFields []string
}

// isUnnamed reports whether the document is not a Kubernetes object, so that only its position identifies it.
func (c Content) isUnnamed() bool { return c.Object == nil && !c.isFile }

// contents flattens the documents of a render.
func (r Render) contents(o Options) []Content {
	out := make([]Content, 0, len(r))
	seen := map[string]int{}
	for i, doc := range r.expandLists() {
		c := Content{Position: doc.Position, root: doc.Root}
		c.identify(i, seen)
		if c.Object != nil {
			doc.FirstLine = "" // a comment such as #cloud-config never reaches the API server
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
