package cloudinit

import (
	"regexp"
	"strings"
)

// partFormat says which handler of cloud-init gets a part.
type partFormat int

const (
	otherFormat       partFormat = iota // has no effect on the cloud-config, such as a script
	unknownFormat                       // depends on an unknown value, or on an included URL
	cloudConfigFormat                   // #cloud-config
	templateFormat                      // "## template: jinja", and then a cloud-config
	patchFormat                         // #cloud-config-jsonp
	archiveFormat                       // #cloud-config-archive
)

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
	case strings.HasPrefix(mediaType, "text/x-include"), hasPlaceholder(mediaType):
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

// formatByFirstLine detects the format as cloud-init does. The placeholder payloadMark stands for the
// bootstrap data, which is a cloud-config that begins with "## template: jinja".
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
