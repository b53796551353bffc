package argocd

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/argoglob"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// fileSelection is what the options include and exclude leave of a directory. Argo CD 3.6 reads some
// patterns differently from earlier releases, and the input rarely shows which release applies it.
type fileSelection struct {
	// files are those that any release selects.
	files []string
	// dependsOnVersion marks those of them that only some releases select.
	dependsOnVersion map[string]bool
}

// applyPatterns returns the files of dir that pass the options exclude and include.
func applyPatterns(app *render.Object, options model.Value, dir string, files []string) (fileSelection, *manifest.Error) {
	selection := fileSelection{dependsOnVersion: map[string]bool{}}
	for _, name := range files {
		relative := strings.TrimPrefix(name, dir+"/")
		before36, since36 := true, true
		for _, option := range []string{"exclude", "include"} {
			pattern := options.Find(option)
			if pattern.Text() == "" {
				continue
			}
			keepsMatches := option == "include"
			since36 = since36 && argoglob.MatchSince36(pattern.Text(), relative) == keepsMatches
			if !before36 { // Argo CD does not try include on an excluded file, so the pattern cannot crash on it.
				continue
			}
			matches, err := argoglob.Match(pattern.Text(), relative)
			if err != nil {
				return fileSelection{}, manifest.Errorf(app.At(pattern), "directory.%s: %v", option, err)
			}
			before36 = matches == keepsMatches
		}

		if before36 || since36 {
			selection.files = append(selection.files, name)
			selection.dependsOnVersion[name] = before36 != since36
		}
	}
	return selection, nil
}

// selectedFile is a file that some release of Argo CD applies.
type selectedFile struct {
	*manifest.File
	name             string
	dependsOnVersion bool
}

// versionDependentGap describes the files that only some releases of Argo CD apply. They are rendered with the
// others, so most edits show. The gap changes with those that do not. If a release excludes old.yaml:
//
//	a pool or its ConfigMap moves into old.yaml         that release prunes it
//	web.yaml is edited, and old.yaml repeats its pool   that release applies the edit, which the copy hides here
func versionDependentGap(s *render.Source, files []selectedFile) (gap render.Gap, found bool) {
	leadsToMachines := func(f selectedFile) bool {
		return f.Content.Has(manifest.Machines | manifest.Clusters | manifest.Definitions)
	}
	doubtful := lists.Filter(files, func(f selectedFile) bool {
		return f.dependsOnVersion && (leadsToMachines(f) || len(withoutApprovals(f.Objects)) > 0)
	})
	hasMachines := slices.ContainsFunc(files, leadsToMachines)
	if !hasMachines {
		doubtful = lists.Filter(doubtful, func(f selectedFile) bool { return slices.ContainsFunc(f.Objects, mayServeOtherPools) })
	}
	if len(doubtful) == 0 {
		return render.Gap{}, false
	}

	definitions := indexDefinitions(files)
	var inputs []string
	for _, f := range doubtful {
		inputs = append(inputs, f.name)
		for _, o := range withoutApprovals(f.Objects) {
			inputs = append(inputs, manifest.Hash(f.name, o.Group(), o.Kind, o.Namespace, o.Name))
			if repeating := definitions.filesWith(o); len(repeating) > 1 {
				inputs = append(inputs, lists.Map(repeating, s.Tree.ID)...)
			}
		}
	}

	slices.Sort(inputs) // The order of documents makes no difference.

	shown := s.Show(doubtful[0].name)
	gap = render.ReviewGap("Argo CD 3.6 and earlier releases disagree on whether directory.include and directory.exclude select " + shown)
	gap.Position = model.Position{File: shown, Line: 1}
	gap.Digests.Inputs = manifest.Hash(inputs...)
	gap.NeedsKnownEdit = !hasMachines
	return gap, true
}

// mayServeOtherPools reports whether the pools of another Application may depend on an object.
func mayServeOtherPools(o *model.Object) bool {
	return manifest.IsDeletableNamespace(o.Reference()) || kinds.IsNodeConfig(o)
}

// withoutApprovals leaves out approvals, so that writing one does not change the gap that it approves.
func withoutApprovals(objects []*model.Object) []*model.Object {
	return lists.Filter(objects, func(o *model.Object) bool { return !manifest.IsApproval(o) })
}

// definitionIndex has the places that define each name. Its keys lack the namespace, which a manifest may omit.
type definitionIndex map[model.Reference][]definitionPlace

type definitionPlace struct{ file, namespace string }

func indexDefinitions(files []selectedFile) definitionIndex {
	index := definitionIndex{}
	for _, f := range files {
		for _, o := range f.Objects {
			key := model.Reference{GroupKind: o.GroupKind(), Name: o.Name}
			index[key] = append(index[key], definitionPlace{f.name, o.Namespace})
		}
	}
	return index
}

// filesWith lists the files that may define an object.
func (index definitionIndex) filesWith(o *model.Object) []string {
	places := index[model.Reference{GroupKind: o.GroupKind(), Name: o.Name}]
	return lists.Distinct(lists.FilterMap(places, func(p definitionPlace) (string, bool) {
		return p.file, p.namespace == o.Namespace || p.namespace == "" || o.Namespace == ""
	}))
}
