package render

import (
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// If a unit cannot be rendered, nothing shows which files the real tool would read. A helmfile may use a
// template that reads ../shared/sizes.yaml, and a kustomization.yaml that does not parse may list any file
// beside it. An edit of such a file may roll pools, and must not pass unseen.
//
// So the unit's Gap, which stands for the missing output, "owns" the files that its configuration names,
// and the files in its folder that no other unit reads. This file records them during planning.

// ownership lists the files of the revision that a unit may read beside its inputs.
type ownership struct {
	// folder is the one that the unit builds from, "" if it has none in this revision.
	folder string
	// named are the files that the unit's configuration names. Every gap of the unit owns them.
	named []string
	// namedByGaps are owned only by the gap that names them, such as that of one plugin.
	namedByGaps []string
	// searchPaths are files and folders in which the unit owns whatever no other unit reads.
	searchPaths []string
	// unitName is set by Identify.
	unitName string
	// legacyNamed are the named files as earlier versions of this program computed them.
	legacyNamed []string
}

// BuildsFrom records the folder that a tool is run in. It skips other revisions and repositories.
func (r *Recipe) BuildsFrom(s *Source, dir string) {
	if s.IsRenderedRevision() && !slices.Contains(r.owned.searchPaths, dir) {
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

// Identify adds a name, such as the release name of a Fleet bundle, to the digests of the unit's gaps. That
// name may come from the folder, so moving the folder must count as a change although no file is edited.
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
	if r.Unwrapped { // It only embeds objects, as a ManifestWork does.
		return // the embedded objects name their own files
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

// textsThatMayNameFiles returns the scalars with a dot, which may begin a file extension.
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

// resolvePathWord returns the files that a word may name, from the unit's folder or from the root. pathWords
// has replaced each computed part with "*", so Argo CD's $values/east.yaml arrives as */east.yaml.
func (r *Recipe) resolvePathWord(word string) []string {
	g := r.Graph
	if path.Ext(word) == "" || path.Base(word) == "*" {
		return nil
	}
	var files []string
	if r.owned.folder != "" {
		files = g.filesMatching(path.Join(r.owned.folder, word))
	}
	// A bare name such as values.yaml means a file of the chart or folder, and never one at the root.
	if !strings.Contains(word, "/") {
		return files
	}
	word = strings.TrimPrefix(word, "*/") // $values stands for the root
	for _, root := range lists.Distinct(slices.Concat(g.possibleRoots(r.node.rootFile()), g.otherRootsWith(r.useOf(word)))) {
		files = append(files, g.filesMatching(path.Join(root, word))...)
	}
	return files
}

// MayOwn reports whether a file of the revision would belong to a gap of the unit.
func (u *Unit) MayOwn(name string) bool {
	if u.node == nil {
		return false
	}
	owned := u.node.owned
	return revision.WithinAny(name, slices.Concat(owned.searchPaths, owned.named, owned.namedByGaps))
}
