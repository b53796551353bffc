package suppress

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var baselineStale = model.Meta{
	ID: "config/baseline-stale", Severity: model.Info,
	Title:  "A baseline entry whose finding no longer occurs",
	Why:    "A baseline file lists findings that you have accepted. One of those findings is no longer reported, or is now reported for another object or with other values, so its entry in the file is stale. The stale entry would hide the finding if it returned.",
	Fix:    "remove the entry; --write-baseline does that too, but also accepts every new finding",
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
