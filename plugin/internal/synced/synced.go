package synced

import (
	"errors"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Check says whether Flux or Argo CD has applied the commit to the pools. It asks every applier (Kustomization,
// HelmRelease, HelmChart or Application) in the chain that delivers them, and returns the worst answer.
//
// The user gives only a commit ID, and the pools can come from several repositories. The commit's repository
// and branch are therefore unknown until some applier shows the commit in its status.
func (f *Follower) Check(in Input) (Answer, error) {
	g := newGraph(in.Snapshot)
	f.recordLaterRevisions(g.appliers)
	chain := g.deliveryChain(in.Objects...)

	// If a wanted pool does not exist yet, it is unknown which applier will bring it.
	searched := chain
	if in.Scope == WantedPoolMissing {
		searched = g.appliers
	}
	if len(g.appliers) == 0 || len(searched) == 0 {
		return Answer{}, ErrNotDelivered
	}

	c := newCheck(f, in, g, searched)
	if len(c.appliersWithCommit) == 0 {
		if len(chain) == 0 {
			return c.answerWithoutCommit(g.appliers), nil
		}
		return c.answerWithoutCommit(chain), nil
	}

	// The chain comes first, so that it gives the reason if states are equal.
	worst := Answer{State: Applied}
	for _, a := range chain {
		worst = worseOf(worst, c.checkInChain(a))
	}
	if in.Scope == AllPoolsExist {
		return worst, nil
	}

	// Another applier may still bring a new pool.
	for _, a := range g.appliers {
		if !slices.Contains(chain, a) {
			worst = worseOf(worst, c.checkOutsideChain(a))
		}
	}
	return worst, nil
}

func worseOf(first, second Answer) Answer {
	if second.State > first.State {
		return second
	}
	return first
}

// Follower looks for a commit in successive polls of the cluster.
type Follower struct {
	Commit Commit
	// Relate, if set, asks a local clone about a commit id.
	Relate func(id string) Relation

	// sourcesAtCommit are the sources that have shown the commit, and laterIDs the IDs seen after it.
	sourcesAtCommit map[model.Reference]bool
	laterIDs        map[string]bool
}

// Input is one poll.
type Input struct {
	// Snapshot holds the objects of Flux and Argo CD.
	Snapshot *model.Snapshot
	// Objects are the pools and their inputs.
	Objects []*model.Object
	Scope   PoolScope
	Now     time.Time
}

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

// idOf returns the commit ID or digest in a revision, or "" if it has none, as the version of a chart.
func idOf(revision string) string {
	if m := trailingID.FindStringSubmatch(revision); m != nil {
		return m[1]
	}
	return ""
}

func (c Commit) matches(revision string) bool { return strings.HasPrefix(idOf(revision), string(c)) }

// Relation is how a commit relates to the awaited one, according to a local clone.
type Relation int

// The relations.
const (
	// UnknownRelation is for a clone that lacks the awaited commit or its history, and for no clone.
	UnknownRelation Relation = iota
	// Contains is for a descendant of the awaited commit.
	Contains
	// Lacks is for any other commit that the clone has.
	Lacks
	// Unfetched is for a commit that the clone lacks, so it is newer or from elsewhere.
	Unfetched
)

// PoolScope says which pools can still appear.
type PoolScope int

const (
	// AllPoolsExist means that every wanted pool exists.
	AllPoolsExist PoolScope = iota
	// MorePoolsMayAppear means that a new pool would be wanted too.
	MorePoolsMayAppear
	// WantedPoolMissing means that a wanted pool does not exist, so any applier may deliver it.
	WantedPoolMissing
)

// State says what the status of Flux and Argo CD shows.
type State int

// The states, from the best to the worst.
const (
	// Applied means that every applier between the commit and the objects has applied it.
	Applied State = iota
	// Doubtful is like Applied, but something that records no commit may still follow.
	Doubtful
	// Unprovable means that the status may never show the commit, whether or not it arrives.
	Unprovable
	// Pending means that an applier has yet to apply it.
	Pending
)

// Answer is a state with its reason.
type Answer struct {
	State  State
	Reason string
}

// ErrNotDelivered says that nothing can ever report the commit.
var ErrNotDelivered = errors.New("no Flux Kustomization, HelmRelease or Argo CD Application in this cluster delivers the pools")

// newApplierAge is how long an applier that has never applied anything counts as new. An older one was
// broken before the commit.
const newApplierAge = time.Hour

// recordLaterRevisions remembers the revisions that follow the commit. Flux's history keeps only the
// latest of the revisions that gave a Kustomization the same objects, so the commit itself may vanish from it.
func (f *Follower) recordLaterRevisions(appliers []*applier) {
	if f.laterIDs == nil {
		f.sourcesAtCommit, f.laterIDs = map[model.Reference]bool{}, map[string]bool{}
	}
	for _, a := range appliers {
		for _, s := range a.sources {
			if i := slices.IndexFunc(s.applied, f.Commit.matches); i >= 0 {
				for _, revision := range s.applied[:i] { // the latest comes first
					f.laterIDs[idOf(revision)] = true
				}
			}
			// Once a branch has had the commit, every other revision of it is a later one.
			isFluxSourceOnBranch := s.object.Name != "" && !s.pinned
			switch {
			case !isFluxSourceOnBranch:
				continue
			case f.Commit.matches(s.latestRevision):
				f.sourcesAtCommit[s.object] = true
			case f.sourcesAtCommit[s.object]:
				f.laterIDs[idOf(s.latestRevision)] = true
			}
		}
	}
	delete(f.laterIDs, "") // from revisions without a commit ID
}

func (f *Follower) relate(revision string) Relation {
	switch id := idOf(revision); {
	case f.Commit.matches(revision), f.laterIDs[id]:
		return Contains
	case id == "" || f.Relate == nil:
		return UnknownRelation
	default:
		return f.Relate(id)
	}
}

// hasApplied reports whether the commit, or one after it, was applied from a source. The local clone is asked
// only about the latest revision. The older ones count by their IDs alone.
func (f *Follower) hasApplied(s source) bool {
	if len(s.applied) > 0 && f.relate(s.applied[0]) == Contains {
		return true
	}
	return slices.ContainsFunc(s.applied, func(revision string) bool { return f.Commit.matches(revision) || f.laterIDs[idOf(revision)] })
}
