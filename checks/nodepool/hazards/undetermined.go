package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/internal/ordinary"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// UndeterminedRule is the id of the rule about several candidate states.
const UndeterminedRule = "nodepool/undetermined"

var undetermined = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: UndeterminedRule, Severity: model.Info,
	Title: "The input does not show which of a NodePool's Secrets the HyperShift operator maintains, or why",
	Why: "This finding reports missing information, not a fault of the pool. " +
		"HyperShift creates Secrets for each version of the nodes' ignition payload, but keeps only the Secrets of one version up to date. " +
		"The HyperShift operator chooses that version by hashes that it does not record, so the objects that explain has read can fit several choices. " +
		"The plugin then reports as certain only what is true for every possible choice.",
	Fix:    "You need to act only if you want to know which Secrets are obsolete, or whether new machines boot from Secrets that are kept up to date. In that case, save the objects that the message asks for, and run explain again with these files added (-f). If the message asks you to wait, run explain again later.",
	Source: "NodePool Rollout State Machine, inputs of resolveEffectiveHash",
	Fails:  example("", samplePool+sampleWorkload, ", observedGeneration: 4}", ", observedGeneration: 3}"),
	Passes: example("", samplePool+sampleWorkload),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	if p.State != nodepool.Undetermined || p.HasNoSecretsYet() {
		return
	}

	f := newFinding(p, p.Object, p.Object.Get("status", "conditions"), undeterminedMessage(p))
	if ordinary.IsRollout(p.Candidates) {
		f.Message = "the HyperShift operator " + ordinary.Meaning
		f.Fix = &model.Fix{Description: "you do not need to do anything, and no further input tells the two states apart"}
	}
	if p.Object.Rendered() {
		f.Fix = &model.Fix{Description: "to see what an edit does to the Secrets, pass the edited manifest and a dump of the running pool: kubectl rollout-pin check -f NEW --base DUMP --prune=false"}
	}
	out.Report(f)
}}

func undeterminedMessage(p *nodepool.Pool) string {
	question := "which of the pool's boot Secrets (token and user data) the HyperShift operator still maintains and which are obsolete"
	if p.EffectiveHash != "" {
		question = "why the HyperShift operator chose " + p.EffectiveHash + " as the payload whose Secrets it maintains"
	}
	text := "the input does not show " + question + ". This is a gap in the input, not a fault of the pool"

	d := p.Decider
	switch {
	case d == nil || d.Left >= len(p.Candidates):
		return text + ". The section \"not evaluated\" of explain -o wide lists what is missing"
	case d.Left == 1:
		return text + ". To find out, the plugin needs " + d.Fact + ": " + d.How
	case d.How == p.ListSecrets():
		return text + ". To narrow this down, the plugin needs the metadata of " + d.Fact + ": " + d.How
	}
	return text + ". To narrow this down, the plugin needs " + d.Fact + ": " + d.How
}
