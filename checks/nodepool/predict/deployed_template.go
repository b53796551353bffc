package predict

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// This file compares a NodePool's spec.platform with the machine template that is deployed, such as an
// AWSMachineTemplate. It translates the template back into the NodePool's fields, so that the template's
// ami.id is compared with spec.platform.aws.ami. Only the AWS and Agent platforms are translated fully,
// so only they can be shown not to differ.

// copiedFields maps, for each platform, the fields of spec.platform.NAME to the fields of the machine
// template to which the operator copies them.
var copiedFields = map[string]map[string]string{
	"agent": {"agentLabelSelector": "agentLabelSelector"},
	"aws": {
		"ami":                              "ami.id",
		"instanceProfile":                  "iamInstanceProfile",
		"instanceType":                     "instanceType",
		"placement.capacityReservation.id": "capacityReservationId",
		"placement.capacityReservation.preference": "capacityReservationPreference",
		"placement.spot.maxPrice":                  "spotMarketOptions.maxPrice",
		"placement.tenancy":                        "tenancy",
		"rootVolume":                               "rootVolume",
		"subnet":                                   "subnet",
	},
	"azure":     {"vmSize": "vmSize"},
	"gcp":       {"machineType": "instanceType"},
	"openstack": {"flavor": "flavor"},
}

// deployedTemplate returns the spec of the machine template that the pool's machines use. It is absent
// if the base (the existing objects) lacks the template.
func (p *pool) deployedTemplate() model.Value {
	w := p.existing.Workload
	if w == nil {
		return model.Value{}
	}

	for _, gk := range p.sides.base.Kinds() {
		if gk.Kind != w.Infra {
			continue
		}
		if o := getObject(p.sides.base, gk, w.Object.Namespace, w.Template); o != nil {
			return o.Find("spec", "template", "spec")
		}
	}
	return model.Value{}
}

// differsFromDeployedTemplate returns whether the pool, before or after the change, requests another
// machine template than the deployed one, and in which field.
func (p *pool) differsFromDeployedTemplate(state poolState, template model.Value) (differs nodepool.Answer, field string) {
	name := strings.ToLower(p.platformType())
	root := "spec.platform." + name
	hc, _ := p.cluster.beforeAndAfter()
	wanted := platforms[name].hashedSettings(state.Follow(root), hc)
	wanted.drop("spec") // the HostedCluster's settings, whose paths begin with spec, are not compared

	deployed := templateSettings{}
	for from, to := range copiedFields[name] {
		deployed.add(from, template.Follow(to))
	}

	differs = nodepool.No
	switch name {
	case "agent":
		normalizeAgent(deployed, template, hc)
	case "aws":
		if key := p.differingAWSAnnotation(state, template); key != "" {
			return nodepool.Yes, "annotation " + key
		}
		p.readAWSTemplate(deployed, wanted, template)
	default:
		differs = nodepool.Unknown // copiedFields is incomplete here, so a removed field would be missed
	}

	// A field with unknown effect may make a difference too.
	for key := range state.Follow(root).Fields() {
		if !slices.Contains(platforms[name].fields, key) {
			differs = nodepool.Unknown
		}
	}

	copied := slices.Collect(maps.Keys(copiedFields[name]))
	for _, path := range deployed.differingPaths(wanted) {
		isCopiedField := slices.ContainsFunc(copied, func(parent string) bool { return isAtOrBelow(path, parent) })
		// The operator may fill in an omitted field with the deployed value.
		isExplicit := wanted[path] != "" && !poolspec.IsUnknownText(wanted[path])
		if isCopiedField && isExplicit {
			return nodepool.Yes, root + "." + path
		}
		differs = nodepool.Unknown
	}
	return differs, root
}

// readAWSTemplate adds the AWS settings that copiedFields does not cover to deployed, and drops those
// that the operator filled in by default.
func (p *pool) readAWSTemplate(deployed, wanted templateSettings, template model.Value) {
	cluster := p.existing.Workload.Object.Find("spec", "clusterName").Text()
	if wanted["instanceProfile"] == "" && deployed["instanceProfile"] == cluster+"-worker-profile" {
		deployed.drop("instanceProfile")
	}

	// This condition quotes the image that the operator last found for a pool that names none.
	found, _ := p.existing.Conditions.Get("ValidPlatformImage")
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
	deployed["placement.marketType"] = market
	deployed["placement.capacityReservation.marketType"] = market
}

// differingAWSAnnotation returns an annotation whose setting differs from the template's, or "".
func (p *pool) differingAWSAnnotation(state poolState, template model.Value) string {
	wantsTokens := appliedAnnotation(p.old, state.Object, httpTokensAnnotation) == "required"
	hasTokens := template.Follow("instanceMetadataOptions.httpTokens").Text() == "required"
	if wantsTokens != hasTokens {
		return httpTokensAnnotation
	}
	if p.cluster.old == nil {
		return ""
	}

	wantsAddress := appliedAnnotation(p.cluster.old, state.cluster, publicIPsAnnotation) == "true"
	if wantsAddress != poolspec.IsTrue(template.Find("publicIP")) {
		return publicIPsAnnotation
	}
	return ""
}
