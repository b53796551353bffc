package provider

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A patch may hold secrets anywhere, so a stored copy of an object cannot have it. An excerpt has
// only what ReadArguments takes from the patch: names of flags, the few values that are judged,
// and the versions of images.

// PatchExcerpts returns the excerpt of each text that may set arguments, by its field from the
// top of the object. An excerpt is a list of YAML documents. A text that does not parse has none.
func PatchExcerpts(kind string, read func(path ...string) any) map[string][]any {
	r := readerOfAnyKind(kind, read)
	if r == nil {
		return nil
	}

	excerpts := map[string][]any{}
	for name, layers := range r.Documents {
		for _, layer := range layers {
			for field, content := range r.textsOf(layer) {
				if documents, ok := r.placesIn(name).excerpt(content, layer); ok {
					excerpts[joinFields(r.spec, field)] = documents
				}
			}
		}
	}
	return excerpts
}

// HidesArguments reports whether a text that would be judged, or that may hold arguments, is hidden.
func HidesArguments(kind string, read func(path ...string) any, hidden func(text string) bool) bool {
	r := readerOfAnyKind(kind, read)
	if r == nil {
		return false
	}

	for _, layers := range r.Documents {
		for _, layer := range layers {
			if anyText(r.patchesOf(layer, hidden), hidden) {
				return true
			}
		}
	}
	for _, c := range r.Components {
		for _, place := range slices.Concat(c.From, c.Version) {
			if place.Document == "" && place.hides(r.value(place.Field), hidden) {
				return true
			}
		}
	}
	return false
}

// readerOfAnyKind also reads the template of a control plane, which is judged once it is generated.
func readerOfAnyKind(kind string, read func(path ...string) any) *argumentReader {
	config := builtin().configurations[kind]
	if config == nil {
		config = builtin().configurations[strings.TrimSuffix(kind, "Template")]
	}
	if config == nil {
		return nil
	}
	return &argumentReader{Configuration: config, spec: SpecOf(kind), read: read}
}

// textsOf finds the patches of a layer that are plain text, by their fields.
func (r *argumentReader) textsOf(layer Layer) map[string]string {
	texts := map[string]string{}
	field := joinFields(r.Root, layer.Field)
	if content, isText := r.value(layer.Field).(string); isText {
		texts[field] = content
	}

	items, _ := r.value(layer.Field).([]any)
	for i, item := range items {
		itemField := fmt.Sprintf("%s[%d]", field, i)
		if content, isText := item.(string); isText {
			texts[itemField] = content
		}
		if r.takesFile(layer, item) && text(item, "encoding") == "" {
			texts[itemField+".content"] = text(item, "content")
		}
	}
	return texts
}

// patchesOf returns the content of a layer. A file with a hidden path may belong to it.
func (r *argumentReader) patchesOf(layer Layer, hidden func(string) bool) any {
	if len(layer.Files) == 0 {
		return r.value(layer.Field)
	}
	if layer.Directory != "" && hidden(scalar(r.value(layer.Directory))) {
		return r.value(layer.Directory)
	}

	files, _ := r.value(layer.Field).([]any)
	return lists.Filter(files, func(file any) bool { return r.takesFile(layer, file) || hidden(text(file, "path")) })
}

func (p Place) hides(content any, hidden func(string) bool) bool {
	if !anyText(content, hidden) {
		return false
	}
	if p.Option != "" || p.Flag != "" || p.KubeletConfiguration {
		return true
	}

	return slices.ContainsFunc(flagsIn(content), func(a kubeflags.Argument) bool {
		if a.Name == unquotable || hidden(a.Name) {
			return true
		}
		return kubeflags.ReadsValue(a.Name) && hidden(a.Value)
	})
}

func anyText(v any, matches func(string) bool) bool {
	switch v := v.(type) {
	case string:
		return matches(v)
	case []any:
		return slices.ContainsFunc(v, func(item any) bool { return anyText(item, matches) })
	case Object:
		for _, field := range v {
			if anyText(field, matches) {
				return true
			}
		}
	}
	return false
}

// documentPlaces are the places of one document that are read.
type documentPlaces struct{ arguments, versions []Place }

func (r *argumentReader) placesIn(document string) documentPlaces {
	inDocument := func(p Place) bool { return p.Document == document }
	var places documentPlaces
	for _, c := range r.Components {
		for _, p := range lists.Filter(c.From, inDocument) {
			places.arguments = append(places.arguments, p.byField()...)
		}
		places.versions = append(places.versions, lists.Filter(c.Version, inDocument)...)
	}
	return places
}

// byField returns a place for each field that is read: both keys of a drop-in, or the fields of a KubeletConfiguration.
func (p Place) byField() []Place {
	if len(p.Replaces) > 0 {
		appending := p
		appending.Field += "+"
		return []Place{p, appending}
	}
	if !p.KubeletConfiguration {
		return []Place{p}
	}

	var places []Place
	for field, flag := range kubeflags.KubeletFields() {
		places = append(places, Place{Document: p.Document, Field: joinFields(p.Field, field), Flag: flag})
	}
	return places
}

func (d documentPlaces) excerpt(content string, layer Layer) (documents []any, ok bool) {
	patches, ok := layer.parse(content)
	if !ok {
		return nil, false
	}

	documents = []any{}
	for _, patch := range patches {
		switch patch := patch.(type) {
		case Object:
			documents = append(documents, d.keepFields(nil, patch))
		case []any:
			documents = append(documents, d.keepOperations(patch))
		}
	}
	return documents, true
}

// keepOperations is keep for a JSON patch.
func (d documentPlaces) keepOperations(operations []any) []any {
	kept := []any{}
	for _, operation := range operations {
		op := text(operation, "op")
		pointer := text(operation, "path")
		keys := lists.Map(strings.Split(strings.TrimPrefix(pointer, "/"), "/"), pointerEscapes.Replace)
		if slices.Contains([]string{"add", "replace", "remove"}, op) && d.reads(keys) {
			kept = append(kept, Object{"op": op, "path": pointer, "value": d.keep(keys, get(operation, "value"))})
		}
	}
	return kept
}

// reads reports whether keys lead towards a place, to it, or to one of its flags.
func (d documentPlaces) reads(keys []string) bool {
	return slices.ContainsFunc(slices.Concat(d.arguments, d.versions), func(p Place) bool {
		field := split(p.Field)
		shared := min(len(field), len(keys))
		return len(keys) <= len(field)+1 && slices.Equal(field[:shared], keys[:shared])
	})
}

// keep returns what is read of the value that keys lead to.
func (d documentPlaces) keep(keys []string, v any) any {
	if fields, isMap := v.(Object); isMap {
		return d.keepFields(keys, fields)
	}
	if v == nil {
		return nil
	}

	last := len(keys) - 1
	for _, p := range d.arguments {
		switch field := split(p.Field); {
		case slices.Equal(field, keys):
			return p.keepList(v)
		case slices.Equal(field, keys[:last]):
			return keepValue(cmp.Or(p.Flag, keys[last]), v)
		}
	}
	if slices.ContainsFunc(d.versions, func(p Place) bool { return slices.Equal(split(p.Field), keys) }) {
		return keepVersion(scalar(v))
	}
	return nil
}

func (d documentPlaces) keepFields(keys []string, fields Object) Object {
	kept := Object{}
	for key, field := range fields {
		below := append(slices.Clip(keys), key)
		switch {
		case key == "$patch":
			if field == "delete" || field == "replace" {
				kept[key] = field
			}
		case d.reads(below):
			kept[keepName(key)] = d.keep(below, field)
		}
	}
	return kept
}

// keepList is for a place that is no map.
func (p Place) keepList(v any) any {
	if p.Flag != "" {
		return keepValue(p.Flag, v)
	}
	return lists.Map(flagsIn(v), func(a kubeflags.Argument) any {
		return Object{"name": keepName(a.Name), "value": keepValue(a.Name, a.Value)}
	})
}

func keepValue(flag string, v any) any {
	if !kubeflags.ReadsValue(flag) {
		return ""
	}
	if items, isList := v.([]any); isList {
		return lists.Map(items, func(item any) any { return scalar(item) })
	}
	if on, isSwitch := v.(bool); isSwitch {
		return on
	}
	return scalar(v)
}

var (
	// oneName is that of a flag, a gate or a field. A drop-in of k3s appends to a field that ends in a plus.
	oneName = regexp.MustCompile(`^[\w./:-]*\+?$`)
	// nameAndValue is a flag whose value follows after a space, which is a mistake that is reported.
	nameAndValue = regexp.MustCompile(`^([\w-]+) `)
)

// keepName drops a value that is written as a part of the name.
func keepName(name string) string {
	if oneName.MatchString(name) {
		return name
	}
	if match := nameAndValue.FindStringSubmatch(name); match != nil {
		return match[1] + " value"
	}
	return unquotable
}

// keepVersion reduces the reference of an image to its tag, if that is a version.
func keepVersion(reference string) string {
	if reference == "" {
		return ""
	}
	if own := imageVersion(reference); own.Major() == 1 {
		return "image:" + own.String()
	}
	return "image"
}

func imageVersion(reference string) version.Version {
	reference, _, _ = strings.Cut(reference, "@")
	return version.Read(reference[strings.LastIndex(reference, ":")+1:])
}
