package predict

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// copiedFields maps fields of spec.platform.NAME to those of the machine template that take their values.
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

// deployedTemplate is the machine spec of the workload's template. It is absent if the base lacks that.
func (p *pool) deployedTemplate() model.Value {
	w := p.observed.Workload
	if w == nil {
		return model.Value{}
	}

	for _, gk := range p.sides.base.Kinds() {
		if gk.Kind != w.Infra {
			continue
		}
		if o := get(p.sides.base, gk, w.Object.Namespace, w.Template); o != nil {
			return o.Find("spec", "template", "spec")
		}
	}
	return model.Value{}
}

// templateDiffers tells whether a side asks for another machine template than the deployed one, and in which field.
func (p *pool) templateDiffers(side state, template model.Value) (differs nodepool.Answer, field string) {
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
		if key := p.differingAWSAnnotation(side, template); key != "" {
			return nodepool.Yes, "annotation " + key
		}
		p.readAWSTemplate(deployed, wanted, template)
	default:
		differs = nodepool.Unknown // a removed field would go unseen
	}

	for key := range side.Follow(root).Fields() {
		if !slices.Contains(platforms[name].fields, key) {
			differs = nodepool.Unknown
		}
	}

	copied := slices.Collect(maps.Keys(copiedFields[name]))
	for _, path := range deployed.changed(wanted) {
		isCopy := slices.ContainsFunc(copied, func(parent string) bool { return below(path, parent) })
		// The operator may fill in an omitted field with the deployed value.
		stated := wanted[path] != "" && !poolspec.OpaqueText(wanted[path])
		if isCopy && stated {
			return nodepool.Yes, root + "." + path
		}
		differs = nodepool.Unknown
	}
	return differs, root
}

// readAWSTemplate completes the deployed settings, and drops those that the operator filled in.
func (p *pool) readAWSTemplate(deployed, wanted settings, template model.Value) {
	cluster := p.observed.Workload.Object.Find("spec", "clusterName").Text()
	if wanted["instanceProfile"] == "" && deployed["instanceProfile"] == cluster+"-worker-profile" {
		deployed.drop("instanceProfile")
	}

	// This condition quotes the image that the operator last found for a pool that names none.
	found, _ := p.observed.Conditions.Get("ValidPlatformImage")
	if wanted["ami"] == "" && strings.Contains(found.Message, strconv.Quote(deployed["ami"])) {
		deployed.drop("ami")
		if strings.HasPrefix(found.Message, "Bootstrap Windows") {
			deployed["imageType"] = "Windows"
		}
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

// differingAWSAnnotation names an annotation that asks for another setting than the template has, or is "".
func (p *pool) differingAWSAnnotation(side state, template model.Value) string {
	wantsTokens := appliedAnnotation(p.old, side.Object, httpTokens) == "required"
	hasTokens := template.Follow("instanceMetadataOptions.httpTokens").Text() == "required"
	if wantsTokens != hasTokens {
		return httpTokens
	}
	if p.cluster.old == nil {
		return ""
	}

	wantsAddress := appliedAnnotation(p.cluster.old, side.cluster, publicIPs) == "true"
	if wantsAddress != poolspec.IsTrue(template.Find("publicIP")) {
		return publicIPs
	}
	return ""
}

// withPendingTemplate finds edits of the machine template that wait behind a stop or a pause.
// No condition reports them.
func (p *pool) withPendingTemplate(effects []effect) []effect {
	template := p.deployedTemplate()
	if !template.Exists() {
		return p.withUnreadTemplate(effects)
	}

	pending, _ := p.templateDiffers(p.previous(), template)
	if pending == nodepool.No {
		return effects // the base has the deployed template, so the comparison with it holds
	}
	if pending == nodepool.Unknown && !p.platformMayBeEdited() {
		return effects
	}

	differs, field := p.templateDiffers(p.desired(), template)
	if differs == nodepool.No {
		return withTemplateRestored(effects)
	}

	doubt(effects, editsTemplate)
	reason := field + " differs from the deployed machine template"
	if differs == nodepool.Unknown {
		reason = "whether " + reason + " is unknown"
	}
	return append(effects, effect{rolls: differs, template: true, field: field, reason: reason})
}

func (p *pool) knowsDeployedTemplate() bool {
	if p.deployedTemplate().Exists() {
		return true
	}
	return p.hasAgentTemplateOf(p.old) || p.hasAgentTemplateOf(p.object)
}

func editsTemplate(e effect) bool { return e.template }

func withTemplateRestored(effects []effect) []effect {
	for i, e := range effects {
		if e.template && e.rolls == nodepool.Yes {
			effects[i] = effect{rolls: nodepool.No, reason: e.reason + ", which returns to the deployed one"}
		}
	}
	return effects
}

// withUnreadTemplate goes by the template's name and by traces of edits. A dump need not have templates,
// so there the edit that held the pool is assumed to have changed nothing else: see withAssumptions.
func (p *pool) withUnreadTemplate(effects []effect) []effect {
	reason := ""
	switch {
	case p.hasAgentTemplateOf(p.old), !p.platformMayBeEdited():
		return effects
	case p.hasAgentTemplateOf(p.object):
		return withTemplateRestored(effects)
	case p.editedWhileHeld():
		reason = "the NodePool was edited while it was not reconciled, and whether that changed its machine template is unknown"
	case p.readFromCluster() && p.observed.Workload != nil:
		w := p.observed.Workload
		reason = "whether an edit of the machine template is pending is unknown: " + w.Infra + " " + w.Template + " could not be read; gitops/rbac/check.yaml grants that"
	case p.readFromCluster() && !p.observed.Has.Workload:
		reason = "whether an edit of the machine template is pending is unknown: the pool's MachineDeployment or MachineSet could not be read"
	}

	if reason != "" || p.templateRefused() {
		doubt(effects, editsTemplate)
	}
	if reason == "" || mayRoll(effects) {
		return effects
	}
	return append(effects, effect{rolls: nodepool.Unknown, template: true, reason: reason})
}

func (p *pool) templateRefused() bool {
	step := p.baseStop()
	return step == reconcile.Platform || step == reconcile.Workload
}

// platformMayBeEdited is false if managedFields show that the pool's platform and its HostedCluster
// were last written before it was held, as after a pause with `kubectl patch`.
func (p *pool) platformMayBeEdited() bool {
	if p.templateRefused() || p.editedWhileHeld() {
		return true
	}
	if p.cluster.old != nil && p.writtenWhileHeld(p.cluster.old, "spec", "platform") {
		return true
	}

	for key := range templateAnnotations {
		if p.writtenWhileHeld(p.old, "metadata", "annotations", key) {
			return true
		}
		if p.cluster.old != nil && p.writtenWhileHeld(p.cluster.old, "metadata", "annotations", key) {
			return true
		}
	}
	return conditions.Edited(p.old, "spec", "platform").IsZero() || p.writtenWhileHeld(p.old, "spec", "platform")
}
