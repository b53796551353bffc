package chart

import (
	"path"
	"regexp"
	"strings"
	"unsafe"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// textFacts are what the files of a chart show without being rendered.
type textFacts struct {
	// content has the categories of objects that the text names, such as machines or ConfigMaps.
	content manifest.Content
	// readsFiles is true if a template may read any file of the chart.
	readsFiles bool
	usesLookup bool
}

// unknownFacts are assumed for a file that cannot be read.
var unknownFacts = textFacts{content: render.AnyContent, readsFiles: true, usesLookup: true}

func (f *textFacts) add(other textFacts) {
	f.content |= other.content
	f.readsFiles = f.readsFiles || other.readsFiles
	f.usesLookup = f.usesLookup || other.usesLookup
}

// factsKey lets the versions of a chart share the facts of the files that they have in common.
type factsKey struct{ id, name string }

var lookupCall = newLineSearch(`(?m:^|[ \t\r({])lookup\s+["($.]`, "lookup")

// scanFiles searches the files of a chart. That is much cheaper than rendering it.
func scanFiles(g *render.Graph, t *revision.Tree, names []string) (all textFacts) {
	for _, name := range names {
		key := factsKey{t.ID(name), path.Base(name)}
		all.add(render.OncePerRenderer(g, key, func() textFacts { return scanFile(t, name) }))
	}
	return all
}

func scanFile(t *revision.Tree, name string) textFacts {
	facts := textFacts{readsFiles: revision.IsArchive(name)}
	isReadable := visitTexts(t, name, 0, func(_, text string) {
		facts.add(textFacts{content: manifest.ContentMentionedIn(text), readsFiles: ReadsFiles(text), usesLookup: lookupCall.MatchString(text)})
	})
	if !isReadable {
		return unknownFacts
	}
	return facts
}

// ReadsFiles reports whether a template, or a value for `tpl`, may read any file of its chart.
func ReadsFiles(text string) bool { return strings.Contains(text, ".Files") }

// maxArchiveDepth bounds archives inside archives.
const maxArchiveDepth = 2

// visitTexts visits a file, or the files of a packaged chart. It reports whether all could be read.
func visitTexts(t *revision.Tree, name string, depth int, visit func(name, text string)) bool {
	data, err := t.ReadFile(name)
	if !revision.IsArchive(name) {
		visit(name, unsafe.String(unsafe.SliceData(data), len(data))) // nothing modifies a file of a revision
		return err == nil || !t.IsFile(name)                          // a link to a folder has no text
	}
	if err != nil || depth == maxArchiveDepth {
		return false
	}
	archive, err := revision.Archive(data)
	if err != nil {
		return false
	}
	for _, inside := range lists.Filter(archive.Files("."), render.MayAffectOutput) {
		if !visitTexts(archive, inside, depth+1, visit) {
			return false
		}
	}
	return true
}

// usedFile matches the files of a chart and its subcharts that Helm uses without `.Files`.
var usedFile = regexp.MustCompile(`^(?:charts/[^/]+/)*(?:(?:templates|crds)/.*|(?:charts/)?[^/]+)$`)

// reachableFiles leaves out the files that no template can read, such as examples.
func reachableFiles(g *render.Graph, t *revision.Tree, dir string, files []string) []string {
	used := lists.Filter(files, func(name string) bool { return usedFile.MatchString(strings.TrimPrefix(name, dir+"/")) })
	if scanFiles(g, t, used).readsFiles || !shortcut.Allowed() { // tests turn optimizations off to compare results
		return files
	}
	return used
}
