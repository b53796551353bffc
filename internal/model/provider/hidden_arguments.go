package provider

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// HidesArguments reports whether the flags in a bootstrap configuration cannot be checked, because a text
// that matters is encrypted or masked. isHidden recognizes such texts. Any part of a patch matters. In a
// field such as kubeletExtraArgs, only the names of flags and the values that some rule reads do.
func HidesArguments(kind string, read func(path ...string) any, isHidden func(text string) bool) bool {
	r := newReaderForKindOrTemplate(kind, read)
	if r == nil {
		return false
	}

	return r.hasHiddenPatch(isHidden) || r.hasHiddenArgumentField(isHidden)
}

// hasHiddenPatch looks at the patches of each configuration file, such as the KubeletConfiguration.
func (r *argumentReader) hasHiddenPatch(isHidden func(string) bool) bool {
	for _, patchSources := range r.config.Documents {
		for _, patchSource := range patchSources {
			if anyString(r.possiblePatches(patchSource, isHidden), isHidden) {
				return true
			}
		}
	}
	return false
}

// hasHiddenArgumentField looks at the fields of the manifest that give a program, such as the kubelet, its
// arguments or its version. It skips fields in patched files, which hasHiddenPatch covers.
func (r *argumentReader) hasHiddenArgumentField(isHidden func(string) bool) bool {
	for _, program := range r.config.Components {
		argumentSources, versionSources := program.From, program.Version
		for _, source := range slices.Concat(argumentSources, versionSources) {
			if source.isInObject() && source.hasHiddenArgument(r.value(source.Field), isHidden) {
				return true
			}
		}
	}
	return false
}

// possiblePatches returns the patches of a source. If the path or directory of a file is hidden, the file may
// be a patch, so the result includes that hidden text.
func (r *argumentReader) possiblePatches(source PatchSource, isHidden func(string) bool) any {
	if source.isInline() {
		return r.value(source.Field)
	}
	if source.Directory != "" && isHidden(scalarString(r.value(source.Directory))) {
		return r.value(source.Directory)
	}

	files, _ := r.value(source.Field).([]any)
	return lists.Filter(files, func(file any) bool { return r.isPatchFile(source, file) || isHidden(stringAt(file, "path")) })
}

// hasHiddenArgument reports whether a hidden text in the content of a field matters. Only a list of flags
// can be taken apart to find that it does not.
func (s ArgumentSource) hasHiddenArgument(content any, isHidden func(string) bool) bool {
	if !anyString(content, isHidden) {
		return false
	}
	if !s.isPlainFlagList() {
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
