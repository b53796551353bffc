package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var versionSyntax = Rule{Meta: model.Meta{
	ID: versionSyntaxID, Severity: model.Error, Assumes: model.AssumesTables, RefusedBy: model.RefusedByTopology,
	Title: "The Cluster's Kubernetes version is not a valid version",
	Why: "Cluster API's webhook refuses a spec.topology.version that is not a complete semantic version: three numbers without leading zeros, as in v1.32.1. " +
		"Note that YAML reads an unquoted 1.30 as the number 1.3.",
	Fix:    "Write a complete version such as v1.32.1.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  createExample(cluster("v1.32", "md-0")),
	Passes: createExample(cluster("v1.32.1", "md-0")),
}, Check: func(c *Change, out *model.Sink) {
	field := c.New.version
	if field.problem == "" {
		return
	}
	f := c.newFinding(field.Value, "spec.topology.version %s is not a valid version: %s", quoted(field.Value), field.problem)
	if !field.Present() {
		f = c.newFinding(field.Value, "spec.topology.version is missing")
		f.Position = c.New.At(c.New.topology)
	}
	out.Report(withAdvice(f, "write a complete version with the prefix \"v\", for example %s", field.suggestion(c.From())))
}}
