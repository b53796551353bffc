package render

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// SetPinned returns the text of a pin file with its `pinned` section replaced by state. The rest of the
// file stays the same byte for byte, including comments and line endings.
func SetPinned(text []byte, state Pinned) ([]byte, error) {
	var root yaml.Node
	if err := yaml.Unmarshal(text, &root); err != nil || len(root.Content) == 0 || root.Content[0].Kind != yaml.MappingNode {
		return nil, errors.New("not a valid RenderPin")
	}
	if root.Content[0].Style&yaml.FlowStyle != 0 {
		return nil, errors.New("the pin is JSON or flow-style YAML: write it in block style so that it can be updated")
	}

	section, err := pinnedSection(root.Content[0], state)
	if err != nil {
		return nil, err
	}

	plain := strings.ReplaceAll(string(text), "\r\n", "\n")
	if strings.ContainsAny(plain, "\r\u0085\u2028\u2029") {
		return nil, errors.New("the pin has unusual line breaks: use LF or CRLF so that it can be updated")
	}

	lines := strings.SplitAfter(plain, "\n")
	from, to := pinnedLines(root.Content[0], lines)
	lacksFinalNewline := from == len(lines) && from > 0 && !strings.HasSuffix(lines[from-1], "\n") && lines[from-1] != ""
	if lacksFinalNewline {
		section = "\n" + section
	}

	out := strings.Join(lines[:from], "") + section + strings.Join(lines[to:], "")
	if bytes.Contains(text, []byte("\r\n")) {
		out = strings.ReplaceAll(out, "\n", "\r\n")
	}
	return []byte(out), nil
}

// pinnedLines returns the half-open range of lines of the `pinned` section, or an empty range at the
// end if there is none.
func pinnedLines(root *yaml.Node, lines []string) (from, to int) {
	for i := 0; i+1 < len(root.Content); i += 2 {
		if root.Content[i].Value != "pinned" {
			continue
		}
		from = root.Content[i].Line - 1
		to = len(lines)
		if i+2 < len(root.Content) {
			to = root.Content[i+2].Line - 1
		}
		return from, endOfBlock(lines, from, to)
	}
	return len(lines), len(lines)
}

// endOfBlock returns the index after the block's last indented line, so that trailing blank lines and
// comments are not replaced.
func endOfBlock(lines []string, from, to int) int {
	end := from + 1
	for i := from + 1; i < to; i++ {
		line := lines[i]
		if strings.HasPrefix(line, "---") || strings.HasPrefix(line, "...") {
			break
		}
		if strings.TrimSpace(line) != "" && (line[0] == ' ' || line[0] == '\t') {
			end = i + 1
		}
	}
	return end
}

// pinnedSection is the new text of `pinned`. Comments on its version and
// fingerprint are kept; digests are written anew.
func pinnedSection(root *yaml.Node, state Pinned) (string, error) {
	var value yaml.Node
	if err := value.Encode(state); err != nil {
		return "", fmt.Errorf("encode the pinned state: %w", err)
	}

	key := &yaml.Node{Kind: yaml.ScalarNode, Value: "pinned"}
	i := slices.IndexFunc(root.Content, func(n *yaml.Node) bool { return n.Kind == yaml.ScalarNode && n.Value == "pinned" })
	if i >= 0 && i+1 < len(root.Content) {
		key.LineComment = root.Content[i].LineComment
		keepComments(root.Content[i+1], &value)
	}

	var buf bytes.Buffer
	enc := yaml.NewEncoder(&buf)
	enc.SetIndent(2)
	if err := enc.Encode(&yaml.Node{Kind: yaml.MappingNode, Content: []*yaml.Node{key, &value}}); err != nil {
		return "", fmt.Errorf("encode the pinned state: %w", err)
	}
	return buf.String(), nil
}

func keepComments(old, value *yaml.Node) {
	for i := 0; i+1 < len(value.Content); i += 2 {
		for j := 0; j+1 < len(old.Content); j += 2 {
			if old.Content[j].Value == value.Content[i].Value {
				value.Content[i].HeadComment = old.Content[j].HeadComment
				value.Content[i+1].LineComment = old.Content[j+1].LineComment
			}
		}
	}
}
