package source

import (
	"cmp"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	machine "github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	snapshotformat "github.com/rollout-pin/kubectl-rollout-pin/internal/model/snapshot/format"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/trim"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/yamlscan"
)

// harvest is what one piece of input yields.
type harvest struct {
	objects  []*model.Object
	complete []scope
	stats    model.ReadStats
}

// scope is a kind in a namespace of which the input holds every object.
type scope struct {
	model.GroupKind
	namespace string
}

func (h *harvest) add(b *model.Builder) {
	b.Count(h.stats)
	for _, o := range h.objects {
		b.Add(o)
	}
	for _, s := range h.complete {
		b.MarkComplete(s.GroupKind, s.namespace)
	}
}

// collector makes objects of the parts of one document.
type collector struct {
	namespace string
	kinds     func(model.GroupKind) bool
	variables *Variables
	origin    model.Origin
	// shapes are those of the objects before; nil shares none.
	shapes *tree.Shapes
	// skip, if set, is given each object of an unwanted kind.
	skip func(*model.Object)
	out  harvest
	// err is the first problem of a list, or of documents inside of an object.
	err error
}

// document takes one document: an object, or a list of objects.
func (c *collector) document(d yamlscan.Document) {
	named, items := d.Get("apiVersion").Text() != "", d.Get("items")
	switch kind := d.Get("kind").Text(); {
	case d.IsList() && isObject(d.Items()): // the items of a list, taken out of it
		for _, v := range d.Items() {
			c.value(v, model.GroupKind{}, "")
		}
	case named && kind == "" && isObject(items.Items()):
		c.malformed(items, "a list without its kind, which follows its items: the file is cut off")
		return
	case !named || kind == "":
		c.out.stats.SkippedDocuments++
		return
	case d.Cut:
		c.list(model.ObjectOf(d.Value, c.origin), d.CutItems)
	default:
		c.value(d.Value, model.GroupKind{}, "")
	}
	c.out.stats.Documents++
}

// isObject reports whether the first of a list is an object of Kubernetes.
func isObject(list []model.Value) bool {
	return len(list) > 0 && list[0].Get("apiVersion").Text() != "" && list[0].Get("kind").Text() != ""
}

// value takes an object or list. Items of a typed list get the list's
// apiVersion and kind where they have none: the API leaves them out.
func (c *collector) value(v model.Value, gk model.GroupKind, apiVersion string) {
	o := model.ObjectOf(v, c.origin)
	takeLast(o)
	if o.APIVersion == "" {
		o.APIVersion = apiVersion
	}
	if o.Kind == "" {
		o.Kind = gk.Kind
	}
	switch items := v.Get("items"); {
	case o.APIVersion == "" || o.Kind == "":
		c.out.stats.SkippedDocuments++
	case strings.HasSuffix(o.Kind, "List") && items.Present():
		c.whole(o, items)
	default:
		o.Value = v.Alone()
		c.filled(c.variables.fill(o))
	}
}

// filled takes an object without placeholders.
func (c *collector) filled(o *model.Object) {
	if desiredState(o) {
		c.desired(o)
		return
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

func (c *collector) wants(o *model.Object) bool {
	switch {
	case c.kinds == nil:
		return true
	case c.kinds(o.GroupKind()):
		return !health.IsRoutineEvent(o) // a dump has very many
	case ambiguous(o), wantedManager(c.kinds, o):
		return true
	}
	return input.ReadsWrappers(c.kinds) && machine.Embeds(o)
}

// whole takes a list that was not cut.
func (c *collector) whole(l *model.Object, items model.Value) {
	if items.Exists() && !items.IsList() && len(l.Repeats()) == 0 {
		c.malformed(items, "the items of a list must be a list")
		return
	}
	c.list(l, items.Items())
}

// list takes the items of a list. A typed list that is no page of a longer one
// holds every object of its kind in each namespace of which it has one: it is
// what the API returned for a whole namespace or cluster.
func (c *collector) list(l *model.Object, items []model.Value) {
	item := model.GroupKind{Group: l.Group(), Kind: strings.TrimSuffix(l.Kind, "List")}
	apiVersion := l.APIVersion
	if item.Kind == "" {
		apiVersion = ""
	}
	if twice := l.Repeats(); len(twice) > 0 {
		c.err = cmp.Or(c.err, errTwice(twice[0], c.origin))
		return
	}
	from := len(c.out.objects)
	for _, v := range items {
		if !v.IsMap() {
			c.malformed(v, "an item of a list must be an object")
			continue
		}
		c.value(v, item, apiVersion)
	}
	snapshotformat.MarkItems(l, c.out.objects[from:])
	if item.Kind == "" || partial(l) {
		return
	}
	for _, o := range c.out.objects[from:] {
		if s := (scope{o.GroupKind(), o.Namespace}); s.GroupKind == item && (s.namespace != "" || manifest.ClusterScoped(item)) {
			c.out.complete = append(c.out.complete, s)
		}
	}
}

// malformed ends the run: a list that cannot be understood may hold anything.
func (c *collector) malformed(v model.Value, problem string) {
	c.err = cmp.Or(c.err, error(&Error{Position: c.origin.At(v.Line(), v.Column()), Problem: problem}))
}

// partial reports whether a list says that the API has more items.
func partial(l *model.Object) bool {
	meta := l.Get("metadata")
	return meta.Get("continue").Text() != "" || meta.Get("remainingItemCount").Exists()
}

// wantedManager makes an exception for the Deployments of controllers: whoever reads
// clusterctl's record of their releases gets them, too.
func wantedManager(kinds func(model.GroupKind) bool, o *model.Object) bool {
	return o.GroupKind() == install.DeploymentKind && kinds(model.GroupKind{Group: "clusterctl.cluster.x-k8s.io", Kind: "Provider"}) && install.Defines(o)
}

// askedOnce remembers the answer about each kind: they are few among many objects.
func askedOnce(kinds func(model.GroupKind) bool) func(model.GroupKind) bool {
	var asking sync.Mutex
	known := map[model.GroupKind]bool{}
	return func(gk model.GroupKind) bool {
		asking.Lock()
		defer asking.Unlock()
		answer, seen := known[gk]
		if !seen {
			answer = kinds(gk)
			known[gk] = answer
		}
		return answer
	}
}
