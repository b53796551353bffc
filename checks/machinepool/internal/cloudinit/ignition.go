package cloudinit

import (
	"regexp"
	"strings"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
)

// wrapperStart matches the first line of a text that only cloud-init reads.
var wrapperStart = regexp.MustCompile(`(?i)^\s*(content-type:\s*multipart/|mime-version:|#cloud-config)`)

// WrapsIgnition reports whether a resource wraps an Ignition payload in user data for cloud-init, and
// no branch builds anything else around it.
func (m Module) WrapsIgnition(address string) (at hcl.Range, wrapped bool) {
	for _, site := range m.Sites() {
		if site.Address != address {
			continue
		}

		texts, _ := m.texts(site, mayBeUserData)
		for _, t := range texts {
			chars := t.withPayloadMark(trial.DecodeText(t.raw))
			switch {
			case !isUserData(t.name), chars == "", strings.TrimSpace(chars) == payloadMark:
				continue
			case wrapperStart.MatchString(chars) && strings.Contains(t.decodedWithMarks(), payloadMark):
				at = site.At
			default:
				return hcl.Range{}, false // Ignition may read that
			}
		}
	}
	return at, at.Filename != ""
}
