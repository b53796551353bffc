package chart

import (
	"path"
	"regexp"
	"strings"
	"unsafe"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/words"
)

// textFacts are what the files of a chart show without being rendered.
type textFacts struct {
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

func scanFiles(g *render.Graph, t *revision.Tree, names []string) (all textFacts) {
	for _, name := range names {
		all.add(render.OncePerRenderer(g, factsKey{t.ID(name), path.Base(name)}, func() (f textFacts) {
			complete := visitTexts(t, name, 0, func(_, text string) {
				f.add(textFacts{content: manifest.ContentMentionedIn(text), readsFiles: ReadsFiles(text), usesLookup: lookupCall.MatchString(text)})
			})
			if !complete {
				return unknownFacts
			}
			f.readsFiles = f.readsFiles || revision.IsArchive(name)
			return f
		}))
	}
	return all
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
	if scanFiles(g, t, used).readsFiles || !shortcut.Allowed() {
		return files
	}
	return used
}

// encodedManifest matches "apiVersion" in base64, at each of its three offsets. `b64dec` may give any
// object.
var encodedManifest = words.New("YXBpVmVyc2lv", "FwaVZlcnNpb2", "hcGlWZXJzaW9u")

// NamesMachines reports whether a text of a chart or its values may produce something that affects
// Cluster API objects: such an object or its CRD, a controller, a Flux or Argo CD object, or an
// approval. A chart that does not render passes the gate on a weaker test; see outputBounds.
func NamesMachines(text string) bool {
	if words.In(encodedManifest, text) {
		return true
	}
	var bounds outputBounds
	bounds.addTypes(text)
	return bounds.unbounded || bounds.namesMachineTypes || install.MayInstallController(text) || strings.Contains(text, manifest.ApprovalLabel)
}

// SpecNamesMachines is NamesMachines for a spec. The added ": " makes each scalar look like a YAML value.
func SpecNamesMachines(spec model.Value) (found bool) {
	manifest.VisitScalars(spec, func(v model.Value) { found = found || NamesMachines(": "+v.Text()) })
	return found
}

type namesMachinesKey factsKey

func fileNamesMachines(g *render.Graph, t *revision.Tree, name string) bool {
	return render.OncePerRenderer(g, namesMachinesKey{t.ID(name), path.Base(name)}, func() bool { return anyFileMatches(t, []string{name}, NamesMachines) })
}

// anyFileMatches reports whether the text of one of some files matches, or cannot be read.
func anyFileMatches(t *revision.Tree, names []string, matches func(text string) bool) bool {
	found := false
	visit := func(name, text string) {
		if path.Base(name) == "values.yaml" {
			text = string(helm.WithoutComments([]byte(text)))
		}
		found = found || matches(text)
	}

	for _, name := range names {
		complete := visitTexts(t, name, 0, visit)
		if found || !complete {
			return true
		}
	}
	return false
}

// anyArchiveFileMatches searches all files of a packaged chart except Markdown.
func anyArchiveFileMatches(data []byte, matches func(text string) bool) bool {
	t, err := revision.Archive(data)
	if err != nil {
		return true
	}
	return anyFileMatches(t, lists.Filter(t.Files("."), func(name string) bool { return path.Ext(name) != ".md" }), matches)
}

// isVendored reports whether the folder of a chart holds one of its dependencies.
func isVendored(g *render.Graph, t *revision.Tree, dir string, dependency model.Value) bool {
	name := dependency.Find("name").Text()
	if t.IsFile(path.Join(dir, "charts", name+"-"+dependency.Find("version").Text()+".tgz")) {
		return true
	}
	return g.Store().File(t, path.Join(dir, "charts", name, discover.ChartFile)).Document().Find("name").Text() == name
}
