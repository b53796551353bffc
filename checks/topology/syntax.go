package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var pinSyntax = Rule{Meta: model.Meta{
	ID: "pin/syntax", Severity: model.Error,
	Title:  "A pin is not a valid version",
	Why:    "A pin needs its \"v\" prefix, which is not added automatically, and a complete semantic version. An empty string does not unpin: the CRD refuses it.",
	Fix:    "Write a complete version such as v1.32.1, or remove the key to unpin.",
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
	f := withAdvice(c.pinFinding(p, "the pin %s of %s is not a valid version: %s", quoted(pin.Value), p, pin.problem), "write a complete version such as v1.32.1")
	if pin.Text() == "" {
		f = withAdvice(f, "remove the key to leave the pool without a pin")
	}
	out.Report(f)
})}
