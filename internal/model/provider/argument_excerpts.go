package provider

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/go-openapi/jsonpointer"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// PatchExcerpts makes the patches in a bootstrap configuration safe to store. A patch may hold secrets
// anywhere, but its flags must still be checked. So an excerpt has only the names of flags, the few values
// that are checked, and the versions of images. In a TalosConfig, for example:
//
//	patch    machine: {token: hunter, kubelet: {extraArgs: {cloud-config: hunter, feature-gates: KMSv2=true}}}
//	excerpt  machine: {kubelet: {extraArgs: {cloud-config: "", feature-gates: KMSv2=true}}}
//
// The result has the YAML documents of each patch, by the path of its field. A patch that does not parse
// is left out. read returns the object's value at a path.
func PatchExcerpts(kind string, read func(path ...string) any) map[string][]any {
	r := newReaderForKindOrTemplate(kind, read)
	if r == nil {
		return nil
	}

	excerpts := map[string][]any{}
	// The provider's description lists a machine's configuration files, and the fields that patch each.
	for configFile, patchSources := range r.config.Documents {
		for _, patchSource := range patchSources {
			for field, content := range r.plainTextPatches(patchSource) {
				if documents, ok := r.keptFieldsIn(configFile).excerpt(content, patchSource); ok {
					excerpts[joinFields(r.specPath, field)] = documents
				}
			}
		}
	}
	return excerpts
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
	return newArgumentReader(config, kind, read)
}

// keptFields lists the fields of one configuration file that an excerpt keeps.
type keptFields struct {
	// arguments hold flags, like machine.kubelet.extraArgs.
	arguments []ArgumentSource
	// versions hold images, like machine.kubelet.image.
	versions []ArgumentSource
}

func (r *argumentReader) keptFieldsIn(configFile string) keptFields {
	inFile := func(s ArgumentSource) bool { return s.Document == configFile }
	var keep keptFields
	for _, component := range r.config.Components { // the kubelet, the API server and so on
		for _, flagsField := range lists.Filter(component.From, inFile) {
			keep.arguments = append(keep.arguments, flagsField.expandFields()...)
		}
		keep.versions = append(keep.versions, lists.Filter(component.Version, inFile)...)
	}
	return keep
}

// expandFields returns a source for each single field that s stands for.
func (s ArgumentSource) expandFields() []ArgumentSource {
	if s.isDropInKey() { // k3s and RKE2 read both kubelet-arg and kubelet-arg+
		appending := s
		appending.Field += "+"
		return []ArgumentSource{s, appending}
	}
	if !s.KubeletConfiguration {
		return []ArgumentSource{s}
	}

	// A KubeletConfiguration has separate fields, some of which stand for a flag.
	var sources []ArgumentSource
	for field, flag := range kubeflags.KubeletFields() {
		sources = append(sources, ArgumentSource{Document: s.Document, Field: joinFields(s.Field, field), Flag: flag})
	}
	return sources
}

// excerpt parses a patch and reduces each of its YAML documents. ok is false if the patch does not parse.
func (keep keptFields) excerpt(content string, source PatchSource) (documents []any, ok bool) {
	patches, ok := source.parse(content)
	if !ok {
		return nil, false
	}

	documents = []any{}
	for _, patch := range patches {
		switch patch := patch.(type) {
		case Object: // a merge patch
			documents = append(documents, keep.reduceFields(nil, patch))
		case []any: // a JSON patch
			documents = append(documents, keep.reduceOperations(patch))
		}
	}
	return documents, true
}

// reduceOperations returns the relevant operations of a JSON patch, with reduced values.
func (keep keptFields) reduceOperations(operations []any) []any {
	kept := []any{}
	for _, operation := range operations {
		op := stringAt(operation, "op")
		pointer := stringAt(operation, "path")
		keys := lists.Map(strings.Split(strings.TrimPrefix(pointer, "/"), "/"), jsonpointer.Unescape)
		if slices.Contains([]string{"add", "replace", "remove"}, op) && keep.isRelevant(keys) {
			kept = append(kept, Object{"op": op, "path": pointer, "value": keep.reduce(keys, valueAt(operation, "value"))})
		}
	}
	return kept
}

// isRelevant reports whether the path leads to a kept field, to one of its parents, or to a flag in it.
func (keep keptFields) isRelevant(keys []string) bool {
	return slices.ContainsFunc(slices.Concat(keep.arguments, keep.versions), func(s ArgumentSource) bool {
		field := splitField(s.Field)
		shared := min(len(field), len(keys))
		return len(keys) <= len(field)+1 && slices.Equal(field[:shared], keys[:shared])
	})
}

// reduce returns the part of v, the value at the path keys, that belongs in an excerpt.
func (keep keptFields) reduce(keys []string, v any) any {
	if fields, isMap := v.(Object); isMap {
		return keep.reduceFields(keys, fields)
	}
	if v == nil {
		return nil
	}

	last := len(keys) - 1
	for _, s := range keep.arguments {
		switch field := splitField(s.Field); {
		case slices.Equal(field, keys): // v is the whole field
			return s.reduceList(v)
		case slices.Equal(field, keys[:last]): // v is one flag in the field
			return reduceValue(cmp.Or(s.Flag, keys[last]), v)
		}
	}
	if slices.ContainsFunc(keep.versions, func(s ArgumentSource) bool { return slices.Equal(splitField(s.Field), keys) }) {
		return reduceImage(scalarString(v))
	}
	return nil
}

func (keep keptFields) reduceFields(keys []string, fields Object) Object {
	kept := Object{}
	for key, field := range fields {
		below := append(slices.Clip(keys), key)
		switch {
		case key == "$patch": // this directive can remove the flags of earlier patches
			if field == "delete" || field == "replace" {
				kept[key] = field
			}
		case keep.isRelevant(below):
			kept[reduceName(key)] = keep.reduce(below, field)
		}
	}
	return kept
}

// reduceList reduces a field that has its flags in a list or a scalar instead of a map.
func (s ArgumentSource) reduceList(v any) any {
	if s.Flag != "" { // It holds the value of one flag.
		return reduceValue(s.Flag, v)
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

// reduceName hides a value that is written as part of the name: "token hunter" becomes "token value".
func reduceName(name string) string {
	if plainName.MatchString(name) {
		return name
	}
	if match := nameAndValue.FindStringSubmatch(name); match != nil {
		return match[1] + " value"
	}
	return maskedWord
}

// reduceImage reduces the reference of an image to its tag, if that looks like a Kubernetes version.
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
