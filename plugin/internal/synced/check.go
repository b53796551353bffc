package synced

import (
	"fmt"
	"slices"
	"strings"
)

// check decides, in one poll, whether Flux or Argo CD has applied the commit that the user waits for. The commit
// may pass through a chain of appliers, such as a Kustomization and then the HelmRelease that it applies. Each
// applier gets one of these answers:
//
//	Applied     It has applied the commit, or is not concerned by it.
//	Doubtful    It seems done, but something that records no commit may still follow.
//	Unprovable  Its status may never show the commit.
//	Pending     It still has work to do.
type check struct {
	// follower has the awaited commit, and knows how other revisions relate to it.
	follower *Follower
	input    Input
	// graph says which applier delivers which object.
	graph *graph
	// appliersWithCommit have applied the commit, from sourcesWithCommit.
	appliersWithCommit []*applier
	sourcesWithCommit  []source
}

// newCheck looks for the commit among the searched appliers. That shows which repository and branch it is from.
func newCheck(f *Follower, in Input, g *graph, searched []*applier) *check {
	c := &check{follower: f, input: in, graph: g}
	for _, a := range searched {
		for _, s := range a.sources {
			if c.follower.hasApplied(s) {
				c.appliersWithCommit = append(c.appliersWithCommit, a)
				c.sourcesWithCommit = append(c.sourcesWithCommit, s)
			}
		}
	}
	return c
}

// answerWithoutCommit is the answer while no applier shows the commit. It is Pending as long as any source can
// still be expected to show it.
func (c *check) answerWithoutCommit(chain []*applier) Answer {
	var atCommitMissingFromClone, withoutCommitID *applier
	for _, a := range chain {
		for _, s := range a.sources {
			switch {
			case s.lacksCommitID:
				withoutCommitID = a
			case c.cloneLacksAppliedCommit(s):
				atCommitMissingFromClone = a
			default:
				return Answer{Pending, c.notAppliedMessage(a)}
			}
		}
	}
	switch {
	case atCommitMissingFromClone != nil:
		return Answer{Unprovable, c.notAppliedMessage(atCommitMissingFromClone) + "; the applied commit may include your commit, but is missing from this clone: run git fetch"}
	case withoutCommitID != nil:
		return Answer{Unprovable, withoutCommitID.String() + " applies an artifact that names no commit"}
	}
	return Answer{Pending, c.notAppliedMessage(chain[0])}
}

// cloneLacksAppliedCommit reports whether the revision last applied from a source is unknown to the user's
// clone. It may then be a later commit that includes the awaited one.
func (c *check) cloneLacksAppliedCommit(s source) bool {
	return len(s.applied) > 0 && c.follower.relate(s.applied[0]) == Unfetched
}

// checkInChain answers for an applier through which the pools are delivered.
func (c *check) checkInChain(a *applier) Answer {
	out := Answer{State: Applied}
	for _, s := range a.sources {
		answer := c.checkSource(a, s)
		if answer.State == Pending {
			return answer
		}
		if answer.State == Unprovable {
			out = answer
		}
	}
	switch {
	case a.whyPending != "":
		return Answer{Pending, a.String() + " " + a.whyPending}
	case out.State == Applied && a.whyUnverifiable != "":
		return Answer{Doubtful, a.String() + " " + a.whyUnverifiable}
	}
	return out
}

// checkSource answers for one source of such an applier.
func (c *check) checkSource(a *applier, s source) Answer {
	switch {
	case c.awaitsCommit(s):
		return Answer{Pending, c.notAppliedMessage(a)}
	case s.specIsNew: // source-controller has not observed an edit of the source yet
		return Answer{Pending, s.whyStale}
	case c.follower.hasApplied(s):
		return Answer{State: Applied}
	}
	return c.checkUnrelatedSource(a, s)
}

// checkUnrelatedSource answers for a source that follows another repository or branch. It still matters, because
// the commit may edit the source itself, for example to give a GitRepository another tag.
func (c *check) checkUnrelatedSource(a *applier, s source) Answer {
	followsOtherBranch := c.inCommitRepository(s) && !s.pinned
	artifactMayBeOutdated := s.whyStale != ""
	switch {
	case artifactMayBeOutdated && c.commitMayEdit(s):
		return Answer{Pending, s.whyStale}
	case s.latestNotApplied && c.commitMayEdit(s):
		return Answer{Pending, a.String() + " has not applied " + s.latestRevision + " of " + displayName(s.object) + a.problemSuffix()}
	case s.unreadable:
		return Answer{Unprovable, "the commit may edit " + displayName(s.object) + ", which cannot be read: grant the role in gitops/rbac/wait.yaml"}
	case followsOtherBranch && !c.definesApplierWithCommit(a):
		return Answer{Unprovable, fmt.Sprintf("%s follows %s of the same repository, and it is unknown whether that revision includes %.12s", a, s.refName(), c.follower.Commit)}
	}
	return Answer{State: Applied}
}

// awaitsCommit reports whether a source follows the commit's branch, and the commit is not applied from it yet.
func (c *check) awaitsCommit(s source) bool { return c.tracksCommit(s) && !c.follower.hasApplied(s) }

// checkOutsideChain answers for an applier that delivers none of the existing pools, but may bring a new one.
// One that is suspended, or has long been failing, is not waited for.
func (c *check) checkOutsideChain(a *applier) Answer {
	behind := slices.ContainsFunc(a.sources, c.awaitsCommit)
	age := c.input.Now.Sub(a.Get("metadata", "creationTimestamp").Time())
	isNew := a.awaitsFirstAttempt || (a.neverApplied && age < newApplierAge)
	catchingUp := behind && !a.failed
	switch {
	case a.suspended:
		return Answer{State: Applied}
	case isNew && (behind || c.createdFromCommitBranch(a)):
		return Answer{Pending, a.String() + " is new and not applied yet, and may contain pools" + a.problemSuffix()}
	case catchingUp && c.input.Scope == WantedPoolMissing: // the user waits for a pool that does not exist yet
		return Answer{Pending, c.notAppliedMessage(a)}
	case catchingUp:
		return Answer{Doubtful, c.notAppliedMessage(a) + "; that commit may add its first pool"}
	}
	return Answer{State: Applied}
}

// commitMayEdit reports whether the commit can have changed what a source points at. That is so if the
// source's own manifest is applied from git. It is also assumed for a pinned source, such as one with a fixed
// tag, because nothing but an edit gives that new content.
func (c *check) commitMayEdit(s source) bool {
	o, _ := c.graph.snapshot.Get(s.object.GroupKind, s.object.Namespace, s.object.Name)
	return s.pinned || len(c.graph.directAppliers(s.object, o)) > 0
}

// tracksCommit reports whether a source is a branch or tag that is known to have the commit.
func (c *check) tracksCommit(s source) bool {
	return slices.ContainsFunc(c.sourcesWithCommit, func(other source) bool { return other.repository == s.repository && other.ref == s.ref })
}

func (c *check) inCommitRepository(s source) bool {
	return slices.ContainsFunc(c.sourcesWithCommit, func(other source) bool { return other.repository == s.repository })
}

// definesApplierWithCommit reports whether an applier defines another that has the commit. It is then upstream of
// the commit, and not between it and the objects.
func (c *check) definesApplierWithCommit(a *applier) bool {
	return slices.ContainsFunc(c.appliersWithCommit, func(withCommit *applier) bool { return slices.Contains(c.graph.deliveryChain(withCommit.Object), a) })
}

func (c *check) createdFromCommitBranch(a *applier) bool {
	for _, parent := range c.graph.deliveryChain(a.Object) {
		if slices.ContainsFunc(parent.sources, c.tracksCommit) {
			return true
		}
	}
	return false
}

func (c *check) notAppliedMessage(a *applier) string {
	text := fmt.Sprintf("%s has not applied %.12s", a, c.follower.Commit)
	var latest []string
	for _, s := range a.sources {
		if len(s.applied) > 0 {
			latest = append(latest, s.applied[0])
		}
	}
	if len(latest) > 0 {
		text += "; it is at " + strings.Join(latest, ", ")
	}
	return text + a.problemSuffix()
}
