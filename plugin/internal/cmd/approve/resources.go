package approve

import (
	"errors"
	"path"
	"reflect"
	"slices"
	"strings"

	kyaml "sigs.k8s.io/kustomize/kyaml/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
)

// updateResources applies file edits to a kustomization's resources. It returns nil if none change.
func updateResources(text, dir string, edits []fileEdit) ([]byte, error) {
	edited := text
	for _, e := range edits {
		file, _ := workdir.PathWithin(dir, e.name)

		var err error
		if edited, err = setListed(edited, file, !e.removesFile()); err != nil {
			return nil, err
		}
	}
	if edited == text {
		return nil, nil
	}
	return []byte(edited), nil
}

// setListed adds a file to the resources of a kustomization, or removes it. The YAML encoder drops
// blank lines and realigns comments, so it edits one line instead, if that gives the same data as the
// encoder.
func setListed(text, file string, listed bool) (string, error) {
	root, err := kyaml.Parse(text)
	if err != nil {
		return "", err
	}
	resources, err := root.Pipe(kyaml.LookupCreate(kyaml.SequenceNode, "resources"))
	if err != nil {
		return "", err
	}
	list := resources.YNode()
	if list == nil || list.Kind != kyaml.SequenceNode {
		return "", errors.New("resources is not a list")
	}

	i := slices.IndexFunc(list.Content, func(n *kyaml.Node) bool { return path.Clean(n.Value) == file })
	found := i >= 0
	if found == listed {
		return text, nil
	}

	var editedByLine string
	if listed {
		editedByLine = withItem(text, list, file)
		list.Content = append(list.Content, kyaml.NewStringRNode(file).YNode())
	} else {
		editedByLine = withoutLine(text, list.Content[i].Line)
		list.Content = slices.Delete(list.Content, i, i+1)
	}

	style := kyaml.SequenceIndentStyle(kyaml.DeriveSeqIndentStyle(text))
	encoded, err := kyaml.MarshalWithOptions(root.Document(), &kyaml.EncoderOptions{SeqIndent: style})
	if err != nil {
		return "", err
	}
	if sameData(editedByLine, string(encoded)) {
		return editedByLine, nil
	}
	return string(encoded), nil
}

// withItem adds a line after the last item of a list, with its indentation and its line ending.
func withItem(text string, list *kyaml.Node, item string) string {
	if len(list.Content) == 0 {
		return text
	}
	last := list.Content[len(list.Content)-1].Line

	newline := "\n"
	if strings.Contains(text, "\r\n") {
		newline = "\r\n"
	}
	lines := strings.Split(text, newline)
	if last > len(lines) {
		return text
	}

	indent, _, _ := strings.Cut(lines[last-1], "-")
	return strings.Join(slices.Insert(lines, last, indent+"- "+item), newline)
}

func withoutLine(text string, line int) string {
	lines := strings.SplitAfter(text, "\n")
	if line > len(lines) {
		return text
	}
	return strings.Join(slices.Delete(lines, line-1, line), "")
}

func sameData(a, b string) bool {
	var x, y any
	if kyaml.Unmarshal([]byte(a), &x) != nil || kyaml.Unmarshal([]byte(b), &y) != nil {
		return false
	}
	return reflect.DeepEqual(x, y)
}
