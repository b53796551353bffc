package target

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file finds, by files alone, who may deliver what a kustomization only lists. For mgmt/north/clusters, that is:
//
//	mgmt/north/kustomization.yaml, which lists clusters/sync.yaml        yes, it lies above
//	a Flux Kustomization with the path mgmt/north/clusters/shop          yes, it applies a subfolder
//	mgmt/south/kustomization.yaml, which lists ../north/clusters/x.yaml  no, another cluster may borrow the file

// sharedFiles is a possible listing, with the units that deliver files of its folder.
type sharedFiles struct {
	kustomization *Unit
	readers       []*Unit
}

// readersOfPossibleListings omits the kustomizations that have no reader.
func readersOfPossibleListings(units []*Unit) []sharedFiles {
	var all []*possibleListing
	listedBy := map[string][]*possibleListing{}
	for _, u := range lists.Filter(units, mayBeListing) {
		p := &possibleListing{sharedFiles: sharedFiles{kustomization: u}}
		all = append(all, p)
		for _, name := range u.InputFilesInOwnFolder() {
			listedBy[name] = append(listedBy[name], p)
		}
	}
	if len(all) == 0 {
		return nil
	}

	for _, u := range lists.Filter(units, canDeliverOriginals) {
		for _, p := range lists.Distinct(lists.FlatMap(u.InputFiles, func(name string) []*possibleListing { return listedBy[name] })) {
			if p.mayRepeat(u) {
				p.readers = append(p.readers, u)
			}
		}
	}
	return lists.FilterMap(all, func(p *possibleListing) (sharedFiles, bool) { return p.sharedFiles, len(p.readers) > 0 })
}

// mayBeListing is true for a kustomization that builds without downloads, and that no Flux or Argo CD object applies.
func mayBeListing(u *Unit) bool {
	lacksMuch := func(gap render.Gap) bool { return gap.StopsBuild() || gap.Kind != render.OrdinaryGap }
	return isPlainKustomization(u) && !u.Undelivered && len(u.Objects) > 0 && !slices.ContainsFunc(u.Gaps, lacksMuch)
}

func isPlainKustomization(u *Unit) bool {
	return u.Definition == nil && u.Kind == string(discover.Kustomize)
}

func canDeliverOriginals(u *Unit) bool {
	return (u.Definition != nil || isPlainKustomization(u)) && u.Selected && !u.Excluded && !u.Undelivered && !u.NotApplied
}

// possibleListing collects the readers of a kustomization. Its other fields are computed when the first is found.
type possibleListing struct {
	sharedFiles
	files         map[string]bool
	looksLikeRoot bool
}

// mayRepeat reports whether a unit that reads a file in the kustomization's folder may deliver its originals.
func (p *possibleListing) mayRepeat(reader *Unit) bool {
	u := p.kustomization
	switch {
	case reader.topUnit() == u:
		return false
	case render.ReadsKustomizationAbove(reader.Unit, u.Unit):
		return true
	case !reader.IsControllerManaged():
		return false
	}

	if p.files == nil {
		p.files, p.looksLikeRoot = filesOf(u), looksLikeRoot(u)
	}
	// An overlay that only shares a base with the kustomization may be for another management cluster.
	isOtherKustomization := func(name string) bool { return kustomize.IsFile(name) && !p.files[name] }
	if slices.ContainsFunc(reader.InputFiles, isOtherKustomization) {
		return false
	}
	return !p.looksLikeRoot || render.HasRootAbove(reader.Unit, u.Unit)
}

// looksLikeRoot is true for a kustomization that has Flux Kustomizations or Applications instead of pools. A management
// cluster is usually bootstrapped from such a folder, even if another cluster applies a part of it too.
func looksLikeRoot(u *Unit) bool {
	describesMachines := func(o *model.Object) bool { return kinds.DescribesMachines(o.GroupKind()) }
	return !HoldsPools(u.Unit, describesMachines) && slices.ContainsFunc(u.Children, func(child *Unit) bool { return child.Root() != nil })
}

// isRootWithOwnFile reports whether a kustomization looks like a root, and has a manifest or patch that no reader has. Its
// objects may not show that, because they omit the kinds that no rule reads.
func isRootWithOwnFile(u *Unit, readers []*Unit) bool {
	if !looksLikeRoot(u) {
		return false
	}
	isRead := filesOf(readers...)
	return slices.ContainsFunc(u.InputFiles, func(name string) bool { return !isRead[name] && !kustomize.IsFile(name) })
}

func filesOf(units ...*Unit) map[string]bool {
	files := map[string]bool{}
	for _, u := range units {
		for _, name := range u.InputFiles {
			files[name] = true
		}
	}
	return files
}
