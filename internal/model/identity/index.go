package identity

import (
	"cmp"
	"slices"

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
}

// Latest returns the object after the change, or before it if the change removes it.
func (o Object) Latest() *model.Object { return cmp.Or(o.New, o.Old) }

// Index finds the object that a finding is about. The zero value is empty.
type Index struct {
	// byName leaves out the API version, which a finding about a deleted pool lacks.
	byName       map[model.ObjectRef][]Object
	names        []model.ObjectRef
	beforeChange bool
}

// NewIndex indexes objects. Of two with the same name and cluster, the later one counts.
func NewIndex(objects []Object) Index {
	x := Index{byName: make(map[model.ObjectRef][]Object, len(objects))}
	type key struct {
		model.Reference
		cluster string
	}
	positions := make(map[key]int, len(objects))
	for _, o := range objects {
		name := withoutAPIVersion(o.Latest().Ref())
		known := x.byName[name]
		if len(known) == 0 {
			x.names = append(x.names, name)
		}

		id := key{o.Latest().Reference(), o.Cluster.Name()}
		if i, seen := positions[id]; seen {
			o.Reported = o.Reported || known[i].Reported
			known[i] = o
		} else {
			positions[id] = len(known)
			x.byName[name] = append(known, o)
		}
	}
	return x
}

func withoutAPIVersion(ref *model.ObjectRef) model.ObjectRef {
	return model.ObjectRef{Kind: ref.Kind, Namespace: ref.Namespace, Name: ref.Name}
}

// BeforeChange returns an index whose Version is the object before the change.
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
	return lists.Filter(x.byName[withoutAPIVersion(ref)], func(o Object) bool {
		return ref.APIVersion == "" || model.GroupOf(ref.APIVersion) == o.Latest().Group()
	})
}

// Candidates returns the objects that a finding with an object may be about. There are several only if
// neither the finding's folder nor its file tells them apart.
func (x Index) Candidates(f *model.Finding) []Object {
	candidates := x.Named(f.Object)
	for _, fits := range []func(Object) bool{
		func(o Object) bool { return o.Cluster.Name() == f.Folder },
		func(o Object) bool { return o.Cluster.Folder == f.Folder && f.Folder != "" },
		// A finding has no folder if the report covers only one object of the name, or if its cluster has none.
		func(o Object) bool { return o.Reported },
		func(o Object) bool { return o.Cluster.Folder == "" && o.Cluster.Destination == "" && f.Folder == "" },
		func(o Object) bool { return isWrittenIn(o.New, f.File) || isWrittenIn(o.Old, f.File) },
	} {
		if fitting := lists.Filter(candidates, fits); len(fitting) > 0 {
			candidates = fitting
		}
	}
	return candidates
}

func isWrittenIn(o *model.Object, file string) bool {
	if o == nil {
		return false
	}
	return o.Origin.File == file || slices.ContainsFunc(o.Sources, func(s model.Source) bool { return s.File == file })
}
