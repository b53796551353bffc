// Package synced tells whether Flux or Argo CD has applied a commit to some objects, or that
// their status cannot prove it.
package synced

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Commit is a full or abbreviated commit id, in lower case.
type Commit string

var (
	commitPattern = regexp.MustCompile(`^[0-9a-f]{7,64}$`)
	// trailingID is the id in a revision such as "main@sha1:ID", or a bare one.
	trailingID = regexp.MustCompile(`(?:^|[:/])([0-9a-f]{40,64})$`)
)

// ParseCommit reads a commit id, also at the end of a Flux revision.
func ParseCommit(text string) (Commit, error) {
	id := strings.ToLower(text[strings.LastIndex(text, ":")+1:])
	if !commitPattern.MatchString(id) {
		return "", errors.New("give a commit id of at least 7 hexadecimal digits, such as the output of git rev-parse HEAD")
	}
	return Commit(id), nil
}

// idOf is "" for a revision that has no id, such as the version of a chart.
func idOf(revision string) string {
	if m := trailingID.FindStringSubmatch(revision); m != nil {
		return m[1]
	}
	return ""
}

func (c Commit) is(revision string) bool { return strings.HasPrefix(idOf(revision), string(c)) }

// Relation is what a local clone knows about another commit.
type Relation int

// The relations.
const (
	// Untold is for a clone that lacks the awaited commit or its history, and for no clone.
	Untold Relation = iota
	// Contains is for a descendant of the awaited commit.
	Contains
	// Lacks is for any other commit that the clone has.
	Lacks
	// Unfetched is for a commit that the clone lacks, so it is newer or from elsewhere.
	Unfetched
)

// Scope says which pools can still appear.
type Scope int

const (
	// Found means that every wanted pool exists.
	Found Scope = iota
	// Open means that a new pool would be wanted too.
	Open
	// Missing means that a wanted pool does not exist, so any unit may deliver it.
	Missing
)

// State says what the status of Flux and Argo CD shows.
type State int

// The states, from the best to the worst.
const (
	// Applied means that every unit between the commit and the objects has applied it.
	Applied State = iota
	// Doubtful is like Applied, but something that records no commit may still follow.
	Doubtful
	// Unprovable means that the status may never show the commit, whether or not it arrives.
	Unprovable
	// Pending means that a unit has yet to apply it.
	Pending
)

// Answer is a state with its reason.
type Answer struct {
	State  State
	Reason string
}

// ErrNotDelivered says that nothing can ever report the commit.
var ErrNotDelivered = errors.New("no Flux Kustomization, HelmRelease or Argo CD Application in this cluster delivers the pools")

// Follower looks for a commit in successive readings.
type Follower struct {
	Commit Commit
	// Relate, if set, asks a local clone about a commit id.
	Relate func(id string) Relation

	// reached are the objects that have shown the commit, and later the ids that they showed after it.
	reached map[model.Reference]bool
	later   map[string]bool
}

// Input is one reading.
type Input struct {
	// Snapshot holds the objects of Flux and Argo CD.
	Snapshot *model.Snapshot
	// Objects are the pools and their inputs.
	Objects []*model.Object
	Scope   Scope
	Now     time.Time
}

// newUnitAge is how long a unit that has never applied anything counts as new. An older one was
// broken before the commit.
const newUnitAge = time.Hour

// Check says whether the commit is applied to the objects.
//
// The objects can come from several repositories. The commit's is the one from which some unit
// has applied it. A unit of another must be up to date with its own source, whose tag the commit
// may have raised.
func (f *Follower) Check(in Input) (Answer, error) {
	g := newGraph(in.Snapshot)
	f.learnOrder(g.units)
	wanted := g.delivering(in.Objects...)
	if len(wanted) == 0 && in.Scope != Missing || len(g.units) == 0 {
		return Answer{}, ErrNotDelivered
	}
	c := &check{Follower: f, Input: in, graph: g}
	if len(wanted) == 0 || in.Scope == Missing {
		c.findCarriers(g.units)
	} else {
		c.findCarriers(wanted)
	}
	if len(c.carriers) == 0 {
		if len(wanted) == 0 {
			wanted = g.units
		}
		return c.nowhere(wanted), nil
	}
	var worst Answer
	for _, u := range slices.Concat(wanted, g.units) {
		var a Answer
		if slices.Contains(wanted, u) {
			a = c.delivers(u)
		} else if in.Scope != Found {
			a = c.mayDeliver(u)
		}
		if a.State > worst.State {
			worst = a
		}
	}
	return worst, nil
}

// learnOrder notes the revisions that follow the commit. Of those that gave a Kustomization the
// same objects, Flux keeps only the latest.
func (f *Follower) learnOrder(units []*unit) {
	if f.later == nil {
		f.reached, f.later = map[model.Reference]bool{}, map[string]bool{}
	}
	for _, u := range units {
		for _, s := range u.sources {
			if i := slices.IndexFunc(s.applied, f.Commit.is); i >= 0 {
				for _, revision := range s.applied[:i] {
					f.later[idOf(revision)] = true
				}
			}
			// A branch that has had the commit only moves on.
			switch {
			case s.object.Name == "" || s.pinned:
			case f.Commit.is(s.latest):
				f.reached[s.object] = true
			case f.reached[s.object]:
				f.later[idOf(s.latest)] = true
			}
		}
	}
	delete(f.later, "")
}

func (f *Follower) relate(revision string) Relation {
	switch id := idOf(revision); {
	case f.Commit.is(revision), f.later[id]:
		return Contains
	case id == "" || f.Relate == nil:
		return Untold
	default:
		return f.Relate(id)
	}
}

// has reports whether the commit, or one after it, was applied from a source.
func (f *Follower) has(s source) bool {
	if len(s.applied) > 0 && f.relate(s.applied[0]) == Contains {
		return true
	}
	return slices.ContainsFunc(s.applied, func(revision string) bool { return f.Commit.is(revision) || f.later[idOf(revision)] })
}

// check is the work on one reading.
type check struct {
	*Follower
	Input
	*graph
	// carriers are the units that have applied the commit, and carrying their sources.
	carriers []*unit
	carrying []source
}

func (c *check) findCarriers(units []*unit) {
	for _, u := range units {
		for _, s := range u.sources {
			if c.has(s) {
				c.carriers, c.carrying = append(c.carriers, u), append(c.carrying, s)
			}
		}
	}
}

// nowhere is the answer while no unit has the commit.
func (c *check) nowhere(wanted []*unit) Answer {
	var unfetched, nameless *unit
	for _, u := range wanted {
		for _, s := range u.sources {
			switch {
			case s.commitless:
				nameless = u
			case len(s.applied) > 0 && c.relate(s.applied[0]) == Unfetched:
				unfetched = u
			default:
				return Answer{Pending, c.lacks(u)}
			}
		}
	}
	switch {
	case unfetched != nil:
		return Answer{Unprovable, c.lacks(unfetched) + ", a commit that may include it and that this clone lacks: run git fetch"}
	case nameless != nil:
		return Answer{Unprovable, nameless.String() + " applies an artifact that names no commit"}
	}
	return Answer{Pending, c.lacks(wanted[0])}
}

// delivers judges a unit that is between some source and the objects.
func (c *check) delivers(u *unit) Answer {
	var out Answer
	for _, s := range u.sources {
		switch {
		case c.follows(s) && !c.has(s):
			return Answer{Pending, c.lacks(u)}
		case s.edited:
			return Answer{Pending, s.busy}
		case c.has(s):
		case s.busy != "" && c.mayEdit(s):
			return Answer{Pending, s.busy}
		case s.behind && c.mayEdit(s):
			return Answer{Pending, u.String() + " has not applied " + s.latest + " of " + title(s.object) + u.troubleSuffix()}
		case s.unreadable:
			out = Answer{Unprovable, "the commit may edit " + title(s.object) + ", which cannot be read: grant the role in gitops/rbac/wait.yaml"}
		case c.ofRepository(s) && !s.pinned && !c.leadsToCarrier(u):
			out = Answer{Unprovable, fmt.Sprintf("%s follows %s of the same repository, which is not known to have %.12s", u, s.followed(), c.Commit)}
		}
	}
	switch {
	case u.busy != "":
		return Answer{Pending, u.String() + " " + u.busy}
	case out.State == Applied && u.unrecorded != "":
		return Answer{Doubtful, u.String() + " " + u.unrecorded}
	}
	return out
}

// mayDeliver judges a unit that has none of the objects yet, and may bring a new pool.
func (c *check) mayDeliver(u *unit) Answer {
	behind := slices.ContainsFunc(u.sources, func(s source) bool { return c.follows(s) && !c.has(s) })
	isNew := u.fresh || u.neverApplied && c.Now.Sub(u.Get("metadata", "creationTimestamp").Time()) < newUnitAge
	switch {
	case u.suspended:
		return Answer{}
	case isNew && (behind || c.madeByCarrier(u)):
		return Answer{Pending, u.String() + " is new, may bring pools, and is not applied yet" + u.troubleSuffix()}
	case behind && c.Scope == Missing && !u.failed:
		return Answer{Pending, c.lacks(u)}
	case behind && !u.failed:
		return Answer{Doubtful, c.lacks(u) + ", and may get its first pool from it"}
	}
	return Answer{}
}

// mayEdit reports whether a commit can have changed what a source points at.
func (c *check) mayEdit(s source) bool {
	o, _ := c.snapshot.Get(s.object.GroupKind, s.object.Namespace, s.object.Name)
	return s.pinned || len(c.appliers(s.object, o)) > 0
}

// follows reports whether a source is a branch or tag that has the commit.
func (c *check) follows(s source) bool {
	return slices.ContainsFunc(c.carrying, func(other source) bool { return other.repository == s.repository && other.ref == s.ref })
}

func (c *check) ofRepository(s source) bool {
	return slices.ContainsFunc(c.carrying, func(other source) bool { return other.repository == s.repository })
}

// leadsToCarrier reports whether a unit defines one that has the commit. It is then above the
// commit, and not between it and the objects.
func (c *check) leadsToCarrier(u *unit) bool {
	return slices.ContainsFunc(c.carriers, func(carrier *unit) bool { return slices.Contains(c.delivering(carrier.Object), u) })
}

// madeByCarrier reports whether a unit was created from a branch that has the commit.
func (c *check) madeByCarrier(u *unit) bool {
	for _, parent := range c.delivering(u.Object) {
		if slices.ContainsFunc(parent.sources, c.follows) {
			return true
		}
	}
	return false
}

func (c *check) lacks(u *unit) string {
	text := fmt.Sprintf("%s has not applied %.12s", u, c.Commit)
	var latest []string
	for _, s := range u.sources {
		if len(s.applied) > 0 {
			latest = append(latest, s.applied[0])
		}
	}
	if len(latest) > 0 {
		text += "; it is at " + strings.Join(latest, ", ")
	}
	return text + u.troubleSuffix()
}
