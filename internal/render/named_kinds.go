package render

import (
	"slices"
	"strings"
	"unicode"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// SetKindSearch sets the function that reports whether any source text of a unit names a kind.
// MayDeliverKinds calls it only if Recipe.Unrelated returns true.
func (r *Recipe) SetKindSearch(namesKind func(kind string) bool) { r.namesKind = namesKind }

// MayDeliverKinds reports whether a unit may deliver anything that affects Cluster API objects, or an
// object of one of the kinds. It searches the unit's texts and renders nothing.
func (u *Unit) MayDeliverKinds(kinds []string) bool {
	if !u.IsUnrelated() || u.node.namesKind == nil {
		return true
	}
	return slices.ContainsFunc(kinds, u.node.namesKind)
}

// MayName reports whether the inputs of a unit have every word of the name and namespace of one of the objects.
// The words are searched separately, because a namePrefix or a template may join "eu" and "shop" to eu-shop.
func (u *Unit) MayName(objects []model.Reference) bool {
	return slices.ContainsFunc(objects, func(o model.Reference) bool {
		words := strings.FieldsFunc(o.Name, separatesWords)
		if o.Namespace != u.node.Graph.Namespace {
			words = append(words, strings.FieldsFunc(o.Namespace, separatesWords)...)
		}
		return !slices.ContainsFunc(words, func(word string) bool { return !u.node.inputsHaveWord(word) })
	})
}

type fileTextKey string

func (n *node) inputsHaveWord(word string) bool {
	if n.isDefined() && valueHasWord(n.definition.Value, word) {
		return true
	}
	for _, reference := range n.lookups {
		if slices.ContainsFunc(reference.found, func(o providedObject) bool { return valueHasWord(o.Value, word) }) {
			return true
		}
	}
	return slices.ContainsFunc(n.inputFiles, func(name string) bool {
		text := OncePerGraph(n.Graph, fileTextKey(name), func() string {
			content, _ := n.Graph.Tree.ReadFile(name) // A file that cannot be read defines nothing.
			return string(content)
		})
		return hasWord(text, word)
	})
}

func valueHasWord(v model.Value, word string) bool {
	for _, field := range v.Fields() {
		if valueHasWord(field, word) {
			return true
		}
	}
	return hasWord(v.Text(), word) || slices.ContainsFunc(v.Items(), func(item model.Value) bool { return valueHasWord(item, word) })
}

func hasWord(text, word string) bool {
	if !strings.Contains(text, word) { // This is much faster than splitting the text.
		return false
	}
	for candidate := range strings.FieldsFuncSeq(text, separatesWords) {
		if candidate == word {
			return true
		}
	}
	return false
}

// separatesWords is false for a dot, so that the version v1.33.1 does not match the name site-1.
func separatesWords(r rune) bool { return r != '.' && !unicode.IsLetter(r) && !unicode.IsDigit(r) }
