package argocd

import (
	"bytes"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/gobwas/glob"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// planDirectory records the files of an Application's directory source, and adds the step that outputs
// their objects. Jsonnet is not evaluated, and becomes a gap (a part that is not rendered).
func planDirectory(r *render.Recipe, s *render.Source, dir string, options model.Value) {
	if resolved, err := s.Tree.Resolve(dir); err == nil {
		dir = resolved
	}
	var files []*manifest.File
	jsonnet := ""
	for _, name := range s.Tree.Files(dir) {
		if !isIncluded(options, strings.TrimPrefix(name, dir+"/")) || !s.Tree.IsFile(name) {
			continue
		}
		resolved, _ := s.Tree.Resolve(name) // it is a file
		r.Read(s, slices.Compact([]string{name, resolved})...)
		if f := r.Graph.Store().File(s.Tree, resolved); path.Ext(name) == ".jsonnet" {
			jsonnet = name
		} else if !f.SkipRendering {
			files = append(files, f)
			r.Content |= f.Content
			checkSyntax(r, s, resolved, f)
		}
	}
	if jsonnet != "" {
		// Imports may lead anywhere, so all Jsonnet of the repository counts.
		r.Read(s, lists.Filter(s.Tree.Files(s.Root), func(name string) bool { return strings.HasSuffix(name, "sonnet") })...)
		r.Read(s, jsonnetData(s, dir)...)
		gap := render.UnsupportedGap("Jsonnet is not evaluated")
		gap.Position = model.Position{File: s.Show(jsonnet), Line: 1}
		r.AddGap(gap)
	}
	r.AddStep(func(out *render.Output) {
		part := new(render.Output)
		for _, f := range files {
			part.Add(f.Objects)
			if f.Relevant || f.Unsafe { // it does not parse, and may be machine-related or exceeds a limit
				part.Gaps = append(part.Gaps, render.BrokenGap(f.Err))
			}
		}
		out.Merge(part, s)
	})
}

// isIncluded applies the options of a directory source to a path inside it.
func isIncluded(options model.Value, name string) bool {
	include, exclude := options.Find("include").Text(), options.Find("exclude").Text()
	isManifest := slices.Contains([]string{".yaml", ".yml", ".json", ".jsonnet"}, path.Ext(name))
	switch {
	case !isManifest && !manifest.IsTrue(options.Find("disableExtensionFilter")):
		return false
	case strings.Contains(name, "/") && !manifest.IsTrue(options.Find("recurse")):
		return false
	case exclude != "" && matchesGlob(exclude, name):
		return false
	}
	return include == "" || matchesGlob(include, name)
}

func matchesGlob(pattern, name string) bool {
	compiled, err := glob.Compile(pattern)
	return err == nil && compiled.Match(name)
}

// checkSyntax adds a gap for a manifest that does not parse and is not machine-related. Argo CD refuses
// the whole Application for it, but skips broken files that do not look like manifests.
func checkSyntax(r *render.Recipe, s *render.Source, name string, f *manifest.File) {
	if f.Err == nil || f.Relevant || f.Unsafe {
		return
	}
	text, _ := s.Tree.ReadFile(name) // it was just parsed
	if bytes.Contains(text, []byte("apiVersion:")) && bytes.Contains(text, []byte("kind:")) && bytes.Contains(text, []byte("metadata:")) {
		gap := render.BrokenGap(f.Err)
		gap.File = s.Show(gap.File)
		gap.Digests.Inputs = s.Tree.ID(name)
		// Argo CD's failure is not claimed for a template, or if there is no other revision to compare with.
		if isComparison := r.Graph.Other != nil; !isComparison || f.Template {
			gap.Cause = render.Unavailable
		}
		r.AddGap(gap)
	}
}

var jsonnetImport = regexp.MustCompile(`import(?:str|bin)?\s*['"]([^'"]+)['"]`)

// jsonnetData lists the files that the Jsonnet of a folder imports, directly or not.
func jsonnetData(s *render.Source, dir string) []string {
	files := lists.Filter(s.Tree.Files(dir), func(name string) bool { return strings.HasSuffix(name, "sonnet") })
	for i := 0; i < len(files); i++ {
		text, _ := s.Tree.ReadFile(files[i]) // a missing file imports nothing
		for _, m := range jsonnetImport.FindAllSubmatch(text, -1) {
			if name := path.Join(path.Dir(files[i]), string(m[1])); s.Tree.IsFile(name) && !slices.Contains(files, name) {
				files = append(files, name)
			}
		}
	}
	return files
}
