package cases

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"
)

// This file derives new revisions from those of a case.

// revisionFiles maps each path of a revision to its content.
type revisionFiles map[string]string

// with returns a copy that also has the other files.
func (files revisionFiles) with(other revisionFiles) revisionFiles {
	result := revisionFiles{}
	maps.Copy(result, files)
	maps.Copy(result, other)
	return result
}

// withEditsBetween returns a copy with the edits that lead from one revision to another, as a cherry-pick does.
func (files revisionFiles) withEditsBetween(from, to revisionFiles) revisionFiles {
	result := files.with(nil)
	for _, name := range differingFiles(from, to) {
		result.takeFile(name, to)
	}
	return result
}

func (files revisionFiles) takeFile(name string, from revisionFiles) {
	delete(files, name)
	if text, exists := from[name]; exists {
		files[name] = text
	}
}

func differingFiles(a, b revisionFiles) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(a.with(b))), func(name string) bool { return a[name] == b[name] })
}

// These patterns match "apiVersion kind".
const (
	anyPool    = `(cluster\.x-k8s|hypershift\.openshift)\.io/\w+ (MachineDeployment|MachinePool|NodePool)$`
	anyCluster = `(cluster\.x-k8s|hypershift\.openshift)\.io/\w+ (Cluster|HostedCluster)$`
)

// patchesByKind maps a pattern for "apiVersion kind" to YAML that is merged into the matching manifests.
type patchesByKind map[string]string

func (files revisionFiles) patched(patches patchesByKind) revisionFiles {
	for _, kinds := range slices.Sorted(maps.Keys(patches)) {
		files = files.rewritten(kinds, func(manifest string) string { return mergeYAML(manifest, patches[kinds]) })
	}
	return files
}

func (files revisionFiles) withoutKinds(kinds string) revisionFiles {
	return files.rewritten(kinds, func(string) string { return "" })
}

// rewritten replaces the plain manifests of some kinds. An empty replacement removes the manifest.
func (files revisionFiles) rewritten(kinds string, replace func(manifest string) string) revisionFiles {
	wanted := regexp.MustCompile(kinds)
	result := files.with(nil)
	for name, text := range files {
		if ext := path.Ext(name); ext != ".yaml" && ext != ".yml" || strings.Contains(name, "templates/") {
			continue
		}
		original := splitManifests(text)
		replaced := slices.Clone(original)
		for i, manifest := range original {
			if wanted.MatchString(manifest.kind) {
				replaced[i].text = replace(manifest.text)
			}
		}
		if !slices.Equal(original, replaced) {
			result[name] = joinManifests(replaced)
		}
	}
	return result
}

// defines reports whether there is a plain manifest for "Kind/name" in any namespace.
func (files revisionFiles) defines(subject string) bool {
	kind, name := path.Split(subject)
	isSubject := func(m manifestText) bool { return strings.HasPrefix(m.name, kind) && path.Base(m.name) == name }
	for _, text := range files {
		if slices.ContainsFunc(splitManifests(text), isSubject) {
			return true
		}
	}
	return false
}

// manifestText is a YAML document. Only a plain manifest has a kind ("apiVersion kind") and a name.
type manifestText struct{ kind, name, text string }

func splitManifests(file string) []manifestText {
	var manifests []manifestText
	for _, text := range separator.Split(file, -1) {
		if strings.TrimSpace(text) == "" {
			continue
		}
		manifest := manifestText{text: strings.TrimRight(text, "\n") + "\n"}
		var object struct {
			APIVersion, Kind string
			Metadata         struct{ Namespace, Name string }
		}
		if yaml.Unmarshal([]byte(text), &object) == nil && object.Kind != "" && object.Metadata.Name != "" {
			manifest.kind = object.APIVersion + " " + object.Kind
			manifest.name = path.Join(object.Kind, object.Metadata.Namespace, object.Metadata.Name)
		}
		manifests = append(manifests, manifest)
	}
	return manifests
}

func joinManifests(manifests []manifestText) string {
	var texts []string
	for _, manifest := range manifests {
		if manifest.text != "" {
			texts = append(texts, manifest.text)
		}
	}
	return strings.Join(texts, "---\n")
}

// mergeYAML merges maps and appends lists. It leaves text that is not YAML as it is.
func mergeYAML(text, patch string) string {
	var original, addition any
	if yaml.Unmarshal([]byte(text), &original) != nil {
		return text
	}
	if err := yaml.Unmarshal([]byte(patch), &addition); err != nil {
		panic(err)
	}
	merged, err := yaml.Marshal(mergeValues(original, addition))
	if err != nil {
		panic(err)
	}
	return string(merged)
}

func mergeValues(original, addition any) any {
	switch addition := addition.(type) {
	case map[string]any:
		if fields, ok := original.(map[string]any); ok {
			for key, value := range addition {
				fields[key] = mergeValues(fields[key], value)
			}
			return fields
		}
	case []any:
		if items, ok := original.([]any); ok {
			return append(items, addition...)
		}
	}
	return addition
}

// partialChange is a revision that has only a part of a case's change.
type partialChange struct {
	name  string
	files revisionFiles
}

// singleEdits returns each revision that takes one file or one manifest from end, and all else from start.
// Its name is that of the file or manifest, followed by the suffix.
func singleEdits(start, end revisionFiles, suffix string) []partialChange {
	var parts []partialChange
	for _, file := range differingFiles(start, end) {
		wholeFile := start.with(nil)
		wholeFile.takeFile(file, end)
		parts = append(parts, partialChange{file + suffix, wholeFile})

		from, fromPlain := manifestsByName(start[file])
		to, toPlain := manifestsByName(end[file])
		edited := differingFiles(from, to)
		if !fromPlain || !toPlain || len(edited) < 2 {
			continue
		}
		for _, name := range edited {
			others := slices.DeleteFunc(splitManifests(start[file]), func(m manifestText) bool { return m.name == name })
			text := joinManifests(append(others, manifestText{text: to[name]}))
			parts = append(parts, partialChange{name + suffix, start.with(revisionFiles{file: text})})
		}
	}
	return parts
}

// manifestsByName fails unless each document is a plain manifest with a name of its own.
func manifestsByName(file string) (map[string]string, bool) {
	texts := map[string]string{}
	for _, manifest := range splitManifests(file) {
		if manifest.name == "" || texts[manifest.name] != "" {
			return nil, false
		}
		texts[manifest.name] = manifest.text
	}
	return texts, true
}
