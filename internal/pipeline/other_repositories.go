package pipeline

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// mayReachOtherRepositories reports whether the answer may depend on a source that is not
// downloaded. Units that are defined there may read any file of this repository, and patch or
// supply the units of this one. So the changes are listed for which it does not.
func (c *Change) mayReachOtherRepositories(units []*target.Unit) bool {
	for _, file := range c.Files {
		if !file.selfContained() {
			return true
		}
	}
	for _, u := range units {
		if u.Definition == nil || !touched(u) {
			continue
		}
		if u.LacksInput() {
			return true
		}
		redefined := u.Peer == nil || !manifest.Equal(u.Definition.Object, u.Peer.Definition.Object)
		if redefined && u.Content.Has(machineContent) {
			return true
		}
	}
	return false
}

// changesInputWithoutReader reports whether values, a chart or a Flux source change that no known
// Flux or Argo CD object reads. A remote chart may define the one that does.
func (c *Change) changesInputWithoutReader(units []*target.Unit) bool {
	delivered, inChart, sources := map[string]bool{}, map[string]bool{}, map[checks.Reference]bool{}
	for _, u := range units {
		for _, name := range lists.Filter(u.Inputs, c.fileChanged) {
			delivered[name] = delivered[name] || u.Definition != nil
			inChart[name] = inChart[name] || u.Kind == string(discover.Chart)
		}
		for _, ref := range u.Reads {
			sources[ref] = true
		}
	}
	for name, file := range c.Files {
		switch {
		case delivered[name], !render.MayRead(file.name):
		case inChart[name], discover.IsManifest(name) && !file.Parsed():
			return true
		}
	}
	return slices.ContainsFunc(c.outcomes, func(o *apply.Outcome) bool {
		return o.Group == manifest.FluxSource && o.Changes() && !sources[o.Reference]
	})
}

// selfContained reports whether a file is documentation, or holds only workloads and units. No
// other unit takes its values, source or parameters from those.
func (f ChangedFile) selfContained() bool {
	if dir := path.Dir(f.name); f.head.Tree.Exists(dir) != f.base.Tree.Exists(dir) {
		return false // an ApplicationSet may make an Application of each folder
	}
	if !render.MayRead(f.name) {
		return true
	}
	before, after := f.Manifests()
	oldText, newText := f.Texts()
	return onlyWorkloadsAndUnits(before, oldText) && onlyWorkloadsAndUnits(after, newText)
}

var (
	apiVersionLine = regexp.MustCompile(`(?m)^apiVersion: *["']?([\w./-]+)`)
	plainUnits     = []checks.GroupKind{manifest.Kustomization, manifest.HelmRelease, manifest.Application, manifest.ApplicationSet}
)

// onlyWorkloadsAndUnits reads the text too, since the parser drops the kinds that no rule reads.
func onlyWorkloadsAndUnits(f *manifest.File, text []byte) bool {
	if f == nil {
		return len(text) == 0
	}
	apiVersions := apiVersionLine.FindAllSubmatch(text, -1)
	if f.Err != nil || len(f.Other) > 0 || len(apiVersions) != f.Stats.Documents {
		return false
	}
	for _, o := range f.Objects {
		if !slices.Contains(plainUnits, o.GroupKind()) {
			return false
		}
	}
	for _, match := range apiVersions {
		// Another repository may define a custom kind, as a Composition does.
		group := checks.GroupOf(string(match[1]))
		builtIn := !strings.Contains(group, ".") || strings.HasSuffix(group, ".k8s.io")
		if !builtIn && !slices.ContainsFunc(plainUnits, func(gk checks.GroupKind) bool { return gk.Group == group }) {
			return false
		}
	}
	return true
}
