package cases

import (
	"errors"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// The contexts in this file move, regroup or wrap the files of a case, or add files without any harm.

// withOtherLayout applies a random half of these contexts, one after the other.
func withOtherLayout(trial contextTrial, pr pullRequest) (pullRequest, error) {
	// The first step needs the original folders, and the last ones leave few files that another step could move.
	steps := []struct {
		name  string
		apply lawContext
	}{
		{"parent", withParent},
		{"add-on", withAddOnUpgrade},
		{"joined", withJoinedFiles},
		{"split", withSplitFiles},
		{"overlay", withOverlays},
		{"renamed", withRenamedFiles},
		{"quoted", withQuotedManifests},
		{"listed", withLists},
		{"subfolder", inSubfolder},
		{"linked", withSymlinks},
		{"top folder", withOtherTopFolderFlag},
	}
	var applied []string
	for _, step := range steps {
		if !trial.flipsHeads() {
			continue
		}
		if next, err := step.apply(trial, pr); err != nil {
			trial.t.Logf("without %s: %v", step.name, err)
		} else {
			pr, applied = next, append(applied, step.name)
		}
	}
	if len(applied) == 0 {
		return pr.withFlags("--changed-only"), nil // This context fits every case.
	}
	trial.t.Logf("with %s", strings.Join(applied, ", "))
	return pr, nil
}

// These take the repository's URL and a folder.
const (
	fluxParent = `apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: entry-point, namespace: flux-system}
spec: {interval: 5m, url: %q, ref: {branch: main}}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: entry-point, namespace: flux-system}
spec: {interval: 5m, path: "./%s", prune: true, sourceRef: {kind: GitRepository, name: entry-point}}
`
	argoParent = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: entry-point, namespace: argocd, finalizers: [resources-finalizer.argocd.argoproj.io]}
spec:
  project: default
  source: {repoURL: %q, targetRevision: main, path: %q}
  destination: {server: "https://kubernetes.default.svc"}
  syncPolicy: {automated: {prune: true}}
`
)

// mergeKey can have another value for kustomize than for kubectl, so a context must not change the tool that reads it.
var mergeKey = regexp.MustCompile(`<<:`)

var errMergeKey = errors.New("kustomize and kubectl read a merge key differently")

// withParent lets a new Kustomization or Application apply the folder that somebody applied by hand.
func withParent(trial contextTrial, pr pullRequest) (pullRequest, error) {
	if len(trial.original.manualFolders) != 1 {
		return pr, errors.New("there is no single folder to apply")
	}
	folder := trial.original.manualFolders[0]
	if !slices.Contains(pr.flatFolders(), folder) && !slices.Contains(pr.foldersWith(kustomizationFile), folder) {
		return pr, errors.New("a controller might read other files of the folder than the gate did")
	}
	if len(pr.base.namesIn(folder)) == 0 || len(pr.head.namesIn(folder)) == 0 {
		return pr, errors.New("a controller fails on a folder that is missing")
	}
	if pr.mentions(mergeKey) {
		return pr, errMergeKey
	}

	parent := argoParent
	if pr.mentions(fluxObject) || !pr.mentions(deliveryObject) && trial.flipsHeads() {
		parent = fluxParent
	}
	return pr.withUnchanged(revisionFiles{"entry-point/sync.yaml": fmt.Sprintf(parent, pr.ownURL(), folder)}), pr.checkTopIsUnused()
}

func (files revisionFiles) namesIn(folder string) []string {
	return lists.Filter(slices.Sorted(maps.Keys(files)), func(name string) bool { return isInFolder(name, folder) })
}

// flatFolders lists the folders below the top that have only plain files, and no subfolder.
func (pr pullRequest) flatFolders() []string {
	plain, all := pr.plainFiles(), pr.base.with(pr.head)
	return lists.Filter(foldersOfFiles(plain), func(folder string) bool {
		isOther := func(name string) bool { return path.Dir(name) != folder || !slices.Contains(plain, name) }
		return folder != "." && !slices.ContainsFunc(all.namesIn(folder), isOther)
	})
}

func foldersOfFiles(names []string) []string {
	return slices.Compact(slices.Sorted(slices.Values(lists.Map(names, path.Dir))))
}

// addOnManifests takes a version.
const addOnManifests = `---
apiVersion: apps/v1
kind: Deployment
metadata: {name: wiki, namespace: intranet}
spec:
  selector: {matchLabels: {app: wiki}}
  template:
    metadata: {labels: {app: wiki}}
    spec: {containers: [{name: wiki, image: "registry.example.com/wiki:%[1]s"}]}
---
apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: wiki-search, namespace: intranet}
spec: {url: "https://intranet-charts.example.com"}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: wiki-search, namespace: intranet}
spec:
  interval: 1h
  chart: {spec: {chart: wiki-search, version: %[1]s, sourceRef: {kind: HelmRepository, name: wiki-search}}}
`

// withAddOnUpgrade also upgrades a Deployment and an --unrelated chart in one of the edited files.
func withAddOnUpgrade(trial contextTrial, pr pullRequest) (pullRequest, error) {
	names := lists.Filter(pr.editedPlainFiles(), func(name string) bool { return pr.base.has(name) && pr.head.has(name) })
	if len(names) == 0 {
		return pr, errors.New("no plain file is edited in place")
	}
	name := trial.choose(names...)
	pr.base = pr.base.with(revisionFiles{name: pr.base[name] + fmt.Sprintf(addOnManifests, "2.0.0")})
	pr.head = pr.head.with(revisionFiles{name: pr.head[name] + fmt.Sprintf(addOnManifests, "2.1.0")})
	return pr.withFlags("--unrelated", "wiki-search"), nil
}

var fileNamePattern = regexp.MustCompile(`\b(include|exclude|ignore|ignorePaths):`)

// checkFileNamesAreFree fails if the name of a file may decide whether the file is applied.
func (pr pullRequest) checkFileNamesAreFree() error {
	hasIgnoreFile := len(pr.foldersWith(".sourceignore"))+len(pr.foldersWith(".fleetignore")) > 0
	hasFlag := slices.ContainsFunc(pr.flags, func(value string) bool { return value == "--ignore" || path.Ext(value) == ".yaml" })
	if hasIgnoreFile || hasFlag || pr.mentions(fileNamePattern) {
		return errors.New("a pattern or a flag selects files by their names")
	}
	return nil
}

// withReplacedFile replaces a plain file with others of the same folder, also in that folder's kustomization.
func (files revisionFiles) withReplacedFile(old string, replacements revisionFiles) revisionFiles {
	if !files.has(old) {
		return files
	}
	result := files.with(nil)
	delete(result, old)
	maps.Copy(result, replacements)

	if owner := path.Join(path.Dir(old), kustomizationFile); files.has(owner) {
		resources := slices.DeleteFunc(kustomizationResources(files[owner]), func(name string) bool { return name == path.Base(old) })
		for _, name := range slices.Sorted(maps.Keys(replacements)) {
			if !slices.Contains(resources, path.Base(name)) {
				resources = append(resources, path.Base(name))
			}
		}
		// Merging appends to a list, so the old list has to go first.
		result[owner] = mergeYAML(mergeYAML(files[owner], "resources: null"), resourcesField(resources))
	}
	return result
}

func resourcesField(names []string) string {
	return "resources: [" + strings.Join(lists.Map(names, strconv.Quote), ", ") + "]\n"
}

// withJoinedFiles puts the plain manifests of each folder into one file.
func withJoinedFiles(_ contextTrial, pr pullRequest) (pullRequest, error) {
	names := pr.plainFiles()
	if len(foldersOfFiles(names)) == len(names) {
		return pr, errors.New("no folder has several plain files")
	}
	return pr.inBothRevisions(func(files revisionFiles) revisionFiles {
		for _, name := range names {
			joined := path.Join(path.Dir(name), "everything.yaml")
			text := joinManifests(slices.Concat(splitManifests(files[joined]), splitManifests(files[name])))
			files = files.withReplacedFile(name, revisionFiles{joined: text})
		}
		return files
	}), pr.checkFileNamesAreFree()
}

// withSplitFiles gives each manifest a numbered file. The numbers shift if the change removes a manifest.
func withSplitFiles(_ contextTrial, pr pullRequest) (pullRequest, error) {
	all := pr.base.with(pr.head)
	names := lists.Filter(pr.plainFiles(), func(name string) bool { return len(splitManifests(all[name])) > 1 })
	if len(names) == 0 {
		return pr, errors.New("no plain file has several manifests")
	}
	return pr.inBothRevisions(func(files revisionFiles) revisionFiles {
		for _, name := range names {
			parts := revisionFiles{}
			for i, manifest := range splitManifests(files[name]) {
				parts[fmt.Sprintf("%s-%03d.yaml", strings.TrimSuffix(name, ".yaml"), i)] = manifest.text
			}
			files = files.withReplacedFile(name, parts)
		}
		return files
	}), pr.checkFileNamesAreFree()
}

// withRenamedFiles also renames each edited file.
func withRenamedFiles(_ contextTrial, pr pullRequest) (pullRequest, error) {
	names := lists.Filter(pr.editedPlainFiles(), pr.head.has)
	if len(names) == 0 {
		return pr, errors.New("the head has no edited plain file")
	}
	for _, name := range names {
		pr.head = pr.head.withReplacedFile(name, revisionFiles{strings.TrimSuffix(name, ".yaml") + "-new.yml": pr.head[name]})
	}
	return pr, pr.checkFileNamesAreFree()
}

// plainFolderOption matches what Argo CD does only in a folder without a kustomization.
var plainFolderOption = regexp.MustCompile(`\b(directory|recurse|files):|argocd:skip-file-rendering`)

// withOverlays turns each folder of plain files into a kustomization, whose manifests are in its subfolder base.
func withOverlays(_ contextTrial, pr pullRequest) (pullRequest, error) {
	folders := pr.flatFolders()
	if len(folders) == 0 {
		return pr, errors.New("no folder has only plain files")
	}
	if pr.mentions(mergeKey) {
		return pr, errMergeKey
	}
	if pr.mentions(plainFolderOption) {
		return pr, errors.New("an option of Argo CD applies only to a folder without a kustomization")
	}
	for _, folder := range folders {
		if slices.ContainsFunc(pr.foldersWith(kustomizationFile), func(owner string) bool { return isInFolder(folder, owner) }) {
			return pr, errors.New("a kustomization further up may name the files")
		}
		if pr.base.repeatsNameIn(folder) || pr.head.repeatsNameIn(folder) {
			return pr, errors.New("kustomize cannot build a folder that defines a name twice")
		}
	}

	return pr.inBothRevisions(func(files revisionFiles) revisionFiles {
		result := files.with(nil)
		for _, folder := range folders {
			names := files.namesIn(folder)
			for _, name := range names {
				delete(result, name)
				result[path.Join(folder, "base", path.Base(name))] = files[name]
			}
			if len(names) > 0 {
				result[path.Join(folder, "base", kustomizationFile)] = resourcesField(lists.Map(names, path.Base))
				result[path.Join(folder, kustomizationFile)] = resourcesField([]string{"base"})
			}
		}
		return result
	}), pr.checkFileNamesAreFree()
}

func (files revisionFiles) repeatsNameIn(folder string) bool {
	texts := lists.Map(files.namesIn(folder), func(name string) string { return files[name] })
	_, isUnique := manifestsByName(strings.Join(texts, "---\n"))
	return !isUnique
}

var metadataName = regexp.MustCompile(`(?m)^  name: .*`)

// withQuotedManifests quotes each edited file in a Markdown page beside it, and in a Backstage template.
func withQuotedManifests(_ contextTrial, pr pullRequest) (pullRequest, error) {
	quotes, oldest := revisionFiles{}, pr.head.with(pr.base)
	for _, name := range pr.editedPlainFiles() {
		quotes[strings.TrimSuffix(name, ".yaml")+".md"] = "For example:\n\n```yaml\n" + oldest[name] + "```\n"
		quotes[path.Join("backstage/skeleton", name)] = metadataName.ReplaceAllLiteralString(oldest[name], "  name: ${{ values.name }}")
	}
	if len(quotes) == 0 {
		return pr, errors.New("no plain file is edited")
	}
	return pr.withUnchanged(quotes), pr.checkTopIsUnused()
}

var nonEmptyLine = regexp.MustCompile(`(?m)^.+`)

// withLists makes the manifests of each plain file the items of a List.
func withLists(_ contextTrial, pr pullRequest) (pullRequest, error) {
	names := pr.plainFiles()
	if len(names) == 0 {
		return pr, errors.New("there is no plain file")
	}
	return pr.inBothRevisions(func(files revisionFiles) revisionFiles {
		result := files.with(nil)
		for _, name := range lists.Filter(names, files.has) {
			items := lists.Map(splitManifests(files[name]), func(m manifestText) string {
				return "-\n" + nonEmptyLine.ReplaceAllString(m.text, "  $0")
			})
			result[name] = "apiVersion: v1\nkind: List\nitems:\n" + strings.Join(items, "")
		}
		return result
	}), nil
}

func inSubfolder(_ contextTrial, pr pullRequest) (pullRequest, error) {
	return pr.movedInto("infrastructure/live")
}

// withSymlinks gives an edited folder a second name. It also makes each edited plain file a link, unless Flux or
// kustomize, which would not follow that link, may read it.
func withSymlinks(trial contextTrial, pr pullRequest) (pullRequest, error) {
	edited := slices.DeleteFunc(differingFiles(pr.base, pr.head), reservedPath.MatchString)
	folders := slices.DeleteFunc(foldersOfFiles(edited), func(folder string) bool { return folder == "." })
	if len(folders) == 0 {
		return pr, errors.New("no folder below the top is edited")
	}
	var linked []string
	if !pr.mentions(fluxObject) && len(pr.foldersWith(kustomizationFile)) == 0 {
		linked = pr.editedPlainFiles()
	}

	folder := trial.choose(folders...)
	result := pr.withUnchanged(nil)
	result.symlinks = map[string]string{}
	for side, files := range result.bySide() {
		result.symlinks[side+"/latest"] = folder
		for _, name := range lists.Filter(linked, files.has) {
			target := path.Join("link-targets", name)
			files[target] = files[name]
			delete(files, name)
			result.symlinks[side+"/"+name] = strings.Repeat("../", strings.Count(name, "/")) + target
		}
	}
	return result, pr.checkTopIsUnused()
}

// withOtherTopFolderFlag adds `-f .` if no flag names the input, and removes it if it is the only such flag.
func withOtherTopFolderFlag(_ contextTrial, pr pullRequest) (pullRequest, error) {
	namesInput := func(flags []string) bool { return slices.Contains(flags, "-f") || slices.Contains(flags, "-k") }
	switch {
	case !namesInput(pr.flags):
		return pr.withFlags("-f", "."), nil
	case slices.Equal(pr.flags[:2], []string{"-f", "."}) && !namesInput(pr.flags[2:]):
		pr.flags = pr.flags[2:]
		return pr, nil
	}
	return pr, errors.New("the flags name a part of the repository")
}
