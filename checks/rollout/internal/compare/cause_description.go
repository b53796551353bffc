package compare

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file turns an edit of a manifest into a Cause for the report: its path, its old and new value
// unless they may be secret, and the ClusterClass variable and patches through which it reaches machines.

// cause describes an edit by its most precise path, and masks values that may be secret.
func (source editedObject) cause(e edit) Cause {
	e = e.narrowed()
	c := Cause{Path: e.value().Path(), Position: source.new.At(e.at)}
	object := source.objectWith(e)
	c.Field = keyedPath(object, c.Path)
	c.OnlyWhiteSpace = e.changesOnlyWhiteSpace()
	c.PatchEdits = source.editsInPatch(e)
	if mask.IsSensitiveField(source.new.Group(), source.new.Kind, c.Path) || mayWriteBootstrap(enclosingItem(object, "patches", c.Path)) {
		c.From = maskIfPresent(e.old)
		c.To = maskIfPresent(e.new)
		return c
	}

	variable := enclosingItem(object, "variables", c.Path).Get("name").Text()
	c.From = displayValue(e.old, variable)
	c.To = displayValue(e.new, variable)
	return c
}

func (e edit) changesOnlyWhiteSpace() bool {
	if !e.old.IsScalar() || !e.new.IsScalar() {
		return false
	}
	before, after := e.old.Text(), e.new.Text()
	return before != after && slices.Equal(strings.Fields(before), strings.Fields(after))
}

// objectWith returns the object that has the edited field: the new one, or the old one for a removal.
func (source editedObject) objectWith(e edit) *model.Object {
	if e.new.Present() {
		return source.new
	}
	return source.old
}

// causeWithPatches describes an edit with the variable and patches that carry it to the machines.
func (t *topology) causeWithPatches(source editedObject, e edit) Cause {
	c := source.cause(e)
	object := source.objectWith(e.narrowed())
	if !t.after.hasClass() {
		return c
	}

	class := t.after.blueprint.class
	title := "ClusterClass " + class.Namespace + "/" + class.Name
	if patch := enclosingItem(object, "patches", c.Path); patch.Present() {
		c.Via = []string{title + " patch " + quote(patch.Get("name").Text())}
	} else if name := enclosingItem(object, "variables", c.Path).Get("name").Text(); name != "" {
		c.Via = append([]string{"variable " + name}, patchesUsingVariable(class, title, name)...)
	}
	return c
}

// mayWriteBootstrap reports whether a patch selects a bootstrap or control plane template.
func mayWriteBootstrap(patch model.Value) bool {
	for _, d := range patch.Get("definitions").Items() {
		group := model.GroupOf(d.Get("selector", "apiVersion").Text())
		if strings.HasPrefix(group, "bootstrap.") || strings.HasPrefix(group, "controlplane.") {
			return true
		}
	}
	return false
}

func quote(text string) string { return `"` + text + `"` }

// enclosingItem returns the innermost item of the named list that contains path, if any. Variable
// overrides count as variables.
func enclosingItem(o *model.Object, list, path string) model.Value {
	i := strings.LastIndex(path, list+"[")
	if i < 0 {
		i = strings.LastIndex(path, "overrides[")
		if i < 0 || list != "variables" {
			return model.Value{}
		}
	}
	end := strings.IndexByte(path[i:], ']')
	return o.Follow(path[:i+end+1])
}

func patchesUsingVariable(class *model.Object, title, name string) []string {
	templateUse := regexp.MustCompile(`\.` + regexp.QuoteMeta(name) + `\b`)
	return lists.FilterMap(class.Get("spec", "patches").Items(), func(patch model.Value) (string, bool) {
		return title + " patch " + quote(patch.Get("name").Text()), usesVariable(patch, name, templateUse)
	})
}

func usesVariable(v model.Value, name string, templateUse *regexp.Regexp) bool {
	return v.Any(func(key string, field model.Value) bool {
		refersToIt := key == "variable" && strings.HasPrefix(field.Text()+".", name+".")
		isField := key != "" // A patch has no templates in its lists.
		return refersToIt || isField && templateUse.MatchString(field.Text())
	})
}

// NamedItem returns the list item with the given name, class or index.
func NamedItem(list model.Value, name string) model.Value {
	for _, item := range list.Items() {
		if item.Get("name").Text() == name || item.Get("class").Text() == name {
			return item
		}
	}
	return list.Follow("[" + name + "]")
}
