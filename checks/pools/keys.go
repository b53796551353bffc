package pools

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Kinds that explanations describe or read.
var (
	kubeadmConfigKind = model.GroupKind{Group: wellknown.BootstrapGroup, Kind: "KubeadmConfig"}
	nodeKind          = model.GroupKind{Kind: "Node"}
)

const revisionAnnotation = "machinedeployment.clusters.x-k8s.io/revision"

// Relevant reports whether objects of the kind can matter to an explanation;
// readers drop the others early.
func Relevant(gk model.GroupKind) bool {
	switch gk {
	case nodeKind, model.DeploymentKind, model.CRDKind:
		return true
	}
	return rollout.Reads(gk)
}
