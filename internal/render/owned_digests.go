package render

import (
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// setOwnedDigests makes a gap count as changed if a file changes that the real tool may read for it.
//
// For example, a helmfile is not run, and its output is a gap. If one of its templates reads
// ../shared/sizes.yaml, the gap owns that file. The digest ownedFiles lets a comparison see an edit of the
// file. The digest unreadFiles invalidates an approval after such an edit. It omits the unit's inputs, which
// the approval already covers.
//
// It returns the files as the user would name them.
func (g *Graph) setOwnedDigests(u *Unit, gap *Gap) []string {
	// A gap in a unit that was rendered reads no further files, unless it says so. Neither does a gap that
	// is only a document without a name.
	unitWasRendered := gap.LeavesOutputUsable()
	hasKnownInputs := unitWasRendered && !gap.MayRead.FilesAlwaysCount
	if hasKnownInputs || gap.Cause == NamelessObject {
		return nil
	}

	n := u.node
	isAppliedByController := n.isDefined()
	key := ownedFilesKey{
		plan:          n.UnitInfo,
		namedByGap:    strings.Join(gap.MayRead.Files, "\x00"),
		lacksResource: isAppliedByController && n.isMissingFileGap(*gap),
		fails:         gap.Cause.Fails(),
	}
	owned := g.ownedByGaps.Get(key, func() ownedFiles {
		return g.describeOwned(n, g.filesOwnedBy(n, gap.MayRead.Files, key.lacksResource), key.fails)
	})

	gap.Digests.ownedFiles = owned.digest
	gap.Digests.unreadFiles = owned.unreadDigest
	gap.Digests.formerUnreadFiles = owned.formerUnreadDigest
	u.Content |= owned.content
	return owned.displayNames
}

// ownedFilesKey is equal for gaps that own the same files. A Kustomization of a large folder has a gap for
// each broken file, and each of those owns the whole folder.
type ownedFilesKey struct {
	plan                 *UnitInfo
	namedByGap           string
	lacksResource, fails bool
}

// ownedFiles describes the files that a gap owns.
type ownedFiles struct {
	displayNames                             []string
	digest, unreadDigest, formerUnreadDigest string
	// content is what a failed build may output once it is repaired.
	content manifest.Content
}

func (g *Graph) describeOwned(n *node, files []string, buildFails bool) ownedFiles {
	files = g.withoutApprovals(files)
	compared := lists.SortedUnique(slices.Concat(files, g.withoutApprovals(g.unchangedNearbyFiles(n))))
	isInput := lists.Set(n.inputFiles)
	unread := lists.Filter(files, func(name string) bool { return !isInput[name] })

	owned := ownedFiles{
		displayNames: lists.Map(files, g.Display),
		digest:       n.owned.digest(g.Tree, n.owned.unitName, compared),
		// Approvals that earlier releases wrote hold the digest of another list of files.
		formerUnreadDigest: n.owned.digest(g.Tree, "", g.withoutApprovals(n.owned.legacyNamed)),
	}
	owned.unreadDigest = owned.digest
	if !slices.Equal(unread, compared) {
		owned.unreadDigest = n.owned.digest(g.Tree, n.owned.unitName, unread)
	}
	if buildFails {
		for _, name := range files {
			if file := g.Manifests(name); file != nil {
				owned.content |= file.Content
			}
		}
	}
	return owned
}

func (g *Graph) withoutApprovals(names []string) []string {
	return lists.Filter(names, func(name string) bool { return !g.IsApproval(g.Tree, name) })
}

// digest hashes an optional unit name, and the names and contents of files. It is "" if there is neither.
// A Rancher Fleet bundle has such a name, which may come from its folder, so that a move counts as a change.
func (o ownership) digest(t *revision.Tree, unitName string, files []string) string {
	var parts []string
	if unitName != "" {
		parts = append(parts, unitName)
	}
	for _, name := range files {
		parts = append(parts, o.relativeName(name), t.ID(name))
	}
	if len(parts) == 0 {
		return ""
	}
	return manifest.Hash(parts...)
}

// relativeName names a file so that moving the unit's folder does not change the name.
func (o ownership) relativeName(name string) string {
	if revision.Within(name, o.folder) {
		return strings.TrimPrefix(name, o.folder+"/")
	}
	return path.Base(name)
}

// filesOwnedBy lists the files that a gap depends on, beside the inputs of its unit: those that its
// configuration names, and those near the unit that no unit uses.
func (g *Graph) filesOwnedBy(n *node, namedByGap []string, lacksResource bool) []string {
	nearby := lists.FlatMap(n.owned.searchPaths, g.Tree.Files)
	// If Flux or Argo CD fails because a listed resource is missing, a nearby file matters only if it
	// may be that manifest under another name.
	if lacksResource {
		nearby = lists.Filter(nearby, g.holdsRelevantManifests)
	}

	files := slices.Concat(namedByGap, n.owned.named)
	for _, name := range nearby {
		used := g.fileUsage().read[name] || g.fileUsage().named[name]
		if !used && MayAffectOutput(name) && !g.Ignored(name) {
			files = append(files, name)
		}
	}
	return lists.SortedUnique(files)
}

func (g *Graph) holdsRelevantManifests(name string) bool {
	file := g.Manifests(name)
	return file != nil && file.Content != 0
}

// unchangedNearbyFiles lists the files under searchPaths that are equal in both revisions. GapDigests.ownedFiles
// includes them all, or it would change whenever another unit starts or stops reading one.
func (g *Graph) unchangedNearbyFiles(n *node) []string {
	if !g.isComparison() {
		return nil
	}
	return lists.Filter(lists.FlatMap(n.owned.searchPaths, g.Tree.Files), func(name string) bool {
		return MayAffectOutput(name) && !g.Ignored(name) && g.Tree.ID(name) == g.Other.ID(name)
	})
}

// usedFiles holds the files that the units of a graph read or name.
type usedFiles struct{ read, named map[string]bool }

// fileUsage returns the used files, which are cached until the graph changes.
func (g *Graph) fileUsage() *usedFiles {
	if g.cachedFileUsage != nil {
		return g.cachedFileUsage
	}
	users := &usedFiles{read: map[string]bool{}, named: map[string]bool{}}
	for _, n := range g.activeNodes() {
		if n.isDiscovered() && g.isUndelivered(n) {
			continue // a manifest that the kustomization around it does not list
		}
		for _, name := range n.inputFiles {
			users.read[name] = true
		}
		for _, name := range slices.Concat(n.owned.named, n.owned.namedByGaps) {
			users.named[name] = true
		}
	}
	g.cachedFileUsage = users
	return users
}

// OwnedDigest covers the files that the gaps of a unit own, beside its inputs. It is empty if there are none.
func (u *Unit) OwnedDigest() string {
	return strings.Join(lists.SortedUnique(lists.Map(u.Gaps, func(gap Gap) string { return gap.Digests.unreadFiles })), "")
}

// FormerOwnedDigest is the OwnedDigest of earlier releases, or empty if that is the same.
func (u *Unit) FormerOwnedDigest() string {
	return strings.Join(lists.SortedUnique(lists.Map(u.Gaps, func(gap Gap) string { return gap.Digests.formerUnreadFiles })), "")
}
