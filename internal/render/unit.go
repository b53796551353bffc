// Package render produces the objects that Flux, Argo CD, kustomize and Helm would apply
// for a revision, unit by unit, and records what each unit read.
package render

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// ID identifies a unit. A unit that only the layout defines has a discover.Kind, and a
// path as its name.
type ID struct{ Kind, Namespace, Name string }

func (id ID) String() string {
	return id.Kind + " " + strings.TrimPrefix(id.Namespace+"/", "/") + id.Name
}

// Key is "Kind/namespace/name".
func (id ID) Key() string { return id.Kind + "/" + id.Namespace + "/" + id.Name }

// Unit is something that is rendered and applied as a whole. Its paths are as the user
// would name them.
type Unit struct {
	ID
	// Definition is the Flux or Argo CD object. It is nil for a unit of the layout.
	Definition *Object
	// Parent delivers the definition. It is nil for the layout and for a unit that
	// delivers itself.
	Parent *Unit
	// File is the manifest, kustomization or Chart.yaml of a unit of the layout.
	File string
	// Destination names the cluster that gets the objects, "" for the controller's own.
	Destination string
	// Home is the path that says which management cluster the unit belongs to.
	Home string
	// Bootstrap is true below a Flux Kustomization that delivers itself, or a FluxInstance.
	Bootstrap bool

	// Chart is the name of the chart, once it is rendered.
	Chart string
	// ChartVersion is its version.
	ChartVersion string
	Objects      []*Object
	// Complete lists the kinds and namespaces that a typed list holds in full.
	Complete []checks.Reference
	Gaps     []Gap
	// Inputs are the files that the unit reads, and Providers the units from whose
	// ConfigMaps, Secrets and Flux sources it takes values.
	Inputs    []string
	Providers []*Unit
	// Reads names those objects, whether or not they exist.
	Reads []checks.Reference
	// Revisions are the git sources that the work tree stands in for, or that were read.
	Revisions []Revision
	// Digest covers the inputs but not their folder. Approval is the same without any
	// value of a Secret.
	Digest, Approval string
	// Incidental covers files that the unit is unlikely to read, such as a chart's README.
	// If they change, the unit is rendered to be sure.
	Incidental string
	// Content says what the unit may hold, also while it is Pending: not rendered yet.
	Content manifest.Content
	Pending bool
	// Selected is true if --filename names the unit or what it delivers.
	Selected bool
	// Excluded is true if --ignore or --unrelated names the unit.
	Excluded bool
	// SourceSuspended is true if a Flux source of the unit is suspended.
	SourceSuspended bool
	// Unmodeled has a digest for each field of the unit or its sources that may change the
	// output, and that rendering ignores.
	Unmodeled map[string]string
	// OwnPolicy is true for an ApplicationSet whose controller is known to honor its applicationsSync.
	OwnPolicy bool
	// Idle is true for manifests that the unit around them does not deliver.
	Idle bool

	node *node
}

// Revision is a git source of a unit.
type Revision struct {
	URL, Ref string
	// Name is that of the Flux source. If that is not in the repository, URL is empty.
	Name string
	// Exact is true if that revision was read, and not the work tree in its place.
	Exact bool
}

// Plain makes a unit of manifests that need no rendering.
func Plain(objects []*checks.Object) *Unit {
	out := new(output)
	out.add(objects)
	out.finish("", "")
	return &Unit{ID: ID{Kind: string(discover.Manifests)}, Home: ".", Objects: out.objects, Gaps: out.gaps, Content: out.content(), Selected: true}
}

// Rendered reports whether the unit has all its objects, as far as they can be known.
func (u *Unit) Rendered() bool {
	return !u.Pending && !slices.ContainsFunc(u.Gaps, func(g Gap) bool { return !g.Latent })
}

// Delivers lists the inputs that are no manifests of their own because the unit reads them.
func (u *Unit) Delivers() []string {
	if u.node == nil {
		return nil
	}
	return lists.Map(u.node.claims, u.node.graph.Display)
}

// Position is where the unit is defined.
func (u *Unit) Position() checks.Position {
	if u.Definition == nil {
		return checks.Position{File: u.File, Line: 1, Column: 1}
	}
	return u.Definition.At(u.Definition.Get("spec"))
}

// Gap is a unit, or a part of one, that could not be rendered.
type Gap struct {
	checks.Position
	// Reason says why, and How what the user can do.
	Reason, How string
	// Name is the chart or URL, for --unrelated.
	Name string
	// Digest changes with everything that the missing part may depend on.
	Digest string
	// Broken is true if the real tool would fail too.
	Broken bool
	// Values is true if a chart fails for lack of values. That is a fault only in a
	// unit that rendered before.
	Values bool
	// Nameless is true for an object without a name, such as a patch or a test assertion.
	Nameless bool
	// Latent is true if nothing is missing unless the digest changes.
	Latent bool
	// HidesObjects is true if a latent gap may hide whole objects, which go with their unit.
	HidesObjects bool
	// Harmless is true if the part is known to reach no cluster.
	Harmless bool
	// Excluded is true if --ignore or --unrelated names the part.
	Excluded bool
	// Bounded is true if the part is known to hold nothing machine-related and no unit,
	// except for what Holds lists: ConfigMaps, Secrets and Namespaces that a pool may refer to,
	// and kinds that the setting machineKinds may name.
	Bounded bool
	Holds   []kinds.Link
	// Uses are the objects that the part may read, beside those that Digest covers.
	Uses []kinds.Link
	// Err is the cause, for errors.Is.
	Err error
}

// Object is a rendered object.
type Object struct {
	*checks.Object
	// Opaque lists the fields whose real value is not known, or is secret.
	Opaque []Opaque
	// secrets are the values of Secrets that Flux substituted into it.
	secrets []string
	// globbing names the only file globbing of Argo CD with which an Application is generated.
	globbing string
}

// Opaque is such a field.
type Opaque struct {
	Field string
	// Token is the same on both sides if the real value is.
	Token string
	// Reason completes a sentence that begins with the field.
	Reason string
	// Masked is true if the field holds a stand-in, which must not be compared.
	Masked bool
	// Random is true if every render gives another value.
	Random bool
	// Assumed is true if the field holds its probable value. Where that changes, the rules judge it.
	Assumed bool
	// Computed is true if the token stands for how a chart computes the field.
	Computed bool
	// Guard is true if the token stands for the conditions under which the object exists.
	Guard bool
}

// Relabel returns a copy of the object with other file names in its positions.
func (o *Object) Relabel(name func(string) string) *Object {
	out := *o.Object
	out.Origin.File = name(out.Origin.File)
	out.Sources = lists.Map(o.Sources, func(s checks.Source) checks.Source {
		s.File = name(s.File)
		return s
	})
	out.Placeholders = lists.Map(o.Placeholders, func(p checks.Placeholder) checks.Placeholder {
		p.File = name(p.File)
		return p
	})
	out.Duplicates = lists.Map(o.Duplicates, func(d checks.DuplicateKey) checks.DuplicateKey {
		d.First.File, d.Second.File = name(d.First.File), name(d.Second.File)
		return d
	})
	relabeled := *o
	relabeled.Object = &out
	return &relabeled
}

// Files lists the files that the object was made from.
func (o *Object) Files() []string {
	return append(lists.Map(o.Sources, func(s checks.Source) string { return s.File }), o.Origin.File)
}
