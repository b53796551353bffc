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

// External is the prefix of a file name that is not in the revision. Such a name is shown unchanged.
const External = "\x00"

// positionFile returns a file name as positions show it to the user.
func (g *Graph) positionFile(name string) string {
	if shown, ok := strings.CutPrefix(name, External); ok || name == "" {
		return shown
	}
	return g.Prefix + g.Display(name)
}

// Units lists the units (what is rendered and applied as a whole), parents before their children. Some
// may still be pending.
func (g *Graph) Units() []*Unit {
	nodes := g.activeNodes()
	byNode := make(map[*node]*Unit, len(nodes))
	units := lists.Map(nodes, func(n *node) *Unit {
		u := g.exported[n]
		outdated := u != nil && u.Pending && n.output != nil // it was rendered since the last call
		if u == nil || outdated {
			u = g.newUnit(n, byNode[n.parent])
		}
		u.Providers = nil
		byNode[n] = u
		return u
	})

	if g.Other != nil { // a comparison of revisions asks again after each render
		g.exported = byNode
	}

	for _, u := range units {
		for _, l := range u.node.lookups {
			for _, found := range g.findNearest(u.node, l.ref) {
				if provider := byNode[found.provider]; provider != nil {
					u.Providers = append(u.Providers, provider)
				}
			}
		}
	}
	return units
}

// newUnit converts an internal node of the graph to the Unit that other packages see, whose paths are
// as the user would name them.
func (g *Graph) newUnit(n *node, parent *Unit) *Unit {
	digests := n.Digests()
	u := &Unit{
		ID:                    n.id,
		Parent:                parent,
		Destination:           n.destination,
		ManagementClusterPath: g.Display(g.managementClusterPath(n)),
		Bootstrap:             g.claims.isBootstrap(n.top),
		InputFiles:            lists.Map(n.inputFiles, g.Display),
		Revisions:             n.revisions,
		ChangeDigest:          digests.Change + g.variablesKey,
		ApprovalDigest:        digests.Approval,
		PossibleInputsDigest:  digests.PossibleInputs,
		Content:               n.Content,
		SourceSuspended:       n.sourceSuspended,
		Unmodeled:             n.unmodeled,
		OwnPolicy:             n.OwnPolicy,
		Pending:               n.output == nil,
		Selected:              g.isSelected(n),
		node:                  n,
	}
	u.LookedUpObjects = lists.Map(n.lookups, func(l lookup) model.Reference { return l.ref })
	if n.definition != nil {
		u.Definition = n.definition.Relabel(n.parent.outputGraph().positionFile)
	} else if n.candidate.File != "" {
		u.File, u.Name = g.Display(n.candidate.File), g.Display(n.id.Name)
	}

	if n.candidate.Kind == discover.Chart {
		u.InputFiles = append(u.InputFiles, lists.Map(g.Values, func(f File) string { return f.Name })...)
	}
	u.Bundles = lists.Map(n.Bundles, func(b Bundle) Bundle { return Bundle{Folder: g.Display(b.Folder), Name: b.Name} })

	g.setExclusion(u)
	if n.definition == nil && g.exportUndelivered(n, u) {
		return u
	}
	if n.lastBuilt != nil { // the build fails, so the output of an earlier commit is used
		u.exportRestored()
		return u
	}

	// A unit that the user excluded is not downloaded. A gap (an unrendered part) takes the place of
	// its objects.
	skipsChart := u.exclusion == byIgnore || u.exclusion == byUnrelated && !n.downloadsUnrelated()
	if skipsChart && u.Pending && n.Remote {
		u.Pending = false
		u.Gaps = []Gap{{
			Position: u.Position(),
			Kind:     NotDownloaded,
			Reason:   "it is excluded by --ignore or --unrelated",
			Digests:  GapDigests{Inputs: n.Digests().Change},
			Excluded: true,
		}}
	} else if n.output != nil {
		g.exportOutput(n.output, u)
	}
	return u
}

// exportOutput copies the rendered objects and the gaps (unrendered parts) into a Unit.
func (g *Graph) exportOutput(out *Output, u *Unit) {
	u.Complete, u.Chart, u.ChartVersion = out.Complete, out.Chart, out.ChartVersion
	for _, o := range out.Objects {
		template := o.Origin.Template
		if template != "" && template == o.Origin.File {
			template = g.Display(template)
		}
		o = o.Relabel(g.positionFile)
		o.Origin.Template = template
		// Record which unit delivers the object. A chart that is rendered with an extra values file (a
		// variant) shares the approvals of the chart itself.
		if u.Definition != nil {
			o.Origin.By, o.Origin.Unit = u.ManagementClusterPath, u.Key()
		} else if v := u.node.variant; v != nil {
			o.Origin.Unit = g.approvalUnitKey(v)
		}
		u.Objects = append(u.Objects, o)
	}
	g.exportStops(out, u)
	for _, gap := range out.Gaps {
		g.setGapExclusion(u, &gap)
		g.addLostInputs(u, &gap)
		g.setOwnedDigests(u, &gap)
		gap.File = g.positionFile(gap.File)
		if gap.File == "" {
			gap.Position = u.Position()
		}
		u.Gaps = append(u.Gaps, gap)
	}
}

// isUndelivered reports whether a manifest or kustomization lies in the folder of another unit, which
// does not apply it.
func (g *Graph) isUndelivered(n *node) bool {
	file := n.candidate.File
	switch {
	case n.candidate.Kind != discover.Manifests && n.candidate.Kind != discover.Kustomize:
		return false
	case len(g.claims.claimingFolderOf(file)) == 0 && !n.candidate.Unlisted:
		return false
	case file == "", slices.Contains(g.Paths, file), g.Kustomization != "": // the user gave it
		return false
	}
	return true
}

// exportUndelivered marks a unit that nothing applies as NotApplied, and reports whether it did.
// Machine-related content gets a gap: whoever edits the file may believe that it is applied, and beside
// a kustomization that no controller builds, it may really be.
func (g *Graph) exportUndelivered(n *node, u *Unit) bool {
	if !g.isUndelivered(n) {
		return false
	}
	file := n.candidate.File
	claimants := g.claims.claimingFolderOf(file)
	gap := NewGap(
		"this file is not applied, because the kustomization in its folder does not list the file",
		"list the file under resources, or delete it, or check it by itself with -f",
	)
	gap.Position = model.Position{File: g.positionFile(file)}
	gap.Digests.Inputs = n.Digests().Change
	gap.Cause = MattersIfChanged
	gap.Excluded = u.Excluded
	if len(claimants) > 0 {
		gap.Extent = NothingApplied
		gap.Reason = "this file is not applied, because the Flux or Argo CD object that applies its folder leaves the file out"
		gap.Advice.Remedy = "if you apply the file in another way, check it by itself with -f"
	}

	u.NotApplied, u.Pending = true, false
	// A plugin that names the file may apply it.
	if n.Content.Has(manifest.Clusters|manifest.Machines) && !g.fileUsage().named[file] {
		u.Gaps = []Gap{gap}
	}
	return true
}

// managementClusterPath returns the path that identifies the unit's management cluster: the folder that Flux was
// bootstrapped from, or else the file or folder in which the unit's topmost ancestor was found.
func (g *Graph) managementClusterPath(n *node) string {
	file := n.layoutRoot.candidate.File
	switch {
	case n.definition == nil:
		return path.Dir(file)
	case g.claims.isBootstrap(n.top) && len(n.top.claimedFolders) > 0:
		return n.top.claimedFolders[0]
	case n.layoutRoot.candidate.Kind != discover.Manifests:
		return path.Dir(file)
	case n.top.definition.Group() == manifest.Application.Group, n.top.destination != "":
		return file // one folder often holds the root Applications of several clusters
	}
	return path.Dir(file)
}

// isSelected reports whether a unit delivers a path that the user selected, or has its definition or
// its values in such a path.
func (g *Graph) isSelected(n *node) bool {
	if n.definition != nil && g.anySelected(n.inputFiles) {
		return true
	}
	if g.anySelected(n.owned.named) || g.anySelected(n.owned.namedByGaps) {
		return true
	}
	if n.definition != nil && g.anySelected(n.claimedFolders) {
		return true
	}
	for ; n.definition != nil; n = n.parent {
		valueLookups := lists.Filter(n.lookups, func(l lookup) bool { return l.ref.Group == "" }) // ConfigMaps and Secrets
		values := lists.FlatMap(valueLookups, func(l lookup) []providedObject { return l.found })
		if slices.ContainsFunc(append(values, providedObject{n.definition, n.parent}), g.isFromSelectedFile) {
			return true
		}
	}
	if n.candidate.File == "" || g.Selected(n.candidate.File) {
		return true
	}
	return n.candidate.Kind == discover.Chart && g.anySelected(n.inputFiles)
}

func (g *Graph) anySelected(names []string) bool { return slices.ContainsFunc(names, g.Selected) }

func (g *Graph) isFromSelectedFile(p providedObject) bool {
	if g.anySelected(p.Files()) {
		return true
	}
	if len(p.Sources) > 0 {
		return false
	}
	// The output of a template or generator may come from any input of its unit.
	generated := p.Origin.Template != "" || g.Tree.IsDir(p.Origin.File)
	return generated && g.anySelected(p.provider.inputFiles)
}

// Approvals lists the approval ConfigMaps in charts, and in files that no unit delivers.
func (g *Graph) Approvals() []*model.Object {
	objects := lists.FlatMap(g.layout, (*node).objects)
	visitedCharts := map[Chart]bool{nil: true}             // nil skips the units without a chart
	for _, n := range slices.Concat(g.layout, g.defined) { // a chart may not render
		if visitedCharts[n.lastChart()] {
			continue
		}
		visitedCharts[n.lastChart()] = true
		for _, name := range n.lastChart().Files() {
			if g.IsApproval(g.Tree, name) {
				objects = append(objects, lists.Map(g.store.File(g.Tree, name).Objects, func(o *model.Object) *Object { return &Object{Object: o} })...)
			}
		}
	}
	return lists.FilterMap(objects, func(o *Object) (*model.Object, bool) {
		if _, ok := o.Label(manifest.ApprovalLabel); !ok {
			return nil, false
		}
		return o.Relabel(g.positionFile).Object, true
	})
}

// Manifests parses a file. It returns nil for one that is missing or is no manifest.
func (g *Graph) Manifests(name string) *manifest.File {
	if !discover.IsManifest(name) || !g.Tree.IsFile(name) {
		return nil
	}
	return g.store.File(g.Tree, name)
}
