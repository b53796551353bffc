package argocd

import (
	"bytes"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// planDirectory plans a source of plain manifests, such as:
//
//	source:
//	  path: clusters/east
//	  directory: {recurse: true, exclude: "test/*"}
//
// It records the files that the options select, and adds the step that outputs their objects.
func planDirectory(r *render.Recipe, s *render.Source, dir string, options model.Value) {
	if resolved, err := s.Tree.Resolve(dir); err == nil {
		dir = resolved
	}

	candidates := lists.Filter(s.Tree.Files(dir), func(name string) bool {
		return isCandidate(options, strings.TrimPrefix(name, dir+"/")) && s.Tree.IsFile(name)
	})
	selection, badPattern := applyPatterns(r.Definition(), options, dir, candidates)
	if badPattern != nil {
		r.AddGap(render.BrokenGap(badPattern))
		selection.files = candidates // The pattern may be meant to select any of them.
	}

	var manifests []selectedFile
	lastJsonnetFile := ""
	for _, name := range selection.files {
		// A symbolic link and its target are both inputs.
		resolved, _ := s.Tree.Resolve(name) // IsFile has resolved it before
		r.Read(s, slices.Compact([]string{name, resolved})...)

		if path.Ext(name) == ".jsonnet" {
			lastJsonnetFile = name
			continue
		}
		f := r.Graph.Store().File(s.Tree, resolved)
		if f.SkipRendering { // it has the marker +argocd:skip-file-rendering
			continue
		}
		manifests = append(manifests, selectedFile{f, name, selection.dependsOnVersion[name]})
		r.Content |= f.Content
		r.StepState.NoteSkipped(manifest.SkippedIn(f))
		if f.Err != nil && !errorMayHideMachines(f) && looksLikeManifest(s, resolved) {
			r.AddGap(brokenAddOnGap(r.Graph, s, resolved, f))
		}
	}

	if gap, found := versionDependentGap(s, manifests); found {
		r.AddGap(gap)
	}
	if lastJsonnetFile != "" {
		planJsonnet(r, s, dir, lastJsonnetFile)
	}
	r.AddStep(func(out *render.Output) { out.Merge(outputOfManifests(manifests), s) })
}

// isCandidate applies the options of a directory source, except its patterns, to a path inside it.
func isCandidate(options model.Value, name string) bool {
	isManifest := slices.Contains([]string{".yaml", ".yml", ".json", ".jsonnet"}, path.Ext(name))
	if !isManifest && !poolspec.IsTrue(options.Find("disableExtensionFilter")) {
		return false
	}
	return !strings.Contains(name, "/") || poolspec.IsTrue(options.Find("recurse"))
}

func outputOfManifests(files []selectedFile) *render.Output {
	out := new(render.Output)
	for _, f := range files {
		out.Add(f.Objects)
		if errorMayHideMachines(f.File) {
			out.Gaps = append(out.Gaps, render.BrokenGap(f.Err))
		}
	}
	return out
}

// errorMayHideMachines reports whether a file has a syntax error in a document that mentions a kind that
// rules read, or exceeds a limit of the parser.
func errorMayHideMachines(f *manifest.File) bool { return f.Relevant || f.Unsafe }

// looksLikeManifest is Argo CD's test for a file that does not parse. If it is true, Argo CD refuses the
// whole Application, and otherwise it skips the file.
func looksLikeManifest(s *render.Source, name string) bool {
	text, _ := s.Tree.ReadFile(name) // it was just parsed
	return bytes.Contains(text, []byte("apiVersion:")) && bytes.Contains(text, []byte("kind:")) && bytes.Contains(text, []byte("metadata:"))
}

// brokenAddOnGap describes a manifest without machines that does not parse. It matters because Argo CD
// then applies none of the pools beside it.
func brokenAddOnGap(g *render.Graph, s *render.Source, name string, f *manifest.File) render.Gap {
	gap := render.BrokenGap(f.Err)
	gap.File = s.Show(gap.File)
	gap.Digests.Inputs = s.Tree.ID(name)

	// A broken unit can end the run. That is too strict if no base shows that the change broke the file,
	// and for a template, which another tool may expand first.
	isComparison := g.Other != nil
	if !isComparison || f.Template {
		gap.Cause = render.Unavailable
	}
	return gap
}

// planJsonnet adds a gap for the Jsonnet in dir, which is not evaluated. Imports may lead anywhere, so
// the gap depends on all Jsonnet of the repository, and on the data files that dir imports.
func planJsonnet(r *render.Recipe, s *render.Source, dir, reportedFile string) {
	r.Read(s, lists.Filter(s.Tree.Files(s.Root), isJsonnet)...)
	r.Read(s, jsonnetWithImports(s, dir)...)

	gap := render.UnsupportedGap("Jsonnet is not evaluated")
	gap.Position = model.Position{File: s.Show(reportedFile), Line: 1}
	r.AddGap(gap)
}

// isJsonnet is true for .jsonnet and .libsonnet files.
func isJsonnet(name string) bool { return strings.HasSuffix(name, "sonnet") }

var jsonnetImport = regexp.MustCompile(`import(?:str|bin)?\s*['"]([^'"]+)['"]`)

// jsonnetWithImports lists the Jsonnet files of a folder, and the files that they import, directly or not.
func jsonnetWithImports(s *render.Source, dir string) []string {
	files := lists.Filter(s.Tree.Files(dir), isJsonnet)
	for i := 0; i < len(files); i++ { // files grows, so that imported files are searched too
		text, _ := s.Tree.ReadFile(files[i]) // a missing file imports nothing
		for _, match := range jsonnetImport.FindAllSubmatch(text, -1) {
			imported := path.Join(path.Dir(files[i]), string(match[1]))
			if s.Tree.IsFile(imported) && !slices.Contains(files, imported) {
				files = append(files, imported)
			}
		}
	}
	return files
}
