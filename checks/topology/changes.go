package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
)

// Input is what a check compares.
type Input struct {
	Settings
	// New is the wanted state.
	New *model.Snapshot
	// Base is the old state, or nil if there is none.
	Base *model.Snapshot
	// Live is true if Base was read from a cluster, so that an object it lacks does not exist.
	Live bool
	// BaseUnknown is true if Base is nil because none was given, rather than because nothing exists.
	BaseUnknown bool
}

// Changes pairs every Cluster of the input (the new state) with its old version. It skips Clusters
// without a topology and those with duplicate YAML keys. Clusters that are only in the base come last,
// and only if the input has their ClusterClass; Reported is false for them.
func Changes(in Input) []*Change {
	if in.New == nil {
		in.New = model.NewBuilder().Snapshot()
	}
	builder := &changeBuilder{Input: in, representatives: map[string]*Change{}, classes: map[*model.Object]*Class{}}
	builder.oldestRelease, builder.newestRelease = install.CoreReleases(in.Base, in.New)
	builder.inventory = newInventory(in.Base, in.Live, builder.newestRelease)
	var out []*Change
	for _, o := range in.New.List(model.ClusterKind, "") {
		if c := builder.changeFor(o, baseCluster(in, o)); c != nil {
			out = append(out, c)
		}
	}
	return append(out, builder.classOnlyChanges()...)
}

// changeBuilder holds what the Changes of one Input share.
type changeBuilder struct {
	Input
	inventory *inventory
	// oldestRelease and newestRelease are those of the Cluster API controllers in the input and the base.
	oldestRelease, newestRelease install.Release
	// classes caches the parsed ClusterClasses.
	classes map[*model.Object]*Class
	// representatives holds the first Change with each fingerprint, so that equal Clusters can reuse it.
	representatives   map[string]*Change
	fingerprintBuffer []byte
}

func baseCluster(in Input, o *model.Object) *model.Object {
	if in.Base == nil {
		return nil
	}
	old, _ := in.Base.Get(model.ClusterKind, o.Namespace, o.Name)
	return old
}

// classOnlyChanges covers a user who applies a ClusterClass without the Clusters that use it. The class
// may no longer list their version, so each such Cluster gets a Change from itself to itself.
func (builder *changeBuilder) classOnlyChanges() []*Change {
	if builder.Base == nil || len(builder.New.List(model.ClusterClassKind, "")) == 0 {
		return nil
	}
	var out []*Change
	for _, o := range builder.Base.List(model.ClusterKind, "") {
		if _, inInput := builder.New.Get(model.ClusterKind, o.Namespace, o.Name); inInput {
			continue
		}
		if c := builder.newChange(o, o); c != nil && c.classInInput {
			c.onlyClassChanges = true
			out = append(out, c)
		}
	}
	return out
}

// Reported reports whether the input has the Cluster itself.
func (c *Change) Reported() bool { return !c.onlyClassChanges }
