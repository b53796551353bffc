package predict

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// The examples of the rules vary one pool and its HostedCluster.
const (
	samplePool = `apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: workers
spec:
  clusterName: demo
  platform:
    type: Agent
  release:
    image: quay.io/openshift-release-dev/ocp-release:4.18.5-x86_64
  management:
    upgradeType: Replace
`
	sampleCompleted = `status:
  version: 4.18.5
`
	sampleCluster = `---
apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata:
  name: demo
spec:
  release:
    image: quay.io/openshift-release-dev/ocp-release:4.18.10-x86_64
  additionalTrustBundle:
    name: bundle
status:
  version:
    history:
    - state: Completed
      version: 4.18.10
`
	sampleBundle = `---
apiVersion: v1
kind: ConfigMap
metadata:
  name: bundle
data:
  ca-bundle.crt: first
`
)

// example returns a rule's example that compares manifests with base. replace has pairs of old and new
// text, which are applied to manifests. An empty base means that nothing exists yet.
func example(manifests, base string, replace ...string) model.Example {
	files := "-- new.yaml --\n" + strings.NewReplacer(replace...).Replace(manifests)
	if base == "" {
		return model.Example{Args: "check -f new.yaml --base none", Files: files}
	}
	return model.Example{Args: "check -f new.yaml --base base.yaml", Files: files + "-- base.yaml --\n" + strings.TrimPrefix(base, "---\n")}
}
