package approval

import (
	"cmp"
	"path"
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// Subject is what an approval is for: a pool, or a unit (such as a HelmRelease) that could not be
// rendered, in the state that a change asks for.
type Subject struct {
	ID, Target string
	Action     Action
	Namespace  string
	// Owner is the Cluster or the unit. Subjects of one owner share a manifest.
	Owner string

	// names are what a user may call the subject.
	names []string
	// inputsDigest and supplements are set for a unit.
	inputsDigest string
	supplements  []Supplement
	// upgrade is the controller upgrade that rolls a pool, if there is one.
	upgrade string
	// scaleDown is the lower size that needs an approval, if there is one.
	scaleDown *poolspec.ScaleDown
	// excerpts returns the parts of the manifests that determine a pool's machines.
	excerpts func() []*excerpt
}

// poolID returns an ID that is the same with and without access to the cluster. So it omits generated
// names, and the kind of a topology's control plane, which only the class knows.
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
	manifests := &excerptCollector{desired: m.Change.New, base: m.Change.Base, mask: m.Mask, manifestAsWritten: m.WrittenManifest}
	short := cmp.Or(r.Pool, r.Name)
	if r.IsControlPlane() {
		short = "control-plane"
	}
	s := Subject{
		ID: poolID(r), Target: m.Change.Target, Action: m.actionOf(r), Namespace: r.Namespace, Owner: cmp.Or(r.Cluster, r.Name),
		names:     []string{short, r.Name, r.Cluster, r.Cluster + "/" + short, r.Kind + "/" + cmp.Or(r.Pool, r.Name)},
		upgrade:   r.Upgrade,
		scaleDown: r.GatedScaleDown,
		excerpts:  sync.OnceValue(func() []*excerpt { return manifests.collect(r) }),
	}
	if manifests.isRemoved(r) {
		s.Action = Delete
		s.excerpts = noExcerpts
	}
	return s
}

// actionOf returns the action that an approval of the verdict needs.
func (m *Matcher) actionOf(r rollout.Rollout) Action {
	switch {
	case m.MayDelete != nil && m.MayDelete(r):
		return Delete
	case r.GatedScaleDown != nil && r.GatedScaleDown.WithRollout:
		return Replace
	case r.GatedScaleDown != nil:
		return ScaleDown
	case r.How == rollout.Deleted:
		return Delete
	}
	return Replace
}

// Supplement is an input that an entry lists among its sources, but that its main digest omits. Adding an
// input to that digest would void every stored approval. With a supplement such as "the values file
// shop/values-gpu.yaml", an entry that lacks it is refused at most for a change that edits that file.
type Supplement struct {
	Name, Digest string
	// LegacyDigest, if set, is the digest that earlier releases recorded for this input. It also matches.
	LegacyDigest string
	// Changed is true if the base revision has another value. Only then must an entry include the
	// supplement, so entries from earlier releases and from preflights count wherever their digest
	// covers the change.
	Changed bool
	// VisiblePartInDigest is true if the main digest covers all of the change that can be seen. An
	// entry of an earlier release then needs nothing more.
	VisiblePartInDigest bool
	// OnlyIfRecorded is true if the input is compared only with entries that list it.
	OnlyIfRecorded bool
}

func (s Supplement) isRequiredIn(e Entry) bool {
	if s.OnlyIfRecorded {
		return slices.ContainsFunc(e.Sources, func(source Source) bool { return source.Object == s.Name })
	}
	if s.VisiblePartInDigest && e.isFromEarlierRelease() {
		return false
	}
	return s.Changed
}

func (s Subject) allSupplements() []Supplement {
	all := slices.Clip(s.supplements)
	for _, e := range s.excerpts() {
		all = append(all, e.hiddenInputs...)
	}
	return all
}

func (s Supplement) isRecordedIn(e Entry) bool {
	if s.LegacyDigest != "" && e.hasSource(Source{Object: s.Name, Digest: hash(s.LegacyDigest)}) {
		return true
	}
	return e.hasSource(s.source())
}

func (s Supplement) source() Source { return Source{Object: s.Name, Digest: hash(s.Digest)} }

// UnitSubject describes a unit that could not be rendered, with its supplements.
func (m *Matcher) UnitSubject(u gate.Unit) Subject { return m.withSupplements(UnitSubject(u)) }

func (m *Matcher) withSupplements(s Subject) Subject {
	if m.Supplements != nil {
		s.supplements = m.Supplements(s.Target, s.ID)
	}
	return s
}

// UnitSubject describes a unit that could not be rendered, by its digest alone.
func UnitSubject(u gate.Unit) Subject {
	return Subject{
		ID: u.Kind + "/" + u.Namespace + "/" + u.Name, Target: u.Target, Action: Apply, Namespace: u.Namespace, Owner: u.Name,
		names: []string{u.Name, u.Kind + "/" + u.Name}, inputsDigest: u.Digest, excerpts: noExcerpts,
	}
}

func noExcerpts() []*excerpt { return nil }

// MatchesName reports whether a name or a glob selects the subject.
func (s Subject) MatchesName(pattern string) bool {
	matches := func(name string) bool {
		matched, _ := path.Match(pattern, name) // a malformed glob can still be a name
		return name != "" && (matched || name == pattern)
	}
	return matches(s.ID) || slices.ContainsFunc(s.names, func(name string) bool { return matches(name) || matches(s.Namespace+"/"+name) })
}

// Entry returns an approval of the subject, without reason and window. Supplements are among its
// sources but not in its digest, which must stay compatible with stored approvals.
func (s Subject) Entry() Entry {
	e := Entry{Subject: s.ID, Target: s.Target, Action: s.Action}
	parts := []string{s.ID, string(s.Action), s.inputsDigest}
	for _, excerpt := range s.excerpts() {
		source := excerpt.source()
		e.Sources = append(e.Sources, source)
		if excerpt.omittedFromMainDigest {
			continue
		}
		parts = append(parts, source.Object, source.Digest)
		for _, r := range source.References {
			parts = append(parts, r.Field, r.Digest)
		}
	}
	if s.upgrade != "" {
		e.Sources = append(e.Sources, s.upgradeSource())
		parts = append(parts, s.upgrade)
	}
	for _, supplement := range s.allSupplements() {
		e.Sources = append(e.Sources, supplement.source())
	}
	e.Digest = hash(parts...)
	return s.withScaleDown(e)
}

func (s Subject) upgradeSource() Source {
	return Source{Object: "controller upgrade", Digest: hash(s.upgrade)}
}

// coversUpgrade reports whether an entry is about the controller upgrade of this change.
func (s Subject) coversUpgrade(e Entry, baseIsCluster bool) bool {
	switch {
	case s.upgrade == "":
		return true
	case e.isFromEarlierRelease() && !baseIsCluster:
		// Earlier releases recorded no upgrade, but the base revision shows that the entry came with this change.
		return true
	}
	return e.hasSource(s.upgradeSource())
}

// isFromEarlierRelease recognizes the entries that were written before entries were numbered.
func (e Entry) isFromEarlierRelease() bool { return e.Generation == 0 }

func (e Entry) hasSource(want Source) bool {
	return slices.ContainsFunc(e.Sources, func(source Source) bool { return source.Object == want.Object && source.Digest == want.Digest })
}

// Mismatch says why an entry is not for this state of the subject, or returns "".
//
// A run that sees what the approve command saw computes the same main digest. A preflight may not: it sees
// only the manifests of one sync, and with baseIsCluster, secret references may have been replaced by
// their values. So if the digests differ, the manifests are compared one by one.
func (s Subject) Mismatch(e Entry, baseIsCluster bool) string {
	sameDigest := e.Digest == s.Entry().Digest
	if mismatch := s.scaleDownMismatch(e, sameDigest); mismatch != "" {
		return mismatch
	}

	switch {
	case sameDigest: // only the sources outside of the main digest are left to compare
	case e.Action == Replace && s.Action == Delete:
		return "the recorded approval covers only a rollout, but the change also has an edit that may delete or shrink the pool"
	case !e.allows(s.Action):
		return "the approval is for the action " + string(e.Action) + ", but this change needs the action " + string(s.Action)
	case !s.coversUpgrade(e, baseIsCluster):
		return "the approval does not include the upgrade of " + s.upgrade
	case len(e.Sources) == 0 || len(s.excerpts()) == 0:
		return "the input changed after the approval"
	}

	for _, supplement := range s.allSupplements() {
		if supplement.isRequiredIn(e) && !supplement.isRecordedIn(e) {
			return "the approval does not include this change of " + supplement.Name
		}
	}

	return s.manifestMismatch(e, sameDigest, baseIsCluster)
}

// manifestMismatch requires every manifest that is visible here to be as approved. The entry may list more.
func (s Subject) manifestMismatch(e Entry, sameDigest, baseIsCluster bool) string {
	for _, excerpt := range s.excerpts() {
		i := slices.IndexFunc(e.Sources, func(source Source) bool { return source.Object == excerpt.id() })
		isRecorded := i >= 0
		switch {
		case sameDigest && !excerpt.omittedFromMainDigest:
			// The main digest covers this manifest.
		case !isRecorded && excerpt.omittedFromMainDigest && (sameDigest || len(s.excerpts()) > 1):
			// The entry has only a digest, or is from an earlier release.
		case !isRecorded:
			return "the approval does not include " + excerpt.id()
		case !excerpt.matches(e.Sources[i], baseIsCluster):
			return excerpt.id() + " changed after the approval"
		}
	}
	return ""
}
