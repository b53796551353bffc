package source

import (
	"cmp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	snapshotformat "github.com/rollout-pin/kubectl-rollout-pin/internal/model/snapshot/format"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// addInlineList adds a List that was parsed in one piece. If it repeats a key, addListItems reports that
// instead of the type of its items.
func (c *collector) addInlineList(l *model.Object, items model.Value) {
	if items.Exists() && !items.IsList() && len(l.Repeats()) == 0 {
		c.failMalformed(items, "the items of a list must be a list")
		return
	}
	c.addListItems(l, items.Items())
}

// addListItems adds the items of the list l.
func (c *collector) addListItems(l *model.Object, items []model.Value) {
	if repeats := l.Repeats(); len(repeats) > 0 {
		c.err = cmp.Or(c.err, repeatedListKeyError(repeats[0], c.origin))
		return
	}

	defaults := itemDefaultsOf(l)
	from := len(c.out.objects)
	for _, v := range items {
		if !v.IsMap() {
			c.failMalformed(v, "an item of a list must be an object")
			continue
		}
		c.addValue(v, defaults)
	}
	added := c.out.objects[from:]
	snapshotformat.MarkItems(l, added) // for a List that the snapshot command wrote

	// A typed list is the API server's full answer, unless it is one page of several.
	if defaults.kind != "" && !hasMorePages(l) {
		c.markComplete(model.GroupKind{Group: l.Group(), Kind: defaults.kind}, added)
	}
}

// markComplete records that the items are all objects of a kind in their namespaces. A rule may then
// conclude that another object does not exist, rather than that it was not read.
func (c *collector) markComplete(kind model.GroupKind, items []*model.Object) {
	for _, o := range items {
		if o.GroupKind() == kind && (o.Namespace != "" || manifest.ClusterScoped(kind)) {
			c.out.complete = append(c.out.complete, scope{kind, o.Namespace})
		}
	}
}

func hasMorePages(l *model.Object) bool {
	meta := l.Get("metadata")
	return meta.Get("continue").Text() != "" || meta.Get("remainingItemCount").Exists()
}

// itemDefaults are the apiVersion and kind of the items of a typed list such as NodePoolList, in which the
// API server may omit them. They are empty for a generic List, and outside a list.
type itemDefaults struct{ apiVersion, kind string }

func itemDefaultsOf(list *model.Object) itemDefaults {
	kind := strings.TrimSuffix(list.Kind, "List")
	if kind == "" {
		return itemDefaults{}
	}
	return itemDefaults{apiVersion: list.APIVersion, kind: kind}
}
