package render

import (
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// External begins the name of a file that is not in the revision, so that it is shown as it is.
const External = "\x00"

func (g *Graph) position(name string) string {
	if shown, ok := strings.CutPrefix(name, External); ok || name == "" {
		return shown
	}
	return g.Prefix + g.Display(name)
}

// Units lists the units as far as they are rendered, parents before their children.
func (g *Graph) Units() []*Unit {
	nodes := g.active()
	byNode := make(map[*node]*Unit, len(nodes))
	units := lists.Map(nodes, func(n *node) *Unit {
		u := g.exported[n]
		outdated := u != nil && u.Pending && n.output != nil
		if u == nil || outdated {
			u = g.export(n, byNode[n.parent])
		}
		u.Providers, byNode[n] = nil, u
		return u
	})
	if g.Other != nil { // a comparison of revisions asks again after each render
		g.exported = byNode
	}
	for _, u := range units {
		for _, l := range u.node.lookups {
			u.Providers = append(u.Providers, lists.Pick(g.find(u.node, l.ref), func(p provided) (*Unit, bool) { return byNode[p.by], byNode[p.by] != nil })...)
		}
	}
	return units
}

func (g *Graph) export(n *node, parent *Unit) *Unit {
	u := &Unit{
		ID: n.id, Parent: parent, Destination: n.destination, Home: g.Display(g.home(n)), Bootstrap: g.claims.bootstrap(n.seed),
		Inputs: lists.Map(n.inputs, g.Display), Revisions: n.revisions, Digest: n.digest + g.given, Approval: n.approval,
		Incidental: n.incidental, Content: n.Content, SourceSuspended: n.sourceSuspended, Unmodeled: n.unmodeled, OwnPolicy: n.OwnPolicy,
		Pending: n.output == nil, Selected: g.selects(n), node: n,
	}
	u.Reads = lists.Map(n.lookups, func(l lookup) model.Reference { return l.ref })
	if n.def != nil {
		u.Definition = n.def.Relabel(n.parent.outputGraph().position)
	} else if n.candidate.File != "" {
		u.File, u.Name = g.Display(n.candidate.File), g.Display(n.id.Name)
	}
	if n.candidate.Kind == discover.Chart {
		u.Inputs = append(u.Inputs, lists.Map(g.Values, func(f File) string { return f.Name })...)
	}
	u.Bundles = lists.Map(n.Bundles, func(b Bundle) Bundle { return Bundle{Folder: g.Display(b.Folder), Name: b.Name} })
	g.exclude(u)
	if n.def == nil && g.exportIdle(n, u) {
		return u
	}
	if n.lastBuilt != nil {
		u.exportRestored()
		return u
	}
	if u.Excluded && u.Pending && n.Remote {
		u.Pending, u.Gaps = false, []Gap{{Position: u.Position(), Reason: errNotDownloaded.Error(), Err: errNotDownloaded, Digest: n.digest, Excluded: true}}
	} else if n.output != nil {
		g.exportOutput(n.output, u)
	}
	return u
}

func (g *Graph) exportOutput(out *Output, u *Unit) {
	u.Complete, u.Chart, u.ChartVersion = out.Complete, out.Chart, out.ChartVersion
	for _, o := range out.Objects {
		template := o.Origin.Template
		if template != "" && template == o.Origin.File {
			template = g.Display(template)
		}
		o = o.Relabel(g.position)
		o.Origin.Template = template
		if u.Definition != nil {
			o.Origin.By, o.Origin.Unit = u.Home, u.Key()
		} else if v := u.node.variant; v != nil {
			o.Origin.Unit = g.approvedWith(v)
		}
		u.Objects = append(u.Objects, o)
	}
	g.exportStops(out, u)
	for _, gap := range out.Gaps {
		g.excludeGap(u, &gap)
		g.addLostInputs(u, &gap)
		g.exportOwned(u, &gap)
		gap.File = g.position(gap.File)
		if gap.File == "" {
			gap.Position = u.Position()
		}
		u.Gaps = append(u.Gaps, gap)
	}
}

// isIdle reports whether a unit of the layout is left out by a unit around it.
func (g *Graph) isIdle(n *node) bool {
	file := n.candidate.File
	switch {
	case n.candidate.Kind != discover.Manifests && n.candidate.Kind != discover.Kustomize:
		return false
	case len(g.claims.around(file)) == 0 && !n.candidate.Unlisted:
		return false
	case file == "", slices.Contains(g.Paths, file), g.Kustomization != "": // the user gave it
		return false
	}
	return true
}

// exportIdle handles files that a unit around them leaves out. Somebody who edits one may
// believe that it is applied, and beside a kustomization without a controller it may be.
func (g *Graph) exportIdle(n *node, u *Unit) bool {
	if !g.isIdle(n) {
		return false
	}
	file := n.candidate.File
	around := g.claims.around(file)
	gap := Gap{
		Position: model.Position{File: g.position(file)}, Digest: n.digest, Cause: Latent, Excluded: u.Excluded,
		Reason: "not applied: the kustomization beside it does not list it", How: "list it under resources, or delete it, or check it by itself with -f",
	}
	if len(around) > 0 {
		gap.Extent = NothingApplied
		gap.Reason = "not applied: the Flux or Argo CD object for its folder leaves it out"
		gap.How = "if it is applied in another way, check it by itself with -f"
	}
	gap.ownRemedy = gap.How
	u.Idle, u.Pending = true, false
	// A plugin that names the file may apply it.
	if n.Content.Has(manifest.Clusters|manifest.Machines) && !g.users().named[file] {
		u.Gaps = []Gap{gap}
	}
	return true
}

func (g *Graph) home(n *node) string {
	file := n.root.candidate.File
	switch {
	case n.def == nil:
		return path.Dir(file)
	case g.claims.bootstrap(n.seed) && len(n.seed.folders) > 0:
		return n.seed.folders[0]
	case n.root.candidate.Kind != discover.Manifests:
	case n.seed.def.Group() == manifest.Application.Group, n.seed.destination != "":
		return file // one folder often holds the root Applications of several clusters
	}
	return path.Dir(file)
}

// selects reports whether a unit delivers a selected path, or has its definition or its
// values in one.
func (g *Graph) selects(n *node) bool {
	if n.def != nil && g.selectsAny(n.inputs) {
		return true
	}
	if g.selectsAny(n.owned.named) || g.selectsAny(n.owned.ofParts) {
		return true
	}
	if n.def != nil && g.selectsAny(n.folders) {
		return true
	}
	for ; n.def != nil; n = n.parent {
		values := lists.Concat(lists.Filter(n.lookups, func(l lookup) bool { return l.ref.Group == "" }), func(l lookup) []provided { return l.found })
		if slices.ContainsFunc(append(values, provided{n.def, n.parent}), g.madeFromSelection) {
			return true
		}
	}
	if n.candidate.File == "" || g.Selected(n.candidate.File) {
		return true
	}
	return n.candidate.Kind == discover.Chart && g.selectsAny(n.inputs)
}

func (g *Graph) selectsAny(names []string) bool { return slices.ContainsFunc(names, g.Selected) }

func (g *Graph) madeFromSelection(p provided) bool {
	if g.selectsAny(p.Files()) {
		return true
	}
	if len(p.Sources) > 0 {
		return false
	}
	// The output of a template or generator may come from any input of its unit.
	generated := p.Origin.Template != "" || g.Tree.IsDir(p.Origin.File)
	return generated && g.selectsAny(p.by.inputs)
}

// Approvals lists the approval ConfigMaps in charts, and in files that no unit delivers.
func (g *Graph) Approvals() []*model.Object {
	objects, charts := lists.Concat(g.layout, (*node).objects), map[Chart]bool{nil: true}
	for _, n := range slices.Concat(g.layout, g.delivered) { // a chart may not render
		if charts[n.lastChart()] {
			continue
		}
		charts[n.lastChart()] = true
		for _, name := range n.lastChart().Files() {
			if g.IsApproval(g.Tree, name) {
				objects = append(objects, lists.Map(g.store.File(g.Tree, name).Objects, func(o *model.Object) *Object { return &Object{Object: o} })...)
			}
		}
	}
	return lists.Pick(objects, func(o *Object) (*model.Object, bool) {
		if _, ok := o.Label(manifest.ApprovalLabel); !ok {
			return nil, false
		}
		return o.Relabel(g.position).Object, true
	})
}

// Manifests parses a file. It returns nil for one that is missing or is no manifest.
func (g *Graph) Manifests(name string) *manifest.File {
	if !discover.IsManifest(name) || !g.Tree.IsFile(name) {
		return nil
	}
	return g.store.File(g.Tree, name)
}
