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

// format returns the handler for one MIME part of the user data. Some content types select a handler. For
// generic ones, and even for text/x-shellscript, cloud-init goes by the first line of the body instead.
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
		return otherFormat // It is not a template of a cloud-config.
	case p.inArchive:
		return archivedFormat(mediaType, detected, p.body)
	case mediaType == "text/x-shellscript":
		if detected == unknownFormat {
			return otherFormat // Unknown content of this type is a script, in all likelihood.
		}
		return detected
	case mediaType == "", mediaType == "text/plain", mediaType == "text/x-not-multipart", p.compressed():
		return detected
	}
	return otherFormat
}

// archivedFormat is format for an entry of a #cloud-config-archive. There, the first line counts only if
// the entry declares no type, and a body without any known header is a cloud-config.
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
		afterHeader := fromFirstVisible(body)[1:]
		return formatOfJinjaBody(afterHeader)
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

// formatOfJinjaBody tells a template of a cloud-config from other templates, such as that of a script.
func formatOfJinjaBody(body []line) partFormat {
	switch first := firstLine(body); {
	case first == payloadMark, strings.HasPrefix(first, "#cloud-config"):
		return templateFormat
	case startsUnknown(first):
		return unknownFormat
	}
	return otherFormat
}
