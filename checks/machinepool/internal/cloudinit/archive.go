package cloudinit

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"go.yaml.in/yaml/v3"
)

// archiveEntries returns a part for each entry of a cloud-config archive, which is a YAML list.
func (p Part) archiveEntries() []Part {
	root := p.document()
	if root == nil || root.Kind != yaml.SequenceNode {
		return []Part{unknownPart(p)}
	}
	var parts []Part
	for _, entry := range root.Content {
		parts = append(parts, p.archiveEntry(entry))
	}
	return parts
}

// archiveEntry reads one entry: either the content itself, or a mapping of content, type and further
// headers.
func (p Part) archiveEntry(entry *yaml.Node) Part {
	part := Part{inArchive: true, start: p.lineOf(entry).start()}
	content := entry
	if entry.Kind == yaml.MappingNode {
		for pair := range slices.Chunk(entry.Content, 2) {
			switch name, value := pair[0].Value, pair[1]; name {
			case "content":
				content = value
			case "type":
				part.setHeader("Content-Type", value.Value, p.lineOf(value))
			default:
				part.setHeader(name, value.Value, p.lineOf(value))
			}
		}
	}
	part.body = text{{chars: content.Value, at: p.rangeOf(content)}}.lines()
	return part
}

// rangeOf returns the position of an entry's content in the module's source, with all lines of a block
// scalar.
func (p Part) rangeOf(scalar *yaml.Node) hcl.Range {
	keyAt := p.lineOf(scalar).positionOf("content")
	nextLine := scalar.Line // YAML counts lines from 1, and p.body from 0.
	if scalar.Style != yaml.LiteralStyle || nextLine >= len(p.body) {
		return keyAt
	}
	blockAt := p.body[nextLine].start()
	if followsKeyInSource := blockAt.Start.Line == keyAt.Start.Line+1; !followsKeyInSource {
		return keyAt
	}
	blockAt.End.Line += strings.Count(scalar.Value, "\n")
	return blockAt
}
