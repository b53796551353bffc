package synced

import (
	"fmt"
	"slices"
	"strings"
)

// check decides for each Flux or Argo CD object, in one poll, whether the commit has yet to pass through it.
type check struct {
	follower *Follower
	input    Input
	graph    *graph
	// unitsWithCommit have applied the commit, from sourcesWithCommit.
	unitsWithCommit   []*unit
	sourcesWithCommit []source
}

// newCheck looks for the commit among the searched units. That shows which repository and branch it is from.
func newCheck(f *Follower, in Input, g *graph, searched []*unit) *check {
	c := &check{follower: f, input: in, graph: g}
	for _, u := range searched {
		for _, s := range u.sources {
			if c.follower.hasApplied(s) {
				c.unitsWithCommit = append(c.unitsWithCommit, u)
				c.sourcesWithCommit = append(c.sourcesWithCommit, s)
			}
		}
	}
	return c
}

// answerWithoutCommit is the answer while no unit has applied the commit.
func (c *check) answerWithoutCommit(delivering []*unit) Answer {
	var unfetched, withoutCommitID *unit
	for _, u := range delivering {
		for _, s := range u.sources {
			switch {
			case s.lacksCommitID:
				withoutCommitID = u
			case len(s.applied) > 0 && c.follower.relate(s.applied[0]) == Unfetched:
				unfetched = u
			default:
				return Answer{Pending, c.notAppliedMessage(u)}
			}
		}
	}
	switch {
	case unfetched != nil:
		return Answer{Unprovable, c.notAppliedMessage(unfetched) + "; the applied commit may include your commit, but is missing from this clone: run git fetch"}
	case withoutCommitID != nil:
		return Answer{Unprovable, withoutCommitID.String() + " applies an artifact that names no commit"}
	}
	return Answer{Pending, c.notAppliedMessage(delivering[0])}
}

// checkDeliveringUnit returns the state of a unit that lies between some source and the objects.
func (c *check) checkDeliveringUnit(u *unit) Answer {
	out := Answer{State: Applied}
	for _, s := range u.sources {
		answer := c.checkSource(u, s)
		if answer.State == Pending {
			return answer
		}
		if answer.State == Unprovable {
			out = answer
		}
	}
	switch {
	case u.whyBusy != "":
		return Answer{Pending, u.String() + " " + u.whyBusy}
	case out.State == Applied && u.whyUnverifiable != "":
		return Answer{Doubtful, u.String() + " " + u.whyUnverifiable}
	}
	return out
}

// checkSource returns the state of one source of a delivering unit. A source that will never show the
// commit still matters, because the commit may edit it, for example to give a GitRepository another tag.
func (c *check) checkSource(u *unit, s source) Answer {
	switch {
	case c.tracksCommit(s) && !c.follower.hasApplied(s):
		return Answer{Pending, c.notAppliedMessage(u)}
	case s.specIsNew:
		return Answer{Pending, s.whyBusy}
	case c.follower.hasApplied(s):
		return Answer{State: Applied}
	case s.whyBusy != "" && c.commitMayEdit(s):
		return Answer{Pending, s.whyBusy}
	case s.unitIsBehind && c.commitMayEdit(s):
		return Answer{Pending, u.String() + " has not applied " + s.latestRevision + " of " + displayName(s.object) + u.problemSuffix()}
	case s.unreadable:
		return Answer{Unprovable, "the commit may edit " + displayName(s.object) + ", which cannot be read: grant the role in gitops/rbac/wait.yaml"}
	case c.inCommitRepository(s) && !s.pinned && !c.deliversUnitWithCommit(u):
		return Answer{Unprovable, fmt.Sprintf("%s follows %s of the same repository, and it is unknown whether that revision includes %.12s", u, s.refName(), c.follower.Commit)}
	}
	return Answer{State: Applied}
}

// checkOtherUnit returns the state of a unit that has none of the objects yet, and may bring a new pool.
func (c *check) checkOtherUnit(u *unit) Answer {
	behind := slices.ContainsFunc(u.sources, func(s source) bool { return c.tracksCommit(s) && !c.follower.hasApplied(s) })
	isNew := u.awaitsFirstAttempt || u.neverApplied && c.input.Now.Sub(u.Get("metadata", "creationTimestamp").Time()) < newUnitAge
	switch {
	case u.suspended:
		return Answer{State: Applied}
	case isNew && (behind || c.createdFromCommitBranch(u)):
		return Answer{Pending, u.String() + " is new and not applied yet, and may contain pools" + u.problemSuffix()}
	case behind && c.input.Scope == WantedPoolMissing && !u.failed:
		return Answer{Pending, c.notAppliedMessage(u)}
	case behind && !u.failed:
		return Answer{Doubtful, c.notAppliedMessage(u) + "; that commit may add its first pool"}
	}
	return Answer{State: Applied}
}

// commitMayEdit reports whether the commit can have changed what a source points at.
func (c *check) commitMayEdit(s source) bool {
	o, _ := c.graph.snapshot.Get(s.object.GroupKind, s.object.Namespace, s.object.Name)
	return s.pinned || len(c.graph.appliers(s.object, o)) > 0
}

// tracksCommit reports whether a source is a branch or tag that is known to have the commit.
func (c *check) tracksCommit(s source) bool {
	return slices.ContainsFunc(c.sourcesWithCommit, func(other source) bool { return other.repository == s.repository && other.ref == s.ref })
}

func (c *check) inCommitRepository(s source) bool {
	return slices.ContainsFunc(c.sourcesWithCommit, func(other source) bool { return other.repository == s.repository })
}

// deliversUnitWithCommit reports whether u defines a unit that has the commit. It is then upstream of
// the commit, and not between it and the objects.
func (c *check) deliversUnitWithCommit(u *unit) bool {
	return slices.ContainsFunc(c.unitsWithCommit, func(withCommit *unit) bool { return slices.Contains(c.graph.unitsDelivering(withCommit.Object), u) })
}

func (c *check) createdFromCommitBranch(u *unit) bool {
	for _, parent := range c.graph.unitsDelivering(u.Object) {
		if slices.ContainsFunc(parent.sources, c.tracksCommit) {
			return true
		}
	}
	return false
}

func (c *check) notAppliedMessage(u *unit) string {
	text := fmt.Sprintf("%s has not applied %.12s", u, c.follower.Commit)
	var latest []string
	for _, s := range u.sources {
		if len(s.applied) > 0 {
			latest = append(latest, s.applied[0])
		}
	}
	if len(latest) > 0 {
		text += "; it is at " + strings.Join(latest, ", ")
	}
	return text + u.problemSuffix()
}
