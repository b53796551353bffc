package identity

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Object is a Kubernetes object in one management cluster.
type Object struct {
	Cluster Cluster
	// New and Old are the object after and before the change. One of them may be nil.
	New, Old *model.Object
	// Reported is false for an object that the run reads only as context.
	Reported bool

	// aliases has a name in each line. A slice would make the type incomparable.
	aliases string
}

// WithAliases records other names of an object's cluster, such as that of a kustomization which only repeats the object.
func WithAliases(o Object, names []string) Object {
	o.aliases = strings.Join(names, "\n")
	return o
}

// Aliases returns the names from WithAliases.
func Aliases(o Object) []string {
	return strings.FieldsFunc(o.aliases, func(c rune) bool { return c == '\n' })
}

// Latest returns the object after the change, or before it if the change removes it.
func (o Object) Latest() *model.Object { return cmp.Or(o.New, o.Old) }

// Index finds the object that a finding is about, so that its annotations can suppress the finding. A name
// is not enough: clusters/dev and clusters/prod may both define the pool shop/web, and an annotation on one
// must not apply to the other. The zero value is empty.
type Index struct {
	// byName leaves out the API version, which a finding about a deleted pool lacks.
	byName map[model.ObjectRef][]Object
	// names has the keys of byName in the order of the input.
	names        []model.ObjectRef
	beforeChange bool
}

// NewIndex indexes objects. Of two with the same name and cluster, the later one counts.
func NewIndex(objects []Object) Index {
	x := Index{byName: make(map[model.ObjectRef][]Object, len(objects))}
	type objectInCluster struct {
		object  model.Reference
		cluster string
	}
	indexAmongSameName := make(map[objectInCluster]int, len(objects))
	for _, o := range objects {
		name := o.Latest().Ref().Key()
		sameName := x.byName[name]
		if len(sameName) == 0 {
			x.names = append(x.names, name)
		}

		id := objectInCluster{object: o.Latest().Reference(), cluster: o.Cluster.Name()}
		if i, seen := indexAmongSameName[id]; seen {
			o.Reported = o.Reported || sameName[i].Reported
			sameName[i] = o
		} else {
			indexAmongSameName[id] = len(sameName)
			x.byName[name] = append(sameName, o)
		}
	}
	return x
}

// BeforeChange returns an index whose Version is the object before the change. With it, a pull request
// cannot suppress its own findings by adding an annotation.
func (x Index) BeforeChange() Index {
	x.beforeChange = true
	return x
}

// Version returns the version of an object whose labels and annotations count. It may be nil.
func (x Index) Version(o Object) *model.Object {
	if x.beforeChange {
		return o.Old
	}
	return o.Latest()
}

// ByName lists all objects, grouped by kind, namespace and name.
func (x Index) ByName() [][]Object {
	return lists.Map(x.names, func(name model.ObjectRef) []Object { return x.byName[name] })
}

// Named returns the objects of a name, one for each management cluster that has it.
func (x Index) Named(ref *model.ObjectRef) []Object {
	return lists.Filter(x.byName[ref.Key()], func(o Object) bool {
		return ref.APIVersion == "" || model.GroupOf(ref.APIVersion) == o.Latest().Group()
	})
}

// Candidates returns the object that a finding is about, or all of that name if the finding names none of
// their management clusters. The finding must have an object.
func (x Index) Candidates(f *model.Finding) []Object {
	sameName := x.Named(f.Object)
	if i := slices.IndexFunc(sameName, func(o Object) bool { return o.Cluster.Name() == f.ManagementCluster }); i >= 0 {
		return sameName[i : i+1]
	}
	return sameName
}
