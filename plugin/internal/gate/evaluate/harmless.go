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
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file lists what is known to replace no machine. Whatever it does not list may.

const ownedLabel = "topology.cluster.x-k8s.io/owned"

// mayAct reports whether a controller may act on a field. Of the metadata, those are the
// annotations in its own domain, and labels if a selector may find the object.
func (c *objectChange) mayAct(f field) bool {
	if f.path[0] != "metadata" {
		return true
	}
	if len(f.path) < 3 {
		return false
	}
	switch f.path[1] {
	case "labels":
		return c.selectable
	case "annotations":
		return inOwnDomain(f.path[2], c.object().Group())
	}
	return false
}

// inOwnDomain reports whether an annotation has the domain of an API group, such as cattle.io.
func inOwnDomain(key, group string) bool {
	prefix, _, qualified := strings.Cut(key, "/")
	labels := strings.Split(group, ".")
	if !qualified || len(labels) < 2 {
		return false
	}
	return strings.HasSuffix("."+prefix, "."+strings.Join(labels[len(labels)-2:], "."))
}

func (c *objectChange) gainsOwner() bool {
	_, had := c.old.Label(ownedLabel)
	_, has := c.new.Label(ownedLabel)
	return has && !had
}

func (f field) isSpecPaused() bool { return slices.Equal(f.path, []string{"spec", "paused"}) }

func (f field) isPauseAnnotation() bool {
	return slices.Equal(f.path, []string{"metadata", "annotations", poolspec.PausedAnnotation})
}

// resumes reports whether an edit may end a pause. A value that cannot be read may be true or false.
func (f field) resumes() bool {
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

// inPlace is what Cluster API propagates to running Machines, or reads only when it creates,
// checks or deletes one.
var inPlace = []string{
	"metadata", "template.metadata", "healthCheck", "machineHealthCheck", "deletion", "naming", "namingStrategy",
	"nodeDrainTimeout", "nodeVolumeDetachTimeout", "nodeDeletionTimeout", "minReadySeconds", "readinessGates",
	"strategy.rollingUpdate", "strategy.remediation", "rollout.strategy.rollingUpdate",
}

var harmlessInClass = slices.Concat(
	patterns("spec.availabilityGates", "spec.patches.*.description", "spec.variables.*.metadata", "spec.variables.*.deprecatedV1Beta1Metadata"),
	below("spec.controlPlane.", inPlace),
	below("spec.workers.*.*.", inPlace),
)

var (
	harmlessInTemplate = patterns("spec.template.metadata")
	harmlessInMachine  = slices.Concat(below("spec.", inPlace), below("spec.template.spec.", inPlace), patterns("spec.deletePolicy"))
	// harmlessInHost says how to reach a server, or is read only when it is inspected, provisioned
	// or released. The Bare Metal Operator deprovisions a host for its image and customDeploy.
	harmlessInHost = below("spec.", []string{
		"architecture", "automatedCleaningMode", "bmc", "bootMACAddress", "bootMode", "description", "disablePowerOff", "firmware",
		"hardwareProfile", "inspectionMode", "metaData", "networkData", "preprovisioningNetworkDataName", "raid", "rootDeviceHints",
		"taints", "userData",
	})
	harmlessInSecretMaker = patterns("spec.refreshInterval", "spec.template.metadata", "spec.target.template.metadata")
)

// hetznerHost is a server whose provider reads the disk hints only to choose, register and install it.
var hetznerHost = model.GroupKind{Group: "infrastructure." + kinds.ClusterAPI, Kind: "HetznerBareMetalHost"}

func below(prefix string, fields []string) []pattern {
	return patterns(lists.Map(fields, func(field string) string { return prefix + field })...)
}

// harmless reports whether an update replaces no machine of any user.
func (c *objectChange) harmless() bool {
	switch c.role {
	case kinds.Cluster:
		return !hostedClusterRolls(c.old, c.new, c.now)
	case kinds.InfrastructurePool:
		return !infrastructurePoolRolls(c.old, c.new)
	}
	for _, f := range c.fields {
		if c.mayAct(f) && !c.harmlessField(f) {
			return false
		}
	}
	return true
}

func (c *objectChange) harmlessField(f field) bool {
	switch c.role {
	case kinds.Class:
		return c.harmlessClassField(f)
	case kinds.Template:
		return f.within(harmlessInTemplate)
	case kinds.Machine:
		if f.within(harmlessInMachine) {
			return true
		}
		return setsReplicas(f) || c.harmlessInMachineSet(f)
	}
	switch gk := c.object().GroupKind(); {
	case kinds.IsHost(gk), gk == hetznerHost:
		return f.within(harmlessInHost)
	case manifest.MakesSecret(gk):
		return f.within(harmlessInSecretMaker)
	}
	return false
}

// addsUnusedVariables reports whether a field is new variables of a class that no existing Cluster
// has or gets: they are optional, have no default, and no patch reads them.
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
		reachesEveryCluster := hasDefault || manifest.True(variable.Find("required"))
		if read || reachesEveryCluster {
			return false
		}
	}
	return true
}

func (c *objectChange) harmlessClassField(f field) bool {
	if f.within(harmlessInClass) || documentsVariable(f) {
		return true
	}
	return addsOrRemovesWorkerClass(f) || c.addsUnusedVariables(f)
}

// setsReplicas is false for a dropped size, whose default deletes machines.
func setsReplicas(f field) bool { return f.within(patterns("spec.replicas")) && f.new.Exists() }

// addsOrRemovesWorkerClass is harmless because admission keeps a class that is in use.
func addsOrRemovesWorkerClass(f field) bool {
	whole := !f.old.Exists() || !f.new.Exists()
	isWorkerClass := len(f.path) <= len([]string{"spec", "workers", "list", "item"}) && f.within(patterns("spec.workers"))
	return whole && isWorkerClass
}

// documentsVariable reports whether a field is the description or example of a variable.
func documentsVariable(f field) bool {
	last := len(f.path) - 1
	if !f.within(patterns("spec.variables.*.schema")) || slices.Contains(f.path, "default") {
		return false
	}
	return f.path[last-1] != "properties" && slices.Contains([]string{"description", "example"}, f.path[last])
}

// hostedClusterRolls asks the rules about a NodePool that stands in for those not visible.
func hostedClusterRolls(old, changed *model.Object, now time.Time) bool {
	pool := manifest.Edited(old, func(root *yaml.Node) {
		root.Content = nil
		for path, text := range map[string]string{
			"apiVersion":         old.APIVersion,
			"kind":               manifest.NodePool.Kind,
			"metadata.name":      old.Name,
			"spec.clusterName":   old.Name,
			"spec.release.image": old.Find("spec", "release", "image").Text(),
			"spec.platform.type": old.Find("spec", "platform", "type").Text(),
		} {
			manifest.Set(root, strings.Split(path, "."), manifest.String(text))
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
	before := provider.State{Object: manifest.Map(old)}
	after := provider.State{Object: manifest.Map(changed)}
	if before.Object == nil || after.Object == nil {
		return true
	}
	return len(provider.MachinePool(old.Group(), old.Kind).Compare(before, after, time.Time{}).Changes) > 0
}

// clusterChange asks the provider's description about an infrastructure cluster or a hosted
// control plane. It is empty for other objects.
func (c *objectChange) clusterChange() provider.ClusterChange {
	if c.isAcceptedUpdate() && c.role == kinds.InfrastructureCluster && !kinds.InAPI(c.new.Group()) {
		return provider.ClusterChange{Unclassified: paths(lists.Filter(c.fields, c.mayAct))} // no file describes its provider
	}
	if !c.isAcceptedUpdate() || !provider.IsClusterLevel(c.new.Group(), c.new.Kind) {
		return provider.ClusterChange{}
	}
	change := provider.CompareCluster(manifest.Map(c.old), manifest.Map(c.new))
	if ownership.Stored(c.old) && c.old.APIVersion == c.new.APIVersion {
		// A stored object also differs in what its controller filled in.
		change.Unclassified = lists.Filter(change.Unclassified, c.edits)
	}
	return change
}

// edits reports whether the change touches a field, something in it or something around it.
func (c *objectChange) edits(path string) bool {
	return slices.ContainsFunc(paths(c.fields), func(changed string) bool {
		return strings.HasPrefix(changed, path) || strings.HasPrefix(path, changed)
	})
}
