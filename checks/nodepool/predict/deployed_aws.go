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
	cluster := p.basePool.Workload.Object.Find("spec", "clusterName").Text()
	if wanted["instanceProfile"] == "" && deployed["instanceProfile"] == cluster+"-worker-profile" {
		deployed.drop("instanceProfile")
	}

	// This condition quotes the image that the operator last found for a pool that names none.
	found, _ := p.basePool.Conditions.Get("ValidPlatformImage")
	if wanted["ami"] == "" && strings.Contains(found.Message, strconv.Quote(deployed["ami"])) {
		deployed.drop("ami")
		if strings.HasPrefix(found.Message, "Bootstrap Windows") {
			deployed["imageType"] = "Windows"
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

// differingAWSAnnotation returns an annotation whose setting differs from the template's, or "".
func (p *pool) differingAWSAnnotation(state poolState, template model.Value) string {
	wantsTokens := appliedAnnotation(p.before, state.Object, httpTokensAnnotation) == "required"
	hasTokens := template.Follow("instanceMetadataOptions.httpTokens").Text() == "required"
	if wantsTokens != hasTokens {
		return httpTokensAnnotation
	}
	if p.cluster.before == nil {
		return ""
	}

	wantsAddress := appliedAnnotation(p.cluster.before, state.cluster, publicIPsAnnotation) == "true"
	if wantsAddress != poolspec.IsTrue(template.Find("publicIP")) {
		return publicIPsAnnotation
	}
	return ""
}
