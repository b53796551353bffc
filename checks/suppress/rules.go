package suppress

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// Rules returns the rules about suppressions themselves.
func Rules() []model.Meta {
	return []model.Meta{suppressionWithoutReason, suppressionUnknownRule, suppressionExpired, suppressionUnused, baselineStale}
}

// annotationExample is the example of a Cluster with an annotation that accepts a finding.
func annotationExample(annotation string) model.Example {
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

// untilExample is an example of a suppression with a last day.
func untilExample(day string) model.Example {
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
