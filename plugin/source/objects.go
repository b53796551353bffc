package source

import (
	"cmp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	machine "github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/trim"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/yamlscan"
)

// collected is the result of a collector. complete lists the scopes of which it has all objects.
type collected struct {
	objects  []*model.Object
	complete []scope
	stats    model.ReadStats
	// damaged says what the objects with a typo in their apiVersion or kind were meant to be.
	damaged manifest.Content
}

// scope is a kind in a namespace.
type scope struct {
	model.GroupKind
	namespace string
}

func (c *collected) addTo(b *model.Builder) {
	b.Count(c.stats)
	for _, o := range c.objects {
		b.Add(o)
	}
	for _, s := range c.complete {
		b.MarkComplete(s.GroupKind, s.namespace)
	}
}

// collector extracts the Kubernetes objects of one document. It unpacks lists, substitutes variables,
// and keeps only the wanted kinds.
type collector struct {
	namespace string
	// kinds selects the wanted kinds, and is nil for all.
	kinds        func(model.GroupKind) bool
	machineKinds machine.Set
	variables    *Variables
	origin       model.Origin
	// hasYttCode is true if ytt may compute the apiVersion and kind, or use the document as an overlay.
	hasYttCode bool
	// shapes lets objects of the same structure share memory. It may be nil.
	shapes *tree.Shapes
	// skip, if set, is given each object of an unwanted kind.
	skip func(*model.Object)
	out  collected
	// err is the first problem with a list, or with manifests inside a ConfigMap.
	err error
}

// addDocument adds an object, or a list of objects.
func (c *collector) addDocument(d yamlscan.Document) {
	hasAPIVersion, items := d.Get("apiVersion").Text() != "", d.Get("items")
	switch kind := d.Get("kind").Text(); {
	case d.IsList() && startsWithObject(d.Items()): // a bare array of objects
		for _, v := range d.Items() {
			c.addValue(v, itemDefaults{})
		}
	case hasAPIVersion && kind == "" && startsWithObject(items.Items()):
		c.failMalformed(items, "the file is cut off: the list has items, but lacks the field kind that follows them")
		return
	case !hasAPIVersion || kind == "":
		c.skipNonObject(model.ObjectOf(d.Value, c.origin))
		return
	case d.HasSplitItems: // a long list, whose items were parsed separately
		c.addListItems(model.ObjectOf(d.Value, c.origin), d.SplitItems)
	default:
		c.addValue(d.Value, itemDefaults{})
	}
	c.out.stats.Documents++
}

// skipNonObject counts a document without an apiVersion or a kind, such as a file of Helm values.
func (c *collector) skipNonObject(o *model.Object) {
	c.refuseIfDamaged(o)
	c.out.stats.SkippedDocuments++
}

// refuseIfDamaged records an error if a document is skipped only because of a typo. That applies to the
// readers that ask for Clusters.
func (c *collector) refuseIfDamaged(o *model.Object) {
	if c.kinds == nil || c.hasYttCode {
		return
	}
	damage, isDamaged := manifest.DamageOf(o)
	if isDamaged && c.kinds(model.ClusterKind) && (damage.Intended.Kind == "" || c.kinds(damage.Intended)) {
		c.out.damaged |= manifest.ContentOf(damage.Intended)
		c.err = cmp.Or(c.err, error(&Error{Position: c.origin.At(o.Line(), o.Column()), Problem: damage.Problem, Err: manifest.ErrDamaged}))
	}
}

func startsWithObject(list []model.Value) bool {
	return len(list) > 0 && list[0].Get("apiVersion").Text() != "" && list[0].Get("kind").Text() != ""
}

// addValue adds an object or a list.
func (c *collector) addValue(v model.Value, defaults itemDefaults) {
	o := model.ObjectOf(v, c.origin)
	useLastTypeMeta(o)
	o.APIVersion = cmp.Or(o.APIVersion, defaults.apiVersion)
	o.Kind = cmp.Or(o.Kind, defaults.kind)
	switch items := v.Get("items"); {
	case o.APIVersion == "" || o.Kind == "":
		c.skipNonObject(o)
	case strings.HasSuffix(o.Kind, "List") && items.Present():
		c.addInlineList(o, items)
	default:
		o.Value = v.Alone() // An item becomes the root of its own tree, without its list.
		c.addObject(c.variables.substitute(model.WithDisputes(o, model.FindDisputes(o.Value))))
	}
}

// addObject adds an object if it is wanted. Its variables are already substituted.
func (c *collector) addObject(o *model.Object) {
	if isManifestConfigMap(o) {
		c.addEmbeddedManifests(o)
		return
	}
	// A rule reports an unknown kind in a group of Cluster API or HyperShift.
	if !machine.IsMachineAPIGroup(o.Group()) && !hasAmbiguousKind(o) {
		c.refuseIfDamaged(o)
	}
	if !c.wants(o) {
		if c.skip != nil {
			c.skip(o)
		}
		return
	}
	if manifest.ClusterScoped(o.GroupKind()) {
		o.Namespace = ""
	} else if o.Namespace == "" {
		o.Namespace = c.namespace
	}
	o.Duplicates = model.RepeatedKeys(o.Value, c.origin)
	trim.Object(o, c.shapes)
	c.out.objects = append(c.out.objects, o)
}

// failMalformed records a fatal error, because a malformed list could hide any object.
func (c *collector) failMalformed(v model.Value, problem string) {
	c.err = cmp.Or(c.err, error(&Error{Position: c.origin.At(v.Line(), v.Column()), Problem: problem}))
}
