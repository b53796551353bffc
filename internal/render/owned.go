package render

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A unit (a Kustomization, release or folder) that cannot be rendered leaves a gap, and nothing shows
// which files the real tool would have read. An edit of such a file must not pass unseen. So the gap
// "owns" the files that the unit's configuration names, and the files in its folder that no other unit
// reads.
//
// GapDigests.ownedFiles is a digest of those files, by which the gap counts as changed. unreadFiles covers only
// those that are not already inputs of the unit, and is what an approval of the gap adds to the unit's
// digest.

// ownership lists the files of the revision that a unit may read beside its inputs.
type ownership struct {
	// folder is the one that the unit builds from, "" if it has none in this revision.
	folder string
	// named belong to every gap of the unit, and namedByGaps only to the gaps that list them.
	named, namedByGaps []string
	// searchPaths are files and folders in which the unit owns whatever no other unit reads.
	searchPaths []string
	// unitName is the tool's name for the unit, if that is not part of the unit's digest.
	unitName string
	// legacyNamed are the named files as earlier versions of this program computed them.
	legacyNamed []string
}

// BuildsFrom records the folder that a tool is run in. A source with a Label is another revision or
// repository, and is skipped.
func (r *Recipe) BuildsFrom(s *Source, dir string) {
	if s.Label == "" && !slices.Contains(r.owned.searchPaths, dir) {
		r.owned.folder = dir
		r.owned.searchPaths = append(r.owned.searchPaths, dir)
	}
}

// Own records the folder of a unit and the files that its gaps depend on. The named files always count,
// and those under searchPaths only if no other unit reads them.
func (r *Recipe) Own(folder string, named, searchPaths []string) {
	r.owned.folder = folder
	r.owned.named = append(r.owned.named, named...)
	r.owned.searchPaths = append(r.owned.searchPaths, searchPaths...)
	r.recordOwned(named)
}

// OwnForPart records files that only one gap of the unit owns, such as those that one plugin names.
func (r *Recipe) OwnForPart(named []string) {
	r.owned.namedByGaps = append(r.owned.namedByGaps, named...)
	r.RecordInCacheKey(named...)
	r.recordOwned(named)
}

// OwnedFormerly records the sorted files that earlier versions of this program took a unit to own, so
// that the approvals that those versions made stay valid.
func (r *Recipe) OwnedFormerly(named []string) { r.owned.legacyNamed = named }

// Identify makes the gaps of a unit depend on its name. Otherwise a unit that only moves is unchanged.
func (r *Recipe) Identify(name string) { r.owned.unitName = name }

// recordOwned makes an edit of one of the files force a render of the unit.
func (r *Recipe) recordOwned(names []string) {
	for _, name := range names {
		r.RecordPossibleInput(r.Graph.Tree.ID(name))
	}
}

// nonPathFields are the fields of definitions whose texts name no file that the unit reads.
var nonPathFields = []string{"values", "valuesObject", "patches", "postRenderers", "substitute", "exclude", "repoURL", "url", "sourceRef", "destination"}

// ownNamedFiles records the files that the unit's Flux or Argo CD object names, and that are not yet inputs.
func (r *Recipe) ownNamedFiles() {
	if r.Unwrapped {
		return // the object only wraps other units, which name their own files
	}
	var named []string
	for _, text := range textsThatMayNameFiles(r.node.definition.Find("spec")) {
		for _, word := range pathWords(text) {
			named = append(named, r.resolvePathWord(word)...)
		}
	}
	named = lists.Filter(lists.Distinct(named), func(name string) bool { return !slices.Contains(r.inputFiles, name) })
	r.Own(r.owned.folder, named, nil)
}

func textsThatMayNameFiles(v model.Value) []string {
	if text := v.Text(); strings.Contains(text, ".") {
		return []string{text}
	}
	texts := lists.FlatMap(v.Items(), textsThatMayNameFiles)
	for key, field := range v.Fields() {
		if !slices.Contains(nonPathFields, key) {
			texts = append(texts, textsThatMayNameFiles(field)...)
		}
	}
	return texts
}

// resolvePathWord resolves a word of a definition from the unit's folder and from the root.
func (r *Recipe) resolvePathWord(word string) []string {
	g := r.Graph
	if !strings.HasPrefix(path.Ext(word), ".") || path.Base(word) == "*" {
		return nil
	}
	var files []string
	if r.owned.folder != "" {
		files = g.filesMatching(path.Join(r.owned.folder, word))
	}
	// A bare name is in the chart or folder, which may be remote.
	if !strings.Contains(word, "/") {
		return files
	}
	word = strings.TrimPrefix(word, "*/") // Argo CD's $ref
	for _, root := range g.Roots {
		files = append(files, g.filesMatching(path.Join(root, word))...)
	}
	return files
}

// computedPart matches a template action or a variable.
var computedPart = regexp.MustCompile(`\{\{.*?\}\}|\$\{[^}]*\}|\$[\w-]+`)

// pathWords splits a text into what may be paths. A computed part becomes a wildcard.
func pathWords(text string) []string {
	if strings.ContainsAny(text, "${") {
		text = computedPart.ReplaceAllString(text, "*")
	}
	return strings.FieldsFunc(text, func(c rune) bool { return strings.ContainsRune(" \t\r\n\"'`,:=[]{}()", c) })
}

type globKey string

// filesMatching lists the files that a path or a glob names.
func (g *Graph) filesMatching(pattern string) []string {
	if !strings.Contains(pattern, "*") {
		return lists.Filter([]string{pattern}, g.Tree.IsFile)
	}
	return OncePerGraph(g, globKey(pattern), func() []string {
		names, _ := doublestar.Glob(g.Tree, pattern, doublestar.WithFilesOnly(), doublestar.WithNoFollow()) // a bad pattern matches nothing
		return slices.Clip(lists.Filter(names, MayAffectOutput))
	})
}

// FoldersOf lists the local folders that a path or glob in the git repository at url names. There are
// none for another repository. An empty url, as when a template computes it, may be this one.
func (g *Graph) FoldersOf(url, pattern string) []string {
	root, found := g.RootOf(pattern)
	url = fetch.NormalizeURL(url)
	if !found || url != "" && g.isForeign(url) {
		return nil
	}
	name := path.Join(root, path.Join("/", pattern))
	if name == path.Clean(root) && !slices.Contains(g.RemoteURLs, url) {
		return nil // every repository has a root
	}
	if !strings.Contains(name, "*") {
		return []string{name}
	}
	names, _ := doublestar.Glob(g.Tree, name, doublestar.WithNoFollow()) // a bad pattern matches nothing
	return lists.Filter(names, g.Tree.IsDir)
}

var (
	lineComment = regexp.MustCompile(`(?m)(^|\s)#.*`)
	// folderKeys have a folder as their value. Any other word names a folder only with a slash.
	folderKeys = []string{"path", "dir", "chart"}
)

// NamedIn lists the files that a tool's configuration names, relative to dir, and the files that a
// named kustomization includes. It scans the words of the text, since the tool's format is not known.
func (g *Graph) NamedIn(text, dir string) []string {
	var files []string
	words := pathWords(lineComment.ReplaceAllString(text, ""))
	for i, word := range words {
		name := path.Join(dir, word)
		namesFolder := strings.Contains(word, "/") || i > 0 && slices.Contains(folderKeys, words[i-1])
		switch {
		case strings.Trim(word, "*/") == "": // it would match everything
		case namesFolder && g.Tree.IsDir(name):
			files = append(files, lists.Filter(g.Tree.Files(name), MayAffectOutput)...)
			if kustomize.File(g.Tree, name) != "" {
				files = append(files, kustomize.Load(g.Tree, g.store, name, model.Value{}).Inputs...)
			}
		default:
			files = append(files, g.filesMatching(name)...)
		}
	}
	return lists.SortedUnique(files)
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
		if n.definition == nil && g.isUndelivered(n) {
			continue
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

// filesOwnedBy lists the files that a gap depends on, beside the inputs of its unit.
func (g *Graph) filesOwnedBy(n *node, gap Gap) []string {
	nearby := lists.FlatMap(n.owned.searchPaths, g.Tree.Files)
	// A controller builds from git alone, so of the nearby files only a misnamed manifest can be the
	// missing one.
	if n.definition != nil && n.isMissingFileGap(gap) {
		nearby = lists.Filter(nearby, g.holdsRelevantManifests)
	}

	files := slices.Concat(gap.MayRead.Files, n.owned.named)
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
	if g.Other == nil {
		return nil
	}
	return lists.Filter(lists.FlatMap(n.owned.searchPaths, g.Tree.Files), func(name string) bool {
		return MayAffectOutput(name) && !g.Ignored(name) && g.Tree.ID(name) == g.Other.ID(name)
	})
}

// setOwnedDigests computes the digests of the files that a gap owns, and lists those files in
// Unit.InputFiles. A gap for an object without a name owns none. Nor does a gap beside usable output,
// unless it asks to.
func (g *Graph) setOwnedDigests(u *Unit, gap *Gap) {
	if gap.Cause == NamelessObject || gap.Cause == MattersIfChanged && !gap.MayRead.FilesAlwaysCount {
		return
	}
	n := u.node
	var ownedParts, unreadParts []string
	if n.owned.unitName != "" {
		ownedParts = append(ownedParts, n.owned.unitName)
		unreadParts = append(unreadParts, n.owned.unitName)
	}

	owned := g.filesOwnedBy(n, *gap)
	for _, name := range lists.SortedUnique(slices.Concat(owned, g.unchangedNearbyFiles(n))) {
		if g.IsApproval(g.Tree, name) {
			continue
		}
		relative := n.owned.relativeName(name)
		ownedParts = append(ownedParts, relative, g.Tree.ID(name))
		if _, isOwned := slices.BinarySearch(owned, name); !isOwned {
			continue
		}
		if !slices.Contains(n.inputFiles, name) {
			unreadParts = append(unreadParts, relative, g.Tree.ID(name))
		}
		u.InputFiles = append(u.InputFiles, g.Display(name))
		if file := g.Manifests(name); file != nil && gap.Cause.Fails() { // a repaired build may output these objects
			u.Content |= file.Content
		}
	}

	if len(ownedParts) > 0 {
		gap.Digests.ownedFiles = manifest.Hash(ownedParts...)
	}
	if len(unreadParts) > 0 {
		gap.Digests.unreadFiles = manifest.Hash(unreadParts...)
	}
	gap.Digests.formerUnreadFiles = g.formerUnreadDigest(n)
}

// relativeName names a file so that moving the unit's folder does not change the name.
func (o ownership) relativeName(name string) string {
	if revision.Within(name, o.folder) {
		return strings.TrimPrefix(name, o.folder+"/")
	}
	return path.Base(name)
}

func (g *Graph) formerUnreadDigest(n *node) string {
	var parts []string
	for _, name := range n.owned.legacyNamed {
		if !g.IsApproval(g.Tree, name) {
			parts = append(parts, n.owned.relativeName(name), g.Tree.ID(name))
		}
	}
	if len(parts) == 0 {
		return ""
	}
	return manifest.Hash(parts...)
}

// MayOwn reports whether a file of the revision would belong to a gap of the unit.
func (u *Unit) MayOwn(name string) bool {
	if u.node == nil {
		return false
	}
	owned := u.node.owned
	return revision.WithinAny(name, slices.Concat(owned.searchPaths, owned.named, owned.namedByGaps))
}

// OwnedDigest covers the files that the gaps of a unit own, beside its inputs. It is empty if there are none.
func (u *Unit) OwnedDigest() string {
	return strings.Join(lists.SortedUnique(lists.Map(u.Gaps, func(gap Gap) string { return gap.Digests.unreadFiles })), "")
}

// FormerOwnedDigest is the OwnedDigest of earlier releases, or empty if that is the same.
func (u *Unit) FormerOwnedDigest() string {
	return strings.Join(lists.SortedUnique(lists.Map(u.Gaps, func(gap Gap) string { return gap.Digests.formerUnreadFiles })), "")
}
