package cloudinit

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// archiveEntries splits a cloud-config archive, which is cloud-init's YAML form of a multipart message:
//
//	#cloud-config-archive
//	- type: text/x-shellscript
//	  content: |
//	    #!/bin/sh
//	    kubeadm join
//
// Each part remembers where the Terraform module wrote it, so that findings can point there.
func (p Part) archiveEntries() []Part {
	root := p.document()
	if root == nil || root.Kind != yaml.SequenceNode {
		return []Part{unknownPart(p)}
	}
	return lists.Map(root.Content, p.archiveEntry)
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
	contentWithPosition := text{{chars: content.Value, at: p.rangeOf(content)}}
	part.body = contentWithPosition.lines()
	return part
}

// rangeOf returns where the Terraform module wrote an entry's content. That is the whole block below
// `content: |` if the module spells it out, and else just the key.
func (p Part) rangeOf(content *yaml.Node) hcl.Range {
	keyInModule := p.lineOf(content).positionOf("content")
	keyIndex := content.Line - 1 // in p.body, the lines of the archive
	hasBlock := content.Style == yaml.LiteralStyle && keyIndex+1 < len(p.body)
	if !hasBlock {
		return keyInModule
	}

	blockInModule := p.body[keyIndex+1].start()
	if blockInModule.Start.Line != keyInModule.Start.Line+1 {
		return keyInModule // the block is generated, or inserted from elsewhere
	}
	blockInModule.End.Line += strings.Count(content.Value, "\n")
	return blockInModule
}
