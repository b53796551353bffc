package approval

import (
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

// excerpt has those fields of one manifest whose edit can replace the machines of a pool. For a
// MachineDeployment, it has spec.template.spec.version, but not spec.replicas. An approval stores a digest
// of the excerpt, and so stops matching when one of these fields is edited.
type excerpt struct {
	object *model.Object
	// fields are keyed by their full path, so that key order, quoting and comments do not count.
	fields map[string]field
	// providerRefs are the objects that the fields refer to, such as an AWSMachineTemplate.
	providerRefs []model.Reference
	// mask replaces secret values in a text by the names of their variables.
	mask func(string) string
	// inputDigests has, for each field without a readable value, a digest of what it is computed from.
	inputDigests map[string]string
	// supplements are further digests to store, for the parts of a chart that unreadable values may enable.
	supplements []Supplement
	// outsideEntryDigest is true for a manifest that earlier releases did not record. It is listed in
	// Entry.Sources, but adding it to Entry.Digest would void their approvals.
	outsideEntryDigest bool
}

func (e *excerpt) id() string {
	return e.object.Kind + "/" + e.object.Namespace + "/" + e.object.Name
}

// addFieldsExcept records all scalars of v under path, except for the sub-paths in without.
func (e *excerpt) addFieldsExcept(path string, v model.Value, without ...string) {
	var walk func(at string, v model.Value)
	walk = func(at string, v model.Value) {
		switch {
		case !v.Exists(), slices.Contains(without, strings.TrimPrefix(at[len(path):], ".")):
			return
		case v.IsList():
			for i, item := range v.Items() {
				walk(at+"["+strconv.Itoa(i)+"]", item)
			}
		case v.IsMap():
			e.addProviderRef(v)
			empty := true
			for key, item := range v.Fields() {
				empty = false
				walk(tree.Join(at, key), item)
			}
			if empty && at != path { // "spotMarketOptions: {}" asks for spot instances
				e.fields[at] = field{value: "{}"}
			}
		default:
			e.fields[at] = e.scalarField(v)
		}
	}
	walk(path, v)
}

// addProviderRef records a map if it refers to an object in a subgroup of cluster.x-k8s.io.
func (e *excerpt) addProviderRef(ref model.Value) {
	name := ref.Get("name").Text()
	if kind := model.RefKind(ref); name != "" && strings.HasSuffix(kind.Group, "."+model.ClusterKind.Group) {
		e.providerRefs = append(e.providerRefs, model.Reference{GroupKind: kind, Namespace: e.object.Namespace, Name: name})
	}
}

// addMetadata records those labels and annotations of owner that keep selects.
func (e *excerpt) addMetadata(path string, owner model.Value, keep func(key string) bool) {
	for _, section := range []string{"labels", "annotations"} {
		for key, v := range owner.Get("metadata", section).Fields() {
			if keep(key) {
				e.fields[tree.Join(path+"."+section, key)] = e.scalarField(v)
			}
		}
	}
}
