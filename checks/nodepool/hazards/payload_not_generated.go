package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/internal/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var payloadNotGenerated = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/payload-not-generated", Severity: model.Error,
	Title: "The ignition server cannot generate the ignition payload of a NodePool",
	Why: "A new HyperShift machine downloads its boot configuration, called the payload, from the ignition server. " +
		"While the server cannot generate the payload, no new machine can boot, so the pool can neither roll nor scale up. " +
		"The server also fails once it has restarted after the pull secret or trust bundle was edited under its old name; the finding then has its own fix. " +
		"Generating a payload takes some minutes, so the finding is only informational until that time limit has passed, unless the configuration is invalid.",
	Fix:    fix.PayloadNotGenerated,
	Source: "HyperShift condition ValidGeneratedPayload; reason and message of the token secret",
	Fails: example("", samplePool+sampleWorkload, "  conditions:\n", "  conditions:\n"+
		conditionItem("ValidGeneratedPayload", "False", "InvalidConfig", "kernelArguments: not valid")),
	Passes: example("", samplePool+sampleWorkload, "  conditions:\n", "  conditions:\n"+
		conditionItem("ValidGeneratedPayload", "True", "AsExpected", "")),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	reportFaults(p, out, "nodepool/payload-not-generated", missingPayloadCondition)
}}
