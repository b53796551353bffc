package chart

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file lists the objects of an add-on that a pool could use. For a Namespace, that depends on its name:
//
//	name: monitoring                           that Namespace
//	name: {{ .Values.team }}                   the rendered one, any that the readable values name, and
//	                                           any that nothing else in git delivers
//	name: {{ .Values.team }}, team: ${TEAM}    any Namespace

var computedNamespace = kinds.Link{Kind: manifest.Namespace.Kind, Name: render.ComputedName}

// objectsOfAddOn lists the objects in the text and the output of a release.
func objectsOfAddOn(text addOnText, rendered []*model.Object, hidden standIns, postRenderers []string) []kinds.Link {
	listed := slices.Clone(text.objects)
	if len(postRenderers) > 0 { // A patch may rename any object.
		listed = append(listed, lists.Map(text.objects, withComputedName)...)
	}
	for _, o := range rendered {
		link := (&render.Object{Object: o}).Link()
		if manifest.IsNamespace(o.GroupKind()) {
			link.Kind = manifest.Namespace.Kind
		}
		if !slices.Contains(text.objects, link) { // The chart's text does not spell out this object.
			listed = append(listed, withComputedName(link))
		}
		if link.Kind == manifest.Namespace.Kind && hidden.hideName(link.Name) {
			link.Name = "" // This matches any name.
		}
		listed = append(listed, link)
	}
	if text.computesType {
		listed = append(listed, render.AnyCustomKind)
	}
	return listed
}

func withComputedName(link kinds.Link) kinds.Link {
	link.Name = render.ComputedName
	return link
}

// readableNamespaces lists the readable names that a hidden input may select for a Namespace: that of the
// release, every key and string of its values, and the chart's defaults below a key such as secretsNamespace.
func readableNamespaces(c *helm.Chart, options helm.Release, otherValues []string) []kinds.Link {
	names := namesIn([]any{options.Namespace, options.Values})
	for _, text := range otherValues {
		names = append(names, namesInText(text)...)
	}
	for _, defaults := range append(helm.DefaultValues(c), options.Defaults) {
		names = append(names, namesBelowNamespaceKeys(defaults)...)
	}
	return lists.FilterMap(names, func(name string) (kinds.Link, bool) {
		return kinds.Link{Kind: manifest.Namespace.Kind, Name: name}, namespaceName.MatchString(name) && manifest.CanDeleteNamespace(name)
	})
}

func namesIn(value any) (names []string) {
	switch value := value.(type) {
	case string:
		return namesInText(value)
	case []any:
		return lists.FlatMap(value, namesIn)
	case Values:
		for key, entry := range value {
			names = append(append(names, key), namesIn(entry)...)
		}
	}
	return names
}

var wordOrPath = regexp.MustCompile(`[\w./-]+`)

// namesInText splits a string, because that may be a whole manifest, or a list with commas.
func namesInText(text string) []string { return wordOrPath.FindAllString(text, -1) }

func namesBelowNamespaceKeys(value any) (names []string) {
	switch value := value.(type) {
	case []any:
		return lists.FlatMap(value, namesBelowNamespaceKeys)
	case Values:
		for key, entry := range value {
			if strings.Contains(strings.ToLower(key), "namespace") {
				names = append(names, namesIn(entry)...)
			} else {
				names = append(names, namesBelowNamespaceKeys(entry)...)
			}
		}
	}
	return names
}

func sortedLinks(links []kinds.Link) []kinds.Link {
	return slices.SortedFunc(slices.Values(lists.Distinct(links)), func(a, b kinds.Link) int {
		return cmp.Or(strings.Compare(a.Kind, b.Kind), strings.Compare(a.Name, b.Name))
	})
}
