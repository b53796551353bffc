package render

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// A Backstage template keeps a kustomization with {% if %} in portal/skeleton. It does not build, and a template
// can produce anything, so each edit fails the gate until the user ignores the folder. An ignored folder is never
// examined again, so this file decides for which ones a report or `init` may propose that.

// IgnorableFolder is the folder of a chart or kustomization that nothing installs, and that shows no sign of machines.
type IgnorableFolder struct {
	// Path is the folder as the user would name it.
	Path string
	// Glob is the entry for --ignore or ignorePaths, which starts at the folder that --filename names.
	Glob string
}

// FindIgnorableFolder returns the folder whose exclusion would remove a gap of u, if that is safe to propose.
func FindIgnorableFolder(u *Unit, gap Gap) (IgnorableFolder, bool) {
	isChart := u.Kind == string(discover.Chart) && !revision.IsArchive(u.File)
	isUnbuiltKustomization := u.Kind == string(discover.Kustomize) && gap.kustomize.failedBuild
	if u.node == nil || u.Definition != nil || !isChart && !isUnbuiltKustomization {
		return IgnorableFolder{}, false
	}
	if slices.ContainsFunc(u.Gaps, func(gap Gap) bool { return fetch.IsUnavailable(gap.Err) }) {
		return IgnorableFolder{}, false // What was not downloaded may have pools.
	}

	g, dir := u.node.Graph, path.Dir(u.node.candidate.File)
	for !plainPath.MatchString(dir) { // A folder such as ${{ values.name }} is a part of a larger template.
		dir = path.Dir(dir)
	}
	fromNamedFolder := dir
	if around := lists.Filter(g.Paths, func(named string) bool { return revision.Within(dir, named) }); len(around) > 0 {
		fromNamedFolder = strings.TrimPrefix(dir+"/", innermost(around)+"/")
	}
	if dir == "." || fromNamedFolder == "" || u.LeadsToPools() || g.isUsedFromOutside(dir) || g.folderMayAffectMachines(dir) {
		return IgnorableFolder{}, false
	}
	return IgnorableFolder{Path: g.Display(dir), Glob: path.Join(fromNamedFolder, "**")}, true
}

// plainPath matches a path that needs no escaping in a glob.
var plainPath = regexp.MustCompile(`^[\w.][\w./@+-]*$`)

// Advice puts the glob before the other remedies of a gap.
func (f IgnorableFolder) Advice(gap Gap) Advice {
	otherwise := strings.Replace(gap.Advice.Text(), orIgnoreIt, "", 1)
	return FinalAdvice("if nothing installs this folder, leave it out with " + shell.Command("--ignore %s", f.Glob) + " or the setting ignorePaths; otherwise " + otherwise)
}

// isUsedFromOutside reports whether a Flux or Argo CD object, a declared release or a unit of another folder reads
// a file of a folder.
func (g *Graph) isUsedFromOutside(dir string) bool {
	isInside := func(name string) bool { return revision.Within(name, dir) }
	return slices.ContainsFunc(g.activeNodes(), func(n *node) bool {
		if !n.isPlanned() || n.isDiscovered() && isInside(n.candidate.File) {
			return false
		}
		appliesFolderAbove := n.isDefined() && slices.ContainsFunc(n.claimedFolders, func(claimed string) bool { return revision.Within(dir, claimed) })
		return appliesFolderAbove || slices.ContainsFunc(n.inputFiles, isInside) || slices.ContainsFunc(n.owned.named, isInside)
	})
}

// folderMayAffectMachines searches the text of a folder's files, and of all that they include. A kustomization
// that is a template does not parse, so each of its words is tried as a path.
func (g *Graph) folderMayAffectMachines(dir string) bool {
	seen := map[string]bool{}
	for queue := slices.Clone(g.Tree.Files(dir)); len(queue) > 0; queue = queue[1:] {
		name := queue[0]
		if seen[name] || !MayAffectOutput(name) {
			continue
		}
		seen[name] = true

		data, err := g.Tree.ReadFile(name)
		text := string(data)
		if err != nil || revision.IsArchive(name) || mentionsMachinesOrUnits(text) {
			return true
		}
		if kustomize.IsFile(name) || path.Base(name) == discover.ChartFile {
			if includesUnknownPath.MatchString(text) {
				return true
			}
			queue = append(queue, g.NamedIn(strings.ReplaceAll(text, "file://", ""), path.Dir(name))...)
			if parentFolder.MatchString(text) {
				queue = append(queue, g.Tree.Files(path.Dir(path.Dir(name)))...)
			}
		}
	}
	return false
}

var (
	// includesUnknownPath matches a list item that is remote or computed, as "- ../{{ .site }}" and "[{{ .base }}]" are,
	// and the field with which a kustomization renders charts.
	includesUnknownPath = regexp.MustCompile(`(?m)(^\s*-\s|[\[,])\s*["']?(\w+://|git(@|::)|github\.com[/:]|([^\s{$]*\.\./[^\s{$]*)?(\{\{|\{%|\$\{))|\bhelmChart\w+["']?\s*:`)
	// parentFolder matches the entry "..", which NamedIn does not take for a folder.
	parentFolder = regexp.MustCompile(`(?m)[\s"'\[,]\.\.([\s"'\],]|$)`)
	// machineKindName also matches the target of a patch, which has no API version.
	machineKindName = regexp.MustCompile(`\bkind["']?\s*:\s*["']?(\w*Machine\w*|\w*ControlPlane\w*|\w*Cluster(Class|Template)?|Kubeadm\w+|NodePool)\b`)
)

func mentionsMachinesOrUnits(text string) bool {
	return kinds.MentionsMachineAPI(text) || machineKindName.MatchString(text) || HasMachineValues(text) ||
		manifest.ContentMentionedIn(text).Has(manifest.Definitions)
}
