package predict

import (
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Triggers lists, in words, the fields and objects whose change can roll a NodePool, and returns
// the objects among them. It reads the tables by which Evaluate decides. The HostedCluster may be nil.
func Triggers(nodePool, hostedCluster *model.Object) (changes []string, objects []model.Reference) {
	t := triggers{pool: &pool{object: nodePool, cluster: &cluster{object: hostedCluster}}}
	if t.unmanaged() {
		return []string{"nothing: the operator manages no machines on this platform"}, nil
	}

	t.addPoolFields()
	t.addConfigMaps()
	t.addClusterFields()
	if hostedCluster != nil {
		t.addClusterObjects(hostedCluster)
	}
	return t.changes, t.objects
}

type triggers struct {
	*pool
	changes []string
	objects []model.Reference
}

// addObject adds an object, with what of it counts. An empty name is no reference.
func (t *triggers) addObject(before string, gk model.GroupKind, name, after string) {
	if name != "" {
		t.changes = append(t.changes, before+" "+gk.Kind+" "+name+after)
		t.objects = append(t.objects, model.Reference{GroupKind: gk, Namespace: t.object.Namespace, Name: name})
	}
}

// replacesMachines is false for a pool whose machine template is only for nodes made later.
func (t *triggers) replacesMachines() bool { return t.how(true) != newNodesOnly }

func (t *triggers) addPoolFields() {
	fields := lists.Map(payloadFields, func(name string) string { return "spec." + name })
	t.changes = append(t.changes, strings.Join(append(fields, t.annotations(nodepool.NodePoolKind)...), ", "))
	name := strings.ToLower(t.platformType())
	pl, known := platforms[name]
	switch {
	case !t.replacesMachines():
	case known:
		hashed := lists.Filter(pl.fields, func(field string) bool { return !slices.Contains(pl.ignored, field) })
		t.changes = append(t.changes, "spec.platform."+name+": "+strings.Join(hashed, ", "))
	default:
		t.changes = append(t.changes, "the machine fields of spec.platform")
	}
}

// annotations are those of a kind that enter the pool's machine template.
func (t *triggers) annotations(gk model.GroupKind) []string {
	if !t.replacesMachines() {
		return nil
	}

	var out []string
	for _, key := range slices.Sorted(maps.Keys(templateAnnotations)) {
		a := templateAnnotations[key]
		read := a.kind == "" || a.kind == gk.Kind
		if !read || key == enableSpot {
			continue
		}
		if a.platform == t.platformType() {
			out = append(out, "annotation "+key)
		}
	}
	return out
}

func (t *triggers) addConfigMaps() {
	for _, name := range names(t.object.Get("spec", machineConfigs.field)) {
		t.addObject("the content of", nodepool.ConfigMapKind, name, "")
	}
	if !t.cluster.tunesNodes() {
		return
	}
	for _, name := range names(t.object.Get("spec", tuningConfigs.field)) {
		t.addObject("kernel arguments and PerformanceProfiles in", nodepool.ConfigMapKind, name, "")
	}
}

func (t *triggers) addClusterFields() {
	access := lists.Filter(accessFields, func(path []string) bool { return strings.EqualFold(path[1], t.platformType()) })
	paths := slices.Concat([][]string{{"sshKey"}}, access, rolling, [][]string{apiPort, apiAddress, {"fips"}})
	fields := lists.Map(paths, func(path []string) string { return "spec." + strings.Join(path, ".") })
	fields = append(fields, "spec."+strings.Join(tlsProfile, ".")+" (from release 4.23)")
	fields = append(fields, t.annotations(nodepool.HostedClusterKind)...)
	t.changes = append(t.changes, "HostedCluster "+clusterName(t.object)+": "+strings.Join(fields, ", "))
}

func (t *triggers) addClusterObjects(hc *model.Object) {
	t.addObject("the SSH key in", nodepool.SecretKind, sshName(hc), "")
	contentCounts := nodepool.ContentCounts(t.object)
	for _, ref := range shared {
		if ref.kind != nodepool.ConfigMapKind || !contentCounts {
			t.addObject("the name of", ref.kind, hc.Get("spec", ref.field, "name").Text(), ", not its content")
		}
	}

	if contentCounts {
		for _, name := range lists.Distinct(bundles(hc)) {
			t.addObject("the content of", nodepool.ConfigMapKind, name, "")
		}
	}
}
