package rendercheck

import (
	"errors"
	"reflect"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var errCannotStoreFlags = errors.New("the flags cannot be stored in this file: write its spec in block style and without YAML aliases, or set ignorePaths, secretPaths and openEmbedded there by hand")

// StoreFlags returns the text of a pin file with the reader's flags added to its spec, so that a run
// without flags hashes the output in the same way. It rewrites only the fields that change.
func (r Reader) StoreFlags(text []byte, pin *render.Pin) ([]byte, error) {
	want := pin.Options()
	lines := strings.Split(strings.ReplaceAll(string(text), "\r\n", "\n"), "\n")
	var ignoreErr, secretErr, openErr error
	if added := missingGlobs(r.Ignore, want.Ignore); len(added) > 0 {
		want.Ignore = slices.Concat(want.Ignore, added)
		lines, ignoreErr = editSpecField(lines, "ignorePaths", appendItems(added))
	}
	if added := missingGlobs(r.Secret, want.SecretPaths); len(added) > 0 {
		want.SecretPaths = slices.Concat(want.SecretPaths, added)
		lines, secretErr = editSpecField(lines, "secretPaths", appendItems(added))
	}
	if r.OpenEmbedded && !want.OpenEmbedded {
		want.OpenEmbedded = true
		lines, openErr = editSpecField(lines, "openEmbedded", setTrue)
	}
	if reflect.DeepEqual(want, pin.Options()) {
		return text, nil
	}

	newline := "\n"
	if strings.Contains(string(text), "\r\n") {
		newline = "\r\n"
	}
	edited := []byte(strings.Join(lines, newline))

	// YAML has more layouts than an edit of lines can handle, so read the result back.
	stored, err := render.ParsePin("", edited)
	if errors.Join(ignoreErr, secretErr, openErr, err) != nil || !reflect.DeepEqual(stored.Options(), want) {
		return nil, errCannotStoreFlags
	}
	return edited, nil
}

func missingGlobs(globs, stored render.Globs) render.Globs {
	return lists.Filter(lists.Distinct(globs), func(glob string) bool { return !slices.Contains(stored, glob) })
}

func appendItems(items []string) func(*yaml.Node) {
	return func(list *yaml.Node) {
		list.Kind, list.Tag = yaml.SequenceNode, "!!seq"
		for _, item := range items {
			list.Content = append(list.Content, &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: item})
		}
	}
}

func setTrue(value *yaml.Node) {
	*value = yaml.Node{Kind: yaml.ScalarNode, Value: "true", LineComment: value.LineComment}
}

// editSpecField applies edit to the value of a field of spec, and replaces the lines of that field. A
// missing field is added at the end of spec.
func editSpecField(lines []string, name string, edit func(value *yaml.Node)) ([]string, error) {
	var document yaml.Node
	if err := yaml.Unmarshal([]byte(strings.Join(lines, "\n")), &document); err != nil || len(document.Content) == 0 {
		return nil, errCannotStoreFlags
	}
	spec, found := findField(document.Content[0], "spec")
	if !found || len(spec.value.Content) == 0 {
		return nil, errCannotStoreFlags
	}

	field, found := findField(spec.value, name)
	if !found {
		field = yamlField{key: &yaml.Node{Kind: yaml.ScalarNode, Value: name, Column: spec.value.Content[0].Column}, value: new(yaml.Node)}
		spec.value.Content = append(spec.value.Content, field.key, field.value)
	}
	edit(field.value)

	switch {
	case spec.value.Style&yaml.FlowStyle != 0:
		return spec.writeOver(lines, spec.key.Line-1, spec.end(lines))
	case found:
		return field.writeOver(lines, field.key.Line-1, field.end(lines))
	}
	return field.writeOver(lines, spec.end(lines), spec.end(lines))
}

// yamlField is one entry of a YAML mapping.
type yamlField struct{ key, value *yaml.Node }

func findField(mapping *yaml.Node, name string) (yamlField, bool) {
	for i := 0; i+1 < len(mapping.Content); i += 2 {
		if mapping.Content[i].Value == name {
			return yamlField{mapping.Content[i], mapping.Content[i+1]}, true
		}
	}
	return yamlField{}, false
}

// end returns the index after the last line of the field's value.
func (f yamlField) end(lines []string) int {
	end := f.key.Line
	for i := end; i < len(lines); i++ {
		content := strings.TrimLeft(lines[i], " ")
		if content == "" || content[0] == '#' {
			continue
		}
		// The items of a list and a closing bracket need no more indentation than their key.
		continuesValue := len(lines[i])-len(content) >= f.key.Column || strings.HasPrefix(content, "- ") || content[0] == ']' || content[0] == '}'
		if !continuesValue {
			break
		}
		end = i + 1
	}
	return end
}

// writeOver replaces lines[from:to] with the field, indented as its key is.
func (f yamlField) writeOver(lines []string, from, to int) ([]string, error) {
	if to > len(lines) { // The parser counts line breaks other than LF too.
		return nil, errCannotStoreFlags
	}
	// The comments above and below the field are outside of the replaced lines.
	key := *f.key
	key.HeadComment, key.FootComment = "", ""

	var text strings.Builder
	encoder := yaml.NewEncoder(&text)
	encoder.SetIndent(2)
	if err := encoder.Encode(&yaml.Node{Kind: yaml.MappingNode, Content: []*yaml.Node{&key, f.value}}); err != nil {
		return nil, err
	}

	indent := strings.Repeat(" ", key.Column-1)
	written := lists.Map(strings.Split(strings.TrimSuffix(text.String(), "\n"), "\n"), func(line string) string { return indent + line })
	return slices.Concat(lines[:from], written, lines[to:]), nil
}
