package wait

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
)

// successText returns what `wait` prints after the poll in which everything is done. The result counts
// the pools, as in "2 pools are Healthy, 1 pool is gone". The lines name whatever makes the success mean
// less than "every pool has the change and is Healthy now".
func (p *progress) successText(r *pollResult) (result string, lines []string) {
	deletedEarly := p.deletedBeforeUpdate(r)
	for _, name := range deletedEarly {
		lines = append(lines, "deleted, although the change does not delete this pool: "+name)
	}

	deletedWhileWaiting := len(p.seenPools) - len(r.pools)
	otherDeleted := r.alreadyDeleted + deletedWhileWaiting - len(deletedEarly)
	var parts []string
	for _, count := range []struct {
		n    int
		what string
	}{
		{len(deletedEarly), "gone and never got the change"},
		{len(r.poolsIn(healthy)), "Healthy"},
		{len(r.poolsIn(idle)), "paused with nothing pending"},
		{len(r.poolsIn(leftWaiting)), "left waiting by design"},
		{otherDeleted, "gone"},
	} {
		if count.n > 0 {
			parts = append(parts, countPools(count.n)+" "+count.what)
		}
	}
	for _, s := range r.poolsIn(leftWaiting) {
		lines = append(lines, "not waited for: "+s.ID.String()+" "+s.String())
	}
	// A pool that was done stays so while it merely scales or is repaired.
	for _, s := range r.poolsIn(healthy) {
		if s.Health != health.Healthy {
			lines = append(lines, "was Healthy after the edit: "+s.ID.String()+" "+s.String())
		}
	}
	lines = append(lines, noteLines(r.poolsIn(healthy))...)
	if r.revisionCaveat != "" {
		lines = append(lines, r.revisionCaveat)
	}
	return cmp.Or(strings.Join(parts, ", "), "no pool is left to wait for"), append(lines, p.successRemarks...)
}

// noteLines gives each of the pools' notes once. For example, EKS ignores a lower version, so that the
// pool is Healthy with newer kubelets than it asks for.
func noteLines(pools []poolStatus) []string {
	namesByNote := map[string][]string{}
	for _, s := range pools {
		for _, note := range s.Notes {
			namesByNote[note] = append(namesByNote[note], s.ID.String())
		}
	}

	var lines []string
	for note, names := range namesByNote {
		subject := names[0]
		if len(names) > 1 {
			subject += fmt.Sprintf(" and %d more", len(names)-1)
		}
		lines = append(lines, subject+": "+note)
	}
	slices.Sort(lines)
	return lines
}

// rememberForSuccessText records what the last poll will no longer show: the pools that are gone by
// then, and the fixed waits that have ended.
func (p *progress) rememberForSuccessText(s poolStatus) {
	p.seenPools[s.ID] = true
	if s.keptByChange { // The change does not delete the pool, so its machines should get the change.
		isDone := s.waitState == healthy || s.waitState == idle
		p.updatedByChange[s.ID] = p.updatedByChange[s.ID] || isDone
	}
	if d := s.delay; d.GracePeriod > 0 {
		remark := fmt.Sprintf("waited up to %s after an edit of %s, because no controller reports when such an edit has reached the pools", d.GracePeriod, d.Object)
		if !slices.Contains(p.successRemarks, remark) {
			p.successRemarks = append(p.successRemarks, remark)
		}
	}
}

// deletedBeforeUpdate names the pools that somebody deleted before their machines had the change.
func (p *progress) deletedBeforeUpdate(r *pollResult) []string {
	gone := maps.Clone(p.updatedByChange)
	for _, s := range r.pools {
		delete(gone, s.ID)
	}

	var names []string
	for id, received := range gone {
		if !received {
			names = append(names, id.String())
		}
	}
	slices.Sort(names)
	return names
}

func countPools(n int) string {
	if n == 1 {
		return "1 pool is"
	}
	return fmt.Sprintf("%d pools are", n)
}
