package cloudinit

import (
	"regexp"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// Part is one part of a multipart message.
type Part struct {
	// Block is the part of a cloudinit_config. It is nil in a text, and for a dynamic block.
	Block *hclsyntax.Block
	// ContentTypeAt is the start of the Content-Type header in a text.
	ContentTypeAt hcl.Range

	contentType, mergeType string
	body                   []line
}

// key is a top-level key of a cloud-config.
type key struct {
	name string
	at   hcl.Range
	// entry is the key with its value, as YAML.
	entry string
}

// visible are the lines of the body that are neither blank nor comments.
func (p Part) visible() []line {
	var out []line
	for _, l := range p.body {
		if chars := strings.TrimSpace(l.chars); chars != "" && chars != "---" && !strings.HasPrefix(chars, "#") {
			out = append(out, l)
		}
	}
	return out
}

func (p Part) isPayload() bool {
	lines := p.visible()
	isScript := strings.Contains(p.contentType, "shellscript") || strings.Contains(p.contentType, "boothook")
	return !isScript && len(lines) > 0 && strings.TrimSpace(lines[0].chars) == payloadMark
}

// isCloudConfig goes by the first lines where the content type does not say, as cloud-init does.
func (p Part) isCloudConfig() bool {
	contentType, _, _ := strings.Cut(strings.ToLower(p.contentType), ";")
	switch strings.TrimSpace(contentType) {
	case "text/cloud-config":
		return true
	case "", "text/plain", "text/x-not-multipart", "text/jinja2", unknownMark:
		for _, l := range p.body {
			if chars := strings.TrimSpace(l.chars); chars != "" && !strings.HasPrefix(chars, "## template:") {
				return chars == "#cloud-config"
			}
		}
	}
	return false
}

var keyStart = regexp.MustCompile(`^\s*\{?\s*["']?(\w+)["']?\s*:`)

// keys reads line by line, because a text with gaps need not be valid YAML. A key that
// is not known is named unknownMark.
func (p Part) keys() []key {
	lines := p.visible()
	var keys []key
	for _, l := range lines {
		topLevel := l.indentation() <= lines[0].indentation()
		match := keyStart.FindStringSubmatch(l.chars)
		switch {
		case topLevel && match != nil:
			keys = append(keys, key{match[1], l.at, l.chars})
		case len(keys) == 0 && strings.Contains(l.chars, unknownMark):
			keys = append(keys, key{name: unknownMark})
		case len(keys) > 0:
			keys[len(keys)-1].entry += "\n" + l.chars
		}
	}
	return keys
}

// mergers lists those of the body before those of the header. It is not ok if they are unknown.
func (p Part) mergers() (mergers []merger, ok bool) {
	entry := p.mergeEntry()
	if strings.Contains(entry+p.mergeType, unknownMark) {
		return nil, false
	}
	return append(parseMergeKey(entry), parseMergeType(p.mergeType)...), true
}

func (p Part) mergeEntry() string {
	keys := p.keys()
	for _, name := range mergeKeys {
		for _, k := range keys {
			if k.name == name {
				return k.entry
			}
		}
	}
	return ""
}

var boundaryParameter = regexp.MustCompile(`(?i)multipart/\w+;\s*boundary="?([^"\s;]+)`)

// splitMessage returns the parts of a multipart text, and nil for any other. Package mime
// would lose the positions.
func splitMessage(t text) []Part {
	boundary := boundaryParameter.FindStringSubmatch(t.String())
	if boundary == nil {
		return nil
	}
	var parts []Part
	inHeader := false
	for _, l := range t.lines() {
		switch chars := strings.TrimSpace(l.chars); {
		case chars == "--"+boundary[1]+"--":
			return parts
		case chars == "--"+boundary[1]:
			parts = append(parts, Part{})
			inHeader = true
		case len(parts) == 0:
		case inHeader && chars == "":
			inHeader = false
		case inHeader:
			parts[len(parts)-1].readHeader(l)
		default:
			parts[len(parts)-1].body = append(parts[len(parts)-1].body, l)
		}
	}
	return parts
}

func (p *Part) readHeader(l line) {
	name, content, _ := strings.Cut(l.chars, ":")
	switch strings.ToLower(strings.TrimSpace(name)) {
	case "content-type":
		p.contentType, p.ContentTypeAt = strings.TrimSpace(content), l.at
	case "merge-type", "x-merge-type":
		p.mergeType = content
	}
}

// configParts returns the message of a cloudinit_config, once for each form of the
// contents of its parts.
func (i *instance) configParts(config *module.Resource) [][]Part {
	var messages [][]Part
	for variant, variants := 0, 1; variant < variants; variant++ {
		var parts []Part
		for _, block := range module.Blocks(config.Block.Body, "part") {
			for _, names := range i.iterations(block.Dynamic) {
				part := Part{
					Block:       writtenBlock(config.Block.Body, block.Body),
					contentType: i.argument(block.Body, "content_type", names).first(),
					mergeType:   i.argument(block.Body, "merge_type", names).first(),
				}
				if content := i.argument(block.Body, "content", names).variants; len(content) > 0 {
					variants = max(variants, len(content))
					part.body = content[variant%len(content)].lines()
				}
				parts = append(parts, part)
			}
		}
		messages = append(messages, parts)
	}
	return messages
}

func writtenBlock(parent, body *hclsyntax.Body) *hclsyntax.Block {
	for _, block := range parent.Blocks {
		if block.Body == body {
			return block
		}
	}
	return nil
}

// iterations binds the iterator of a dynamic block to each of its elements.
func (i *instance) iterations(dynamic *hclsyntax.Block) []bindings {
	if dynamic == nil {
		return []bindings{nil}
	}
	iterator := dynamic.Labels[0]
	if a := dynamic.Body.Attributes["iterator"]; a != nil {
		iterator = hcl.ExprAsKeyword(a.Expr)
	}
	var out []bindings
	for _, element := range elements(i.argument(dynamic.Body, "for_each", nil)) {
		out = append(out, bindings{iterator: {fields: []field{{name: "value", value: element}}}})
	}
	return out
}
