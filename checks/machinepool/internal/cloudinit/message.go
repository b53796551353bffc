package cloudinit

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// The user data comes from evaluating a Terraform module, so parts of it may be unknown. Each such part is a
// placeholder character: derivedMark if it is computed from the bootstrap data, and unknownMark otherwise.

const maxNesting = 4

// headerLine matches a line that is or may be a header: it is indented, or begins with printable ASCII
// up to a colon or a placeholder for unknown text. Any other line starts the body.
var headerLine = regexp.MustCompile(`^([ \t]|[!-9;-~]*[:` + unknownMark + derivedMark + `])`)

// parseMessage splits a MIME message into headers and body. Package mime would lose the source
// positions.
func parseMessage(lines []line) Part {
	headers, body := cutHeaders(lines)
	p := Part{body: body}
	for _, l := range headers {
		name, content, _ := strings.Cut(strings.TrimSpace(l.chars), ":")
		p.setHeader(name, strings.TrimSpace(content), l)
	}
	return p
}

// cutHeaders returns the headers, each unfolded into one line, and the body.
func cutHeaders(lines []line) (headers, body []line) {
	for n, l := range lines {
		switch {
		case l.isBlank():
			return headers, lines[n+1:]
		case !headerLine.MatchString(l.chars):
			return headers, lines[n:]
		case len(headers) > 0 && l.indentation() > lines[0].indentation(): // it continues the previous header
			folded := &headers[len(headers)-1]
			folded.chars += l.chars
			folded.pieces = slices.Concat(folded.pieces, l.pieces)
		default:
			headers = append(headers, l)
		}
	}
	return headers, nil
}

func (p *Part) setHeader(name, content string, l line) {
	switch {
	case strings.EqualFold(name, "Content-Type"):
		p.contentType, p.contentTypeLine = content, l
	case strings.EqualFold(name, "Content-Transfer-Encoding"):
		p.base64 = strings.EqualFold(content, "base64") || hasPlaceholder(content) // an unknown encoding may be base64
	case name == "Merge-Type", name == "X-Merge-Type" && p.mergeType == "":
		// cloud-init finds these two only in exactly this spelling, and prefers the first.
		p.mergeType = content
	case hasPlaceholder(name):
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
		quoted, unquoted := boundary[1], boundary[2] // One of them is empty.
		inner = splitParts(p.body, quoted+unquoted)
	case p.format() == archiveFormat: // #cloud-config-archive, a YAML list of parts
		return p.archiveEntries()
	default:
		return []Part{p}
	}
	return lists.FlatMap(inner, func(part Part) []Part { return part.leafParts(depth + 1) })
}

// splitParts returns the parts between the boundary lines. The closing boundary may be missing.
func splitParts(body []line, boundary string) []Part {
	opensPart := func(l line) bool { return strings.TrimSpace(l.chars) == "--"+boundary }
	closesMessage := func(l line) bool { return strings.TrimSpace(l.chars) == "--"+boundary+"--" }
	if end := slices.IndexFunc(body, closesMessage); end >= 0 {
		body = body[:end]
	}

	var parts []Part
	for n, l := range body {
		if !opensPart(l) {
			continue
		}
		lines := body[n+1:]
		if end := slices.IndexFunc(lines, opensPart); end >= 0 {
			lines = lines[:end]
		}
		part := parseMessage(lines)
		part.start = l.start()
		parts = append(parts, part)
	}
	return parts
}

// unknownPart stands in for a part that cannot be split. Its body is one placeholder, which only tells
// whether the part may hold the bootstrap data.
func unknownPart(p Part) Part {
	placeholder := unknownMark
	if mayHoldPayload(joinLines(p.body)) {
		placeholder = derivedMark
	}
	return Part{body: text{{chars: placeholder}}.lines()}
}
