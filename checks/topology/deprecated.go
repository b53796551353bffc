package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Strings lists the values that rules read as strings.
//
// Deprecated: Read the fields with Get.
func (c *Cluster) Strings() []model.Value { return c.stringFields() }

// IsCoreManager reports whether an object is the Deployment of the Cluster API controllers.
//
// Deprecated: the rules recognize the controller by its image as well.
func IsCoreManager(o *model.Object) bool {
	if o.GroupKind() != (model.GroupKind{Group: "apps", Kind: "Deployment"}) {
		return false
	}
	label, _ := o.Label(wellknown.ProviderLabel)
	return label == "cluster-api" || o.Name == "capi-controller-manager"
}
