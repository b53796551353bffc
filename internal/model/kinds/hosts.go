package kinds

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// AgentProvider is the API group of AgentMachines. Unlike those of other infrastructure
// providers, it is not below Cluster API's.
const AgentProvider = "capi-provider.agent-install.openshift.io"

// hostProviders maps each kind that represents a physical server to the providers that put machines on
// it. The kinds of a provider begin with its name.
var hostProviders = map[model.GroupKind][]string{
	{Group: wellknown.Metal3Group, Kind: "BareMetalHost"}: {"Metal3", "Agent"},
	{Group: wellknown.AgentInstallGroup, Kind: "Agent"}:   {"Agent"},
}

// IsHost reports whether objects of a kind stand for the servers of a bare-metal provider.
func IsHost(gk model.GroupKind) bool { return len(hostProviders[gk]) > 0 }

// usesHosts reports whether an object belongs or refers to a provider that uses the kind of host.
func usesHosts(o *model.Object, host model.GroupKind) bool {
	if !IsMachineAPIGroup(o.Group()) {
		return false
	}
	spec := o.Find("spec")
	names := []string{
		o.Kind,
		spec.Find("platform", "type").Text(),
		spec.Find("infrastructureRef", "kind").Text(),
		spec.Find("template", "spec", "infrastructureRef", "kind").Text(),
		spec.Find("machineTemplate", "infrastructureRef", "kind").Text(),
		spec.Find("machineTemplate", "spec", "infrastructureRef", "kind").Text(),
	}
	for _, provider := range hostProviders[host] {
		if slices.ContainsFunc(names, func(name string) bool { return strings.HasPrefix(name, provider) }) {
			return true
		}
	}
	return false
}
