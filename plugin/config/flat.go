package config

import (
	"strings"

	"go.yaml.in/yaml/v3"
)

// FromConfigMap reads settings from the data of a ConfigMap, which is how some tools configure KRM
// functions. All values are strings: a list is written as "a,b", and a map as "A=true,B=false". Inline
// objects and ignore entries cannot be written in this form.
func FromConfigMap(data *yaml.Node, file string) (*Loaded, error) {
	tree := &yaml.Node{Kind: yaml.MappingNode, Tag: "!!map", Line: data.Line, Column: data.Column}
	for i := 0; i+1 < len(data.Content); i += 2 {
		key, value := data.Content[i], data.Content[i+1]
		if value.Kind == yaml.ScalarNode {
			key, value = unflatten(key, value)
		}
		tree.Content = append(tree.Content, key, value)
	}
	return FromNode(tree, file)
}

// unflatten converts the string value of a key into the list, map or typed scalar that its setting
// expects.
func unflatten(key, value *yaml.Node) (k, v *yaml.Node) {
	switch key.Value {
	case "checks", "modules", "ignorePaths", "setFrom", "unrelated", "fetchAllow", "machineKinds", "lookup", "crds":
		return key, splitToSequence(value)
	case "base":
		return key, singleEntryMapping(value, "files", splitToSequence(value))
	case "featureGates", "set":
		out := &yaml.Node{Kind: yaml.MappingNode, Tag: "!!map", Line: value.Line, Column: value.Column}
		for _, pair := range splitToSequence(value).Content {
			name, text, _ := strings.Cut(pair.Value, "=")
			out.Content = append(out.Content, untaggedScalar(value, strings.TrimSpace(name)), untaggedScalar(value, strings.TrimSpace(text)))
		}
		return key, out
	case "requireComplete", "stamp", "prune", "maxMinorSkew", "noRollout", "maxMachines", "requireApproval", "gateScaleDown", "fetch":
		return key, untaggedScalar(value, value.Value)
	}
	return key, value
}

func splitToSequence(value *yaml.Node) *yaml.Node {
	out := &yaml.Node{Kind: yaml.SequenceNode, Tag: "!!seq", Line: value.Line, Column: value.Column}
	for _, item := range strings.Split(value.Value, ",") {
		if item = strings.TrimSpace(item); item != "" {
			out.Content = append(out.Content, untaggedScalar(value, item))
		}
	}
	return out
}

func singleEntryMapping(position *yaml.Node, key string, value *yaml.Node) *yaml.Node {
	return &yaml.Node{Kind: yaml.MappingNode, Tag: "!!map", Line: position.Line, Column: position.Column, Content: []*yaml.Node{untaggedScalar(position, key), value}}
}

// untaggedScalar returns a scalar whose type YAML infers from the text, as in a settings file. It takes
// its line and column from position.
func untaggedScalar(position *yaml.Node, text string) *yaml.Node {
	return &yaml.Node{Kind: yaml.ScalarNode, Value: text, Line: position.Line, Column: position.Column}
}
