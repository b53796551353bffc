package approval

import (
	"cmp"
	"path"
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
)

// Subject is a pool or a unit in the state that a change asks for.
type Subject struct {
	ID, Target string
	Action     Action
	Namespace  string
	// Owner is the Cluster or the unit. Subjects of one owner share a manifest.
	Owner string

	// names are what a user may call the subject.
	names []string
	// inputs is the digest of a unit's inputs.
	inputs string
	// supplements are those of a unit.
	supplements []Supplement
	// upgrade is the controller upgrade that rolls a pool, if there is one.
	upgrade  string
	excerpts func() []*excerpt
}

// poolID is the same with and without a cluster: generated names are no part of it, and
// neither is the kind of a topology's control plane, which only the class knows.
func poolID(r rollout.Rollout) string {
	switch {
	case !inTopology(r):
		return r.Kind + "/" + r.Namespace + "/" + cmp.Or(r.Name, r.Cluster)
	case r.Pool == "":
		return "ControlPlane/" + r.Namespace + "/" + r.Cluster
	}
	return r.Kind + "/" + r.Namespace + "/" + r.Cluster + "/" + r.Pool
}

// PoolSubject describes the pool of a verdict. Digests are computed when first needed.
func (m *Matcher) PoolSubject(r rollout.Rollout) Subject {
	state := &state{desired: m.Change.New, base: m.Change.Base, mask: m.Mask, written: m.Written}
	short := cmp.Or(r.Pool, r.Name)
	if r.Label() == "control plane" {
		short = "control-plane"
	}
	s := Subject{
		ID: poolID(r), Target: m.Change.Target, Action: Replace, Namespace: r.Namespace, Owner: cmp.Or(r.Cluster, r.Name),
		names:    []string{short, r.Name, r.Cluster, r.Cluster + "/" + short, r.Kind + "/" + cmp.Or(r.Pool, r.Name)},
		upgrade:  r.Upgrade,
		excerpts: sync.OnceValue(func() []*excerpt { return state.collect(r) }),
	}
	if r.How == rollout.Deleted || m.MayDelete != nil && m.MayDelete(r) {
		s.Action = Delete
	}
	if state.removed(r) {
		s.Action, s.excerpts = Delete, noExcerpts
	}
	return s
}

// Supplement is an input of a unit that the digest of its approval leaves out.
type Supplement struct {
	Name, Digest string
	// Former, if set, is a digest of these inputs and more, which entries of earlier releases hold.
	Former string
	// Changed is true if the base revision has another one. Only then must an entry hold it,
	// so entries of earlier releases and from hooks count wherever their digest covers the change.
	Changed bool
	// Shown is true if the digest covers what can be seen of the change, which is all that an
	// entry of an earlier release can hold.
	Shown bool
	// IfHeld is true for an input that released entries lack, and that must not invalidate them.
	IfHeld bool
}

func (s Supplement) requiredOf(e Entry) bool {
	if s.IfHeld {
		return slices.ContainsFunc(e.Sources, func(source Source) bool { return source.Object == s.Name })
	}
	if s.Shown && e.Generation == 0 {
		return false
	}
	return s.Changed
}

// allSupplements adds those of a pool's manifests to those of a unit.
func (s Subject) allSupplements() []Supplement {
	all := slices.Clip(s.supplements)
	for _, e := range s.excerpts() {
		all = append(all, e.hidden...)
	}
	return all
}

func (s Supplement) heldBy(e Entry) bool {
	if s.Former != "" && e.holds(Source{Object: s.Name, Digest: hash(s.Former)}) {
		return true
	}
	return e.holds(s.source())
}

func (s Supplement) source() Source { return Source{Object: s.Name, Digest: hash(s.Digest)} }

// UnitSubject describes a unit that could not be rendered, with its supplements.
func (m *Matcher) UnitSubject(u gate.Unit) Subject { return m.supplemented(UnitSubject(u)) }

func (m *Matcher) supplemented(s Subject) Subject {
	if m.Supplements != nil {
		s.supplements = m.Supplements(s.Target, s.ID)
	}
	return s
}

// UnitSubject describes a unit that could not be rendered, by its digest alone.
func UnitSubject(u gate.Unit) Subject {
	return Subject{
		ID: u.Kind + "/" + u.Namespace + "/" + u.Name, Target: u.Target, Action: Apply, Namespace: u.Namespace, Owner: u.Name,
		names: []string{u.Name, u.Kind + "/" + u.Name}, inputs: u.Digest, excerpts: noExcerpts,
	}
}

func noExcerpts() []*excerpt { return nil }

// Named reports whether a name or a glob selects the subject.
func (s Subject) Named(pattern string) bool {
	is := func(name string) bool {
		matched, _ := path.Match(pattern, name) // a malformed glob can still be a name
		return name != "" && (matched || name == pattern)
	}
	return is(s.ID) || slices.ContainsFunc(s.names, func(name string) bool { return is(name) || is(s.Namespace+"/"+name) })
}

// Entry is an approval of the subject, without reason and window. Supplements are among its
// sources but not in its digest, which must stay as it was released.
func (s Subject) Entry() Entry {
	e := Entry{Subject: s.ID, Target: s.Target, Action: s.Action}
	parts := []string{s.ID, string(s.Action), s.inputs}
	for _, excerpt := range s.excerpts() {
		source := excerpt.source()
		if e.Sources = append(e.Sources, source); excerpt.supplement {
			continue
		}
		parts = append(parts, source.Object, source.Digest)
		for _, r := range source.References {
			parts = append(parts, r.Field, r.Digest)
		}
	}
	if s.upgrade != "" {
		e.Sources, parts = append(e.Sources, s.upgradeSource()), append(parts, s.upgrade)
	}
	for _, supplement := range s.allSupplements() {
		e.Sources = append(e.Sources, supplement.source())
	}
	e.Digest = hash(parts...)
	return e
}

func (s Subject) upgradeSource() Source {
	return Source{Object: "controller upgrade", Digest: hash(s.upgrade)}
}

// coversUpgrade reports whether an entry is about the controller upgrade of this change.
func (s Subject) coversUpgrade(e Entry, resolved bool) bool {
	switch {
	case s.upgrade == "":
		return true
	case e.Generation == 0 && !resolved:
		// Earlier releases recorded no upgrade, but the base shows that the entry came with it.
		return true
	}
	return e.holds(s.upgradeSource())
}

func (e Entry) holds(want Source) bool {
	return slices.ContainsFunc(e.Sources, func(source Source) bool { return source.Object == want.Object && source.Digest == want.Digest })
}

// Mismatch says why an entry is not about this state of the subject, "" when it is.
// Every manifest that is visible here must be as approved; the entry may know of more.
func (s Subject) Mismatch(e Entry, resolved bool) string {
	sameDigest := e.Digest == s.Entry().Digest
	switch {
	case sameDigest:
	case !e.allows(s.Action):
		return "the approval is to " + string(e.Action) + " it, not to " + string(s.Action) + " it"
	case !s.coversUpgrade(e, resolved):
		return "the approval does not include the upgrade of " + s.upgrade
	case len(e.Sources) == 0 || len(s.excerpts()) == 0:
		return "it changed after the approval"
	}
	for _, supplement := range s.allSupplements() {
		if supplement.requiredOf(e) && !supplement.heldBy(e) {
			return "the approval does not include this change of " + supplement.Name
		}
	}
	for _, excerpt := range s.excerpts() {
		i := slices.IndexFunc(e.Sources, func(source Source) bool { return source.Object == excerpt.id() })
		switch {
		case sameDigest && !excerpt.supplement:
		case i < 0 && excerpt.supplement && (sameDigest || len(s.excerpts()) > 1): // the entry is a digest alone, or from an earlier release
		case i < 0:
			return "the approval does not include " + excerpt.id()
		case !excerpt.matches(e.Sources[i], resolved):
			return excerpt.id() + " changed after the approval"
		}
	}
	return ""
}
