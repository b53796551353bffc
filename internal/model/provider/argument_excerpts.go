package provider

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/go-openapi/jsonpointer"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A bootstrap configuration, such as a KubeadmConfig, can contain patches for the configuration files
// of a machine. A patch may hold secrets anywhere, so a stored copy of the object must not contain it.
// This file reduces a patch to an excerpt with only what the checks of command-line arguments need: the
// names of flags, the few values that are checked, and the versions of images.
//
// The catalog describes each kind by layers and places. A Layer is a field with patches for one file. A
// Place is a field that holds a component's arguments (Component.From) or image (Component.Version). It
// is in the file that Place.Document names, or else in the object itself.

// PatchExcerpts returns, by field path, an excerpt of each patch that may set arguments. An excerpt is
// a list of YAML documents. A patch that does not parse has no excerpt. read returns the object's value
// at a path.
func PatchExcerpts(kind string, read func(path ...string) any) map[string][]any {
	r := newReaderForKindOrTemplate(kind, read)
	if r == nil {
		return nil
	}

	excerpts := map[string][]any{}
	for name, layers := range r.Documents {
		for _, layer := range layers {
			for field, content := range r.plainTextPatches(layer) {
				if documents, ok := r.placesIn(name).excerpt(content, layer); ok {
					excerpts[joinFields(r.spec, field)] = documents
				}
			}
		}
	}
	return excerpts
}

// HidesArguments reports whether a value that cannot be read (isHidden), such as an encrypted one, is
// in a patch or an argument of the object, so that its arguments cannot be checked.
func HidesArguments(kind string, read func(path ...string) any, isHidden func(text string) bool) bool {
	r := newReaderForKindOrTemplate(kind, read)
	if r == nil {
		return false
	}

	for _, layers := range r.Documents {
		for _, layer := range layers {
			if anyString(r.layerContent(layer, isHidden), isHidden) {
				return true
			}
		}
	}
	for _, c := range r.Components {
		for _, place := range slices.Concat(c.From, c.Version) {
			if place.Document == "" && place.hasHiddenArgument(r.value(place.Field), isHidden) {
				return true
			}
		}
	}
	return false
}

// newReaderForKindOrTemplate returns nil for a kind whose arguments are not described. It accepts the
// template of a control plane too, because the control plane is generated from it.
func newReaderForKindOrTemplate(kind string, read func(path ...string) any) *argumentReader {
	config := builtinCatalog().configurations[kind]
	if config == nil {
		config = builtinCatalog().configurations[strings.TrimSuffix(kind, "Template")]
	}
	if config == nil {
		return nil
	}
	return &argumentReader{Configuration: config, spec: SpecOf(kind), read: read}
}

// plainTextPatches returns the unencoded patches of a layer by field.
func (r *argumentReader) plainTextPatches(layer Layer) map[string]string {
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
		if r.isLayerFile(layer, item) && stringAt(item, "encoding") == "" {
			texts[itemField+".content"] = stringAt(item, "content")
		}
	}
	return texts
}

// layerContent returns the patches or files of a layer. It includes files with a hidden path, which may
// belong to the layer.
func (r *argumentReader) layerContent(layer Layer, isHidden func(string) bool) any {
	if len(layer.Files) == 0 {
		return r.value(layer.Field)
	}
	if layer.Directory != "" && isHidden(scalarString(r.value(layer.Directory))) {
		return r.value(layer.Directory)
	}

	files, _ := r.value(layer.Field).([]any)
	return lists.Filter(files, func(file any) bool { return r.isLayerFile(layer, file) || isHidden(stringAt(file, "path")) })
}

func (p Place) hasHiddenArgument(content any, isHidden func(string) bool) bool {
	if !anyString(content, isHidden) {
		return false
	}
	if p.Option != "" || p.Flag != "" || p.KubeletConfiguration { // the place holds values, not a list of flags
		return true
	}

	return slices.ContainsFunc(flagsIn(content), func(a kubeflags.Argument) bool {
		if a.Name == maskedWord || isHidden(a.Name) { // maskedWord stands for a name that may be secret
			return true
		}
		return kubeflags.ReadsValue(a.Name) && isHidden(a.Value)
	})
}

func anyString(v any, matches func(string) bool) bool {
	switch v := v.(type) {
	case string:
		return matches(v)
	case []any:
		return slices.ContainsFunc(v, func(item any) bool { return anyString(item, matches) })
	case Object:
		for _, field := range v {
			if anyString(field, matches) {
				return true
			}
		}
	}
	return false
}

// documentPlaces are the places of one configuration file.
type documentPlaces struct{ arguments, versions []Place }

func (r *argumentReader) placesIn(document string) documentPlaces {
	inDocument := func(p Place) bool { return p.Document == document }
	var places documentPlaces
	for _, c := range r.Components {
		for _, p := range lists.Filter(c.From, inDocument) {
			places.arguments = append(places.arguments, p.expandFields()...)
		}
		places.versions = append(places.versions, lists.Filter(c.Version, inDocument)...)
	}
	return places
}

// expandFields returns one place for each field that is read: KEY and KEY+ of a k3s drop-in, or each
// field of a KubeletConfiguration.
func (p Place) expandFields() []Place {
	if len(p.ReplacedFields) > 0 { // in a drop-in, KEY replaces earlier arguments and KEY+ appends to them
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

// excerpt parses a patch and reduces each of its YAML documents. ok is false if the patch does not parse.
func (d documentPlaces) excerpt(content string, layer Layer) (documents []any, ok bool) {
	patches, ok := layer.parse(content)
	if !ok {
		return nil, false
	}

	documents = []any{}
	for _, patch := range patches {
		switch patch := patch.(type) {
		case Object:
			documents = append(documents, d.reduceFields(nil, patch))
		case []any:
			documents = append(documents, d.reduceOperations(patch))
		}
	}
	return documents, true
}

// reduceOperations returns the relevant operations of a JSON patch, with reduced values.
func (d documentPlaces) reduceOperations(operations []any) []any {
	kept := []any{}
	for _, operation := range operations {
		op := stringAt(operation, "op")
		pointer := stringAt(operation, "path")
		keys := lists.Map(strings.Split(strings.TrimPrefix(pointer, "/"), "/"), jsonpointer.Unescape)
		if slices.Contains([]string{"add", "replace", "remove"}, op) && d.isRelevant(keys) {
			kept = append(kept, Object{"op": op, "path": pointer, "value": d.reduce(keys, valueAt(operation, "value"))})
		}
	}
	return kept
}

// isRelevant reports whether the path keys is a place, a parent of a place, or a flag in a place.
func (d documentPlaces) isRelevant(keys []string) bool {
	return slices.ContainsFunc(slices.Concat(d.arguments, d.versions), func(p Place) bool {
		field := splitField(p.Field)
		shared := min(len(field), len(keys))
		return len(keys) <= len(field)+1 && slices.Equal(field[:shared], keys[:shared])
	})
}

// reduce returns the part of v, the value at the path keys, that belongs in an excerpt.
func (d documentPlaces) reduce(keys []string, v any) any {
	if fields, isMap := v.(Object); isMap {
		return d.reduceFields(keys, fields)
	}
	if v == nil {
		return nil
	}

	last := len(keys) - 1
	for _, p := range d.arguments {
		switch field := splitField(p.Field); {
		case slices.Equal(field, keys): // v is the whole place
			return p.reduceList(v)
		case slices.Equal(field, keys[:last]): // v is one flag in the place
			return reduceValue(cmp.Or(p.Flag, keys[last]), v)
		}
	}
	if slices.ContainsFunc(d.versions, func(p Place) bool { return slices.Equal(splitField(p.Field), keys) }) {
		return reduceImage(scalarString(v))
	}
	return nil
}

func (d documentPlaces) reduceFields(keys []string, fields Object) Object {
	kept := Object{}
	for key, field := range fields {
		below := append(slices.Clip(keys), key)
		switch {
		case key == "$patch":
			if field == "delete" || field == "replace" {
				kept[key] = field
			}
		case d.isRelevant(below):
			kept[reduceName(key)] = d.reduce(below, field)
		}
	}
	return kept
}

// reduceList reduces a place that holds a list or a scalar instead of a map.
func (p Place) reduceList(v any) any {
	if p.Flag != "" {
		return reduceValue(p.Flag, v)
	}
	return lists.Map(flagsIn(v), func(a kubeflags.Argument) any {
		return Object{"name": reduceName(a.Name), "value": reduceValue(a.Name, a.Value)}
	})
}

// reduceValue keeps the value of a flag only if a check reads it.
func reduceValue(flag string, v any) any {
	if !kubeflags.ReadsValue(flag) {
		return ""
	}
	if items, isList := v.([]any); isList {
		return lists.Map(items, func(item any) any { return scalarString(item) })
	}
	if on, isSwitch := v.(bool); isSwitch {
		return on
	}
	return scalarString(v)
}

var (
	// plainName matches the name of a flag, feature gate or field. In a k3s drop-in, it may end in a plus.
	plainName = regexp.MustCompile(`^[\w./:-]*\+?$`)
	// nameAndValue matches "flag value" written as a name, a mistake that a rule reports.
	nameAndValue = regexp.MustCompile(`^([\w-]+) `)
)

// reduceName drops a value that is written as part of the name.
func reduceName(name string) string {
	if plainName.MatchString(name) {
		return name
	}
	if match := nameAndValue.FindStringSubmatch(name); match != nil {
		return match[1] + " value"
	}
	return maskedWord
}

// reduceImage reduces the reference of an image to its tag, if that is a version.
func reduceImage(reference string) string {
	if reference == "" {
		return ""
	}
	if tag := imageVersion(reference); tag.Major() == 1 {
		return "image:" + tag.String()
	}
	return "image"
}

func imageVersion(reference string) version.Version {
	reference, _, _ = strings.Cut(reference, "@")
	return version.ParseOrZero(reference[strings.LastIndex(reference, ":")+1:])
}
