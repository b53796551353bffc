package kinds

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

const controllerPurpose = "a controller"

// auxiliaryGroups are the API groups that have only auxiliary kinds, each with their purpose.
var auxiliaryGroups = map[string]string{
	"addons." + wellknown.ClusterAPIGroup:                       "an add-on",
	"ipam." + wellknown.ClusterAPIGroup:                         "an IP pool",
	"operator." + wellknown.ClusterAPIGroup:                     controllerPurpose,
	wellknown.ClusterctlGroup:                                   controllerPurpose,
	wellknown.RuntimeGroup:                                      controllerPurpose,
	"bootstrap.aws.infrastructure." + wellknown.ClusterAPIGroup: "an identity",
}

// auxiliaryKinds are matched by how their names end.
var auxiliaryKinds = []struct{ suffix, purpose string }{
	{"MachineHealthCheck", "a health check"},
	{"RemediationTemplate", "a health check"},
	{"MachineDrainRule", "a drain rule"},
	{"Identity", "an identity"},
	{"ProviderServiceAccount", "an identity"},
	{"RoleConfig", "an identity"},
	{"IPPool", "an IP pool"},
}

// Purpose says what an auxiliary kind is for, such as "a health check". It is empty for
// all other kinds.
func Purpose(gk model.GroupKind) string {
	if !IsMachineAPIGroup(gk.Group) {
		return ""
	}
	for _, k := range auxiliaryKinds {
		if strings.HasSuffix(gk.Kind, k.suffix) {
			return k.purpose
		}
	}
	return auxiliaryGroups[gk.Group]
}

// IsOptionalInBase reports whether a change can be judged without the old objects of a kind. That holds for
// the auxiliary kinds, except for a controller, whose upgrade can replace machines.
func IsOptionalInBase(gk model.GroupKind) bool {
	purpose := Purpose(gk)
	return purpose != "" && purpose != controllerPurpose
}
