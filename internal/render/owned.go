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

// A planner that fails, or that does not run a tool, cannot say which files it would have read. So
// a unit that is not fully rendered owns the files that it names, and those in its folder that no
// other unit reads. The graph records both, so that no planner has to.

// ownership lists the files of the revision that a unit may read beside its inputs.
type ownership struct {
	// folder is the one that the unit builds from, "" if it has none in this revision.
	folder string
	// named belong to every gap of the unit, and ofParts to those that list them.
	named, ofParts []string
	// around are files and folders, of which the unit owns what no other unit reads.
	around []string
	// identity is what the unit is called by its tool, if that is not a part of its digest.
	identity string
	// formerly are the files that earlier releases took it to name.
	formerly []string
}

// BuildsFrom records the folder that a tool is run in.
func (r *Recipe) BuildsFrom(s *Source, dir string) {
	if s.Label == "" && !slices.Contains(r.owned.around, dir) {
		r.owned.folder, r.owned.around = dir, append(r.owned.around, dir)
	}
}

// Own records files that the gaps of a unit in a folder depend on. Unread ones count only if no
// other unit reads them.
func (r *Recipe) Own(folder string, named, unread []string) {
	r.owned.folder = folder
	r.owned.named, r.owned.around = append(r.owned.named, named...), append(r.owned.around, unread...)
	r.recordOwned(named)
}

// OwnForPart records the files that one gap lists in Gap.Named.
func (r *Recipe) OwnForPart(named []string) {
	r.owned.ofParts = append(r.owned.ofParts, named...)
	r.Record(InCacheKey, named...)
	r.recordOwned(named)
}

// OwnedFormerly records the sorted files that earlier releases took a unit to own, beside its
// inputs. Their approvals hold a digest of those.
func (r *Recipe) OwnedFormerly(named []string) { r.owned.formerly = named }

// Identify makes the gaps of a unit depend on its name. Otherwise a unit that only moves is unchanged.
func (r *Recipe) Identify(name string) { r.owned.identity = name }

func (r *Recipe) recordOwned(names []string) {
	for _, name := range names {
		r.Record(Incidental, r.Graph.Tree.ID(name))
	}
}

// notPaths are the fields of definitions whose texts name no file that the unit reads.
var notPaths = []string{"values", "valuesObject", "patches", "postRenderers", "substitute", "exclude", "repoURL", "url", "sourceRef", "destination"}

// ownNamedFiles records the files that a definition names, and that its planner did not read.
func (r *Recipe) ownNamedFiles() {
	if r.Unwrapped {
		return // the units inside it name their own
	}
	var named []string
	for _, text := range pathTexts(r.node.def.Find("spec")) {
		for _, word := range pathWords(text) {
			named = append(named, r.filesOfWord(word)...)
		}
	}
	named = lists.Filter(lists.Distinct(named), func(name string) bool { return !slices.Contains(r.inputs, name) })
	r.Own(r.owned.folder, named, nil)
}

func pathTexts(v model.Value) []string {
	if text := v.Text(); strings.Contains(text, ".") {
		return []string{text}
	}
	texts := lists.Concat(v.Items(), pathTexts)
	for key, field := range v.Fields() {
		if !slices.Contains(notPaths, key) {
			texts = append(texts, pathTexts(field)...)
		}
	}
	return texts
}

// filesOfWord resolves a word of a definition from the unit's folder and from the root.
func (r *Recipe) filesOfWord(word string) []string {
	g := r.Graph
	if !strings.HasPrefix(path.Ext(word), ".") || path.Base(word) == "*" {
		return nil
	}
	var files []string
	if r.owned.folder != "" {
		files = g.matching(path.Join(r.owned.folder, word))
	}
	// A bare name is in the chart or folder, which may be remote.
	if !strings.Contains(word, "/") {
		return files
	}
	word = strings.TrimPrefix(word, "*/") // Argo CD's $ref
	for _, root := range g.Roots {
		files = append(files, g.matching(path.Join(root, word))...)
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

// matching lists the files that a path or a glob names.
func (g *Graph) matching(pattern string) []string {
	if !strings.Contains(pattern, "*") {
		return lists.Filter([]string{pattern}, g.Tree.IsFile)
	}
	return OncePerGraph(g, globKey(pattern), func() []string {
		names, _ := doublestar.Glob(g.Tree, pattern, doublestar.WithFilesOnly(), doublestar.WithNoFollow()) // a bad pattern matches nothing
		return slices.Clip(lists.Filter(names, Configures))
	})
}

// FoldersOf lists the folders that a path or glob of a git repository names. There are none
// unless that may be this repository, as it may if a template computes the URL.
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
	comment = regexp.MustCompile(`(?m)(^|\s)#.*`)
	// folderKeys are followed by a folder. Any other word names one only with a slash.
	folderKeys = []string{"path", "dir", "chart"}
)

// NamedIn lists the files that the configuration of a tool names from a folder, with those that a
// named kustomization includes. It reads the text, since the format of the tool is not known.
func (g *Graph) NamedIn(text, dir string) []string {
	var files []string
	words := pathWords(comment.ReplaceAllString(text, ""))
	for i, word := range words {
		name := path.Join(dir, word)
		namesFolder := strings.Contains(word, "/") || i > 0 && slices.Contains(folderKeys, words[i-1])
		switch {
		case strings.Trim(word, "*/") == "":
		case namesFolder && g.Tree.IsDir(name):
			files = append(files, lists.Filter(g.Tree.Files(name), Configures)...)
			if kustomize.File(g.Tree, name) != "" {
				files = append(files, kustomize.Load(g.Tree, g.store, name, model.Value{}).Inputs...)
			}
		default:
			files = append(files, g.matching(name)...)
		}
	}
	return lists.Set(files)
}

// fileUsers says which files the units of a graph use.
type fileUsers struct{ read, named map[string]bool }

// users is valid until the graph changes.
func (g *Graph) users() *fileUsers {
	if g.fileUsers != nil {
		return g.fileUsers
	}
	users := &fileUsers{read: map[string]bool{}, named: map[string]bool{}}
	for _, n := range g.active() {
		if n.def == nil && g.isIdle(n) {
			continue
		}
		for _, name := range n.inputs {
			users.read[name] = true
		}
		for _, name := range slices.Concat(n.owned.named, n.owned.ofParts) {
			users.named[name] = true
		}
	}
	g.fileUsers = users
	return users
}

// ownedBy lists the files that a gap depends on, beside the inputs of its unit.
func (g *Graph) ownedBy(n *node, gap Gap) []string {
	around := lists.Concat(n.owned.around, g.Tree.Files)
	if n.def != nil && n.lacksFileOf(gap) {
		// No script makes the file for a controller. It may be a manifest under a mistyped name.
		around = lists.Filter(around, g.holdsRelevantManifests)
	}

	files := slices.Concat(gap.Named, n.owned.named)
	for _, name := range around {
		used := g.users().read[name] || g.users().named[name]
		if !used && Configures(name) && !g.Ignored(name) {
			files = append(files, name)
		}
	}
	return lists.Set(files)
}

func (g *Graph) holdsRelevantManifests(name string) bool {
	file := g.Manifests(name)
	return file != nil && file.Content != 0
}

// unchangedAround lists the files around a unit that the other revision has too. Gap.Owned covers
// them whoever reads them, or it would change when another unit only starts or stops doing so.
func (g *Graph) unchangedAround(n *node) []string {
	if g.Other == nil {
		return nil
	}
	return lists.Filter(lists.Concat(n.owned.around, g.Tree.Files), func(name string) bool {
		return Configures(name) && !g.Ignored(name) && g.Tree.ID(name) == g.Other.ID(name)
	})
}

// exportOwned adds the files that a gap owns to it and to its unit.
func (g *Graph) exportOwned(u *Unit, gap *Gap) {
	if gap.Cause == Nameless || gap.Cause == Latent && !gap.OwnsFiles {
		return
	}
	n := u.node
	var parts, unread []string
	if n.owned.identity != "" {
		parts, unread = append(parts, n.owned.identity), append(unread, n.owned.identity)
	}
	owned := g.ownedBy(n, *gap)
	for _, name := range lists.Set(slices.Concat(owned, g.unchangedAround(n))) {
		if g.IsApproval(g.Tree, name) {
			continue
		}
		relative := n.owned.relative(name)
		parts = append(parts, relative, g.Tree.ID(name))
		if _, isOwned := slices.BinarySearch(owned, name); !isOwned {
			continue
		}
		if !slices.Contains(n.inputs, name) {
			unread = append(unread, relative, g.Tree.ID(name))
		}
		u.Inputs = append(u.Inputs, g.Display(name))
		if file := g.Manifests(name); file != nil && gap.Cause.Fails() {
			u.Content |= file.Content
		}
	}
	if len(parts) > 0 {
		gap.Owned = manifest.Hash(parts...)
	}
	if len(unread) > 0 {
		gap.Unread = manifest.Hash(unread...)
	}
	gap.FormerUnread = g.formerUnread(n)
}

// relative names a file so that moving the unit's folder does not change the name.
func (o ownership) relative(name string) string {
	if revision.Within(name, o.folder) {
		return strings.TrimPrefix(name, o.folder+"/")
	}
	return path.Base(name)
}

func (g *Graph) formerUnread(n *node) string {
	var parts []string
	for _, name := range n.owned.formerly {
		if !g.IsApproval(g.Tree, name) {
			parts = append(parts, n.owned.relative(name), g.Tree.ID(name))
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
	return revision.WithinAny(name, slices.Concat(owned.around, owned.named, owned.ofParts))
}

// OwnedDigest covers the files that the gaps of a unit own, beside its inputs. It is empty if there are none.
func (u *Unit) OwnedDigest() string {
	return strings.Join(lists.Set(lists.Map(u.Gaps, func(gap Gap) string { return gap.Unread })), "")
}

// FormerOwnedDigest is the OwnedDigest of earlier releases, or empty if that is the same.
func (u *Unit) FormerOwnedDigest() string {
	return strings.Join(lists.Set(lists.Map(u.Gaps, func(gap Gap) string { return gap.FormerUnread })), "")
}
