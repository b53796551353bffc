package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/target"
)

// A latent gap leaves nothing out of a render, but may hide the effect of a change: an
// encrypted value, a template that the values do not use, a unit that is resumed.

// hidesMachineChange reports whether a changed latent gap may hide a change of existing machines.
func (f *gapFinder) hidesMachineChange(u *target.Unit, gap render.Gap) bool {
	switch {
	case u.Idle:
		return f.ComparesRevisions()
	case u.Peer == nil && f.holdsInUse(gap.Holds):
		return true
	case u.Peer == nil: // its machines exist only if the base is a cluster that has them
		return u.Definition != nil && f.BaseIsPlain()
	case gap.Reason == render.UnusedValues:
		return f.fileEdited(gap.File) && !f.readByAnother(u, gap.File)
	case gap.Reason == render.Unexercised:
		return f.fileDiffers(gap.File) && !f.exercisedByAnother(u, gap) && !f.reported(gap.File)
	}
	return true
}

// fileDiffers is true for any file unless two revisions are compared.
func (f *gapFinder) fileDiffers(name string) bool {
	_, changed := f.Files[name]
	return changed || !f.ComparesRevisions()
}

// fileEdited is fileDiffers for a file that the base has.
func (f *gapFinder) fileEdited(name string) bool {
	if file, changed := f.Files[name]; changed {
		return file.InBase()
	}
	return !f.ComparesRevisions()
}

func (f *gapFinder) readByAnother(u *target.Unit, file string) bool {
	for _, other := range f.Units.Head {
		if other.File != u.File && slices.Contains(other.Inputs, file) {
			return true
		}
	}
	return false
}

// exercisedByAnother reports whether another values file of the same chart renders the template.
func (f *gapFinder) exercisedByAnother(u *target.Unit, gap render.Gap) bool {
	for _, other := range f.Units.Head {
		if other.File == u.File && other.Rendered() && !hasGap(other, gap) {
			return true
		}
	}
	return false
}

func (f *gapFinder) reported(file string) bool {
	return slices.ContainsFunc(f.found, func(g Gap) bool { return g.File == file && g.Blocks() })
}

// transitions are the changes of a definition whose effect no render shows.
func (f *gapFinder) transitions(u *target.Unit) []render.Gap {
	if u.Peer == nil || u.Definition == nil || f.Live {
		return nil
	}
	gaps := apply.Transitions(u)
	add := func(reason, how string) {
		gaps = append(gaps, render.Gap{Position: u.Position(), Reason: reason, How: how, Digest: reason, Latent: true, Excluded: u.Excluded})
	}
	mayDeliverMachines := u.Content&^manifest.Values != 0 || len(u.Gaps) > 0
	if mayDeliverMachines && apply.Suspended(u.Peer) && !apply.Suspended(u) {
		add("it is resumed, which applies every change since it was suspended", "compare with the cluster, using --base live")
	}
	if readsOtherRevision(u, u.Peer) || readsOtherRevision(u.Peer, u) {
		add("the URL or revision of its source changes to or from one that cannot be read", "fetch that tag or commit into this clone, or run with --fetch or --source")
	}
	return gaps
}

// readsOtherRevision reports whether the work tree stands in for a source of u that the
// other side does not have.
func readsOtherRevision(u, other *target.Unit) bool {
	if len(other.Revisions) == 0 {
		return false
	}
	for _, r := range u.Revisions {
		if !r.Exact && !slices.ContainsFunc(other.Revisions, func(o render.Revision) bool { return sameSource(r, o) }) {
			return true
		}
	}
	return false
}

// sameSource reports whether the work tree may stand in for r, given that the other side
// has o. For the default branch of the same repository it always may.
func sameSource(r, o render.Revision) bool {
	if r.Ref != o.Ref && r.Ref != "HEAD" {
		return false
	}
	if r.URL == "" || o.URL == "" {
		return r.Name == o.Name
	}
	return r.URL == o.URL
}
