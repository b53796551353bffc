package argocd

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/argoglob"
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

// versionDependentGap describes files that only some releases of Argo CD apply. They are rendered, so
// an edit of one shows. But a file that joins or leaves them may be pruned or applied without showing.
func versionDependentGap(s *render.Source, files []string) render.Gap {
	gap := render.ReviewGap("Argo CD 3.6 and earlier releases disagree on whether directory.include and directory.exclude select " + s.Show(files[0]))
	gap.Position = model.Position{File: s.Show(files[0]), Line: 1}
	gap.Digests.Inputs = manifest.Hash(files...)
	return gap
}
