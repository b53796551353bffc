package render

import (
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// ID identifies a unit. A chart, kustomization or manifest that was discovered among the files
// has a discover.Kind, and a path as its name.
type ID struct{ Kind, Namespace, Name string }

func (id ID) String() string {
	return id.Kind + " " + strings.TrimPrefix(id.Namespace+"/", "/") + id.Name
}

// kindName is the noun by which a message refers to a unit.
func kindName(id ID) string {
	switch discover.Kind(id.Kind) {
	case discover.Kustomize:
		return "kustomization"
	case discover.Fleet:
		return "Fleet bundle"
	case discover.Manifests, discover.Values, discover.Link:
		return "file"
	case discover.Chart, discover.Helmfile, discover.Submodule, discover.Template:
		return strings.ToLower(id.Kind)
	}
	return id.Kind
}

// Key is "Kind/namespace/name".
func (id ID) Key() string { return id.Kind + "/" + id.Namespace + "/" + id.Name }

// Unit is something that is rendered and applied as a whole: a Flux Kustomization, a HelmRelease, an Argo CD
// Application, or a chart, kustomization or manifest that was discovered among the files. Its paths are as
// the user would name them.
type Unit struct {
	ID
	// Definition is the Flux or Argo CD object. It is nil for a discovered unit.
	Definition *Object
	// Parent delivers the definition. It is nil for a discovered unit and for a unit that delivers itself.
	Parent *Unit
	// File is the manifest, kustomization or Chart.yaml of a discovered unit.
	File string
	// Destination names the cluster that gets the objects, "" for the controller's own.
	Destination string
	// ManagementClusterPath is the path that says which management cluster the unit belongs to.
	ManagementClusterPath string
	// Bootstrap is true below a Flux Kustomization that delivers itself, or a FluxInstance.
	Bootstrap bool

	// Chart is the name of the chart, once it is rendered.
	Chart string
	// ChartVersion is its version.
	ChartVersion string
	Objects      []*Object
	// Complete lists the kinds and namespaces that a typed list, such as a MachineList, has in full.
	Complete []model.Reference
	// Gaps are the parts that could not be rendered or verified, such as a remote base.
	Gaps []Gap
	// InputFiles are the files that the unit reads, and Providers the units from whose
	// ConfigMaps, Secrets and Flux sources it takes values.
	InputFiles []string
	Providers  []*Unit
	// LookedUpObjects names those objects, whether or not they exist.
	LookedUpObjects []model.Reference
	// Revisions are the git sources that the unit uses.
	Revisions []Revision
	// ChangeDigest is a hash of the inputs, which shows whether the unit differs between two revisions.
	ChangeDigest string
	// ApprovalDigest is the hash that users commit in an approval. It covers no secret.
	ApprovalDigest string
	// PossibleInputsDigest covers what the unit might read, such as the README of its chart.
	PossibleInputsDigest string
	// Content says what the unit may contain. It is known before rendering.
	Content manifest.Content
	// Pending is true until the unit is rendered.
	Pending bool
	// Selected is true if --filename names the unit or what it delivers.
	Selected bool
	// Excluded is true if --ignore names the unit, or --unrelated does and it shows no pools.
	Excluded bool
	// SourceSuspended is true if a Flux source of the unit is suspended.
	SourceSuspended bool
	// SourceMayRun is true if that source has another definition that is not suspended.
	SourceMayRun bool
	// Unmodeled has a digest for each field of the unit or its sources that may change the
	// output, and that rendering ignores.
	Unmodeled map[string]string
	// OwnPolicy is true for an ApplicationSet whose controller is known to honor its applicationsSync.
	OwnPolicy bool
	// Bundles are those of Rancher Fleet that the unit declares.
	Bundles []Bundle
	// NotApplied is true for a manifest that the unit around it leaves out, as when the kustomization.yaml
	// in its folder does not list it.
	NotApplied bool

	// node is the unit's place in its Graph. It is nil for a unit from Plain, as are the two functions.
	node *node
	// hiddenInputsDigest backs HiddenInputsDiffer.
	hiddenInputsDigest string
	// stops are faults at which Flux or Argo CD would stop, although the unit renders here.
	stops     []Stop
	exclusion exclusion
	// poolEvidence looks for signs of pools, to verify the user's --unrelated.
	poolEvidence func() poolEvidence
	// lost finds the pools that are missing from the output because the unit does not build.
	lost func() lostPools
}

// Bundle is a folder that Rancher Fleet installs as one Helm release.
type Bundle struct {
	Folder string
	// Name is the same on both sides of a comparison if the release is.
	Name string
}

// Revision is a git source of a unit.
type Revision struct {
	URL, Ref string
	// Name is that of the Flux source. If that is not in the repository, URL is empty.
	Name string
	// Exact is true if that revision was read, and not the work tree in its place.
	Exact bool
	// Given is true for a branch of another repository of which --source gives a copy.
	Given bool
}

// Plain makes a unit of manifests that need no rendering.
func Plain(objects []*model.Object) *Unit {
	out := new(Output)
	out.Add(objects)
	const noDefaultNamespace, noDigest = "", ""
	out.finish(noDefaultNamespace, noDigest)
	return &Unit{ID: ID{Kind: string(discover.Manifests)}, ManagementClusterPath: ".", Objects: out.Objects, Gaps: out.Gaps, Content: out.Content(), Selected: true}
}

// Rendered reports whether the unit has all its objects, as far as they can be known.
func (u *Unit) Rendered() bool {
	leavesOutputIncomplete := func(g Gap) bool { return !g.LeavesOutputUsable() }
	return !u.Pending && !slices.ContainsFunc(u.Gaps, leavesOutputIncomplete)
}

// Delivers lists the inputs that the unit applies. They are not also checked as plain manifests.
func (u *Unit) Delivers() []string {
	if u.node == nil {
		return nil
	}
	return lists.Map(u.node.allDeliveredFiles(), u.node.Graph.Display)
}

// Position is where the unit is defined.
func (u *Unit) Position() model.Position {
	if u.Definition == nil {
		return model.Position{File: u.File, Line: 1, Column: 1}
	}
	return u.Definition.At(u.Definition.Get("spec"))
}

// Remote reports whether rendering the unit may download a chart.
func (u *Unit) Remote() bool { return u.node != nil && u.node.Remote }

// IsUnrelated reports whether the texts of a unit show that nothing in it affects Cluster API objects.
// It may still deliver any ConfigMap, Secret or Namespace.
func (u *Unit) IsUnrelated() bool {
	return u.node != nil && u.node.Unrelated != nil && u.node.Unrelated()
}

// SkippedKinds lists the kinds that Objects omits, because the parser was not asked for them.
func (u *Unit) SkippedKinds() []model.GroupKind {
	if n := u.node.outputNode(); n != nil && n.isRendered() {
		return n.output.skippedKinds
	}
	return nil
}

// CRDText returns the output of the chart's template that gives a CRD, or nil if the CRD comes from no chart.
func (u *Unit) CRDText(name string) []byte {
	if n := u.node.outputNode(); n != nil && n.isRendered() {
		return n.output.crdTexts[name]
	}
	return nil
}

// InFullRun reports whether a comparison without --changed-only renders the unit, whatever changes.
func (u *Unit) InFullRun() bool {
	return u.Selected || u.Content.Has(manifest.Clusters|manifest.Machines)
}

// IsUnbuilt reports whether the unit's own files could not be rendered here. Flux or Argo CD may still be
// able to build it.
func (u *Unit) IsUnbuilt() bool { return slices.ContainsFunc(u.Gaps, Gap.StopsBuild) }

// Graph returns the graph of a unit, nil if it has none.
func (u *Unit) Graph() *Graph {
	if u.node == nil {
		return nil
	}
	return u.node.Graph
}

// SameAs reports whether u and other are one unit. Their pointers may differ, because Graph.Units returns
// new values after the graph has changed.
func (u *Unit) SameAs(other *Unit) bool { return u.node != nil && u.node == other.node }

// IsWithin reports whether u is other or one of its descendants.
func (u *Unit) IsWithin(other *Unit) bool {
	for n := u.node; n != nil; n = n.parent {
		if n == other.node {
			return true
		}
	}
	return false
}

// InputFilesInOwnFolder lists the inputs of a discovered chart or kustomization that lie in or below its folder.
func (u *Unit) InputFilesInOwnFolder() []string {
	if u.node == nil {
		return nil
	}
	dir := path.Dir(u.node.candidate.File)
	return lists.Map(lists.Filter(u.node.inputFiles, func(name string) bool { return revision.Within(name, dir) }), u.node.Graph.Display)
}

// ReadsKustomizationAbove reports whether u reads a kustomization in a folder above that of a discovered one.
func ReadsKustomizationAbove(u, discovered *Unit) bool {
	if u.node == nil || discovered.node == nil {
		return false
	}
	dir := path.Dir(discovered.node.candidate.File)
	return slices.ContainsFunc(u.node.inputFiles, func(name string) bool {
		return kustomize.IsFile(name) && path.Dir(name) != dir && revision.Within(dir, path.Dir(name))
	})
}

// HasRootAbove reports whether the folder that names the management cluster of u contains a discovered kustomization.
func HasRootAbove(u, discovered *Unit) bool {
	return u.node != nil && discovered.node != nil && revision.Within(discovered.node.candidate.File, u.node.Graph.managementClusterPath(u.node))
}
