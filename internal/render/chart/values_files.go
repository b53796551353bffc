package chart

import (
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// ReadValues records values files as inputs of a release, so that an edit of a value makes the release
// count as changed. An edit of comments or layout does not.
func ReadValues(r *render.Recipe, s *render.Source, names []string) {
	digestOf := func(t *revision.Tree, name string) string { return valuesID(r.Graph, t, name) }
	r.ReadAs(digestOf, s, names)
	for _, name := range names {
		render.RecordValuesAsHelmReads(r, s.Tree, name)
	}
}

// contentID identifies a file of a chart. Comments and layout of values.yaml do not count.
func contentID(g *render.Graph, t *revision.Tree, name string) string {
	if isChartDefaults(t, name) {
		return valuesID(g, t, name)
	}
	return t.ID(name)
}

func isChartDefaults(t *revision.Tree, name string) bool {
	return path.Base(name) == "values.yaml" && t.IsFile(path.Join(path.Dir(name), discover.ChartFile))
}

// valuesFileKey is the id of a file's content, with the extension that says how to parse it.
type valuesFileKey struct{ id, extension string }

// valuesID returns a digest of the values in a file, however they are written. If the file does not parse
// as values, it is the id of the exact content.
func valuesID(g *render.Graph, t *revision.Tree, name string) string {
	return render.OncePerRenderer(g, valuesFileKey{t.ID(name), path.Ext(name)}, func() string {
		f := g.Store().File(t, name)
		manifestCount, plainYAMLCount := f.Stats.Documents, len(f.Other)
		if f.Err == nil && manifestCount == 0 && plainYAMLCount == 1 {
			if text, err := manifest.ToJSON(f.Document()); err == nil {
				return manifest.Hash(string(text))
			}
		}
		return t.ID(name)
	})
}

// isValuesFile reports whether a file of the chart in dir is named like an additional values file, such
// as values-prod.yaml or ci/a.yaml.
func isValuesFile(dir, name string) bool {
	relative := strings.TrimPrefix(name, dir+"/")
	first, _, _ := strings.Cut(relative, "/")
	switch {
	case !revision.Within(name, dir), relative == "values.yaml":
		return false
	case !strings.HasPrefix(path.Ext(name), ".y"): // .yaml or .yml
		return false
	}
	return first == "ci" || strings.Contains(first, "values")
}

// ContentNamedInValues returns the classes of objects (machines, ConfigMaps and so on) whose kinds or
// API groups appear in Helm values, since a chart may copy values into its output.
func ContentNamedInValues(v model.Value) (c manifest.Content) {
	manifest.VisitScalars(v, func(leaf model.Value) {
		// Skip most texts cheaply: an apiVersion has a slash, ConfigMap a C, and Secret an S.
		if text := leaf.Text(); strings.ContainsAny(text, "/CS") {
			c |= manifest.ContentMentionedIn(text)
		}
	})
	return c
}

// ContentNamedInFiles is ContentNamedInValues for values files.
func ContentNamedInFiles(s *render.Source, names []string) (c manifest.Content) {
	for _, name := range names {
		text, _ := s.Tree.ReadFile(name) // rendering reports it
		c |= manifest.ContentMentionedIn(string(text))
	}
	return c
}

// TrimForHelmVersion cuts each values file to its first YAML document if r renders as Helm 3, which
// ignores the others. It notes in r if the Helm version makes a difference.
func TrimForHelmVersion(r *render.Recipe, files ...render.File) []render.File {
	files = slices.Clone(files)
	for i := range files {
		first, hasMore := helm.FirstDocument(files[i].Text)
		if hasMore {
			r.StepState.NoteHelmDifference()
		}
		if r.UsesHelm3() {
			files[i].Text = first
		}
	}
	return files
}

// MergeFiles merges values files in order.
func MergeFiles(files []render.File) (Values, error) {
	merged := Values{}
	for _, f := range files {
		parsed, err := helm.ParseValues(f.Text)
		if err != nil {
			if conflict, found := inputfile.FindConflict(f.Name, f.Text); found {
				return nil, &manifest.Error{Position: conflict.Position, Problem: conflict.Problem}
			}
			line := 1
			if m := errorLine.FindStringSubmatch(err.Error()); m != nil {
				line, _ = strconv.Atoi(m[1]) // the pattern has only digits
			}
			return nil, manifest.Errorf(model.Position{File: f.Name, Line: line}, "not valid YAML, or not a map of values")
		}
		merged = helm.MergeValues(merged, parsed)
	}
	return merged, nil
}

var errorLine = regexp.MustCompile(`line (\d{1,9}):`)
