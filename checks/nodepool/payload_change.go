package nodepool

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// payloadActions says what a rollout changes on the nodes.
func payloadActions(p *Pool) []string {
	result := p.Payload
	if result.From == "" || p.IsDeletingOrUnsupported() {
		return nil
	}
	parts := lists.Map(result.Difference, ChangeText)
	if len(parts) == 0 {
		return []string{fmt.Sprintf("The machine configuration of %s and %s is the same; the hashes differ because of the release, the name of the pull secret or trust bundle, or the cluster configuration.", result.From, result.To)}
	}
	return []string{fmt.Sprintf("On the nodes the change from %s to %s is: %s.", result.From, result.To, strings.Join(parts, "; "))}
}

// ChangeText summarizes a change of the payload, including changed container images.
func ChangeText(c payload.Change) string {
	images := lists.FilterMap(c.Files, func(f payload.FileChange) (string, bool) {
		return fmt.Sprintf("image of container %s from %s to %s", f.Container, f.From, f.To), f.From != ""
	})
	text := fmt.Sprintf("%s %s (%s)", c.Document, c.Change, c.Class)
	if len(images) > 0 {
		text += ", " + strings.Join(images, ", ")
	}
	return text
}
