package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/panics"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
)

// Planner fills in the recipes of units: what each reads and how it is rendered. Package units
// implements it.
type Planner interface {
	// Kind describes the units that objects of a kind define.
	Kind(model.GroupKind) Kind
	// Layout plans the units of a file or folder that discovery found. It fills in the given recipe,
	// or starts others with Graph.NewRecipe.
	Layout(*Recipe, discover.Candidate) []*Recipe
}

// Kind says how to plan the units of one kind of object, such as HelmRelease. Only Plan is required.
type Kind struct {
	// Plan records the inputs of a unit, and adds the steps that render it.
	Plan func(*Recipe)
	// Paths lists what a definition reads from git. A path that exists here shows that its
	// URL means this repository.
	Paths func(g *Graph, def *Object) []SourcePath
	// Supplement adds digests, by name, of inputs that the unit's approval digest leaves out, such as an
	// unknown field below a HelmRelease's spec.chart. Users have stored that digest, so it cannot grow.
	Supplement func(info *UnitInfo, supplements map[string]string)
}

// SourcePath is a path in the repository at a URL.
type SourcePath struct{ URL, Path string }

func (g *Graph) planAll(nodes []*node) {
	parallel.Each(parallel.Processors, nodes, func(_ int, n *node) { g.plan(n) })
}

// plan works out how to render a node's definition, its Flux or Argo CD object. It collects the inputs and
// steps in a Recipe, and seals that into the node's Job, which can be run later.
func (g *Graph) plan(n *node) {
	r := g.recipeFor(n)
	if err := panics.Catch(r.planDefinition); err != nil {
		r.afterPanic(err).Seal()
	}
}

func (r *Recipe) planDefinition() {
	g, n := r.Graph, r.node
	r.isIgnored = g.Ignored(n.definition.Origin.File)
	n.sources.postponed = nil
	r.addIdentityToApproval() // so that an approval matches no other unit or cluster
	r.RecordInCacheKey(n.definition.Origin.File)
	g.Planner.Kind(n.definition.GroupKind()).Plan(r)
	r.ownNamedFiles() // if rendering fails, an edit of any file that the spec names must still be noticed
	r.recordUnknownFields()
	r.recordDisputes(model.Disputes(n.definition.Object))
	if n.isPostponed() { // its source is not downloaded yet
		r.Content = AnyContent
	}
	r.Seal()
}

// recordUnknownFields handles a definition with fields that cannot be read, such as one that SOPS has
// encrypted. The output may not show an edit of such a field, so the edit needs a review.
func (r *Recipe) recordUnknownFields() {
	def := r.Definition()
	fingerprint := def.Tokens()
	if fingerprint == "" {
		return
	}
	r.RecordInput(fingerprint)
	if r.Unwrapped {
		return // as in a ManifestWork: the embedded objects inherit the unknown fields, and show the edit
	}
	field, remedy := def.Opaque[0], model.AdviseReview()
	if field.Variable != "" {
		remedy = model.Advise(model.RealValuesAdvice)
	}
	r.hiddenInputWithRemedy("its manifest has a value that "+field.Reason.String(), r.untracedTokens(), remedy)
}

// AnyContent is the content of a unit of which nothing is known.
const AnyContent = manifest.Definitions | manifest.ConfigMapsAndSecrets | manifest.Clusters | manifest.Machines

// untracedTokens returns a fingerprint of the unreadable (opaque) fields of the unit's Flux or Argo CD
// object. It omits ciphertext in a HelmRelease's values, since rendering traces which fields that reaches.
func (r *Recipe) untracedTokens() string {
	def := r.node.definition
	rendersChart := r.lastChart() != nil
	if def.GroupKind() != manifest.HelmRelease || !rendersChart {
		return def.Tokens() // nothing is traced
	}

	untraced := Object{Object: def.Object}
	for _, field := range def.Opaque {
		keys := manifest.SplitPath(field.Field)
		amongValues := len(keys) > 2 && slices.Equal(keys[:2], []string{"spec", "values"})
		fromFluxVariable := field.Variable != "" // substituted for a ${variable}, and not written in place
		isTraced := amongValues && field.Encrypted && !fromFluxVariable
		if !isTraced {
			untraced.Opaque = append(untraced.Opaque, field)
		}
	}
	return "definition" + untraced.Tokens() // stored approvals depend on this prefix
}
