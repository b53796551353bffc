package compare

import (
	"cmp"
	"maps"
	"sync"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// world finds objects as they are on one side of the change.
type world struct {
	// layers are looked through in order: what the input changes hides what was
	// there.
	layers []*model.Snapshot
	// instead holds other content for single objects.
	instead map[*model.Object]engine.Object
	// blueprints are the classes that were read, nil for those that are not there.
	blueprints map[className]*blueprint
	reading    sync.Mutex
}

func newWorld(layers ...*model.Snapshot) *world {
	return &world{layers: layers, blueprints: map[className]*blueprint{}}
}

// with is the world in which one object has other content.
func (w *world) with(o *model.Object, data engine.Object) *world {
	out := newWorld(w.layers...)
	out.instead = maps.Clone(w.instead)
	if out.instead == nil {
		out.instead = map[*model.Object]engine.Object{}
	}
	out.instead[o] = data
	return out
}

func (w *world) find(gk model.GroupKind, namespace, name string) *model.Object {
	for _, s := range w.layers {
		if o, ok := s.Get(gk, namespace, name); ok && len(o.Duplicates) == 0 {
			return o
		}
	}
	return nil
}

// referred is the object that a reference names, if it is there.
func (w *world) referred(ref model.Value, namespace string) []*model.Object {
	if o := w.find(model.RefKind(ref), namespace, ref.Get("name").Text()); o != nil {
		return []*model.Object{o}
	}
	return nil
}

// resolve follows the reference at a path of an object; nil if this side lacks the target.
func (w *world) resolve(o *model.Object, path ...string) *model.Object {
	ref := o.Get(path...)
	return w.find(model.RefKind(ref), o.Namespace, ref.Get("name").Text())
}

// data is the content of an object, nil when there is none or it cannot be read.
func (w *world) data(o *model.Object) engine.Object {
	data, _ := w.content(o)
	return data
}

func (w *world) content(o *model.Object) (engine.Object, error) {
	if o == nil {
		return nil, nil
	}
	if data, ok := w.instead[o]; ok {
		return data, nil
	}
	return object(o)
}

// className names a ClusterClass.
type className struct{ namespace, name string }

// classOf reads the reference of a Cluster in either API version.
func classOf(cluster *model.Object) className {
	ref := model.ClassOf(cluster)
	return className{ref.Namespace, ref.Name}
}

// Class is the ClusterClass of a Cluster, as far as a snapshot has it.
func Class(cluster *model.Object, s *model.Snapshot) (class *model.Object, ok bool) {
	name := classOf(cluster)
	return s.Get(ClassKind, name.namespace, name.name)
}

// blueprint is a class with everything that it uses.
type blueprint struct {
	*engine.Blueprint
	class *model.Object
	// uses are the class and its templates.
	uses    []*model.Object
	depends depends
	naming  []any
	// literals caches classLiterals.
	literals func() string
	// personal is true when the name of a Cluster may count.
	personal bool
	// inline is true if the class embeds a template.
	inline bool
	// unknown caches unknownFields.
	unknown func() map[*model.Object]unknownValues
	// suspects caches classSuspects.
	suspects []suspect
	compared sync.Once
	// masked caches masks, by field.
	masked sync.Map
	// comparisons caches compare, by the other blueprint.
	comparisons sync.Map
	err         error
}

// blueprint reads a class; nil when this side does not have it.
func (w *world) blueprint(name className) *blueprint {
	w.reading.Lock()
	defer w.reading.Unlock()
	if b, read := w.blueprints[name]; read {
		return b
	}
	w.blueprints[name] = w.read(name)
	return w.blueprints[name]
}

func (w *world) read(name className) *blueprint {
	class := w.find(ClassKind, name.namespace, name.name)
	if class == nil {
		return nil
	}

	b := &blueprint{class: class, uses: []*model.Object{class}, depends: dependsOn(class.Get("spec", "patches")), naming: naming(class.Get("spec")), personal: personal(class.Get("spec"))}
	b.inline = hasInlineTemplates(class)
	b.unknown = sync.OnceValue(b.unknownFields)
	b.literals = sync.OnceValue(b.classLiterals)
	content, unread := w.content(class)
	if b.err = unread; unread != nil {
		return b
	}

	b.Blueprint, b.err = engine.NewBlueprint(content, func(kind schema.GroupKind, template string) engine.Object {
		o := w.find(model.GroupKind(kind), name.namespace, template)
		if o != nil {
			b.uses = append(b.uses, o)
		}
		data, err := w.content(o)
		unread = cmp.Or(unread, err)
		return data
	})
	b.err = cmp.Or(b.err, unread) // what cannot be read is not what is missing
	return b
}
