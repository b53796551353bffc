package pipeline

import (
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// ChangedFile is a file that differs between the base and the head of a change.
type ChangedFile struct {
	name       string
	head, base *render.Graph
}

// Selected reports whether --filename names the file or a folder above it.
func (f ChangedFile) Selected() bool { return f.head.Selected(f.name) }

// Ignored reports whether --ignore names the file.
func (f ChangedFile) Ignored() bool { return f.head.Ignored(f.name) }

// InBase is false for a new file.
func (f ChangedFile) InBase() bool { return f.base.Tree.IsFile(f.name) }

// InHead is false for a removed file.
func (f ChangedFile) InHead() bool { return f.head.Tree.IsFile(f.name) }

// WithoutRevision strips the revision from a file name of the base: "main:a.yaml" becomes "a.yaml".
func (c *Change) WithoutRevision(file string) string {
	for _, g := range c.base.Graphs {
		file = strings.TrimPrefix(file, g.Prefix)
	}
	for _, repair := range c.Repairs {
		if repair.Search == Found {
			file = strings.TrimPrefix(file, repair.Commit+":")
		}
	}
	return file
}

// IsChartData reports whether the file reaches a cluster only if a chart's templates output it.
// An archive among a chart's files is a dependency.
func (f ChangedFile) IsChartData() bool {
	if revision.IsArchive(f.name) {
		return false
	}
	return discover.IsChartData(f.head.Tree, f.name) || discover.IsChartData(f.base.Tree, f.name)
}

// IsInFolderOfController reports whether a Flux or Argo CD object builds a folder above the file.
func (f ChangedFile) IsInFolderOfController() bool { return f.head.IsInFolderOfController(f.name) }

// IsChartTest reports whether the file belongs to the tests of a chart.
func (f ChangedFile) IsChartTest() bool { return discover.IsChartTest(f.head.Tree, f.name) }

// IsChartTemplate reports whether the file is a template of a chart that can output objects, unlike _helpers.tpl.
func (f ChangedFile) IsChartTemplate() bool { return discover.IsChartTemplate(f.head.Tree, f.name) }

var (
	documentationTypes = []string{".md", ".mdx", ".markdown", ".rst", ".adoc", ".png", ".svg", ".jpg", ".jpeg", ".gif", ".webp", ".pdf", ".drawio", ".excalidraw"}
	documentationNames = []string{"README", "LICENSE", "NOTICE", "CHANGELOG", "CONTRIBUTING", "AUTHORS", "MAINTAINERS", "OWNERS", "CODEOWNERS"}
)

// IsDocumentation reports whether the file is written for people.
func (f ChangedFile) IsDocumentation() bool {
	base, extension := path.Base(f.name), path.Ext(f.name)
	if slices.Contains(documentationNames, strings.TrimSuffix(base, extension)) {
		return true
	}
	return slices.Contains(documentationTypes, strings.ToLower(extension))
}

// IsSettings reports whether the file holds settings of this program.
func (f ChangedFile) IsSettings() bool {
	return f.head.IsSettings(f.name) || f.base.IsSettings(f.name)
}

// Texts returns the content on both sides. It is empty where the file does not exist.
func (f ChangedFile) Texts() (before, after []byte) {
	before, _ = f.base.Tree.ReadFile(f.name)
	after, _ = f.head.Tree.ReadFile(f.name)
	return before, after
}

// Manifests parses the file. A side is nil if it lacks the file, or if that is no manifest.
func (f ChangedFile) Manifests() (before, after *manifest.File) {
	return f.base.Manifests(f.name), f.head.Manifests(f.name)
}

func (f ChangedFile) parsedSides() []*manifest.File {
	before, after := f.Manifests()
	return lists.Filter([]*manifest.File{before, after}, func(side *manifest.File) bool { return side != nil })
}

// HasObjects reports whether the file contains Kubernetes objects of any kind on either side.
func (f ChangedFile) HasObjects() bool {
	return slices.ContainsFunc(f.parsedSides(), func(side *manifest.File) bool { return side.Stats.Documents > 0 })
}

// HasOnly reports whether the file has objects, and those of both sides all pass a test.
func (f ChangedFile) HasOnly(test func(*model.Object) bool) bool {
	objects := lists.FlatMap(f.parsedSides(), func(side *manifest.File) []*model.Object { return side.Objects })
	return len(objects) > 0 && len(lists.Filter(objects, test)) == len(objects)
}

// Content says what the file holds on either side.
func (f ChangedFile) Content() (c manifest.Content) {
	for _, side := range f.parsedSides() {
		c |= side.Content
	}
	return c
}

// Digest identifies the new content.
func (f ChangedFile) Digest() string { return manifest.Hash(f.name, f.head.Tree.ID(f.name)) }

// PatchesMachines reports whether the file is a kustomization with patches for a
// machine-related kind, or one of those patches.
func (f ChangedFile) PatchesMachines() bool {
	for dir := range revision.Ancestors(f.name) {
		name := kustomize.File(f.head.Tree, dir)
		file := f.head.Manifests(name)
		if file == nil {
			continue
		}
		document := file.Document()
		for _, patch := range slices.Concat(document.Find("patches").Items(), document.Find("patchesJson6902").Items()) {
			involvesFile := name == f.name || path.Join(dir, patch.Find("path").Text()) == f.name
			if involvesFile && patchesMachines(patch, f.head.Kinds) {
				return true
			}
		}
	}
	return false
}

func patchesMachines(patch model.Value, set kinds.Set) bool {
	to := patch.Find("target")
	_, isOfOtherManager := set.OtherManagerKind(to.Find("group").Text(), to.Find("kind").Text())
	return isOfOtherManager || kinds.MaySelectMachineKind(to.Find("group").Text(), to.Find("kind").Text()) || kinds.MentionsMachineAPI(patch.Find("patch").Text())
}
