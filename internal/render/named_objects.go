package render

import (
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// MayName reports whether the inputs of a unit have every word of the name and namespace of one of the objects.
// The words are searched separately, because a namePrefix or a template may join "eu" and "shop" to eu-shop.
// The "shop" in us-shop counts only if the unit may cut that text apart. A remote or encoded input may have any word.
func (u *Unit) MayName(objects []model.Reference) bool {
	n := u.node
	if len(objects) > 0 && (!n.isLocal() || n.mayDecodeText()) {
		return true
	}
	return slices.ContainsFunc(objects, func(o model.Reference) bool {
		return n.maySpell(o.Name) && (o.Namespace == n.Graph.Namespace || n.maySpell(o.Namespace))
	})
}

// isLocal reports whether all files of a unit are in this revision.
func (n *node) isLocal() bool {
	return !n.Remote && len(n.downloads) == 0 && len(n.revisions) <= 1 && len(n.inputFiles) > 0
}

func (n *node) mayDecodeText() bool {
	readsSecret := slices.ContainsFunc(n.lookups, func(l lookup) bool { return l.ref.GroupKind == manifest.Secret && len(l.found) > 0 })
	return readsSecret || n.anyInputText(func(text string) bool { return strings.Contains(text, "b64dec") })
}

func (n *node) maySpell(name string) bool {
	// The last word is usually the one in which the names of a fleet differ.
	for _, word := range slices.Backward(strings.FieldsFunc(name, separatesWords)) {
		if !n.anyInputText(func(text string) bool { return hasWord(text, word) }) {
			return false
		}
		if !n.anyInputText(func(text string) bool { return hasPartOfName(text, name, word) }) && n.onlyJoinsTexts() {
			return false
		}
	}
	return true
}

// anyInputText tests the files of a unit, and the keys and values of its definition and of the objects that it reads.
func (n *node) anyInputText(matches func(string) bool) bool {
	if n.isDefined() && anyTextIn(n.definition.Value, matches) {
		return true
	}
	for _, reference := range n.lookups {
		if slices.ContainsFunc(reference.found, func(o providedObject) bool { return anyTextIn(o.Value, matches) }) {
			return true
		}
	}
	return slices.ContainsFunc(n.inputFiles, func(name string) bool { return matches(n.Graph.textOf(name)) })
}

type fileTextKey string

func (g *Graph) textOf(name string) string {
	return OncePerGraph(g, fileTextKey(name), func() string {
		if path.Ext(name) == ".yaml" {
			return manifest.Text(g.store, g.Tree, name)
		}
		content, _ := g.Tree.ReadFile(name) // A file that cannot be read defines nothing.
		return string(content)
	})
}

func anyTextIn(v model.Value, matches func(string) bool) bool {
	return v.Any(func(key string, field model.Value) bool {
		return key != "" && matches(key) || field.Text() != "" && matches(field.Text())
	})
}

func hasWord(text, word string) bool {
	for start := 0; ; start++ {
		distance := strings.Index(text[start:], word)
		if distance < 0 {
			return false
		}
		start += distance
		before, _ := utf8.DecodeLastRuneInString(text[:start])
		after, _ := utf8.DecodeRuneInString(text[start+len(word):])
		if separatesWords(before) && separatesWords(after) {
			return true
		}
	}
}

// hasPartOfName reports whether text has the word, joined by hyphens only to its neighbours in the name.
func hasPartOfName(text, name, word string) bool {
	if !hasWord(text, word) { // This is much faster than splitting the text.
		return false
	}
	for part := range strings.FieldsFuncSeq(text, func(r rune) bool { return r != '-' && separatesWords(r) }) {
		if hasWord(part, word) && strings.Contains(name, strings.Trim(part, "-")) {
			return true
		}
	}
	return false
}

// separatesWords is false for a dot, so that the version v1.33.1 does not match the name site-1.
func separatesWords(r rune) bool { return r != '.' && !unicode.IsLetter(r) && !unicode.IsDigit(r) }

// onlyJoinsTexts reports whether all of a unit's inputs can be searched, and none takes a text apart.
func (n *node) onlyJoinsTexts() bool {
	isKnownKind := slices.Contains([]string{manifest.Kustomization.Kind, manifest.HelmRelease.Kind, string(discover.Kustomize)}, n.id.Kind)
	if !shortcut.Allowed() || !isKnownKind || n.looksUpValues() {
		return false
	}
	for _, name := range n.inputFiles {
		if !slices.Contains([]string{".yaml", ".yml", ".json", ".tpl"}, path.Ext(name)) {
			return false
		}
	}
	return !n.anyInputText(mayCutText)
}

// joiningAction matches a template action that has only fields, numbers, and functions that keep texts whole.
var joiningAction = regexp.MustCompile(`\{\{-?(?:[\s|()\d]|[$.]\w*|\b(?:if|else|end|with|range|default|quote|toYaml|indent|nindent)\b)*-?\}\}`)

// mayCutText looks for the delimiter of a kustomize replacement, a variable such as ${NAME#us-}, an escape or
// YAML tag that may hide those, and any template action that is not known to be harmless.
func mayCutText(text string) bool {
	if strings.Contains(text, "{{") {
		text = joiningAction.ReplaceAllString(text, "")
	}
	return strings.Contains(text, "{{") || strings.Contains(text, "delimiter") || strings.ContainsAny(text, "$\\!\x00")
}

// IsLocal reports whether a unit needs nothing but the files of its revision.
func (u *Unit) IsLocal() bool { return u.node != nil && u.node.isLocal() }
