package evaluate

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file lists the edits that are known to replace no machine. Any other edit may replace some.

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
		return c.mayBeSelectedByLabels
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

var harmlessInClass = slices.Concat(
	patterns("spec.availabilityGates", "spec.patches.*.description", "spec.variables.*.metadata", "spec.variables.*.deprecatedV1Beta1Metadata"),
	patternsBelow("spec.controlPlane.", inPlaceFields),
	patternsBelow("spec.workers.*.*.", inPlaceFields),
)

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
	harmlessInSecretMaker = patterns("spec.refreshInterval", "spec.template.metadata", "spec.target.template.metadata")
)

// hetznerHost is a server whose provider reads the disk hints only to choose, register and install it.
var hetznerHost = model.GroupKind{Group: wellknown.InfrastructureGroup, Kind: "HetznerBareMetalHost"}

func patternsBelow(prefix string, fields []string) []pattern {
	return patterns(lists.Map(fields, func(field string) string { return prefix + field })...)
}

// isHarmless reports whether an update replaces no machine of any pool that uses the object.
func (c *objectChange) isHarmless() bool {
	switch c.role {
	case kinds.Cluster:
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
		return f.within(harmlessInTemplate)
	case kinds.Machine:
		if f.within(harmlessInMachine) {
			return true
		}
		return setsReplicas(f) || c.isHarmlessMachineSetField(f)
	}
	switch gk := c.object().GroupKind(); {
	case kinds.IsHost(gk), gk == hetznerHost:
		return f.within(harmlessInHost)
	case manifest.MakesSecret(gk):
		return f.within(harmlessInSecretMaker)
	}
	return false
}

// addsUnusedVariables reports whether an edit only adds class variables that affect no existing
// Cluster: they are optional, have no default, and no patch reads them.
func (c *objectChange) addsUnusedVariables(f field) bool {
	if f.old.Exists() || !f.within(patterns("spec.variables")) {
		return false
	}
	var variables []model.Value
	switch len(f.path) {
	case len([]string{"spec", "variables"}):
		variables = f.new.Items()
	case len([]string{"spec", "variables", "item"}):
		variables = []model.Value{f.new}
	default:
		return false
	}
	patches := manifest.Canonical(c.new.Find("spec", "patches"))
	for _, variable := range variables {
		name := variable.Find("name").Text()
		read := regexp.MustCompile(`\b` + regexp.QuoteMeta(name) + `\b`).MatchString(patches)
		hasDefault := variable.Find("schema", "openAPIV3Schema", "default").Present()
		reachesEveryCluster := hasDefault || manifest.IsTrue(variable.Find("required"))
		if read || reachesEveryCluster {
			return false
		}
	}
	return true
}

func (c *objectChange) isHarmlessClassField(f field) bool {
	if f.within(harmlessInClass) || documentsVariable(f) {
		return true
	}
	return addsOrRemovesWorkerClass(f) || c.addsUnusedVariables(f)
}

// setsReplicas is false if the field is removed, because its default may delete machines.
func setsReplicas(f field) bool { return f.within(patterns("spec.replicas")) && f.new.Exists() }

// addsOrRemovesWorkerClass is harmless, because admission refuses to remove a class that is in use.
func addsOrRemovesWorkerClass(f field) bool {
	addedOrRemoved := !f.old.Exists() || !f.new.Exists()
	isWorkerClass := len(f.path) <= len([]string{"spec", "workers", "list", "item"}) && f.within(patterns("spec.workers"))
	return addedOrRemoved && isWorkerClass
}

// documentsVariable reports whether a field is the description or example of a variable.
func documentsVariable(f field) bool {
	last := len(f.path) - 1
	if !f.within(patterns("spec.variables.*.schema")) || slices.Contains(f.path, "default") {
		return false
	}
	return f.path[last-1] != "properties" && slices.Contains([]string{"description", "example"}, f.path[last])
}

// hostedClusterRolls reports whether an edit of a HostedCluster may roll its NodePools. They may not be
// in the input, so it evaluates a minimal NodePool in their place.
func hostedClusterRolls(old, changed *model.Object, now time.Time) bool {
	pool := manifest.EditedCopy(old, func(root *yaml.Node) {
		root.Content = nil
		for path, text := range map[string]string{
			"apiVersion":         old.APIVersion,
			"kind":               manifest.NodePool.Kind,
			"metadata.name":      old.Name,
			"spec.clusterName":   old.Name,
			"spec.release.image": old.Find("spec", "release", "image").Text(),
			"spec.platform.type": old.Find("spec", "platform", "type").Text(),
		} {
			manifest.SetAt(root, strings.Split(path, "."), manifest.StringNode(text))
		}
	})
	pool.Kind = manifest.NodePool.Kind
	empty := model.NewBuilder().Snapshot()
	verdicts, _ := predict.Evaluate(&predict.Input{
		New: empty.With(changed, pool), Base: empty.With(old, pool), Whole: true, Parameters: nodepool.Parameters{Now: now},
	})
	return len(verdicts) != 1 || verdicts[0].Rolls != nodepool.No
}

func infrastructurePoolRolls(old, changed *model.Object) bool {
	before := provider.State{Object: manifest.ToMap(old)}
	after := provider.State{Object: manifest.ToMap(changed)}
	if before.Object == nil || after.Object == nil {
		return true
	}
	return len(provider.MachinePool(old.Group(), old.Kind).Compare(before, after, time.Time{}).Changes) > 0
}

// providerClusterChange classifies the edited fields of an infrastructure cluster or hosted control
// plane by its provider's description. It is empty for other objects.
func (c *objectChange) providerClusterChange() provider.ClusterChange {
	if c.isAcceptedUpdate() && c.role == kinds.InfrastructureCluster && !kinds.IsMachineAPIGroup(c.new.Group()) {
		return provider.ClusterChange{Unclassified: paths(lists.Filter(c.fields, c.mayHaveEffect))} // the provider has no description
	}
	if !c.isAcceptedUpdate() || !provider.IsClusterLevel(c.new.Group(), c.new.Kind) {
		return provider.ClusterChange{}
	}
	change := provider.CompareCluster(manifest.ToMap(c.old), manifest.ToMap(c.new))
	if ownership.IsFromCluster(c.old) && c.old.APIVersion == c.new.APIVersion {
		// A stored object also differs in what its controller filled in.
		change.Unclassified = lists.Filter(change.Unclassified, c.touchesPath)
	}
	return change
}

// touchesPath reports whether the change edits the field at path, or one above or below it.
func (c *objectChange) touchesPath(path string) bool {
	return slices.ContainsFunc(paths(c.fields), func(changed string) bool {
		return strings.HasPrefix(changed, path) || strings.HasPrefix(path, changed)
	})
}
