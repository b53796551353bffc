package chart

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A chart that cannot be rendered may have a template of a Namespace. Unless its name is known, it must be
// taken for the namespace of any pool. This file finds the possible names from the text, in the simple case:
//
//	kind: Namespace
//	metadata:
//	  name: {{ .Values.agent.namespace }}
//
// Every value of a key "namespace" in any values file is then a possible name. A literal name works too.
// In both cases, no template may modify values.

var (
	// namedNamespace matches those three lines. It captures a literal name, or else the last key after .Values.
	namedNamespace = regexp.MustCompile(`(?m)^kind: *Namespace *\nmetadata: *\n +name: *["']?` +
		`(?:([a-z0-9-]+)|\{\{ *\$?\.Values(?:\.\w+)*\.(\w+) *(?:\| *quote *)?\}\})["']? *$`)
	// modifiesValues matches calls such as `set .Values`, `mergeOverwrite $v` and `dict "Values"`.
	modifiesValues = regexp.MustCompile(`\b(?:set|\w*[mM]erge\w*)\s+[$.(]|\bValues["'\x60:]`)
	namespaceName  = regexp.MustCompile(`^[a-z0-9-]+$`)
)

// NarrowNamespaces replaces "any Namespace" by the actual names in bounds.Listed, the objects that the
// unrendered chart may produce. files are the texts of all values files. options is the text of values from
// elsewhere. It is not parsed, so the names stay unknown if it mentions their key.
func NarrowNamespaces(bounds render.Bounds, c *helm.Chart, options string, files []string) render.Bounds {
	anyName := kinds.Link{Kind: manifest.Namespace.Kind}
	if !slices.Contains(bounds.Listed, anyName) {
		return bounds
	}
	names, known := namespacesOf(c, options, files)
	if !known {
		return bounds
	}
	bounds.Listed = lists.Filter(bounds.Listed, func(link kinds.Link) bool { return link != anyName })
	for _, name := range lists.SortedUnique(names) {
		bounds.Listed = append(bounds.Listed, kinds.Link{Kind: anyName.Kind, Name: name})
	}
	return bounds
}

func namespacesOf(c *helm.Chart, options string, files []string) (names []string, known bool) {
	values := slices.Clone(files)
	for _, data := range c.Data() { // values.yaml and the other files of the chart and its subcharts
		values = append(values, string(data))
	}
	texts := append(slices.Clone(values), options)
	texts = slices.AppendSeq(texts, maps.Values(c.Templates()))
	var keys []string
	for _, text := range texts {
		literalNames, valueKeys, isSimple := namespacesInText(text)
		if !isSimple {
			return nil, false
		}
		names = append(names, literalNames...)
		keys = append(keys, valueKeys...)
	}

	for _, key := range lists.SortedUnique(keys) {
		given, ok := namesGivenTo(key, values)
		if !ok || strings.Contains(options, key) {
			return nil, false
		}
		names = append(names, given...)
	}
	return names, true
}

// namespacesInText returns how the Namespaces in a text are named. isSimple is false if one is named in
// another way, or if the text may modify values.
func namespacesInText(text string) (literalNames, valueKeys []string, isSimple bool) {
	understood := namedNamespace.FindAllStringSubmatch(text, -1)
	all := lists.Filter(kindLine.FindAllStringSubmatch(text, -1), func(m []string) bool { return m[1] == manifest.Namespace.Kind })
	if len(understood) != len(all) || modifiesValues.MatchString(text) {
		return nil, nil, false
	}

	for _, match := range understood {
		if name, key := match[1], match[2]; name != "" {
			literalNames = append(literalNames, name)
		} else {
			valueKeys = append(valueKeys, key)
		}
	}
	return literalNames, valueKeys, true
}

// namesGivenTo lists the values of a key at any depth, since subcharts and imports move whole maps.
func namesGivenTo(key string, files []string) (names []string, ok bool) {
	for _, text := range files {
		if !strings.Contains(text, key) {
			continue
		}
		values, err := helm.ParseValues([]byte(text))
		if err != nil {
			return nil, false
		}
		for _, value := range valuesOfKey(key, values) {
			name, _ := value.(string)
			if !namespaceName.MatchString(name) {
				return nil, false
			}
			names = append(names, name)
		}
	}
	return names, true
}

func valuesOfKey(key string, tree any) (found []any) {
	switch tree := tree.(type) {
	case []any:
		for _, item := range tree {
			found = append(found, valuesOfKey(key, item)...)
		}
	case Values:
		for name, value := range tree {
			if name == key && value != nil && value != "" {
				found = append(found, value)
			}
			found = append(found, valuesOfKey(key, value)...)
		}
	}
	return found
}
