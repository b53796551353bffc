package evaluate

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/capacity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file lists the edits that are known to replace no machine. Any other edit may replace some.

// isHarmless reports whether an update replaces no machine of any pool that uses the object.
func (c *objectChange) isHarmless() bool {
	switch c.role {
	case kinds.Cluster: // Only a HostedCluster gets here; see plainClusterUpdate for a Cluster.
		return !hostedClusterRolls(c.old, c.new, c.now)
	case kinds.InfrastructurePool:
		return !infrastructurePoolRolls(c.old, c.new)
	}
	for _, f := range c.fields {
		if c.mayHaveEffect(f) && !c.isHarmlessField(f) {
			return false
		}
	}
	return true
}

func (c *objectChange) isHarmlessField(f field) bool {
	switch c.role {
	case kinds.Class:
		return c.isHarmlessClassField(f)
	case kinds.Template:
		return f.within(harmlessInTemplate) || c.isHarmlessInHostedTemplate(f)
	case kinds.Machine:
		if f.within(harmlessInMachine) {
			return true
		}
		return setsReplicas(f) || c.isHarmlessMachineSetField(f)
	}
	switch gk := c.object().GroupKind(); {
	case kinds.IsHost(gk), gk == capacity.HetznerHostKind: // Hetzner reads the disk hints only to choose, register and install a host.
		return f.within(harmlessInHost)
	case kinds.MakesSecret(gk):
		return f.within(harmlessInSecretGenerator)
	}
	return false
}

// mayHaveEffect reports whether a controller may act on a field. In the metadata, that is true only for
// annotations in the domain of the object's API group, and for labels if a selector may find the object.
func (c *objectChange) mayHaveEffect(f field) bool {
	if f.path[0] != "metadata" {
		return true
	}
	if len(f.path) < 3 { // metadata, section and key
		return false
	}
	switch f.path[1] {
	case "labels":
		// A MachineConfigPool finds its MachineConfigs by machineconfiguration.openshift.io/role.
		group := c.object().Group()
		return c.mayBeSelectedByLabels || group == wellknown.MachineConfigGroup && hasDomainOfGroup(f.path[2], group)
	case "annotations":
		return hasDomainOfGroup(f.path[2], c.object().Group())
	}
	return false
}

// hasDomainOfGroup reports whether an annotation key is in the domain of an API group, such as cattle.io.
func hasDomainOfGroup(key, group string) bool {
	prefix, _, qualified := strings.Cut(key, "/")
	labels := strings.Split(group, ".")
	if !qualified || len(labels) < 2 {
		return false
	}
	return strings.HasSuffix("."+prefix, "."+strings.Join(labels[len(labels)-2:], "."))
}

func (c *objectChange) gainsTopologyOwnedLabel() bool {
	_, had := c.old.Label(wellknown.TopologyOwnedLabel)
	_, has := c.new.Label(wellknown.TopologyOwnedLabel)
	return has && !had
}

func (f field) isSpecPaused() bool { return slices.Equal(f.path, []string{"spec", "paused"}) }

func (f field) labelKey() (key string, isLabel bool) {
	if len(f.path) != 3 || f.path[0] != "metadata" || f.path[1] != "labels" {
		return "", false
	}
	return f.path[2], true
}

func (f field) isPauseAnnotation() bool {
	return slices.Equal(f.path, []string{"metadata", "annotations", wellknown.PausedAnnotation})
}

// mayEndPause reports whether an edit may unpause the object. A value that cannot be read may be true or false.
func (f field) mayEndPause() bool {
	if f.isPauseAnnotation() {
		return f.old.Present() && !f.new.Exists()
	}
	if !f.isSpecPaused() {
		return false
	}

	mayHavePaused := f.old.Exists() && !poolspec.IsFalse(f.old)
	return mayHavePaused && !poolspec.IsTrue(f.new)
}

var harmlessInCluster = patterns(
	"spec.availabilityGates", "spec.clusterNetwork", "spec.controlPlaneEndpoint",
	"spec.controlPlaneRef.apiGroup", "spec.controlPlaneRef.apiVersion", "spec.controlPlaneRef.namespace",
	"spec.infrastructureRef.apiGroup", "spec.infrastructureRef.apiVersion", "spec.infrastructureRef.namespace",
)

// inPlaceFields are propagated to running Machines, or read only when Cluster API creates, checks or deletes one.
var inPlaceFields = []string{
	"metadata", "template.metadata", "healthCheck", "machineHealthCheck", "deletion", "naming", "namingStrategy",
	"nodeDrainTimeout", "nodeVolumeDetachTimeout", "nodeDeletionTimeout", "minReadySeconds", "readinessGates",
	"strategy.rollingUpdate", "strategy.remediation", "rollout.strategy.rollingUpdate",
}

var (
	harmlessInTemplate = patterns("spec.template.metadata")
	harmlessInMachine  = slices.Concat(patternsBelow("spec.", inPlaceFields), patternsBelow("spec.template.spec.", inPlaceFields), patterns("spec.deletePolicy"))
	// harmlessInHost are the fields that say how to reach a server, or are read only when it is
	// inspected, provisioned or released. The Bare Metal Operator deprovisions a host if image or
	// customDeploy changes.
	harmlessInHost = patternsBelow("spec.", []string{
		"architecture", "automatedCleaningMode", "bmc", "bootMACAddress", "bootMode", "description", "disablePowerOff", "firmware",
		"hardwareProfile", "inspectionMode", "metaData", "networkData", "preprovisioningNetworkDataName", "raid", "rootDeviceHints",
		"taints", "userData",
	})
	harmlessInSecretGenerator = patterns("spec.refreshInterval", "spec.template.metadata", "spec.target.template.metadata")
)

func patternsBelow(prefix string, fields []string) []pattern {
	return patterns(lists.Map(fields, func(field string) string { return prefix + field })...)
}

// setsReplicas is false if the field is removed, because its default may delete machines.
func setsReplicas(f field) bool { return f.within(patterns("spec.replicas")) && f.new.Exists() }
