package checkrun

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/rendercheck"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// emptyInputProblems keeps an input without manifests from passing as "no pool rolls":
//
//	kustomize build typo | kubectl rollout-pin check -f -    the pipe is empty
//	kubectl rollout-pin check -f docs                        the folder is the wrong one
//
// It returns a problem for each empty file or pipe, or else one for the whole input.
func (r reader) emptyInputProblems(inputs coverage.Inputs, change *pipeline.Change) []model.Problem {
	empty := lists.Map(inputs.With(coverage.Blank, coverage.EmptyList), problemOf)
	if len(empty) > 0 {
		return empty
	}

	if hasNoDocuments(change) && !change.SelectsFile(r.isFileForExtraChecks) {
		return []model.Problem{noManifests("the input", coverage.CheckTheCommand)}
	}
	if r.VerdictsOnly {
		return nil // the caller wants no report, and says itself that it found no pool
	}

	// The repository may have manifests, but none below the paths of -f.
	pathsHaveContent := !change.SelectsNothing() || change.SelectsFile(r.isFileForExtraChecks)
	if pathsHaveContent {
		return nil
	}
	what := "the input"
	if names := r.inputs(); len(names) == 1 && names[0] != "." {
		what = names[0]
	}
	return []model.Problem{noManifests(what, "name the folder of the clusters with --filename")}
}

// hasNoDocuments reports whether not even one YAML document was read. It is false between git revisions,
// where the change may delete the last manifest.
func hasNoDocuments(change *pipeline.Change) bool {
	proposed := change.Scopes[0].Desired
	return proposed.Objects() == 0 && proposed.Stats().Documents == 0 && !change.ComparesRevisions()
}

// maxProbeSize is the size from which a file is assumed to have content.
const maxProbeSize = 256 << 10

// probeFiles classifies the content of the named files, to find those that are empty or hold a
// command's error message. A comparison of git revisions would not notice them. Other read errors are
// ignored, because a git hook passes any changed file.
func probeFiles(ctx context.Context, names []string) (coverage.Inputs, error) {
	var all coverage.Inputs
	for _, name := range names {
		if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() || info.Size() >= maxProbeSize {
			continue
		}

		// Parse the file without keeping any object. The parser records in content what it has seen.
		var content coverage.Inputs
		_, in := source.Options{Filenames: []string{name}, Kinds: func(model.GroupKind) bool { return false }, Workers: 1, Inputs: &content}.Pipeline()
		switch _, err := in.Stream(ctx); {
		case err == nil:
			all = append(all, content...)
		case errors.Is(err, inputfile.ErrErrorMessage) && isManifestName(name):
			return nil, err
		}
	}
	return all, nil
}

func isManifestName(name string) bool {
	return slices.Contains([]string{".yaml", ".yml", ".json"}, strings.ToLower(filepath.Ext(name)))
}

// failedRenders lists the files of a folder that hold an error message in the place of manifests.
func failedRenders(inputs coverage.Inputs) []model.Problem {
	return lists.Map(inputs.With(coverage.ErrorMessage), problemOf)
}

// problemOf returns the problem of an input that has no Kubernetes object.
func problemOf(in *coverage.Input) model.Problem {
	note := in.Note()
	problem := model.Problem{Evidence: note.ID, Message: note.Because, How: note.How}
	if in.Name != "-" {
		problem.Position = model.Position{File: in.Name, Line: 1, Column: 1}
	}
	return problem
}

func noManifests(what, how string) model.Problem {
	return model.Problem{Evidence: "empty-input", Message: what + " contains no manifests", How: how}
}

// isFileForExtraChecks reports whether --checks examines a file that is no manifest: a Terraform module or a
// RenderPin.
func (r reader) isFileForExtraChecks(tree *revision.Tree, name string) bool {
	if r.runsGroup(LintGroup) && module.IsModuleFile(name) {
		return true
	}
	return r.runsGroup(RenderGroup) && rendercheck.HoldsPin(tree, name)
}

// RequireBase returns an error if the files of --base are empty, since every edit would then pass as a
// creation.
func RequireBase(names []string, base *model.Snapshot) error {
	if !isEmpty(base) {
		return nil
	}
	return fmt.Errorf("--base %s contains no objects to compare with: pass the manifests as they are before your change, or use --base none if nothing exists yet, which treats every pool as new and so blocks no rollout", strings.Join(names, " "))
}

func isEmpty(s *model.Snapshot) bool { return s.Objects() == 0 && len(s.Problems()) == 0 }
