package predict

import (
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Triggers describes the fields and objects whose change can roll a NodePool, and returns references to
// those objects. It uses the same tables as Evaluate. hostedCluster may be nil.
func Triggers(nodePool, hostedCluster *model.Object) (changes []string, objects []model.Reference) {
	t := triggers{pool: &pool{object: nodePool, cluster: &cluster{object: hostedCluster}}}
	if t.pool.isUserProvisioned() {
		return []string{"nothing: the HyperShift operator manages no machines on this platform"}, nil
	}

	t.addPoolFields()
	t.addConfigMaps()
	t.addClusterFields()
	if hostedCluster != nil {
		t.addClusterObjects(hostedCluster)
	}
	return t.changes, t.objects
}

// triggers collects the results of Triggers. Its pool has only a NodePool and a HostedCluster, and no base.
type triggers struct {
	pool    *pool
	changes []string
	objects []model.Reference
}

// addObject adds a referenced object, with text that says which part of it counts. It ignores an empty
// name.
func (t *triggers) addObject(textBefore string, gk model.GroupKind, name, textAfter string) {
	if name != "" {
		t.changes = append(t.changes, textBefore+" "+gk.Kind+" "+name+textAfter)
		t.objects = append(t.objects, model.Reference{GroupKind: gk, Namespace: t.pool.object.Namespace, Name: name})
	}
}

// replacesMachines is false for an in-place pool, whose machine template applies only to new nodes.
func (t *triggers) replacesMachines() bool {
	return !poolspec.OwnStrategy(t.pool.object).InPlace()
}

func (t *triggers) addPoolFields() {
	fields := lists.Map(payloadFields, func(name string) string { return "spec." + name })
	t.changes = append(t.changes, strings.Join(append(fields, t.annotations(nodepool.NodePoolKind)...), ", "))
	name := strings.ToLower(t.pool.platformType())
	pl, known := platforms[name]
	switch {
	case !t.replacesMachines(): // no platform field rolls it
	case known:
		hashed := lists.Filter(pl.fields, func(field string) bool { return !slices.Contains(pl.ignored, field) })
		t.changes = append(t.changes, "spec.platform."+name+": "+strings.Join(hashed, ", "))
	default:
		t.changes = append(t.changes, "the machine fields of spec.platform")
	}
}

// annotations describes the annotations on objects of the kind that affect the pool's machine template.
func (t *triggers) annotations(gk model.GroupKind) []string {
	if !t.replacesMachines() {
		return nil
	}

	var out []string
	for _, key := range slices.Sorted(maps.Keys(templateAnnotations)) {
		a := templateAnnotations[key]
		isReadFromThisKind := a.kind == "" || a.kind == gk.Kind
		if !isReadFromThisKind || key == enableSpotAnnotation {
			continue
		}
		if a.platform == t.pool.platformType() {
			out = append(out, "annotation "+key)
		}
	}
	return out
}

func (t *triggers) addConfigMaps() {
	for _, name := range referenceNames(t.pool.object.Get("spec", machineConfigs.field)) {
		t.addObject("the content of", nodepool.ConfigMapKind, name, "")
	}
	if !t.pool.cluster.supportsTuningConfig() {
		return
	}
	for _, name := range referenceNames(t.pool.object.Get("spec", tuningConfigs.field)) {
		t.addObject("kernel arguments and PerformanceProfiles in", nodepool.ConfigMapKind, name, "")
	}
}

func (t *triggers) addClusterFields() {
	access := lists.Filter(accessFields, func(path []string) bool { return strings.EqualFold(path[1], t.pool.platformType()) })
	paths := slices.Concat([][]string{{"sshKey"}}, access, fieldsThatRollAllPools, [][]string{apiPortPath, apiAddressPath, {"fips"}})
	fields := lists.Map(paths, func(path []string) string { return "spec." + strings.Join(path, ".") })
	fields = append(fields, "spec."+strings.Join(tlsProfilePath, ".")+" (from release 4.23)")
	fields = append(fields, t.annotations(nodepool.HostedClusterKind)...)
	t.changes = append(t.changes, "HostedCluster "+clusterName(t.pool.object)+": "+strings.Join(fields, ", "))
}

func (t *triggers) addClusterObjects(hc *model.Object) {
	t.addObject("the SSH key in", nodepool.SecretKind, sshSecretName(hc), "")
	hashesTrustBundleContent := nodepool.ContentCounts(t.pool.object)
	for _, ref := range objectsHashedByName {
		if ref.kind != nodepool.ConfigMapKind || !hashesTrustBundleContent {
			t.addObject("the name of", ref.kind, hc.Get("spec", ref.field, "name").Text(), ", not its content")
		}
	}

	if hashesTrustBundleContent {
		for _, name := range lists.Distinct(trustBundleNames(hc)) {
			t.addObject("the content of", nodepool.ConfigMapKind, name, "")
		}
	}
}
