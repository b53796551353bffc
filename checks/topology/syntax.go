package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var pinSyntax = Rule{Meta: model.Meta{
	ID: "pin/syntax", Severity: model.Error, Assumes: model.AssumesTables, RefusedBy: model.RefusedByTopology,
	Title: "A pool's pinned version is not a valid version",
	Why: aboutPins +
		"Cluster API refuses a pin that is not a complete semantic version with the prefix \"v\", such as v1.32.1. The prefix is not added automatically. " +
		"An empty string does not remove the pin; the API server refuses it.",
	Fix:    "Write a complete version such as v1.32.1. To remove the pin, remove the version key from the pool's entry.",
	Source: "Cluster API proposal 20260706 (worker version pinning)",
	Fails:  createExample(cluster("v1.34.0", "md-0@v1.34")),
	Passes: createExample(cluster("v1.34.0", "md-0@v1.34.0")),
	CEL:    celForEachPinnedPool("p.set && p.pin == ''", `'the pin "' + p.text + '" is not a valid version: write a complete version such as v1.32.1, or remove the key to unpin'`),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	if c.Profile == Released {
		return
	}
	if p.New == nil || !p.New.pin.isMalformed() {
		return
	}
	pin := p.New.pin
	running, _ := c.runningVersion(p)
	f := c.pinFinding(p, "the pinned version %s of %s is not a valid version: %s", quoted(pin.Value), p, pin.problem)
	f = withAdvice(f, "write a complete version such as %s", pin.suggestion(running))
	if pin.Text() == "" {
		f = withAdvice(f, "to leave the pool without a pin, remove the version key from its entry")
	}
	out.Report(f)
})}
