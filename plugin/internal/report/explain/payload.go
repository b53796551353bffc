package explain

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
)

// payloadSection says what a rollout changes in the nodes' ignition payload (their boot configuration).
// With -o wide or --payloads, it also says whether the payload matches the hash in its Secret's name.
func payloadSection(s display.Style, pool *nodepool.Pool) pageSection {
	p := pool.Payload
	var texts []string
	if len(p.Difference) > 0 {
		texts = append(texts, "what changes on the nodes, from "+p.From+" to "+p.To+":")
	}
	for _, d := range p.Difference {
		texts = append(texts, "- "+d.Change+" "+d.Document+" ("+string(d.Class)+")")
	}
	if s.Wide || pool.Params.Payloads {
		if p.Verified == nodepool.Yes || p.Verified == nodepool.No {
			texts = append(texts, "the hash computed from the payload equals the hash in the Secret's name: "+string(p.Verified)+" ("+p.Basis+")")
		}
		texts = append(texts, p.Notes...)
	}
	return newSection("Payload", priorityPayload, plainParagraphs(texts...))
}
