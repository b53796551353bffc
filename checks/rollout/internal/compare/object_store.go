package compare

import (
	"cmp"
	"maps"
	"sync"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// objectStore finds the objects of one side of a change: the old state or the new one.
type objectStore struct {
	// layers are searched in order, so that the input hides the base.
	layers []*model.Snapshot
	// overrides replaces the content of single objects, to test the effect of reverting an edit.
	overrides map[*model.Object]engine.Object
	// blueprints caches the ClusterClasses. A missing class is cached as nil.
	blueprints      map[className]*blueprint
	blueprintsMutex sync.Mutex
}

func newObjectStore(layers ...*model.Snapshot) *objectStore {
	return &objectStore{layers: layers, blueprints: map[className]*blueprint{}}
}

func (store *objectStore) withOverride(o *model.Object, data engine.Object) *objectStore {
	out := newObjectStore(store.layers...)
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

// resolve follows the reference at a path of an object; nil if this side lacks the target.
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

// className names a ClusterClass.
type className struct{ namespace, name string }

// classOf reads the reference of a Cluster in either API version.
func classOf(cluster *model.Object) className {
	ref := model.ClassOf(cluster)
	return className{ref.Namespace, ref.Name}
}

// Class returns the ClusterClass of a Cluster, if the snapshot has it.
func Class(cluster *model.Object, s *model.Snapshot) (class *model.Object, ok bool) {
	name := classOf(cluster)
	return s.Get(ClassKind, name.namespace, name.name)
}

// blueprint is a ClusterClass with its templates, and what is derived from them once for all its Clusters.
type blueprint struct {
	*engine.Blueprint
	class             *model.Object
	classAndTemplates []*model.Object
	builtinUsage      builtinUsage  // how the patches use builtin variables
	namingInputs      []any         // the patches and naming templates that write names
	literals          func() string // the constants that patches can write, computed once
	// variesByCluster is true if the name or network of a Cluster may affect what is generated.
	variesByCluster    bool
	hasInlineTemplates bool
	unknownFields      func() map[*model.Object]unknownFieldValues // fields that Cluster API lacks, computed once
	// candidateEditsCache holds the edits of the class that may cause a rollout.
	candidateEditsCache []candidateEdit
	candidateEditsOnce  sync.Once
	maskedFields        sync.Map // by field path: whether a patch may write a secret there
	comparisons         sync.Map // by other *blueprint: the classComparison with it
	err                 error
}

// blueprint returns a ClusterClass with its templates, or nil if this side lacks the class.
func (store *objectStore) blueprint(name className) *blueprint {
	store.blueprintsMutex.Lock()
	defer store.blueprintsMutex.Unlock()
	if b, cached := store.blueprints[name]; cached {
		return b
	}
	store.blueprints[name] = store.loadBlueprint(name)
	return store.blueprints[name]
}

func (store *objectStore) loadBlueprint(name className) *blueprint {
	class := store.find(ClassKind, name.namespace, name.name)
	if class == nil {
		return nil
	}

	b := &blueprint{
		class:             class,
		classAndTemplates: []*model.Object{class},
		builtinUsage:      builtinUsageOf(class.Get("spec", "patches")),
		namingInputs:      namingInputs(class.Get("spec")),
		variesByCluster:   variesByCluster(class.Get("spec")),
	}
	b.hasInlineTemplates = hasInlineTemplates(class)
	b.unknownFields = sync.OnceValue(b.findUnknownFields)
	b.literals = sync.OnceValue(b.classLiterals)
	content, decodeErr := store.dataOrError(class)
	b.err = decodeErr
	if decodeErr != nil {
		return b
	}

	b.Blueprint, b.err = engine.NewBlueprint(content, func(kind schema.GroupKind, template string) engine.Object {
		o := store.find(model.GroupKind(kind), name.namespace, template)
		if o != nil {
			b.classAndTemplates = append(b.classAndTemplates, o)
		}
		data, err := store.dataOrError(o)
		decodeErr = cmp.Or(decodeErr, err)
		return data
	})
	b.err = cmp.Or(b.err, decodeErr) // an undecodable template must not count as missing
	return b
}

// isReadable reports whether the class exists and could be decoded.
func (b *blueprint) isReadable() bool { return b != nil && b.Blueprint != nil }

func (b *blueprint) hasExtensions() bool { return b.isReadable() && b.External }

type classComparison struct{ sameContent, sameVariables bool }

// compare compares two classes once, however many Clusters use them.
func (b *blueprint) compare(other *blueprint) classComparison {
	found, known := b.comparisons.Load(other)
	if !known {
		found = classComparison{sameContent: b.Equal(other.Blueprint), sameVariables: b.SameVariables(other.Blueprint)}
		b.comparisons.Store(other, found)
	}
	return found.(classComparison)
}
