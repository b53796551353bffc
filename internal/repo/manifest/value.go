package manifest

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Canonical serializes a value for comparisons and digests, regardless of its style and key order. It omits
// the top-level keys in except.
//
// Kubernetes and Helm read `enabled: yes` as a boolean, and `enabled: "yes"` as a string. The parser gives
// a string for both, so the keys with such an unquoted value are appended to tell them apart.
func Canonical(v model.Value, except ...string) string {
	var booleanKeys []string
	text := v.Canonical(func(key string, field model.Value) (omit bool) {
		isUnquotedBoolean := len(field.Text()) <= len("yes") && field.Tag() == "!!str" && field.Ambiguous()
		if isUnquotedBoolean && !slices.Contains(except, key) {
			booleanKeys = append(booleanKeys, key)
		}
		return false
	}, except...)
	slices.Sort(booleanKeys)
	return text + strings.Join(booleanKeys, ",")
}

// Equal reports whether two objects have the same content. Either may be nil.
func Equal(a, b *model.Object) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Value == b.Value || Canonical(a.Value) == Canonical(b.Value)
}

// Hash returns a digest of texts in order. Approvals store it, so its formula cannot change.
func Hash(parts ...string) string {
	all := make([]byte, 0, 1024)
	for _, part := range parts {
		all = append(append(strconv.AppendInt(all, int64(len(part)), 10), ':'), part...)
	}
	sum := sha256.Sum256(all)
	return string(hex.AppendEncode(all[:0], sum[:]))
}

// StringItems returns the items of a list of strings.
func StringItems(v model.Value) []string { return lists.Map(v.Items(), model.Value.Text) }

// ToMap decodes an object. It is nil if the object cannot be decoded.
func ToMap(o *model.Object) map[string]any {
	data, _ := o.Plain()
	fields, _ := data.(map[string]any)
	return fields
}

// ToJSON encodes a value.
func ToJSON(v model.Value) ([]byte, error) {
	data, err := v.Plain()
	if err != nil {
		return nil, err
	}
	return json.Marshal(data)
}

// Decode reads a value into a struct with JSON tags. An absent value changes nothing.
func Decode[T any](v model.Value, into *T) error {
	if !v.Exists() {
		return nil
	}
	text, err := ToJSON(v)
	if err != nil {
		return err
	}
	return json.Unmarshal(text, into)
}

// VisitScalars calls visit for every scalar below v.
func VisitScalars(v model.Value, visit func(model.Value)) {
	for _, field := range v.Walk() {
		if field.IsScalar() {
			visit(field)
		}
	}
}

// SetAt puts value at a path of keys and list indexes, or removes that entry if value is nil. It
// creates missing mappings.
func SetAt(n *yaml.Node, keys []string, value *yaml.Node) {
	if n.Kind == yaml.SequenceNode {
		setInList(n, keys, value)
	} else {
		setInMapping(n, keys, value)
	}
}

func setInList(n *yaml.Node, keys []string, value *yaml.Node) {
	switch i, err := strconv.Atoi(keys[0]); {
	case err != nil || i < 0 || i >= len(n.Content):
		return
	case len(keys) > 1:
		SetAt(n.Content[i], keys[1:], value)
	case value == nil:
		n.Content = slices.Delete(n.Content, i, i+1)
	default:
		n.Content[i] = value
	}
}

// setInMapping turns a scalar, such as null, into a mapping if it has to add a key.
func setInMapping(n *yaml.Node, keys []string, value *yaml.Node) {
	// Content alternates keys and values. Of repeated keys, the last one counts.
	keyIndex := -1
	for i := 0; n.Kind == yaml.MappingNode && i+1 < len(n.Content); i += 2 {
		if n.Content[i].Value == keys[0] {
			keyIndex = i
		}
	}
	if keyIndex < 0 {
		if value == nil {
			return
		}
		keyIndex = len(n.Content)
		n.Kind, n.Tag, n.Value = yaml.MappingNode, "!!map", ""
		n.Content = append(n.Content, StringNode(keys[0]), &yaml.Node{Kind: yaml.MappingNode})
	}

	switch {
	case len(keys) > 1:
		SetAt(n.Content[keyIndex+1], keys[1:], value)
	case value == nil:
		n.Content = slices.Delete(n.Content, keyIndex, keyIndex+2)
	default:
		n.Content[keyIndex+1] = value
	}
}

// ValueAt follows a path of keys and list indexes.
func ValueAt(v model.Value, keys []string) model.Value {
	for _, key := range keys {
		if i, err := strconv.Atoi(key); err == nil && i >= 0 && i < len(v.Items()) {
			v = v.Items()[i]
		} else {
			v = v.Find(key)
		}
	}
	return v
}

var pathStep = regexp.MustCompile(`"(?:\\.|[^"\\])*"|[^.\[\]]+`)

// SplitPath splits a path such as spec.list[0]["a.b"].
func SplitPath(field string) []string {
	return lists.Map(pathStep.FindAllString(field, -1), func(step string) string {
		if key, err := strconv.Unquote(step); err == nil {
			return key
		}
		return step
	})
}

// StringNode makes a string node.
func StringNode(text string) *yaml.Node {
	return &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: text, Style: yaml.DoubleQuotedStyle}
}

// CiphertextPrefix begins a value that SOPS encrypted.
const CiphertextPrefix = "ENC[AES256_GCM,"

// DecodedData returns the entries of a ConfigMap or Secret, decoded. Encrypted values stay as they are.
func DecodedData(o *model.Object) map[string]string {
	out := map[string]string{}
	for key, v := range o.Find("data").Fields() {
		out[key] = v.Written()
		if decoded, ok := kinds.DecodeData(o, v); ok {
			out[key] = decoded
		}
	}
	for key, v := range o.Find("stringData").Fields() {
		out[key] = v.Written()
	}
	return out
}

// LastKeyWins drops all but the last of repeated keys, as tools do that convert YAML to JSON.
func LastKeyWins(v model.Value) model.Value {
	if !v.Present() || !v.Repeated() {
		return v
	}
	var drop func(*yaml.Node)
	drop = func(n *yaml.Node) {
		seen := map[string]bool{}
		for i := len(n.Content) - 2; n.Kind == yaml.MappingNode && i >= 0; i -= 2 {
			key := n.Content[i].Value
			if seen[key] {
				n.Content = slices.Delete(n.Content, i, i+2)
			}
			seen[key] = true
		}
		for _, child := range n.Content {
			drop(child)
		}
	}
	root := v.Node()
	drop(root)
	return model.NewValue(root)
}

// SetPosition gives a generated tree the position of what it is generated from.
func SetPosition(n *yaml.Node, line, column int) {
	n.Line, n.Column = line, column
	for _, child := range n.Content {
		SetPosition(child, line, column)
	}
}
