package cloudinit

import (
	"slices"
	"strings"
)

// checkHeaderPosition records a message that starts with a blank line or has indented headers, which a
// MIME parser then does not read as headers.
func (a *analysis) checkHeaderPosition(message Part, chars string) {
	at := message.contentTypeLine.start()
	displaced := strings.IndexAny(chars, "\r\n") == 0 || message.contentTypeLine.indentation() > 0
	if displaced && !slices.Contains(a.Displaced, at) {
		a.Displaced = append(a.Displaced, at)
	}
}

// versionHeaderLimit is how many bytes of user data cloud-init searches for MIME-Version.
const versionHeaderLimit = 4096

// checkVersion records a message without MIME-Version, by which cloud-init recognizes MIME.
func (a *analysis) checkVersion(message Part, chars string, inResource bool) {
	at := message.contentTypeLine.start()
	header := strings.TrimSpace(message.contentTypeLine.chars)
	a.reachesResource[header] = a.reachesResource[header] || inResource

	// The real payload is long, so a header after it is beyond that limit.
	head, _, _ := strings.Cut(chars[:min(len(chars), versionHeaderLimit)], payloadMark)
	switch {
	case strings.Contains(strings.ToLower(head), "mime-version:"):
		return
	case message.hasUnknownHeader:
		a.VersionUnknown = true
	case !inResource:
		a.versionlessFragments = append(a.versionlessFragments, header)
	case !slices.Contains(a.WithoutVersion, at):
		a.WithoutVersion = append(a.WithoutVersion, at)
	}
}
