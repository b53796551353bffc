package compare

import (
	"maps"
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// objectStore finds the objects that exist before a change, or those that exist after it. The store for
// the old state has one layer. The one for the new state has the changed manifests on top of the old objects.
type objectStore struct {
	// layers are searched in order, and the first match wins.
	layers []*model.Snapshot
	// overrides replaces the content of single objects, to test the effect of reverting an edit.
	overrides map[*model.Object]engine.Object
	// keepsClassStrategy becomes that field of each engine.Blueprint.
	keepsClassStrategy bool
	// blueprints caches the ClusterClasses. A missing class is cached as nil.
	blueprints      map[className]*blueprint
	blueprintsMutex sync.Mutex
	// secretSources caches sourceIndex. Only standalone pools use it, which are evaluated one by one.
	secretSources map[*model.Snapshot]map[model.Reference][]*model.Object
}

func newObjectStore(layers ...*model.Snapshot) *objectStore {
	return &objectStore{layers: layers, blueprints: map[className]*blueprint{}, secretSources: map[*model.Snapshot]map[model.Reference][]*model.Object{}}
}

func (store *objectStore) withOverride(o *model.Object, data engine.Object) *objectStore {
	out := newObjectStore(store.layers...)
	out.keepsClassStrategy = store.keepsClassStrategy
	out.overrides = maps.Clone(store.overrides)
	if out.overrides == nil {
		out.overrides = map[*model.Object]engine.Object{}
	}
	out.overrides[o] = data
	return out
}

// find returns an object, or nil. It skips definitions with duplicate YAML keys.
func (store *objectStore) find(gk model.GroupKind, namespace, name string) *model.Object {
	for _, s := range store.layers {
		if o, ok := s.Get(gk, namespace, name); ok && len(o.Duplicates) == 0 {
			return o
		}
	}
	return nil
}

// findReferenced returns the target of a reference as a list of zero or one objects.
func (store *objectStore) findReferenced(ref model.Value, namespace string) []*model.Object {
	if o := store.find(model.RefKind(ref), namespace, ref.Get("name").Text()); o != nil {
		return []*model.Object{o}
	}
	return nil
}

// resolve follows the reference at a path of an object; nil if the store lacks the target.
func (store *objectStore) resolve(o *model.Object, path ...string) *model.Object {
	ref := o.Get(path...)
	return store.find(model.RefKind(ref), o.Namespace, ref.Get("name").Text())
}

// data returns the decoded object, or nil if o is nil or cannot be decoded.
func (store *objectStore) data(o *model.Object) engine.Object {
	data, _ := store.dataOrError(o)
	return data
}

// dataOrError is like data, but also returns why o cannot be decoded.
func (store *objectStore) dataOrError(o *model.Object) (engine.Object, error) {
	if o == nil {
		return nil, nil
	}
	if data, ok := store.overrides[o]; ok {
		return data, nil
	}
	return objectData(o)
}

// kinds lists each kind of the store once.
func (store *objectStore) kinds() []model.GroupKind {
	var out []model.GroupKind
	for _, s := range store.layers {
		for _, gk := range s.Kinds() {
			if !slices.Contains(out, gk) {
				out = append(out, gk)
			}
		}
	}
	return out
}

// list returns the objects of a kind, each from the first layer that has it. An empty namespace means all.
func (store *objectStore) list(gk model.GroupKind, namespace string) []*model.Object {
	var out []*model.Object
	seen := map[model.Reference]bool{}
	for _, s := range store.layers {
		for _, o := range s.List(gk, namespace) {
			if !seen[o.Reference()] {
				seen[o.Reference()] = true
				out = append(out, o)
			}
		}
	}
	return out
}
