package suppress

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// Rules describes what Suppressor finds wrong with suppressions themselves.
func Rules() []model.Meta {
	return []model.Meta{suppressionWithoutReason, suppressionUnknownRule, suppressionExpired, suppressionUnused, baselineStale}
}

// annotated is the example of a Cluster with an annotation that accepts a finding.
func annotated(annotation string) model.Example {
	return model.Example{Args: "check -f cluster.yaml --base none", Files: `-- cluster.yaml --
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: c1
  namespace: default
  annotations:
    ` + annotation + `
spec:
  topology:
    classRef:
      name: quick-start
    version: "1.32"
`}
}

const suppressionSource = "rollout-pin convention: every suppression has a reason and may expire"

var suppressionWithoutReason = model.Meta{
	ID: "config/suppression-without-reason", Severity: model.Error,
	Title:  "A suppression without a reason",
	Why:    "Without a reason, nobody can tell later whether the suppression still applies. It is therefore ignored.",
	Fix:    "say why the finding is acceptable, as the value of the annotation or as reason",
	Source: suppressionSource,
	Fails:  annotated(`rollout-pin.dev/ignore.topology.version-syntax: ""`),
	Passes: annotated(`rollout-pin.dev/ignore.topology.version-syntax: set by a post-renderer`),
}

var suppressionUnknownRule = model.Meta{
	ID: "config/suppression-unknown-rule", Severity: model.Error,
	Title:  "A suppression of a rule that does not exist",
	Why:    "A misspelt rule id suppresses nothing.",
	Fix:    "use an id that `kubectl rollout-pin rules list` shows",
	Source: suppressionSource,
	Fails:  annotated(`rollout-pin.dev/ignore.topology.version-syntaxx: set by a post-renderer`),
	Passes: annotated(`rollout-pin.dev/ignore.topology.version-syntax: set by a post-renderer`),
}

var suppressionExpired = model.Meta{
	ID: "config/suppression-expired", Severity: model.Warning,
	Title:  "An expired suppression",
	Why:    "After its `until` date a suppression no longer applies, and the finding counts again.",
	Fix:    "fix the finding and remove the entry, or set a later `until` date",
	Source: suppressionSource,
	Fails:  until("2026-09-19"),
	Passes: until("2026-09-20"),
}

// until is an example of a suppression with a last day.
func until(day string) model.Example {
	return model.Example{
		Args: "check -f cluster.yaml --base none --config settings.yaml --now 2026-09-20T00:00:00Z",
		Files: model.ExampleCluster + `-- settings.yaml --
ignore:
- rule: topology/*
  object: {kind: Cluster, name: c*}
  reason: the class moves with the next release
  until: ` + day + "\n",
	}
}

var suppressionUnused = model.Meta{
	ID: "config/suppression-unused", Severity: model.Warning,
	Title:  "A suppression that matches no finding",
	Why:    "It would hide a future finding that nobody has reviewed. This is reported only for the rules and objects that the run evaluates.",
	Fix:    "remove the suppression",
	Source: suppressionSource,
	Fails:  annotated(`rollout-pin.dev/ignore.topology.version-ceiling: old`),
	Passes: annotated(`rollout-pin.dev/ignore.topology.version-syntax: set by a post-renderer`),
}

var baselineStale = model.Meta{
	ID: "config/baseline-stale", Severity: model.Info,
	Title:  "A baseline entry that no longer occurs",
	Why:    "The accepted finding is gone, or its object or values changed. The stale entry would hide the finding if it returned.",
	Fix:    "write the baseline again with --write-baseline",
	Source: "convention of rollout-pin: a baseline only ever shrinks",
	Fails: model.Example{
		Args: "check -f cluster.yaml --base none --baseline baseline.yaml",
		Files: model.ExampleCluster + `-- baseline.yaml --
apiVersion: rollout-pin.dev/v1alpha1
kind: Baseline
entries:
- rule: topology/version-syntax
  object: {apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, namespace: default, name: c1}
  fingerprint: 00000000000000000000000000000000
`,
	},
	Passes: model.Example{
		Args: "check -f cluster.yaml --base none --baseline baseline.yaml",
		Files: model.ExampleCluster + `-- baseline.yaml --
apiVersion: rollout-pin.dev/v1alpha1
kind: Baseline
entries: []
`,
	},
}
