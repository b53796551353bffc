package predict

import (
	"slices"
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
	w := p.basePool.Workload
	if w == nil {
		return model.Value{}
	}

	templateKind, templateName := w.Infra, w.Template
	for _, gk := range p.snapshots.base.Kinds() {
		if gk.Kind != templateKind {
			continue
		}
		if o := getObject(p.snapshots.base, gk, w.Object.Namespace, templateName); o != nil {
			return o.Find("spec", "template", "spec")
		}
	}
	return model.Value{}
}

// differsFromDeployedTemplate returns whether state, the NodePool before or after the change, requests
// another machine template than the deployed one, and in which field. Both sides are flattened into maps
// from a path below spec.platform.NAME, such as "rootVolume.size", to its value.
func (p *pool) differsFromDeployedTemplate(state poolState, template model.Value) (differs nodepool.Answer, field string) {
	name := strings.ToLower(p.platformType())
	root := "spec.platform." + name
	oldHostedCluster, _ := p.cluster.beforeAndAfter()

	// Only the settings that the operator hashes lead to a new template. Those that come from the
	// HostedCluster are listed under "spec", and are not compared here.
	wanted := platforms[name].hashedSettings(state.Follow(root), oldHostedCluster)
	wanted.drop("spec")

	deployed := templateSettings{}
	for poolField, templateField := range copiedFields[name] {
		deployed.add(poolField, template.Follow(templateField))
	}

	// Adjust deployed for what the operator does besides copying, such as filling in defaults.
	switch name {
	case "agent":
		normalizeAgent(deployed, template, oldHostedCluster)
	case "aws":
		if key := p.differingAWSAnnotation(state, template); key != "" {
			return nodepool.Yes, "annotation " + key
		}
		p.readAWSTemplate(deployed, wanted, template)
	}

	differing := deployed.differingPaths(wanted)
	for _, path := range differing {
		// An omitted field proves nothing, because the operator may fill it in with the deployed value.
		isExplicit := wanted[path] != "" && !poolspec.IsUnknownText(wanted[path])
		if isExplicit && isCopiedField(name, path) {
			return nodepool.Yes, root + "." + path
		}
	}
	if len(differing) == 0 && isFullyTranslated(name, state.Follow(root)) {
		return nodepool.No, root
	}
	return nodepool.Unknown, root
}

func isCopiedField(platformName, path string) bool {
	for field := range copiedFields[platformName] {
		if isAtOrBelow(path, field) {
			return true
		}
	}
	return false
}

// isFullyTranslated reports whether the comparison covers every field of block, which is spec.platform.NAME.
func isFullyTranslated(platformName string, block model.Value) bool {
	knownFields := platforms[platformName].fields
	for key := range block.Fields() {
		if !slices.Contains(knownFields, key) {
			return false
		}
	}
	return platformName == "agent" || platformName == "aws"
}
