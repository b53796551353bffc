package render

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/variables"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// findLayout plans the units that the layout defines, and keeps those that no other
// one includes.
func (g *Graph) findLayout() {
	var candidates []discover.Candidate
	if g.Kustomization == "" {
		candidates, g.Stats = discover.Find(g.Tree, g.store, discover.Options{Paths: g.Paths, Skip: g.Ignored})
	} else if g.Tree.Exists(g.Kustomization) {
		file := cmp.Or(kustomize.File(g.Tree, g.Kustomization), path.Join(g.Kustomization, "kustomization.yaml"))
		candidates, g.Stats.Files = []discover.Candidate{{Kind: discover.Kustomize, File: file}}, 1
	}
	g.looseValues = lists.Pick(candidates, func(c discover.Candidate) (string, bool) {
		return c.File, c.Kind == discover.Values && !g.Tree.IsFile(path.Join(path.Dir(c.File), discover.ChartFile))
	})
	// Folders come first, because the files that they include need no unit.
	folders := lists.Concat(lists.Filter(candidates, func(c discover.Candidate) bool { return c.Kind != discover.Manifests && c.Kind != discover.Values }), g.planLayout)
	included := map[string]bool{}
	for _, n := range folders {
		selected := g.Selected(n.candidate.File)
		for _, name := range n.claims {
			// What the user names is checked even if something else includes it.
			if name != n.candidate.File && (selected || !g.Selected(name)) && !(n.cyclic && kustomize.IsFile(name)) {
				included[name] = true
			}
		}
	}
	g.layout = lists.Filter(folders, func(n *node) bool {
		return !included[n.candidate.File] && g.store.File(g.Tree, n.candidate.File).Document().Find("kind").Text() != "Component"
	})
	for _, c := range candidates {
		if c.Kind == discover.Manifests && !included[c.File] {
			g.layout = append(g.layout, g.planLayout(c)...)
		}
	}
	if len(g.Objects) > 0 {
		g.layout = append(g.layout, g.layoutNode(discover.Candidate{Kind: discover.Manifests}, (*recipe).givenObjects))
	}
}

func (g *Graph) planLayout(c discover.Candidate) []*node {
	if g.isChart(c) {
		return g.standaloneChart(c)
	}
	return []*node{g.layoutNode(c, func(r *recipe) {
		switch s := g.workTree(); c.Kind {
		case discover.Manifests:
			r.looseFile(s, c.File)
		case discover.Kustomize:
			r.kustomize(s, path.Dir(c.File), checks.Value{}, nil)
			r.fill()
		case discover.Link:
			r.gap(Gap{Position: checks.Position{File: c.File}, Reason: "a symlink that points outside the folder is not followed", How: "add its target with another -f"})
		case discover.Template:
			r.read(s, c.File)
			r.gap(Gap{Reason: "another tool generates pools from it", How: renderIt, Latent: true})
		case discover.Submodule:
			r.read(s, c.File)
			r.gap(Gap{Reason: "the commit of this submodule is not available", How: "run `git submodule update --init` with enough history, or leave it out with --ignore"})
		default:
			r.bundle(s, c)
		}
	})}
}

func (g *Graph) layoutNode(c discover.Candidate, plan func(*recipe)) *node {
	n := &node{candidate: c, id: ID{Kind: string(c.Kind), Name: c.File}}
	if n.root = n; discover.IsMarker(c.File) && c.Kind != discover.Manifests {
		n.id.Name = path.Dir(c.File)
	}
	r := &recipe{graph: g, node: n, exact: []string{n.id.Kind, c.File}, names: []string{n.id.Name}}
	plan(r)
	r.seal()
	return n
}

func (r *recipe) looseFile(s *origin, name string) {
	f := r.graph.store.File(s.tree, name)
	r.read(s, name)
	r.content, r.immediate = f.Content, true
	if f.Relevant || f.Unsafe {
		gap := broken(f.Err)
		gap.Broken = !f.Template && !revision.IsArchive(name) || slices.Contains(r.graph.Paths, name)
		r.gap(gap)
	}
	r.step(func(out *output) {
		out.add(f.Objects)
		out.complete = f.Complete
	})
	r.fill()
}

func (r *recipe) givenObjects() {
	r.immediate, r.exact = true, []string{fmt.Sprintf("%p", r)}
	r.step(func(out *output) {
		for _, o := range r.graph.Objects {
			out.objects = append(out.objects, (&Object{Object: o}).Relabel(func(name string) string { return external + name }))
		}
	})
}

// fill substitutes the variables that the user gave, and notes those that have no value.
func (r *recipe) fill() {
	if g := r.graph; g.Variables != nil {
		r.step(func(out *output) {
			for _, o := range out.objects {
				if !manifest.DefinesUnit(o.GroupKind()) || len(g.Variables) > 0 {
					o.Object = variables.Scope{Given: g.Variables, Secret: g.Secret}.Fill(o.Object)
				}
			}
		})
	}
}

// bundle plans a Rancher Fleet bundle or a helmfile, which are not rendered.
func (r *recipe) bundle(s *origin, c discover.Candidate) {
	dir, config := path.Dir(c.File), r.graph.store.File(s.tree, c.File).Document()
	files := lists.Filter(s.tree.Files(dir), configures)
	r.immediate = true // the gap names inputs that may change while the bundle does not
	if c.Kind == discover.Fleet && !strings.Contains(manifest.Canonical(config), `"chart":`) && !s.tree.IsFile(path.Join(dir, discover.ChartFile)) {
		// The manifests are units of their own. Only the bundle's options are unknown.
		r.read(s, c.File)
		if slices.ContainsFunc(files, func(name string) bool {
			return r.graph.store.File(s.tree, name).Content.Has(manifest.Clusters | manifest.Machines)
		}) {
			r.gap(Gap{
				Reason: "the options of Rancher Fleet are not applied", How: reviewIt, Latent: true,
				Digest: manifest.Hash(manifest.Canonical(config, "diff", "labels", "dependsOn", "ignore", "rolloutStrategy")),
			})
		}
		return
	}
	manifest.Leaves(config, func(v checks.Value) {
		if strings.HasPrefix(v.Text(), "../") {
			files = append(files, lists.Filter(s.tree.Files(path.Join(dir, v.Text())), configures)...)
		}
	})
	r.read(s, files...)
	r.claims = nil
	r.gap(Gap{Reason: "Rancher Fleet bundles with charts and helmfiles are not supported", How: renderIt, Name: config.Find("helm", "chart").Text(), Uses: kinds.Links(config)})
}

// configures reports whether a file near an unrendered unit may change its output.
// Documentation and hidden files do not.
func configures(name string) bool {
	base := path.Base(name)
	return base == ".helmignore" || strings.HasPrefix(base, ".argocd-source") || !strings.HasPrefix(base, ".") && !strings.HasPrefix(name, ".git") &&
		!strings.HasPrefix(base, "README") && base != "LICENSE" && base != "NOTES.txt" && !slices.Contains([]string{".md", ".png", ".svg", ".jpg"}, path.Ext(name)) &&
		!strings.Contains(name, "rollout-approvals/")
}

// foreign plans a definition of another delivery tool. It depends on every ConfigMap and
// Secret that it may name.
func (r *recipe) foreign() {
	def := r.node.def
	r.immediate = true // the gap names inputs that may change while the definition does not
	r.dependOn(def.Find("spec"), scheduling...)
	var walk func(checks.Value)
	walk = func(v checks.Value) {
		if name := v.Find("name").Text(); name != "" {
			for _, gk := range []checks.GroupKind{manifest.ConfigMap, manifest.Secret} {
				r.lookUp(checks.Reference{GroupKind: gk, Namespace: cmp.Or(v.Find("namespace").Text(), def.Namespace), Name: name})
			}
		}
		for _, field := range v.Fields() {
			walk(field)
		}
		for _, item := range v.Items() {
			walk(item)
		}
	}
	if r.graph.Live == nil {
		walk(def.Find("spec"))
	}
	name := cmp.Or(def.Find("spec", "name").Text(), def.Find("spec", "chart").Text())
	r.gap(Gap{Reason: "objects of " + def.Group() + " are not supported", How: renderIt, Name: name, Uses: foreignInputs(def)})
}

// foreignInputs are the inputs of such a definition that its digest does not cover.
func foreignInputs(def *Object) []kinds.Link {
	return lists.Filter(kinds.Links(def.Find("spec")), func(l kinds.Link) bool {
		return l.Kind != manifest.ConfigMap.Kind && l.Kind != manifest.Secret.Kind
	})
}
