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

// facts are what the text of some files of a chart shows.
type facts struct {
	content manifest.Content
	// readsFiles is true if a template may read any file of the chart.
	readsFiles bool
	usesLookup bool
}

// unknownFacts are those of a file that cannot be read.
var unknownFacts = facts{content: render.AnyContent, readsFiles: true, usesLookup: true}

func (f *facts) add(other facts) {
	f.content |= other.content
	f.readsFiles = f.readsFiles || other.readsFiles
	f.usesLookup = f.usesLookup || other.usesLookup
}

// factsKey lets the versions of a chart share the facts of the files that they have in common.
type factsKey struct{ id, name string }

var lookupCall = newLineSearch(`(?m:^|[ \t\r({])lookup\s+["($.]`, "lookup")

func factsOf(g *render.Graph, t *revision.Tree, names []string) (all facts) {
	for _, name := range names {
		all.add(render.OncePerRenderer(g, factsKey{t.ID(name), path.Base(name)}, func() (f facts) {
			complete := eachText(t, name, 0, func(_, text string) {
				f.add(facts{content: manifest.Mentioned(text), readsFiles: ReadsFiles(text), usesLookup: lookupCall.MatchString(text)})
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

// eachText visits a file, or the files of a packaged chart. It reports whether all could be read.
func eachText(t *revision.Tree, name string, depth int, visit func(name, text string)) bool {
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
	for _, inside := range lists.Filter(archive.Files("."), render.Configures) {
		if !eachText(archive, inside, depth+1, visit) {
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
	if factsOf(g, t, used).readsFiles || !shortcut.Allowed() {
		return files
	}
	return used
}

// encodedManifest is "apiVersion" in base64, at each of its three offsets. `b64dec` may give any object.
var encodedManifest = words.New("YXBpVmVyc2lv", "FwaVZlcnNpb2", "hcGlWZXJzaW9u")

// NamesMachines reports whether a text of a chart or its values may give something that bears on
// objects of Cluster API: one of those or their CRDs, a controller, a unit or an approval.
// A chart that does not render passes the gate on a weaker test; see limits.
func NamesMachines(text string) bool {
	if words.In(encodedManifest, text) {
		return true
	}
	var l limits
	l.widenTypes(text)
	return l.unbounded || l.namesMachineTypes || install.MayDefine(text) || strings.Contains(text, manifest.ApprovalLabel)
}

// SpecNamesMachines is NamesMachines for the definition of a unit, whose values may hold manifests as text or as maps.
func SpecNamesMachines(spec model.Value) (found bool) {
	manifest.Leaves(spec, func(v model.Value) { found = found || NamesMachines(": "+v.Text()) })
	return found
}

type namesMachinesKey factsKey

func fileNamesMachines(g *render.Graph, t *revision.Tree, name string) bool {
	return render.OncePerRenderer(g, namesMachinesKey{t.ID(name), path.Base(name)}, func() bool { return anyTextOf(t, []string{name}, NamesMachines) })
}

// anyTextOf reports whether the text of one of some files matches, or cannot be read.
func anyTextOf(t *revision.Tree, names []string, matches func(text string) bool) bool {
	found := false
	visit := func(name, text string) {
		if path.Base(name) == "values.yaml" {
			text = string(helm.WithoutComments([]byte(text)))
		}
		found = found || matches(text)
	}

	for _, name := range names {
		complete := eachText(t, name, 0, visit)
		if found || !complete {
			return true
		}
	}
	return false
}

// anyTextOfArchive reads all of a published chart but its Markdown files.
func anyTextOfArchive(data []byte, matches func(text string) bool) bool {
	t, err := revision.Archive(data)
	if err != nil {
		return true
	}
	return anyTextOf(t, lists.Filter(t.Files("."), func(name string) bool { return path.Ext(name) != ".md" }), matches)
}

// isVendored reports whether the folder of a chart holds one of its dependencies.
func isVendored(g *render.Graph, t *revision.Tree, dir string, dependency model.Value) bool {
	name := dependency.Find("name").Text()
	if t.IsFile(path.Join(dir, "charts", name+"-"+dependency.Find("version").Text()+".tgz")) {
		return true
	}
	return g.Store().File(t, path.Join(dir, "charts", name, discover.ChartFile)).Document().Find("name").Text() == name
}
