package health

import (
	"cmp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// EventKind is that of Events. The group events.k8s.io serves the same objects.
var EventKind = checks.GroupKind{Kind: "Event"}

func isEvent(gk checks.GroupKind) bool {
	return gk == EventKind || gk == checks.GroupKind{Group: "events.k8s.io", Kind: "Event"}
}

// IsRoutineEvent is true for an Event that no cause can use: one that is no warning, or about a Pod.
func IsRoutineEvent(o *checks.Object) bool {
	if o.Kind != "Event" || !isEvent(o.GroupKind()) {
		return false
	}
	return o.Find("type").Text() != "Warning" || regarding(o).Find("kind").Text() == "Pod"
}

// Reads reports whether a kind outside Cluster API and HyperShift can hold a cause.
func Reads(gk checks.GroupKind) bool {
	return isEvent(gk) || slices.ContainsFunc(provider.Links(), func(l provider.Link) bool { return targetOf(l) == gk })
}

func targetOf(l provider.Link) checks.GroupKind {
	group, kind := l.Target()
	return checks.GroupKind{Group: group, Kind: kind}
}

// Relations finds what an object owns, and its Warning Events. The pools of a snapshot
// share one. It does no work until a pool needs a cause.
type Relations struct {
	once          sync.Once
	owned, events map[objectKey][]*checks.Object
}

type objectKey struct{ kind, namespace, name string }

func keyOf(o *checks.Object) objectKey { return objectKey{o.Kind, o.Namespace, o.Name} }

func (r *Report) relations() *Relations {
	if r.Relations == nil {
		r.Relations = &Relations{}
	}
	r.Relations.once.Do(func() { r.Relations.index(r.Snapshot) })
	return r.Relations
}

func (x *Relations) index(s *checks.Snapshot) {
	x.owned, x.events = map[objectKey][]*checks.Object{}, map[objectKey][]*checks.Object{}
	for _, gk := range s.Kinds() {
		for _, o := range s.List(gk, "") {
			switch {
			case isEvent(gk):
				x.addEvent(o)
			case gk.Group != "":
				x.addOwned(o)
			}
		}
	}
}

func (x *Relations) addOwned(o *checks.Object) {
	for _, ref := range o.Find("metadata", "ownerReferences").Items() {
		key := objectKey{ref.Find("kind").Text(), o.Namespace, ref.Find("name").Text()}
		x.owned[key] = append(x.owned[key], o)
	}
}

func (x *Relations) addEvent(e *checks.Object) {
	if IsRoutineEvent(e) {
		return
	}
	about := regarding(e)
	key := objectKey{about.Find("kind").Text(), cmp.Or(about.Find("namespace").Text(), e.Namespace), about.Find("name").Text()}
	x.events[key] = append(x.events[key], e)
}

func regarding(e *checks.Object) checks.Value {
	if v := e.Find("involvedObject"); v.Exists() {
		return v
	}
	return e.Find("regarding")
}

func lastSeen(e *checks.Object) time.Time {
	return latest(
		created(e), e.Find("lastTimestamp").Time(), e.Find("deprecatedLastTimestamp").Time(),
		e.Find("eventTime").Time(), e.Find("series", "lastObservedTime").Time(),
	)
}

// warning is the latest Warning Event of an object that is not older than a time.
func (r *Report) warning(o *checks.Object, after time.Time) (Link, bool) {
	r.want(checks.Reference{GroupKind: EventKind, Namespace: o.Namespace})
	var newest *checks.Object
	for _, e := range r.relations().events[keyOf(o)] {
		uid, own := regarding(e).Find("uid").Text(), o.Find("metadata", "uid").Text()
		if uid != "" && own != "" && uid != own || lastSeen(e).Before(after) {
			continue
		}
		if newest == nil || lastSeen(e).After(lastSeen(newest)) {
			newest = e
		}
	}
	if newest == nil {
		return Link{}, false
	}
	reason := newest.Find("reason").Text()
	words := printable(cmp.Or(newest.Find("message").Text(), newest.Find("note").Text()))
	return Link{Object: o, Reason: reason, Message: "Event " + reason + ": " + words, weight: errorWeight}, true
}

// Wanted lists the objects that would tell more about the cause, but are not in the input.
// A reference without a name stands for all objects of the kind in the namespace.
func (r *Report) Wanted() []checks.Reference { return r.wanted }

func (r *Report) want(ref checks.Reference) {
	if !slices.Contains(r.wanted, ref) && !r.Snapshot.Complete(ref.GroupKind, ref.Namespace) {
		r.wanted = append(r.wanted, ref)
	}
}

// get finds an object, or records that it is wanted and returns nil.
func (r *Report) get(ref checks.Reference) *checks.Object {
	if ref.Kind == "" || ref.Name == "" {
		return nil
	}
	o, ok := r.Snapshot.Get(ref.GroupKind, ref.Namespace, ref.Name)
	if !ok {
		r.want(ref)
		return nil
	}
	return o
}

// follow finds the object that a reference of Cluster API names.
func (r *Report) follow(from *checks.Object, ref checks.Value) *checks.Object {
	return r.get(checks.Reference{GroupKind: checks.RefKind(ref), Namespace: from.Namespace, Name: ref.Find("name").Text()})
}

// behind lists the objects that an object names or owns, those of earlier steps first.
func (r *Report) behind(o *checks.Object) []*checks.Object {
	var out []*checks.Object
	spec := o.Find("spec")
	if o.Kind == "MachinePool" {
		spec = spec.Find("template", "spec")
	}
	if isMachine(o) || o.Kind == "MachinePool" {
		out = append(out, r.follow(o, spec.Find("bootstrap", "configRef")), r.follow(o, spec.Find("infrastructureRef")))
	}
	if isMachine(o) && !deleting(o) {
		out = append(out, r.nodeOf(o))
	}
	for _, l := range provider.Links() {
		if l.From == o.Kind {
			out = append(out, r.linked(o, l))
		}
	}
	return present(append(out, r.relations().owned[keyOf(o)]...)...)
}

// nodeOf is nil unless a dump has the Machine's Node. The management cluster cannot be asked for it.
func (r *Report) nodeOf(m *checks.Object) *checks.Object {
	node, _ := r.Snapshot.Get(checks.GroupKind{Kind: "Node"}, "", m.Find("status", "nodeRef", "name").Text())
	return node
}

// linked follows a provider's link. It is nil for owned objects, which the index finds.
func (r *Report) linked(o *checks.Object, l provider.Link) *checks.Object {
	ref := checks.Reference{GroupKind: targetOf(l), Namespace: o.Namespace}
	v := o.Find(l.Ref...)
	switch {
	case l.Owned:
		r.want(ref)
	case len(l.Ref) == 0:
		ref.Name = o.Name
	case v.IsMap():
		ref.Namespace, ref.Name = cmp.Or(v.Find("namespace").Text(), o.Namespace), v.Find("name").Text()
	default:
		ref.Namespace, ref.Name, _ = strings.Cut(v.Text(), "/")
	}
	return r.get(ref)
}
