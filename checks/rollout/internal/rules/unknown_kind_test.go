package rules

import (
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestMisspeltTypesAreToldFromThoseOfOthers(t *testing.T) {
	for apiVersion, kinds := range map[string]map[string]bool{
		"cluster.x-k8s.io/v1beta1":                 {"MachineDeploymnt": true, "machinedeployment": true, "MachineDeployment": false, "MachineDrainRule": false, "KubeadmControlPlane": true},
		"cluster.x-k8s.io/v1beta3":                 {"MachineDeployment": true},
		"clusters.x-k8s.io/v1beta1":                {"MachineDeployment": true, "Shop": false},
		"cluster.k8s.io/v1alpha1":                  {"MachineDeployment": false},
		"v1beta1":                                  {"MachineDeployment": true, "Pod": false},
		"karpenter.sh/v1":                          {"NodePool": false},
		"hypershift.openshift.io/v1beta1":          {"NodePol": true, "NodePool": false, "AWSEndpointService": false},
		"infrastructure.cluster.x-k8s.io/v1beta1":  {"AWSMachneTemplate": true, "AwsMachineTemplat": true, "MAASMachine": false, "OCICluster": false, "KubeadmConfigTemplate": true, "AWSFargateProfile": false},
		"infrastructure.cluster.x-k8s.io/v1beta2":  {"AzureMachineTemplate": false, "AWSMachineTemplate": false},
		"infrastructure.cluster.x-k8s.io/v1alpha2": {"AzureMachineTemplate": true},
		"bootstrap.cluster.x-k8s.io/v1beta1":       {"KThreesConfigTemplate": false, "KubeadmConfigTemplte": true},
	} {
		for kind, wrong := range kinds {
			if got := typeProblem(&model.Object{APIVersion: apiVersion, Kind: kind}); (got != "") != wrong {
				t.Errorf("%s %s: %q", apiVersion, kind, got)
			}
		}
	}
}
