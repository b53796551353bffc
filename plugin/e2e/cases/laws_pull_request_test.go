package cases

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/dlclark/regexp2/v2"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file finds the files of a pull request that a context may copy or move without changing their effect.

const kustomizationFile = "kustomization.yaml"

// pullRequest is two revisions, and the flags that tell the gate how to read them.
type pullRequest struct {
	base, head revisionFiles
	flags      []string
	// symlinks maps "before/PATH" or "after/PATH" to a target, as in a case.
	symlinks map[string]string
}

// String lists the flags and the files, for the message of a failing test.
func (pr pullRequest) String() string {
	edited := differingFiles(pr.base, pr.head)
	unchanged := slices.DeleteFunc(pr.fileNames(), func(name string) bool { return slices.Contains(edited, name) })
	return fmt.Sprintf("flags: %s\nedited: %s\nunchanged: %s\nsymlinks: %v", pr.flags, edited, unchanged, pr.symlinks)
}

// bySide names the revisions as a case names their folders.
func (pr pullRequest) bySide() map[string]revisionFiles {
	return map[string]revisionFiles{"before": pr.base, "after": pr.head}
}

// fileNames lists the files of either revision.
func (pr pullRequest) fileNames() []string { return slices.Sorted(maps.Keys(pr.base.with(pr.head))) }

// texts lists the contents of the files of both revisions.
func (pr pullRequest) texts() []string {
	return slices.AppendSeq(slices.Collect(maps.Values(pr.base)), maps.Values(pr.head))
}

func (pr pullRequest) mentions(pattern *regexp.Regexp) bool {
	return slices.ContainsFunc(pr.texts(), pattern.MatchString)
}

func (pr pullRequest) inBothRevisions(change func(revisionFiles) revisionFiles) pullRequest {
	pr.base, pr.head = change(pr.base), change(pr.head)
	return pr
}

// withUnchanged adds files to both revisions.
func (pr pullRequest) withUnchanged(added revisionFiles) pullRequest {
	return pr.inBothRevisions(func(files revisionFiles) revisionFiles { return files.with(added) })
}

func (pr pullRequest) withFlags(flags ...string) pullRequest {
	pr.flags = slices.Concat(pr.flags, flags)
	return pr
}

func (files revisionFiles) has(name string) bool {
	_, exists := files[name]
	return exists
}

func isInFolder(name, folder string) bool {
	return folder == "." || strings.HasPrefix(name, folder+"/")
}

// foldersWith lists the folders that have a file of the given name.
func (pr pullRequest) foldersWith(file string) []string {
	return lists.Map(lists.Filter(pr.fileNames(), func(name string) bool { return path.Base(name) == file }), path.Dir)
}

var (
	// reservedPath matches the settings, the approvals and hidden folders, which no context copies.
	reservedPath = regexp.MustCompile(`(^|/)(\.|rollout-approvals/)`)
	// reservedTopPath matches those that must stay at the top of the repository.
	reservedTopPath = regexp.MustCompile(`^(\.|rollout-approvals/)`)

	fluxObject     = regexp.MustCompile(`toolkit\.fluxcd\.io/|fluxcd\.controlplane\.io/`)
	deliveryObject = regexp.MustCompile(fluxObject.String() + `|argoproj\.io/v|argocd\.argoproj\.io/secret-type`)

	// notPlainManifest matches an encrypted manifest, a kustomization, and a separator that splitManifests misses.
	notPlainManifest = regexp.MustCompile(`(?m)^sops:|kustomize\.config\.k8s\.io|^---`)
)

// plainFiles lists the files that hold only whole manifests, and that are no part of a chart. No other file
// names them, except that the kustomization in their folder lists them as resources.
func (pr pullRequest) plainFiles() []string {
	charts := pr.foldersWith("Chart.yaml")
	return lists.Filter(pr.fileNames(), func(name string) bool {
		isInChart := slices.ContainsFunc(charts, func(chart string) bool { return isInFolder(name, chart) })
		if path.Ext(name) != ".yaml" || reservedPath.MatchString(name) || isInChart {
			return false
		}
		return (!pr.base.has(name) || pr.base.isPlain(name)) && (!pr.head.has(name) || pr.head.isPlain(name))
	})
}

func (files revisionFiles) isPlain(name string) bool {
	owner := path.Join(path.Dir(name), kustomizationFile)
	if files.has(owner) && !slices.Contains(kustomizationResources(files[owner]), path.Base(name)) {
		return false
	}
	for other, text := range files {
		if other != name && other != owner && strings.Contains(text, path.Base(name)) {
			return false
		}
	}
	isOther := func(m manifestText) bool {
		// splitManifests also accepts a key that is misspelled as apiversion.
		return m.kind == "" || !strings.Contains(m.text, "apiVersion") || notPlainManifest.MatchString(m.text)
	}
	return strings.HasSuffix(files[name], "\n") && !slices.ContainsFunc(splitManifests(files[name]), isOther)
}

// kustomizationResources returns nothing for a kustomization that is not valid.
func kustomizationResources(text string) []string {
	var kustomization struct{ Resources []string }
	if yaml.Unmarshal([]byte(text), &kustomization) != nil {
		return nil
	}
	return kustomization.Resources
}

// editedPlainFiles lists the plain files that the pull request adds, edits or removes.
func (pr pullRequest) editedPlainFiles() []string {
	return lists.Filter(pr.plainFiles(), func(name string) bool { return pr.base[name] != pr.head[name] })
}

var gitURL = regexp.MustCompile(`https://(git|code)\.[\w./-]+`)

// ownURL returns the URL under which Flux and Argo CD know the repository. Unless a flag declares it,
// that is the one which the files name most often.
func (pr pullRequest) ownURL() string {
	for _, value := range pr.flags {
		if url, isOwn := strings.CutSuffix(value, "=."); isOwn {
			return url
		}
	}
	counts := map[string]int{"https://git.example.com/fleet.git": 0}
	for _, url := range gitURL.FindAllString(strings.Join(pr.texts(), "\n"), -1) {
		counts[url]++
	}
	return slices.MaxFunc(slices.Sorted(maps.Keys(counts)), func(a, b string) int { return cmp.Compare(counts[a], counts[b]) })
}

// pathOfTopFolder matches `path: ./` and `path: "*"`.
var pathOfTopFolder = regexp.MustCompile(`\bpath: +["']?(\.?/?["']?\s*[,}\n]|(\./)?\*)`)

// checkTopIsUnused fails if a new folder at the top of the repository would be applied.
func (pr pullRequest) checkTopIsUnused() error {
	if pr.mentions(pathOfTopFolder) || slices.Contains(pr.fileNames(), "fleet.yaml") || slices.Contains(pr.fileNames(), "Chart.yaml") {
		return errors.New("the top folder is applied, so a new folder would be applied too")
	}
	lacksPath := func(m manifestText) bool {
		return fluxObject.MatchString(m.kind) && strings.HasSuffix(m.kind, " Kustomization") && !strings.Contains(m.text, "path:")
	}
	for _, text := range lists.Filter(pr.texts(), fluxObject.MatchString) {
		if slices.ContainsFunc(splitManifests(text), lacksPath) {
			return errors.New("a Kustomization without a path would apply a new folder")
		}
	}
	return nil
}

var (
	// depthDependentPath matches patterns of files, and templates that take a name for a folder at the top,
	// embed a path in another, count the parts of a path, or climb to the top.
	depthDependentPath = regexp.MustCompile(`\bpath: +["']?\{\{ *\.?name|ARGOCD_APP_SOURCE_PATH|path\.segments|path\[\d|\.\./[.{][\w{]|ArtifactGenerator|\b(include|ignore):`)

	// possiblePath matches a YAML value up to any glob. The first group is what leads to it, such as `path: ./` or `- $values/`.
	possiblePath = regexp2.MustCompile(`((?:\b(?:path|chart): +|: +|- +|\[|, *)["']?(?:\./|/|\$\w+/)?)(\w[\w./-]*)(?![\w./:-])`, regexp2.None)
)

// hasRelativePaths reports whether the paths in a file start at its own folder.
func hasRelativePaths(name, text string) bool {
	switch path.Base(name) {
	case kustomizationFile, "Chart.yaml", "helmfile.yaml", "renderpin.yaml":
		return true
	case "fleet.yaml":
		return !deliveryObject.MatchString(text) // Otherwise the file only shares its name with that of Rancher Fleet.
	}
	return false
}

// movedInto moves both revisions into a folder, and corrects the paths that start at the top of the repository.
func (pr pullRequest) movedInto(folder string) (pullRequest, error) {
	if err := pr.checkTopIsUnused(); err != nil {
		return pr, err
	}
	if pr.mentions(depthDependentPath) || slices.Contains(pr.fileNames(), ".sourceignore") {
		return pr, errors.New("a path or a pattern would mean something else in a subfolder")
	}
	for name, text := range pr.base.with(pr.head) {
		if strings.HasPrefix(name, ".") && deliveryObject.MatchString(text) {
			return pr, errors.New("a Flux or Argo CD object in a hidden folder would keep its old paths")
		}
	}
	moved := slices.DeleteFunc(pr.fileNames(), reservedTopPath.MatchString)
	for _, value := range pr.flags {
		if startsInTopEntryOf(moved, value[strings.LastIndex(value, "=")+1:]) {
			return pr, errors.New("a flag names a path that would move")
		}
	}

	return pr.inBothRevisions(func(files revisionFiles) revisionFiles {
		result := revisionFiles{}
		for name, text := range files {
			stays := reservedTopPath.MatchString(name)
			if name == lawSettings || !stays && !hasRelativePaths(name, text) {
				text = prefixPaths(text, folder, moved)
			}
			if !stays {
				name = path.Join(folder, name)
			}
			result[name] = text
		}
		return result
	}), nil
}

// startsInTopEntryOf reports whether the first part of a path is also that of one of the files.
func startsInTopEntryOf(files []string, value string) bool {
	top, _, _ := strings.Cut(value, "/")
	return slices.ContainsFunc(files, func(name string) bool { return name == top || strings.HasPrefix(name, top+"/") })
}

// prefixPaths puts the folder before each YAML value that is a path to some of the moved files.
func prefixPaths(text, folder string, moved []string) string {
	if !utf8.ValidString(text) {
		return text // This is a packaged chart, for example.
	}
	corrected, err := possiblePath.ReplaceFunc(text, func(match regexp2.Match) string {
		lead, value := match.GroupByNumber(1).String(), match.GroupByNumber(2).String()
		isChart := strings.HasPrefix(lead, "chart") && slices.Contains(moved, value+"/Chart.yaml")
		isPath := isChart || strings.HasPrefix(lead, "path") || strings.Contains(lead+value, "/") || slices.Contains(moved, value)
		exists := slices.ContainsFunc(moved, func(name string) bool { return strings.HasPrefix(name, value) })
		if isPath && exists && startsInTopEntryOf(moved, value) {
			return lead + folder + "/" + value
		}
		return lead + value
	}, -1, -1)
	if err != nil {
		panic(err)
	}
	return corrected
}
