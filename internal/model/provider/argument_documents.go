package provider

import (
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"maps"
	gopath "path"
	"slices"
	"strings"

	"github.com/go-openapi/jsonpointer"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
)

// Layer is a field of a bootstrap configuration whose patches build a configuration file (a document)
// of a machine, such as its KubeletConfiguration. This file applies those patches, so that the
// arguments in the document can be checked. The field holds YAML text, a list of such texts, or the
// operations of a JSON patch. A text that holds a list is a JSON patch; any other text is merged.
type Layer struct {
	Field string `json:"field"`
	// Files are path patterns. If set, Field is a list of files, and the matching files are applied in
	// the order of their paths. Directory is the field that names the patterns' folder.
	Files     []string `json:"files"`
	Directory string   `json:"directory"`
	// ByKind nests each YAML document below a field that is named after its kind.
	ByKind bool `json:"byKind"`
	// PlusAppends merges as k3s and RKE2 do: KEY replaces a list, and KEY+ appends to it.
	PlusAppends bool `json:"plusAppends"`
}

// configFile is the part of a configuration file that its layers set. What the provider generates is
// missing, so a patch creates the parent fields that it needs.
type configFile struct {
	content Object
	// patches hold the result of each patch alone, which shows the field that an argument comes from.
	patches []appliedPatch
	// replacedKeys are the keys for which a drop-in file discards what the provider wrote.
	replacedKeys map[string]bool
}

type appliedPatch struct {
	field   string
	content Object
}

// argumentsAt returns the arguments at a place (a field that holds arguments) of the document. Each
// argument names the field of the last patch that sets it.
func (d *configFile) argumentsAt(place Place, component kubeflags.Component) []kubeflags.Argument {
	found := place.decode(place.contentIn(d.content), component)
	if len(found) == 0 {
		return nil
	}

	origins := map[kubeflags.Argument]string{}
	for _, patch := range d.patches {
		for _, a := range place.decode(place.contentIn(patch.content), component) {
			origins[a] = patch.field
		}
	}
	for i, a := range found {
		found[i].Field = origins[a]
	}
	return found
}

func (p Place) contentIn(document Object) any {
	if p.Field == "" {
		return document
	}
	return valueAt(document, p.Field)
}

// document returns the named configuration file, which it builds on first use.
func (r *argumentReader) document(name string) *configFile {
	if d, built := r.documents[name]; built {
		return d
	}

	d := &configFile{content: Object{}, replacedKeys: map[string]bool{}}
	for _, layer := range r.Documents[name] {
		if len(layer.Files) == 0 {
			r.addPatches(d, layer)
		} else {
			r.addFiles(d, layer)
		}
	}
	if r.documents == nil {
		r.documents = map[string]*configFile{}
	}
	r.documents[name] = d
	return d
}

func (r *argumentReader) addPatches(d *configFile, layer Layer) {
	field := joinFields(r.Root, layer.Field)
	switch content := r.value(layer.Field).(type) {
	case string:
		r.addText(d, layer, field, content)
	case []any:
		for i, item := range content {
			itemField := fmt.Sprintf("%s[%d]", field, i)
			if patch, isText := item.(string); isText {
				r.addText(d, layer, itemField, patch)
			} else {
				d.add(itemField, []any{item})
			}
		}
	}
}

func (r *argumentReader) addFiles(d *configFile, layer Layer) {
	files, _ := r.value(layer.Field).([]any)
	var matching []int
	for i, file := range files {
		if r.isLayerFile(layer, file) {
			matching = append(matching, i)
		}
	}
	slices.SortStableFunc(matching, func(a, b int) int { return strings.Compare(stringAt(files[a], "path"), stringAt(files[b], "path")) })

	for _, i := range matching {
		field := fmt.Sprintf("%s[%d]", joinFields(r.Root, layer.Field), i)
		content, err := fileContent(files[i])
		if err != nil {
			r.unreadable = append(r.unreadable, field+" "+err.Error())
			continue
		}
		r.addText(d, layer, field+".content", content)
	}
}

func (r *argumentReader) isLayerFile(layer Layer, file any) bool {
	var directory string
	if layer.Directory != "" {
		directory = scalarString(r.value(layer.Directory))
		if directory == "" {
			return false
		}
	}

	return slices.ContainsFunc(layer.Files, func(pattern string) bool {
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
func (r *argumentReader) addText(d *configFile, layer Layer, field, content string) {
	patches, parsedAll := layer.parse(content)
	for _, patch := range patches {
		if dropIn, isMap := patch.(Object); isMap && layer.PlusAppends {
			d.addDropIn(field, dropIn)
		} else {
			d.add(field, patch)
		}
	}
	if !parsedAll {
		r.unreadable = append(r.unreadable, field+" is not plain YAML")
	}
}

// parse returns the YAML documents of a text. It stops at the first that is invalid or plain text.
func (l Layer) parse(content string) (patches []any, parsedAll bool) {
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

		if kind := stringAt(patch, "kind"); kind != "" && l.ByKind {
			patch = Object{kind: patch}
		}
		patches = append(patches, patch)
	}
}

// addDropIn merges a drop-in file as pkg/configfilearg of k3s does. Within one file, KEY is assumed to
// come before KEY+.
func (d *configFile) addDropIn(field string, dropIn Object) {
	patchAlone := Object{}
	for _, written := range slices.Sorted(maps.Keys(dropIn)) {
		key, appends := strings.CutSuffix(written, "+")
		if !appends {
			d.replacedKeys[key] = true
			delete(d.content, key)
		}

		items := itemsOf(dropIn[written])
		earlier, _ := d.content[key].([]any)
		inPatch, _ := patchAlone[key].([]any)
		d.content[key] = slices.Concat(earlier, items)
		patchAlone[key] = slices.Concat(inPatch, items)
	}
	d.patches = append(d.patches, appliedPatch{field, patchAlone})
}

func (d *configFile) add(field string, patch any) {
	patchAlone := Object{}
	applyPatch(patchAlone, patch)
	d.patches = append(d.patches, appliedPatch{field, patchAlone})

	applyPatch(d.content, patch)
}

func applyPatch(target Object, patch any) {
	switch patch := patch.(type) {
	case Object:
		mergeInto(target, patch)
	case []any:
		for _, operation := range patch {
			applyOperation(target, operation)
		}
	}
}

// mergeInto applies a merge patch. Lists are replaced, as the argument lists of all supported documents are.
func mergeInto(target, patch Object) {
	for key, value := range patch {
		fields, isMap := value.(Object)
		switch {
		case key == "$patch": // a directive of a strategic merge patch, read with the parent
		case value == nil, fields["$patch"] == "delete":
			delete(target, key)
		case isMap:
			child, exists := target[key].(Object)
			if !exists || fields["$patch"] == "replace" {
				child = Object{}
			}
			mergeInto(child, fields)
			target[key] = child
		default:
			target[key] = clone(value)
		}
	}
}

// applyOperation applies one operation of a JSON patch. It leaves the items of lists alone.
func applyOperation(target Object, operation any) {
	op := stringAt(operation, "op")
	if op != "add" && op != "replace" && op != "remove" {
		return
	}

	steps := strings.Split(strings.TrimPrefix(stringAt(operation, "path"), "/"), "/")
	for _, step := range steps[:len(steps)-1] {
		key := jsonpointer.Unescape(step)
		if target[key] == nil {
			target[key] = Object{}
		}
		child, isMap := target[key].(Object)
		if !isMap {
			return
		}
		target = child
	}

	key := jsonpointer.Unescape(steps[len(steps)-1])
	if op == "remove" {
		delete(target, key)
		return
	}
	target[key] = clone(valueAt(operation, "value"))
}
