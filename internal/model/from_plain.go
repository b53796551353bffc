package model

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"

	"go.yaml.in/yaml/v3"
)

// NodeFromPlain converts Go data, as Kubernetes' libraries return it, to a node without positions. It fails only for
// what JSON cannot hold, such as NaN.
//
// yaml.Node.Encode cannot do this: it fails on a list with a text whose first line is empty or indented, as Helm's
// nindent writes it.
func NodeFromPlain[T any](data T) (*yaml.Node, error) {
	text, err := json.Marshal(data)
	if err != nil {
		return nil, err
	}
	return readNode(jsontext.NewDecoder(bytes.NewBuffer(text), jsontext.AllowDuplicateNames(true)))
}

func readNode(decoder *jsontext.Decoder) (*yaml.Node, error) {
	token, err := decoder.ReadToken()
	if err != nil {
		return nil, err
	}
	switch token.Kind() {
	case '{':
		return readChildren(decoder, yaml.MappingNode, '}')
	case '[':
		return readChildren(decoder, yaml.SequenceNode, ']')
	case '"':
		return &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Style: yaml.DoubleQuotedStyle, Value: token.String()}, nil
	}
	return &yaml.Node{Kind: yaml.ScalarNode, Value: token.String()}, nil
}

func readChildren(decoder *jsontext.Decoder, kind yaml.Kind, end jsontext.Kind) (*yaml.Node, error) {
	parent := &yaml.Node{Kind: kind}
	for decoder.PeekKind() != end {
		child, err := readNode(decoder)
		if err != nil {
			return nil, err
		}
		parent.Content = append(parent.Content, child)
	}
	_, err := decoder.ReadToken()
	return parent, err
}
