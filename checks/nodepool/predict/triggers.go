package predict

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Triggers describes the fields and objects whose change can roll a NodePool, and returns references to
// those objects. hostedCluster may be nil. The descriptions look like this:
//
//	spec.platform.agent: agentLabelSelector
//	the name of Secret pull-secret, not its content
func Triggers(nodePool, hostedCluster *model.Object) (changes []string, objects []model.Reference) {
	// Nothing is compared here, so the objects serve as the state after a change.
	p := &pool{after: nodePool, cluster: &cluster{after: hostedCluster}}
	if p.isUserProvisioned() {
		return []string{"nothing: the HyperShift operator manages no machines on this platform"}, nil
	}

	configMaps := lists.Filter(p.configMapTriggers(), objectTrigger.isSet)
	clusterObjects := lists.Filter(p.clusterObjectTriggers(), objectTrigger.isSet)
	for _, t := range slices.Concat(configMaps, clusterObjects) {
		objects = append(objects, model.Reference{GroupKind: t.kind, Namespace: nodePool.Namespace, Name: t.name})
	}
	return slices.Concat(
		p.poolFieldTriggers(),
		lists.Map(configMaps, objectTrigger.describe),
		[]string{p.clusterFieldTriggers()},
		lists.Map(clusterObjects, objectTrigger.describe),
	), objects
}

// objectTrigger is a Secret or ConfigMap whose change can roll the pool.
type objectTrigger struct {
	// format says which part of the object counts. Its %s stands for the kind and name.
	format string
	kind   model.GroupKind
	name   string
}

func (t objectTrigger) isSet() bool { return t.name != "" }

func (t objectTrigger) describe() string { return fmt.Sprintf(t.format, t.kind.Kind+" "+t.name) }

// replacesMachines is false for an in-place pool, whose machine template applies only to new nodes.
func (p *pool) replacesMachines() bool {
	return !poolspec.OwnStrategy(p.after).InPlace()
}

// poolFieldTriggers describes the NodePool's own fields. Those of the ignition payload, such as
// spec.release, roll every pool. Those of spec.platform count if they change the hash of the machine template.
func (p *pool) poolFieldTriggers() []string {
	fields := lists.Map(payloadFields, func(name string) string { return "spec." + name })
	general := strings.Join(append(fields, p.annotationTriggers(model.NodePoolKind)...), ", ")
	if !p.replacesMachines() {
		return []string{general}
	}

	name := strings.ToLower(p.platformType())
	pl, known := platforms[name]
	if !known {
		return []string{general, "the machine fields of spec.platform"}
	}
	hashed := lists.Filter(pl.fields, func(field string) bool { return !slices.Contains(pl.ignored, field) })
	return []string{general, "spec.platform." + name + ": " + strings.Join(hashed, ", ")}
}

// annotationTriggers describes the annotations on objects of the kind that affect the pool's machine template.
func (p *pool) annotationTriggers(gk model.GroupKind) []string {
	if !p.replacesMachines() {
		return nil
	}

	var out []string
	for _, key := range slices.Sorted(maps.Keys(templateAnnotations)) {
		a := templateAnnotations[key]
		isAppliedInPlace := key == enableSpotAnnotation
		if a.isReadFrom(gk.Kind) && !isAppliedInPlace && a.platform == p.platformType() {
			out = append(out, "annotation "+key)
		}
	}
	return out
}

func (p *pool) configMapTriggers() []objectTrigger {
	var out []objectTrigger
	for _, name := range referenceNames(p.after.Get("spec", machineConfigs.field)) {
		out = append(out, objectTrigger{"the content of %s", nodepool.ConfigMapKind, name})
	}
	if p.cluster.supportsTuningConfig() {
		for _, name := range referenceNames(p.after.Get("spec", tuningConfigs.field)) {
			out = append(out, objectTrigger{"kernel arguments and PerformanceProfiles in %s", nodepool.ConfigMapKind, name})
		}
	}
	return out
}

func (p *pool) clusterFieldTriggers() string {
	endpointAccess := lists.Filter(accessFields, func(path []string) bool {
		platformName := path[1] // as in platform.aws.endpointAccess
		return strings.EqualFold(platformName, p.platformType())
	})
	paths := slices.Concat([][]string{{"sshKey"}}, endpointAccess, fieldsThatRollAllPools, [][]string{apiPortPath, apiAddressPath, {"fips"}})
	fields := lists.Map(paths, func(path []string) string { return "spec." + strings.Join(path, ".") })
	fields = append(fields, "spec."+strings.Join(tlsProfilePath, ".")+" (from release 4.23)")
	fields = append(fields, p.annotationTriggers(nodepool.HostedClusterKind)...)
	return "HostedCluster " + clusterName(p.after) + ": " + strings.Join(fields, ", ")
}

func (p *pool) clusterObjectTriggers() []objectTrigger {
	hc := p.cluster.after
	if hc == nil {
		return nil
	}

	const onlyName = "the name of %s, not its content"
	return []objectTrigger{
		{"the SSH key in %s", nodepool.SecretKind, sshSecretName(hc)},
		{onlyName, nodepool.SecretKind, pullSecretRef.nameIn(hc)},
		{onlyName, nodepool.ConfigMapKind, trustBundleRef.nameIn(hc)},
	}
}
