package kustomize

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// documents lists the files of resources, then those of patches from the bases outward.
func (p *Plan) documents() []string {
	names := slices.Clone(p.resources)
	for _, l := range slices.Backward(p.layers) {
		names = append(append(names, l.patches...), l.file)
	}
	return lists.Filter(lists.Distinct(names), p.tree.IsFile)
}

// sources are the documents that built objects can be traced to, in the order of their use.
func (p *Plan) sources() []model.Source {
	var out []model.Source
	for _, name := range p.documents() {
		f := p.store.File(p.tree, name)
		for _, o := range f.Objects {
			out = append(out, model.Source{File: name, Value: o.Value})
		}
		for _, v := range f.Other { // documents that are no objects, such as kustomizations and JSON patches
			out = append(out, model.Source{File: name, Value: v})
			for _, field := range []string{"patches", "patchesStrategicMerge", "patchesJson6902"} {
				for _, patch := range v.Find(field).Items() {
					patch = cmp.Or(patch.Find("patch"), patch)
					out = append(out, InlinePatch(p.tree, p.store, manifest.At(name, patch), patch.Text())...)
				}
			}
		}
	}
	return out
}

// InlinePatch parses a patch that is written as a block scalar, so that a finding can point to a line
// within it. at is the position of the `patch: |` line. The lines below it are parsed as they stand in the
// file. The result is nil for any other style of scalar.
func InlinePatch(t *revision.Tree, store *manifest.Store, at model.Position, patch string) []model.Source {
	if at.Line == 0 || !strings.Contains(patch, "\n") {
		return nil
	}
	text, _ := t.ReadFile(at.File) // without the file the patch has no positions
	lines := bytes.SplitAfter(text, []byte("\n"))
	patchLines := strings.Count(strings.TrimRight(patch, "\n"), "\n") + 1
	end := at.Line + patchLines // at.Line counts from 1, so lines[at.Line] is the first line of the patch
	if end > len(lines) || !bytes.Contains(lines[at.Line-1], []byte("|")) {
		return nil
	}
	f := store.Parse(at.File, bytes.Join(lines[at.Line:end], nil), at.Line+1)
	values := append(lists.Map(f.Objects, func(o *model.Object) model.Value { return o.Value }), f.Other...)
	return lists.Map(values, func(v model.Value) model.Source { return model.Source{File: at.File, Value: v} })
}

// sourcesOf finds the documents of an object. One whose name a patch replaced comes from
// the only document of its kind, if there is just one.
func sourcesOf(o *model.Object, all []model.Source) []model.Source {
	found := model.SourcesOf(o, all)
	ofKind := func(s model.Source) bool { return s.Find("kind").Text() == o.Kind }
	if slices.ContainsFunc(found, ofKind) {
		return found
	}
	if candidates := lists.Filter(all, ofKind); len(candidates) == 1 {
		return append(found, candidates[0])
	}
	return found
}
