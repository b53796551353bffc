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

// Part is one part of a MIME multipart message, or an entry of a cloud-config archive. A Terraform module
// wraps the bootstrap data (the payload) in such a message to add configuration of its own. It writes the
// message by hand, or with the part blocks of a cloudinit_config.
//
// The text has placeholders for what lint cannot know:
//
//	payloadMark   the bootstrap data
//	derivedMark   an unknown value that may contain the bootstrap data
//	unknownMark   any other unknown value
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

// staticOrDynamicBlock returns the part block that generated the Content-Type header, or nil. For a
// dynamic block, it is a substitute whose Type is empty.
func (p Part) staticOrDynamicBlock() *hclsyntax.Block {
	if p.contentTypeLine.isBlank() {
		return nil
	}
	headerStart := p.contentTypeLine.pieces[0] // each piece of a line records where in the module it is from
	return headerStart.block
}

// Header returns the position of a handwritten Content-Type header. It is zero for any other part.
func (p Part) Header() hcl.Range {
	if p.staticOrDynamicBlock() != nil || p.inArchive {
		return hcl.Range{}
	}
	return p.contentTypeLine.start()
}

func (p Part) mediaType() string {
	mediaType, _, _ := strings.Cut(strings.ToLower(p.contentType), ";")
	return strings.TrimSpace(mediaType)
}

var compressedType = regexp.MustCompile(`^application/(x-)?(gzip|gunzip|compress)`)

func (p Part) compressed() bool { return compressedType.MatchString(p.mediaType()) }

// firstLine returns the first line that is not blank, trimmed and in lower case.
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

// mayAffectCloudConfig is false for a part such as a shell script.
func (p Part) mayAffectCloudConfig() bool { return p.format() != otherFormat }

// isCertainlyPayload reports whether the part certainly begins with the bootstrap data, and cloud-init may use
// it as configuration.
func (p Part) isCertainlyPayload() bool {
	return p.mayAffectCloudConfig() && firstLine(p.contentLines()) == payloadMark
}

// spaceBeforePayload reports a blank line or an indentation before the bootstrap data. kubeadm's data begins
// with "## template: jinja", which cloud-init then does not recognize.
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
	return p.mayAffectCloudConfig() && strings.HasPrefix(firstLine(p.contentLines()), derivedMark)
}

func (p Part) isInclude() bool {
	return strings.HasPrefix(p.mediaType(), "text/x-include") || strings.HasPrefix(firstLine(p.body), "#include")
}
