package nodepools

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
)

// copiedFields maps fields of spec.platform.NAME to those of the machine template that take their values.
var copiedFields = map[string]map[string]string{
	"agent": {"agentLabelSelector": "agentLabelSelector"},
	"aws": {
		"ami":               "ami.id",
		"instanceProfile":   "iamInstanceProfile",
		"instanceType":      "instanceType",
		"placement.tenancy": "tenancy",
		"rootVolume":        "rootVolume",
		"subnet":            "subnet",
	},
	"azure":     {"vmSize": "vmSize"},
	"gcp":       {"machineType": "instanceType"},
	"openstack": {"flavor": "flavor"},
}

// deployedTemplate is the machine spec of the workload's template. It is absent if the base lacks that.
func (p *pool) deployedTemplate() checks.Value {
	w := p.observed.Workload
	if w == nil {
		return checks.Value{}
	}

	for _, gk := range p.sides.base.Kinds() {
		if gk.Kind != w.Infra {
			continue
		}
		if o := get(p.sides.base, gk, w.Object.Namespace, w.Template); o != nil {
			return o.Find("spec", "template", "spec")
		}
	}
	return checks.Value{}
}

// templateDiffers tells whether a side asks for another machine template than the deployed one, and in which field.
func (p *pool) templateDiffers(side *checks.Object, template checks.Value) (differs nodepool.Answer, field string) {
	name := strings.ToLower(p.platformType())
	root := "spec.platform." + name
	hc, _ := p.cluster.sides()
	wanted := platforms[name].template(side.Follow(root), hc)
	wanted.drop("spec") // settings of the HostedCluster

	deployed := settings{}
	for from, to := range copiedFields[name] {
		deployed.add(from, template.Follow(to), false)
	}

	differs = nodepool.No
	switch name {
	case "agent":
		agentTemplate(deployed, template, hc)
	case "aws":
		p.readAWSTemplate(deployed, wanted, template)
	default:
		differs = nodepool.Unknown // a removed field would go unseen
	}

	copied := slices.Collect(maps.Keys(copiedFields[name]))
	for _, path := range deployed.changed(wanted) {
		isCopy := slices.ContainsFunc(copied, func(parent string) bool { return below(path, parent) })
		// The operator may fill in an omitted field with the deployed value.
		stated := wanted[path] != "" && !unresolved(wanted[path])
		if isCopy && stated {
			return nodepool.Yes, root + "." + path
		}
		differs = nodepool.Unknown
	}
	return differs, root
}

// readAWSTemplate completes the deployed settings, and drops those that the operator filled in.
func (p *pool) readAWSTemplate(deployed, wanted settings, template checks.Value) {
	if wanted["instanceProfile"] == "" && strings.HasSuffix(deployed["instanceProfile"], "-worker-profile") {
		deployed.drop("instanceProfile")
	}

	// The operator removes this condition while the pool names its own image.
	if _, discovered := p.observed.Conditions.Get("ValidPlatformImage"); discovered && wanted["ami"] == "" {
		deployed.drop("ami")
	}

	groups := template.Find("additionalSecurityGroups").Items()
	for i := range len(groups) - 1 { // the last is the cluster's default group
		deployed.add(fmt.Sprintf("securityGroups[%d]", i), groups[i], true)
	}

	market := template.Find("marketType").Text()
	if template.Find("spotMarketOptions").Exists() {
		market = "Spot"
	}
	deployed["placement.marketType"] = market
	deployed["placement.capacityReservation.marketType"] = market
}

// withDeployedTemplate finds edits of the platform that came with the one that stopped or paused the pool.
func (p *pool) withDeployedTemplate(effects []effect) []effect {
	template := p.deployedTemplate()
	if !template.Exists() {
		return effects
	}

	pending, _ := p.templateDiffers(p.old, template)
	if pending == nodepool.No {
		return effects
	}
	if pending == nodepool.Unknown && !p.stoppedByOwnField() {
		return effects
	}

	doubt(effects, func(e effect) bool { return e.template })

	differs, field := p.templateDiffers(p.object, template)
	reason := field + " differs from the deployed machine template"
	switch differs {
	case nodepool.No:
		return effects
	case nodepool.Unknown:
		reason = "whether " + reason + " is unknown"
	}
	return append(effects, effect{rolls: differs, template: true, field: field, reason: reason})
}
