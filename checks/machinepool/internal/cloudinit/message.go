package cloudinit

import (
	"regexp"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"go.yaml.in/yaml/v3"
)

const maxNesting = 4

// headerLine matches a line that is or may be a header. Any other line starts the body. The marks are
// placeholders for unknown text, and for text that is derived from the bootstrap payload.
var headerLine = regexp.MustCompile(`^([ \t]|[!-9;-~]*[:` + unknownMark + derivedMark + `])`)

// parseMessage splits a MIME message into headers and body. Package mime would lose the source
// positions.
func parseMessage(lines []line) Part {
	var p Part
	var headers []line
	for n, l := range lines {
		if l.isBlank() {
			p.body = lines[n+1:]
			break
		}
		if !headerLine.MatchString(l.chars) {
			p.body = lines[n:]
			break
		}
		if last := len(headers) - 1; last >= 0 && l.indentation() > lines[0].indentation() { // a folded header
			headers[last] = line{headers[last].chars + l.chars, slices.Concat(headers[last].pieces, l.pieces)}
		} else {
			headers = append(headers, l)
		}
	}
	for _, l := range headers {
		name, content, _ := strings.Cut(strings.TrimSpace(l.chars), ":")
		p.setHeader(name, strings.TrimSpace(content), l)
	}
	return p
}

func (p *Part) setHeader(name, content string, l line) {
	// cloud-init finds the merge type only in exactly this spelling.
	switch {
	case strings.EqualFold(name, "Content-Type"):
		p.contentType, p.contentTypeLine = content, l
	case strings.EqualFold(name, "Content-Transfer-Encoding"):
		p.base64 = strings.EqualFold(content, "base64") || hasMark(content)
	case name == "Merge-Type", name == "X-Merge-Type" && p.mergeType == "":
		p.mergeType = content
	case hasMark(name):
		p.hasUnknownHeader = true
	}
}

var boundaryParameter = regexp.MustCompile(`(?i)^multipart/.*;\s*boundary\s*=\s*(?:"([^"]+)"|([^\s;]+))`)

// leafParts returns the parts that cloud-init passes to its handlers, with nested messages expanded.
func (p Part) leafParts(depth int) []Part {
	var inner []Part
	boundary := boundaryParameter.FindStringSubmatch(p.contentType)
	switch {
	case depth > maxNesting:
		return []Part{unknownPart(p)}
	case boundary != nil:
		inner = splitParts(p.body, boundary[1]+boundary[2])
	case p.format() == archiveFormat:
		return p.archiveEntries()
	default:
		return []Part{p}
	}
	var out []Part
	for _, part := range inner {
		out = append(out, part.leafParts(depth+1)...)
	}
	return out
}

func splitParts(body []line, boundary string) []Part {
	var parts []Part
	start := -1
	add := func(end int) {
		part := parseMessage(body[start:end])
		part.start = body[start-1].start()
		parts = append(parts, part)
	}
	for n, l := range body {
		chars := strings.TrimSpace(l.chars)
		closes := chars == "--"+boundary+"--"
		if !closes && chars != "--"+boundary {
			continue
		}
		if start >= 0 {
			add(n)
		}
		if closes {
			return parts
		}
		start = n + 1
	}
	if start >= 0 {
		add(len(body))
	}
	return parts
}

// unknownPart returns a placeholder for a part that cannot be split.
func unknownPart(p Part) Part {
	if mayHoldPayload(joinLines(p.body)) {
		return Part{body: text{{chars: derivedMark}}.lines()}
	}
	return Part{body: text{{chars: unknownMark}}.lines()}
}

// archiveEntries returns a part for each entry of a cloud-config archive, which is a YAML list.
func (p Part) archiveEntries() []Part {
	root := p.document()
	if root == nil || root.Kind != yaml.SequenceNode {
		return []Part{unknownPart(p)}
	}
	var parts []Part
	for _, entry := range root.Content {
		part := Part{inArchive: true, start: p.lineOf(entry).start()}
		content := entry
		for pair := range slices.Chunk(entry.Content, 2) {
			switch name := pair[0].Value; {
			case entry.Kind != yaml.MappingNode:
				continue
			case name == "content":
				content = pair[1]
			case name == "type":
				part.setHeader("Content-Type", pair[1].Value, p.lineOf(pair[1]))
			default:
				part.setHeader(name, pair[1].Value, p.lineOf(pair[1]))
			}
		}
		part.body = text{{chars: content.Value, at: p.rangeOf(content)}}.lines()
		parts = append(parts, part)
	}
	return parts
}

// rangeOf returns the position of an entry's content in the module's source, with all lines of a block
// scalar.
func (p Part) rangeOf(scalar *yaml.Node) hcl.Range {
	at := p.lineOf(scalar).positionOf("content")
	if scalar.Style == yaml.LiteralStyle && scalar.Line < len(p.body) && p.body[scalar.Line].start().Start.Line == at.Start.Line+1 {
		at = p.body[scalar.Line].start()
		at.End.Line += strings.Count(scalar.Value, "\n")
	}
	return at
}
