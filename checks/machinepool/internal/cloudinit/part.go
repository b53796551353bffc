package cloudinit

import (
	"regexp"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// CloudConfigType is the content type under which cloud-init renders no template.
const CloudConfigType = "text/cloud-config"

const jinjaType = "text/jinja2"

// Part is one part of a MIME multipart message, or an entry of a cloud-config archive. In its text,
// payloadMark stands for the bootstrap data, unknownMark for an unknown value, and derivedMark for an
// unknown value that may contain the bootstrap data.
type Part struct {
	contentType, mergeType string
	contentTypeLine        line
	hasUnknownHeader       bool
	inArchive              bool
	base64                 bool
	body                   []line
	// start is the position of the boundary before the part, or of its archive entry. It is zero for a
	// part block.
	start hcl.Range
}

// Block returns the part block of a cloudinit_config. It is nil for a dynamic block or a handwritten
// message.
func (p Part) Block() *hclsyntax.Block {
	if block := p.staticOrDynamicBlock(); block != nil && block.Type != "" {
		return block
	}
	return nil
}

func (p Part) staticOrDynamicBlock() *hclsyntax.Block {
	if p.contentTypeLine.isBlank() {
		return nil
	}
	return p.contentTypeLine.pieces[0].block
}

// Header returns the position of a handwritten Content-Type header. It is zero for any other part.
func (p Part) Header() hcl.Range {
	if p.staticOrDynamicBlock() != nil || p.inArchive {
		return hcl.Range{}
	}
	return p.contentTypeLine.start()
}

// partFormat says which handler of cloud-init gets a part.
type partFormat int

const (
	// otherFormat has no effect on the cloud-config.
	otherFormat partFormat = iota
	unknownFormat
	cloudConfigFormat
	// templateFormat is a cloud-config that is rendered first.
	templateFormat
	patchFormat
	archiveFormat
)

func (p Part) mediaType() string {
	mediaType, _, _ := strings.Cut(strings.ToLower(p.contentType), ";")
	return strings.TrimSpace(mediaType)
}

var compressedType = regexp.MustCompile(`^application/(x-)?(gzip|gunzip|compress)`)

func (p Part) compressed() bool { return compressedType.MatchString(p.mediaType()) }

// format returns the handler for the part. For some content types, cloud-init decides by the first
// line.
func (p Part) format() partFormat {
	detected := formatByFirstLine(p.body)
	switch mediaType := p.mediaType(); {
	case mediaType == CloudConfigType:
		return cloudConfigFormat
	case mediaType == "text/cloud-config-jsonp":
		return patchFormat
	case mediaType == "text/cloud-config-archive":
		return archiveFormat
	case strings.HasPrefix(mediaType, "text/x-include"), hasMark(mediaType):
		return unknownFormat
	case mediaType == jinjaType:
		if detected == templateFormat || detected == unknownFormat {
			return detected
		}
	case p.inArchive:
		return archivedFormat(mediaType, detected, p.body)
	case mediaType == "text/x-shellscript":
		// Unknown content of this type is a script, in all likelihood.
		if detected != unknownFormat {
			return detected
		}
	case mediaType == "", mediaType == "text/plain", mediaType == "text/x-not-multipart", p.compressed():
		return detected
	}
	return otherFormat
}

// archivedFormat returns the format of an archive entry. Its type is never corrected, and the default
// is cloud-config.
func archivedFormat(mediaType string, detected partFormat, body []line) partFormat {
	switch first := firstLine(body); {
	case mediaType != "":
		return otherFormat
	case detected == otherFormat && !otherHandlerPrefix.MatchString(first):
		return cloudConfigFormat
	}
	return detected
}

var otherHandlerPrefix = regexp.MustCompile(`^(#!|#cloud-boothook|#part-handler|## template: jinja)`)

func firstLine(body []line) string {
	for _, l := range body {
		if !l.isBlank() {
			return strings.ToLower(strings.TrimSpace(l.chars))
		}
	}
	return ""
}

// fromFirstVisible drops the leading blank lines. There must be a line that is not blank.
func fromFirstVisible(lines []line) []line {
	return lines[slices.IndexFunc(lines, func(l line) bool { return !l.isBlank() }):]
}

func formatByFirstLine(body []line) partFormat {
	switch first := firstLine(body); {
	case first == payloadMark:
		return templateFormat
	case strings.HasPrefix(first, "## template: jinja"):
		rest := fromFirstVisible(body)[1:]
		second := firstLine(rest)
		if second == payloadMark || strings.HasPrefix(second, "#cloud-config") {
			return templateFormat
		}
		if startsUnknown(second) {
			return unknownFormat
		}
	case strings.HasPrefix(first, "#cloud-config-archive"):
		return archiveFormat
	case strings.HasPrefix(first, "#cloud-config-jsonp"):
		return patchFormat
	case strings.HasPrefix(first, "#cloud-config"):
		return cloudConfigFormat
	case strings.HasPrefix(first, "#include"), startsUnknown(first):
		return unknownFormat
	}
	return otherFormat
}

// contentLines returns the body without blank lines, comments and document separators.
func (p Part) contentLines() []line {
	var out []line
	for _, l := range p.body {
		if chars := strings.TrimSpace(l.chars); chars != "" && chars != "---" && !strings.HasPrefix(chars, "#") {
			out = append(out, l)
		}
	}
	return out
}

// isPayload reports whether the part certainly begins with the bootstrap data, and cloud-init may use
// it as configuration.
func (p Part) isPayload() bool {
	return p.format() != otherFormat && firstLine(p.contentLines()) == payloadMark
}

// spaceBeforePayload reports a blank line or an indentation that keeps cloud-init from seeing a template.
func (p Part) spaceBeforePayload() bool {
	if p.base64 || p.compressed() || p.hasUnknownHeader {
		return false
	}
	return firstLine(p.body) == payloadMark && !strings.HasPrefix(p.body[0].chars, payloadMark)
}

// mayBePayload reports whether the content is derived from the bootstrap data in an unknown way, or
// fetches it.
func (p Part) mayBePayload() bool {
	if p.isInclude() {
		return mayHoldPayload(joinLines(p.body))
	}
	return p.format() != otherFormat && strings.HasPrefix(firstLine(p.contentLines()), derivedMark)
}

func (p Part) isInclude() bool {
	return strings.HasPrefix(p.mediaType(), "text/x-include") || strings.HasPrefix(firstLine(p.body), "#include")
}
