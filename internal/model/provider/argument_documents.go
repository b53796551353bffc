package provider

import (
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	gopath "path"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// PatchSource is a field of a bootstrap configuration that holds patches for a configuration file of the
// machine. For example, this source finds kubeadm's patches for the KubeletConfiguration:
//
//	field: files
//	files: ["kubeletconfiguration*.json", "kubeletconfiguration*.yaml"]
//	directory: joinConfiguration.patches.directory
type PatchSource struct {
	// Field holds YAML text, a list of such texts, or the operations of a JSON patch.
	Field string `json:"field"`
	// Files are path patterns. If set, Field is a list of files instead, and the matching files are applied
	// in the order of their paths. Directory is the field that names the patterns' folder.
	Files     []string `json:"files"`
	Directory string   `json:"directory"`
	// ByKind nests each YAML document below a field that is named after its kind.
	ByKind bool `json:"byKind"`
	// PlusAppends merges as k3s and RKE2 do: KEY replaces a list, and KEY+ appends to it.
	PlusAppends bool `json:"plusAppends"`
}

func (s PatchSource) isInline() bool { return len(s.Files) == 0 }

// InlinePatchFields returns the paths of the fields in which a kind holds patches for a machine's configuration,
// such as spec.strategicPatches in a TalosConfig.
func InlinePatchFields(kind string) []string {
	r := newReaderForKindOrTemplate(kind, nil)
	if r == nil {
		return nil
	}

	var fields []string
	for _, sources := range r.config.Documents {
		for _, source := range sources {
			if source.isInline() {
				fields = append(fields, joinFields(r.specPath, joinFields(r.config.Root, source.Field)))
			}
		}
	}
	slices.Sort(fields)
	return fields
}

// ParsePatches returns the YAML documents of a patch. parsedAll is false if one is invalid or plain text.
func ParsePatches(text string) (documents []any, parsedAll bool) { return PatchSource{}.parse(text) }

// document returns the named configuration file with the object's patches applied, so that the flags in
// it can be checked. A patch that cannot be read is skipped, and noted in r.unreadable.
func (r *argumentReader) document(name string) *configFile {
	if patched, built := r.documents[name]; built {
		return patched
	}

	patched := &configFile{content: Object{}, replacedKeys: map[string]bool{}}
	for _, source := range r.config.Documents[name] {
		if source.isInline() {
			r.addInlinePatches(patched, source)
		} else {
			r.addFiles(patched, source)
		}
	}
	if r.documents == nil {
		r.documents = map[string]*configFile{}
	}
	r.documents[name] = patched
	return patched
}

func (r *argumentReader) addInlinePatches(patched *configFile, source PatchSource) {
	field := joinFields(r.config.Root, source.Field)
	switch content := r.value(source.Field).(type) {
	case string:
		r.addText(patched, source, field, content)
	case []any:
		for i, item := range content {
			itemField := fmt.Sprintf("%s[%d]", field, i)
			if patch, isText := item.(string); isText {
				r.addText(patched, source, itemField, patch)
			} else {
				patched.add(itemField, []any{item})
			}
		}
	}
}

func (r *argumentReader) addFiles(patched *configFile, source PatchSource) {
	files, _ := r.value(source.Field).([]any)
	var matching []int
	for i, file := range files {
		if r.isPatchFile(source, file) {
			matching = append(matching, i)
		}
	}
	slices.SortStableFunc(matching, func(a, b int) int { return strings.Compare(stringAt(files[a], "path"), stringAt(files[b], "path")) })

	for _, i := range matching {
		field := fmt.Sprintf("%s[%d]", joinFields(r.config.Root, source.Field), i)
		content, err := fileContent(files[i])
		if err != nil {
			r.unreadable = append(r.unreadable, field+" "+err.Error())
			continue
		}
		r.addText(patched, source, field+".content", content)
	}
}

func (r *argumentReader) isPatchFile(source PatchSource, file any) bool {
	var directory string
	if source.Directory != "" {
		directory = scalarString(r.value(source.Directory))
		if directory == "" {
			return false
		}
	}

	return slices.ContainsFunc(source.Files, func(pattern string) bool {
		matches, _ := gopath.Match(gopath.Join(directory, pattern), gopath.Clean(stringAt(file, "path")))
		return matches
	})
}

// fileContent returns the decoded content of a file in a bootstrap configuration. The text of an error
// continues a sentence about the file.
func fileContent(file any) (string, error) {
	if !isZero(valueAt(file, "contentFrom")) {
		return "", errors.New("takes its content from another object")
	}

	content := stringAt(file, "content")
	switch stringAt(file, "encoding") {
	case "":
		return content, nil
	case "base64":
		decoded, err := base64.StdEncoding.DecodeString(content)
		if err != nil {
			return "", errors.New("is not base64")
		}
		return string(decoded), nil
	}
	return "", errors.New("is compressed")
}

// addText applies the YAML documents of a text.
func (r *argumentReader) addText(patched *configFile, source PatchSource, field, content string) {
	patches, parsedAll := source.parse(content)
	for _, patch := range patches {
		if dropIn, isMap := patch.(Object); isMap && source.PlusAppends {
			patched.addDropIn(field, dropIn)
		} else {
			patched.add(field, patch)
		}
	}
	if !parsedAll {
		r.unreadable = append(r.unreadable, field+" is not plain YAML")
	}
}

// parse returns the YAML documents of a text. It stops at the first that is invalid or plain text.
func (s PatchSource) parse(content string) (patches []any, parsedAll bool) {
	decoder := yaml.NewDecoder(strings.NewReader(content))
	for {
		var patch any
		err := decoder.Decode(&patch)
		if errors.Is(err, io.EOF) {
			return patches, true
		}
		// The parser's message is not passed on: it may quote a secret.
		if _, isText := patch.(string); err != nil || isText {
			return patches, false
		}

		if kind := stringAt(patch, "kind"); kind != "" && s.ByKind {
			patch = Object{kind: patch}
		}
		patches = append(patches, patch)
	}
}

// plainTextPatches returns the unencoded patches of a source by field.
func (r *argumentReader) plainTextPatches(source PatchSource) map[string]string {
	texts := map[string]string{}
	field := joinFields(r.config.Root, source.Field)
	if content, isText := r.value(source.Field).(string); isText {
		texts[field] = content
	}

	items, _ := r.value(source.Field).([]any)
	for i, item := range items {
		itemField := fmt.Sprintf("%s[%d]", field, i)
		if content, isText := item.(string); isText {
			texts[itemField] = content
		}
		if r.isPatchFile(source, item) && stringAt(item, "encoding") == "" {
			texts[itemField+".content"] = stringAt(item, "content")
		}
	}
	return texts
}
