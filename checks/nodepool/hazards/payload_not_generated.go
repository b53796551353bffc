package hazards

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
)

var payloadNotGenerated = checks.Rule[*nodepool.Pool]{Meta: checks.Meta{
	ID: "nodepool/payload-not-generated", Severity: checks.Error,
	Title:  "The ignition server cannot generate the target payload",
	Why:    "New machines cannot boot without the payload, so the rollout cannot progress.",
	Fix:    "Fix the cause given in the condition: usually an invalid machine configuration, or a cloud configuration that is not available yet.",
	Source: "HyperShift condition ValidGeneratedPayload; reason and message of the token secret",
	Fails: example("", samplePool+sampleWorkload, "  conditions:\n", "  conditions:\n"+
		condition("ValidGeneratedPayload", "False", "InvalidConfig", "kernelArguments: not valid")),
	Passes: example("", samplePool+sampleWorkload, "  conditions:\n", "  conditions:\n"+
		condition("ValidGeneratedPayload", "True", "AsExpected", "")),
}, Check: func(p *nodepool.Pool, out *checks.Sink) {
	if p.Ended() {
		return
	}
	if p.EffectiveHash == "" {
		reportInvalidPayload(p, out)
		return
	}
	token, there := p.Secret(nodepool.TokenSecret, p.EffectiveHash)
	if there {
		reason, readable := payload.Text(token.Object, "reason")
		if readable && (reason == "InvalidConfig" || reason == "CloudConfigPending") {
			message, _ := payload.Text(token.Object, "message")
			f := about(p, token, token.Object.Get("data", "reason"), notGenerated(p.EffectiveHash, reason, message))
			out.Report(f)
			return
		}
		if readable && reason == "AsExpected" {
			return
		}
	}
	reportPayloadCondition(p, out, there)
}}

// reportPayloadCondition reads the condition. While the operator keeps an older
// payload than it would make now, the condition may speak of one that is never
// made; the same goes for a token secret that is still to come.
func reportPayloadCondition(p *nodepool.Pool, out *checks.Sink, there bool) {
	switch p.State {
	case nodepool.ManagementDrift, nodepool.CompletedDrift:
		return
	case nodepool.ContinuedRollout, nodepool.AdoptedRollout, nodepool.Undetermined:
		reportInvalidPayload(p, out)
		return
	}
	c, ok := p.Current(nodepool.ValidPayload)
	absent := c.Reason == "NotFound" || c.Reason == "FailedToGet"
	switch {
	case !ok:
		if _, old := p.Conditions.Get(nodepool.ValidPayload); old || len(p.Conditions) == 0 {
			out.Skip(lackConditions(p))
		}
	case c.True() || (absent && !there):
	default:
		f := finding(p, p.Object, c.Value, notGenerated(p.EffectiveHash, c.Reason, c.Message))
		f.Subject = nodepool.SecretName(nodepool.TokenSecret, p.Name, p.EffectiveHash)
		out.Report(f)
	}
}

// reportInvalidPayload reports a rejected payload whose hash is not certain.
func reportInvalidPayload(p *nodepool.Pool, out *checks.Sink) {
	if c, invalid := p.InvalidPayload(); invalid {
		out.Report(finding(p, p.Object, c.Value, notGenerated("for the current configuration", c.Reason, c.Message)))
	}
}

func notGenerated(hash, reason, message string) string {
	if reason == "" {
		reason = "no reason yet"
	}
	return fmt.Sprintf("payload %s is not generated (%s: %s): machines cannot boot with it", hash, reason, nodepool.Quoted(message))
}
