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
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
)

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
	w := p.oldWithChildren.Workload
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
	wanted.drop("spec") // settings of the HostedCluster

	deployed := templateSettings{}
	for from, to := range copiedFields[name] {
		deployed.add(from, template.Follow(to), false)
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
	cluster := p.oldWithChildren.Workload.Object.Find("spec", "clusterName").Text()
	if wanted["instanceProfile"] == "" && deployed["instanceProfile"] == cluster+"-worker-profile" {
		deployed.drop("instanceProfile")
	}

	// This condition quotes the image that the operator last found for a pool that names none.
	found, _ := p.oldWithChildren.Conditions.Get("ValidPlatformImage")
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

// withPendingTemplate corrects the effects (what each edit does to the nodes) for earlier template
// edits that the stopped or paused operator has not applied. No condition reports such edits.
func (p *pool) withPendingTemplate(effects []effect) []effect {
	template := p.deployedTemplate()
	if !template.Exists() {
		return p.withPendingTemplateIfUnreadable(effects)
	}

	pending, _ := p.differsFromDeployedTemplate(p.stateBefore(), template)
	if pending == nodepool.No {
		return effects // the base has the deployed template, so comparing with the base is correct
	}
	if pending == nodepool.Unknown && !p.platformMayBeEdited() {
		return effects
	}

	differs, field := p.differsFromDeployedTemplate(p.stateAfter(), template)
	if differs == nodepool.No {
		return withTemplateRestored(effects)
	}

	downgradeToUnknown(effects, editsTemplate)
	reason := templateDiffers.With(field)
	if differs == nodepool.Unknown {
		reason = templateMayDiffer.With(field)
	}
	return append(effects, effect{rolls: differs, onlyTemplate: true, field: field, reason: reason})
}

func (p *pool) knowsDeployedTemplate() bool {
	if p.deployedTemplate().Exists() {
		return true
	}
	return p.deployedAgentTemplateNameMatches(p.old) || p.deployedAgentTemplateNameMatches(p.object)
}

func editsTemplate(e effect) bool { return e.onlyTemplate }

// withTemplateRestored cancels the template rollouts of a change that returns to the deployed template.
func withTemplateRestored(effects []effect) []effect {
	for i, e := range effects {
		if e.onlyTemplate && e.rolls == nodepool.Yes {
			e.onlyTemplate = false
			effects[i] = e.revised(nodepool.No, wording.Unstored(", but the result is the machine template that is already deployed"))
		}
	}
	return effects
}

// withPendingTemplateIfUnreadable handles a base that lacks the deployed template. It relies on the
// template's name and on traces of edits. Dumps often lack templates, so for a dump it assumes that the
// edit which stopped the pool changed nothing else.
func (p *pool) withPendingTemplateIfUnreadable(effects []effect) []effect {
	var reason wording.Reason
	switch {
	case p.deployedAgentTemplateNameMatches(p.old), !p.platformMayBeEdited():
		return effects
	case p.deployedAgentTemplateNameMatches(p.object):
		return withTemplateRestored(effects)
	case p.poolEditedWhileStopped():
		reason = editedWhileStopped
	case p.baseIsFromCluster() && p.oldWithChildren.Workload != nil:
		w := p.oldWithChildren.Workload
		reason = templateUnreadable.With(w.Infra, w.Template)
	case p.baseIsFromCluster() && !p.oldWithChildren.Has.Workload:
		reason = workloadUnreadable
	}

	if !reason.IsZero() || p.stoppedByPlatformSettings() {
		downgradeToUnknown(effects, editsTemplate)
	}
	if reason.IsZero() || mayRoll(effects) {
		return effects
	}
	return append(effects, effect{rolls: nodepool.Unknown, onlyTemplate: true, reason: reason})
}

func (p *pool) stoppedByPlatformSettings() bool {
	step := p.failingStepInBase()
	return step == reconcile.Platform || step == reconcile.Workload
}

// platformMayBeEdited is false if managedFields show that the platform settings of the pool and its
// HostedCluster were last written before the operator stopped, as after a pause with `kubectl patch`.
func (p *pool) platformMayBeEdited() bool {
	if p.stoppedByPlatformSettings() || p.poolEditedWhileStopped() {
		return true
	}
	if p.cluster.old != nil && p.writtenWhileStopped(p.cluster.old, "spec", "platform") {
		return true
	}

	for key := range templateAnnotations {
		if p.writtenWhileStopped(p.old, "metadata", "annotations", key) {
			return true
		}
		if p.cluster.old != nil && p.writtenWhileStopped(p.cluster.old, "metadata", "annotations", key) {
			return true
		}
	}
	return conditions.FieldEditedAt(p.old, "spec", "platform").IsZero() || p.writtenWhileStopped(p.old, "spec", "platform")
}
