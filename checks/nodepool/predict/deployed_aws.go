package predict

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// readAWSTemplate finishes translating an AWSMachineTemplate back into the fields of a NodePool's
// spec.platform.aws, so that the two can be compared. deployed has the template's values so far, and wanted
// the NodePool's, both by paths such as "rootVolume.size". It drops from deployed what the HyperShift operator
// filled in by default, and adds the fields that the operator does not simply copy.
func (p *pool) readAWSTemplate(deployed, wanted templateSettings, template model.Value) {
	machineDeployment := p.basePool.Workload.Object // or the MachineSet of an in-place pool
	defaultProfile := machineDeployment.Find("spec", "clusterName").Text() + "-worker-profile"
	if wanted["instanceProfile"] == "" && deployed["instanceProfile"] == defaultProfile {
		deployed.drop("instanceProfile")
	}

	// For a pool that names no AMI, the operator picks one, and quotes it in the message of this condition.
	// The template has no imageType, but that message shows it too.
	imageCondition, _ := p.basePool.Conditions.Get("ValidPlatformImage")
	operatorPickedAMI := wanted["ami"] == "" && strings.Contains(imageCondition.Message, strconv.Quote(deployed["ami"]))
	if operatorPickedAMI {
		deployed.drop("ami")
		if strings.HasPrefix(imageCondition.Message, "Bootstrap Windows") {
			deployed["imageType"] = "Windows"
		}
	}

	for field, copied := range translatedAWSFields {
		if value := template.Follow(copied.field).Text(); value != "" {
			deployed[field] = copied.poolValues[value]
		}
	}

	groups := template.Find("additionalSecurityGroups").Items()
	for i := range len(groups) - 1 { // the last is the cluster's default group
		deployed.addEntry(fmt.Sprintf("securityGroups[%d]", i), groups[i])
	}

	market := template.Find("marketType").Text()
	if template.Find("spotMarketOptions").Exists() {
		market = "Spot"
	}
	// A NodePool can set the market in either field.
	deployed["placement.marketType"] = market
	deployed["placement.capacityReservation.marketType"] = market
}

// translatedAWSFields are the fields of a NodePool whose values have other names in the template.
var translatedAWSFields = map[string]struct {
	field      string
	poolValues map[string]string
}{
	"cpuOptions.nestedVirtualizationPolicy": {"cpuOptions.nestedVirtualization", map[string]string{"enabled": "Enabled", "disabled": "Disabled"}},
	"networkInterfaceType":                  {"networkInterfaceType", map[string]string{"interface": "ENA", "efa": "EFA"}},
}

// differingAWSAnnotation checks the two fields of an AWSMachineTemplate that come from annotations: one of the
// NodePool, and one of its HostedCluster. It returns an annotation that would disagree with the deployed template
// once the manifests in state are applied to the existing objects, or "".
func (p *pool) differingAWSAnnotation(state poolState, template model.Value) string {
	wantsTokens := appliedAnnotation(p.before, state.Object, httpTokensAnnotation) == "required"
	hasTokens := template.Follow("instanceMetadataOptions.httpTokens").Text() == "required"
	if wantsTokens != hasTokens {
		return httpTokensAnnotation
	}
	existingCluster := p.cluster.before
	if existingCluster == nil {
		return ""
	}

	wantsPublicIP := appliedAnnotation(existingCluster, state.cluster, publicIPsAnnotation) == "true"
	if wantsPublicIP != poolspec.IsTrue(template.Find("publicIP")) {
		return publicIPsAnnotation
	}
	return ""
}
