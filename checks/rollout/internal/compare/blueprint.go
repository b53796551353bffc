package compare

import (
	"cmp"
	"sync"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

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
	return s.Get(model.ClusterClassKind, name.namespace, name.name)
}

// blueprint is a ClusterClass with its templates. All Clusters of the class share it, and are evaluated
// concurrently.
type blueprint struct {
	*engine.Blueprint       // nil if the class cannot be decoded
	err               error // why the class or one of its templates cannot be decoded

	class              *model.Object
	classAndTemplates  []*model.Object // the class comes first
	hasInlineTemplates bool

	// Clusters that differ only in their names are evaluated once. These fields show whether the
	// patches could tell such Clusters apart.
	builtinUsage    builtinUsage
	nameUsage       nameUsage
	variesByCluster bool
	literals        func() string // the constants that patches can write

	// The remaining fields are computed on first use.
	unknownFields       func() map[*model.Object]unknownFieldValues // fields that Cluster API's types lack
	candidateEditsCache []candidateEdit                             // the edits of the class and its templates
	candidateEditsOnce  sync.Once
	maskedFields        sync.Map // field path -> bool: whether a patch may write a secret there
	comparisons         sync.Map // other *blueprint -> classComparison
}

// blueprint returns a ClusterClass with its templates, or nil if the store lacks the class.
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
	class := store.find(model.ClusterClassKind, name.namespace, name.name)
	if class == nil {
		return nil
	}

	b := &blueprint{
		class:             class,
		classAndTemplates: []*model.Object{class},
		builtinUsage:      builtinUsageOf(class.Get("spec", "patches")),
		nameUsage:         nameUsageOf(class.Get("spec")),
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
	if b.Blueprint != nil {
		b.KeepsClassStrategy = store.keepsClassStrategy
	}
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
