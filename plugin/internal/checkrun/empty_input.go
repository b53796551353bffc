package checkrun

import (
	"bytes"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"

	"go.yaml.in/yaml/v3"
	"sigs.k8s.io/kustomize/api/konfig"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/rendercheck"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/settings"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// This file finds input that a failed render or a wrong path left empty, which must not pass a gate.

// probeSize is how much of an input is searched for its first manifest.
const probeSize = 256 << 10

// inputProbe finds named inputs that are empty.
type inputProbe struct {
	names     []string
	stdinHead []byte
}

// watchInput must be called before the options are loaded: standard input can be read
// only once.
func watchInput(opts *source.Options) *inputProbe {
	p := &inputProbe{names: slices.Clone(opts.Filenames)}
	if slices.Contains(p.names, "-") && opts.Stdin != nil {
		opts.Stdin = io.TeeReader(opts.Stdin, p)
	}
	return p
}

// Write keeps the start of standard input.
func (p *inputProbe) Write(data []byte) (int, error) {
	p.stdinHead = append(p.stdinHead, data[:min(len(data), probeSize-len(p.stdinHead))]...)
	return len(data), nil
}

// Empty lists the files and pipes without a manifest.
func (p *inputProbe) Empty(desired *model.Snapshot) []model.Problem {
	var out []model.Problem
	add := func(what string, at model.Position) {
		out = append(out, noManifests(what, at, "check that the command that renders it succeeded"))
	}
	for _, name := range p.names {
		switch {
		case name == "-" && blankYAML(p.stdinHead):
			add("standard input", model.Position{})
		case name != "-" && p.emptyFile(name, desired):
			add(name, model.Position{File: name, Line: 1, Column: 1})
		}
	}
	return out
}

// Foreign lists the files and pipes that have some text but no object, such as the error of a render.
func (p *inputProbe) Foreign() []model.NotEvaluated {
	var out []model.NotEvaluated
	for _, name := range p.names {
		if needsNoKind(name) {
			continue
		}

		what := "standard input"
		text := p.stdinHead
		if name != "-" {
			what = name
			text = smallFile(name)
		}
		if foreignYAML(text) {
			out = append(out, model.NotEvaluated{
				ID: "empty-input", Because: what + " has no object with an apiVersion and a kind", How: "check that the command that renders it succeeded",
			})
		}
	}
	return out
}

// needsNoKind is true for the files that a script names along with the manifests of a folder.
func needsNoKind(name string) bool {
	return slices.Contains(slices.Concat(konfig.RecognizedKustomizationFileNames(), settings.FileNames), filepath.Base(name))
}

// smallFile is nil for anything else. It leaves errors to the loader, which has read the file already.
func smallFile(name string) []byte {
	info, err := os.Stat(name)
	if err != nil || !info.Mode().IsRegular() {
		return nil
	}
	if info.Size() >= probeSize {
		return nil
	}
	data, _ := os.ReadFile(name)
	return data
}

// foreignYAML reports whether a stream has mappings, and none that may be a manifest or a list of them.
func foreignYAML(data []byte) bool {
	decoder := yaml.NewDecoder(bytes.NewReader(data))
	for len(data) < probeSize {
		var document struct {
			APIVersion string `yaml:"apiVersion"`
			Kind       string
			Items      []yaml.Node
		}
		if err := decoder.Decode(&document); err != nil {
			return errors.Is(err, io.EOF) && !blankYAML(data)
		}

		isObject := document.APIVersion != "" && !slices.Contains([]string{"", "Status"}, document.Kind)
		if isObject || len(document.Items) > 0 {
			break
		}
	}
	return false
}

func noManifests(what string, at model.Position, how string) model.Problem {
	return model.Problem{Position: at, Evidence: "empty-input", Message: what + " contains no manifests", How: how}
}

// emptyInputs lists each empty file or pipe, or else the input as a whole if it holds nothing to judge.
func (r reader) emptyInputs(probe *inputProbe, change *pipeline.Change) []model.Problem {
	desired := change.Scopes[0].Desired
	if empty := probe.Empty(desired); len(empty) > 0 {
		return empty
	}

	// Where removals are evaluated, a folder may lose its last manifest.
	readNothing := desired.Objects() == 0 && desired.Stats().Documents == 0
	if readNothing && !change.ComparesRevisions() && !change.SelectsFile(r.checksFile) {
		return []model.Problem{noManifests("the input", model.Position{}, "check that the command that renders it succeeded")}
	}

	// A command that only wants verdicts says itself that there is no pool.
	if r.VerdictsOnly || !change.SelectsNothing() || change.SelectsFile(r.checksFile) {
		return nil
	}
	what := "the input"
	if names := r.inputs(); len(names) == 1 && names[0] != "." {
		what = names[0]
	}
	return []model.Problem{noManifests(what, model.Position{}, "name the folder of the clusters with --filename")}
}

// checksFile reports whether a group of --checks judges a file.
func (r reader) checksFile(tree *revision.Tree, name string) bool {
	if r.runs(LintGroup) && module.IsModuleFile(name) {
		return true
	}
	return r.runs(RenderGroup) && rendercheck.HoldsPin(tree, name)
}

// emptyFile leaves errors to the loader, which has read the file already.
func (p *inputProbe) emptyFile(name string, desired *model.Snapshot) bool {
	info, err := os.Stat(name)
	switch {
	case err != nil || info.IsDir() || info.Size() >= probeSize:
		return false
	case !info.Mode().IsRegular():
		// A pipe cannot be read again. If it is the only input, the count of documents decides.
		return len(p.names) > 1 && !slices.ContainsFunc(desired.Every(), func(o *model.Object) bool { return o.Origin.File == name })
	}
	data, err := os.ReadFile(name)
	return err == nil && blankYAML(data)
}

// blankYAML reports whether a stream has only comments, scalars and empty collections.
func blankYAML(data []byte) bool {
	if len(data) >= probeSize {
		return false
	}
	decoder := yaml.NewDecoder(bytes.NewReader(bytes.TrimSpace(data)))
	for {
		var document yaml.Node
		if err := decoder.Decode(&document); err != nil {
			return errors.Is(err, io.EOF)
		}
		if len(document.Content[0].Content) == 0 {
			continue
		}
		var list struct {
			Kind  string
			Items []yaml.Node
		}
		if document.Decode(&list) != nil || list.Kind != "List" || len(list.Items) > 0 {
			return false
		}
	}
}
