package render

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
)

// recipe is what a unit reads and how it is rendered. Making one is cheap; running its
// steps may not be.
type recipe struct {
	graph *Graph
	node  *node
	// inputs are the files read. Claims are those that are then no manifests of their
	// own, and folders those that the definition names.
	inputs, claims, folders []string
	// names are charts and paths, for --unrelated.
	names     []string
	revisions []Revision
	lookups   []lookup
	content   manifest.Content
	// chart is nil unless the unit renders one.
	chart *chart
	// answers are those to the chart's `lookup`.
	answers answers
	// immediate is true if the steps cost nothing, remote if they may download.
	immediate, remote bool
	ignored           bool
	// sourceSuspended, ownPolicy and unmodeled are those of Unit.
	sourceSuspended, ownPolicy bool
	unmodeled                  map[string]string
	// cyclic is true for a kustomization that includes itself. It is a root all the same.
	cyclic bool
	// unwrapped is true if the output is a part of the definition, and shows what that hides.
	unwrapped bool

	// downloads are what the steps will fetch, so that it can be fetched in parallel beforehand.
	downloads []func()
	steps     []func(*output)
	// public and private are what the digests are made of. Exact is whatever else
	// changes the output, such as the paths in its positions.
	public, private, exact []string
	digest, approval       string
	// incidental is that of Unit.
	incidental string

	// output is nil until this graph has asked for it.
	output *output
}

// output is the result of a recipe, which revisions share.
type output struct {
	chartFacts
	objects             []*Object
	complete            []checks.Reference
	gaps                []Gap
	chart, chartVersion string
}

// scheduling are fields of Flux objects that say when and how something is applied, and
// not what.
var scheduling = []string{
	"interval", "retryInterval", "refreshInterval", "timeout", "suspend", "dependsOn", "wait", "healthChecks", "healthCheckExprs", "serviceAccountName",
	"prune", "force", "deletionPolicy", "ignore", "decryption", "secretRef", "waitStrategy",
	"install", "upgrade", "rollback", "uninstall", "test", "maxHistory", "driftDetection", "persistentClient",
}

// planners make the recipe of each kind of definition that can be rendered.
func planners() map[checks.GroupKind]func(*recipe) {
	return map[checks.GroupKind]func(*recipe){
		manifest.Kustomization:  (*recipe).kustomization,
		manifest.HelmRelease:    (*recipe).helmRelease,
		manifest.Application:    (*recipe).application,
		manifest.ApplicationSet: (*recipe).applicationSet,
		manifest.FluxInstance:   (*recipe).fluxInstance,
	}
}

func (g *Graph) planAll(nodes []*node) {
	parallel.Each(parallel.Processors, nodes, func(_ int, n *node) { g.plan(n) })
}

func (g *Graph) plan(n *node) {
	r := &recipe{graph: g, node: n, ignored: g.Ignored(n.def.Origin.File)}
	n.sources.postponed = nil
	r.depend(n.id.Key(), destination(n.def.Object))
	r.exact = append(r.exact, n.def.Origin.File)
	if plan := planners()[n.def.GroupKind()]; plan != nil {
		plan(r)
	} else if manifest.IsWrapper(n.def.GroupKind()) {
		r.wrapper()
	} else {
		r.foreign()
	}
	if tokens := n.def.tokens(); tokens != "" {
		r.dependSecretly(tokens)
		if !r.unwrapped {
			r.hiddenInput("its definition has a value that "+n.def.Opaque[0].Reason, tokens)
		}
	}
	if n.isPostponed() {
		r.content = anything
	}
	r.seal()
}

// seal finishes a recipe and attaches it to its unit.
func (r *recipe) seal() {
	r.approval = manifest.Hash(r.public...)
	if r.digest = r.approval; len(r.private) > 0 {
		r.digest = manifest.Hash(append(r.private, r.approval)...)
	}
	r.public, r.private, r.node.recipe = nil, nil, r
}

// run renders the recipe, unless an equal one has been rendered.
func (r *recipe) run() {
	r.build()
	for r.answerLookups() {
		r.build()
	}
	r.steps, r.exact = nil, nil
}

func (r *recipe) build() {
	g := r.graph
	r.output = g.builds.Get(manifest.Hash(slices.Concat(r.exact, r.inputs, []string{r.digest, g.given})...), func() *output {
		out := new(output)
		for _, step := range r.steps {
			step(out)
		}
		out.finish(g.Namespace, r.digest)
		return out
	})
}

// trial starts a recipe for another definition, or another build of this one. It is no unit.
func (r *recipe) trial(def *Object) *recipe {
	n := *r.node
	n.def = def
	n.recipe = &recipe{graph: r.graph, node: &n}
	return n.recipe
}

// include makes the unit depend on what a trial read. Its approval stays as it is.
func (r *recipe) include(trial *recipe) {
	r.dependSecretly(trial.public...)
	r.dependSecretly(trial.private...)
	r.exact = append(r.exact, trial.exact...)
	r.inputs = append(r.inputs, trial.inputs...)
	r.revisions = lists.Distinct(append(r.revisions, trial.revisions...))
}

func (r *recipe) step(step func(*output))        { r.steps = append(r.steps, step) }
func (r *recipe) depend(texts ...string)         { r.public = append(r.public, texts...) }
func (r *recipe) dependSecretly(texts ...string) { r.private = append(r.private, texts...) }

// dependOn records a part of the definition, without some of its keys.
func (r *recipe) dependOn(v checks.Value, except ...string) {
	def := r.node.def
	if r.depend(def.public(v, except...)); len(def.Placeholders) > 0 {
		r.dependSecretly(manifest.Canonical(v, except...))
	}
}

// dependOnFiles records content of a source. An approval names another repository by URL
// and revision alone, so that it holds whether or not that can be downloaded.
func (r *recipe) dependOnFiles(s *origin, ids ...string) {
	if s.own {
		r.depend(ids...)
	} else {
		r.dependSecretly(ids...)
	}
}

// read records files of a source.
func (r *recipe) read(s *origin, names ...string) { r.readAs((*revision.Tree).ID, s, names) }

// readAs records files, which count as changed if their id does.
func (r *recipe) readAs(id func(*revision.Tree, string) string, s *origin, names []string) {
	r.public, r.exact = slices.Grow(r.public, 2*len(names)), slices.Grow(r.exact, 2*len(names))
	for _, name := range names {
		if !r.graph.isApproval(s.tree, name) {
			r.dependOnFiles(s, path.Base(name), id(s.tree, name))
		}
		r.exact = append(r.exact, name, s.tree.ID(name))
	}
	if s.own {
		r.claims = append(r.claims, names...)
	}
	if s.label == "" {
		r.inputs = append(r.inputs, names...)
	}
}

// isApproval keeps an approval from changing the digest that it approves.
func (g *Graph) isApproval(t *revision.Tree, name string) bool {
	if !strings.Contains(name, "approval") {
		return false
	}
	objects := g.store.File(t, name).Objects
	return len(objects) > 0 && !slices.ContainsFunc(objects, func(o *checks.Object) bool {
		_, ok := o.Label(manifest.ApprovalLabel)
		return !ok || o.GroupKind() != manifest.ConfigMap
	})
}

// gap records a part that cannot be rendered. Without a digest it gets that of the unit.
func (r *recipe) gap(g Gap) {
	r.exact = append(r.exact, g.Reason, g.Digest)
	r.step(func(out *output) { out.gaps = append(out.gaps, g) })
}

// Advice that several gaps share.
const (
	reviewIt = "review the change and approve it, or name the unit with --unrelated if it makes no machines"
	renderIt = "render it and pipe the result to -f -, or name it with --unrelated if it makes no machines"
	repairIt = "repair the file, or leave it out with --ignore"
)

func broken(err *manifest.Error) Gap {
	return Gap{Position: err.Position, Reason: err.Problem, How: repairIt, Broken: true, Err: err.Err}
}

func (out *output) add(objects []*checks.Object) {
	for _, o := range objects {
		own := *o // parsed files are shared
		out.objects = append(out.objects, &Object{Object: &own})
	}
}

func (out *output) content() (c manifest.Content) {
	for _, o := range out.objects {
		c |= manifest.ContentOf(o.GroupKind())
	}
	return c
}

func (out *output) defaultNamespace(namespace string) {
	for _, o := range out.objects {
		if o.Namespace = cmp.Or(o.Namespace, namespace); manifest.ClusterScoped(o.GroupKind()) {
			o.Namespace = ""
		}
	}
}

func (out *output) finish(namespace, digest string) {
	out.defaultNamespace(namespace)
	out.objects = slices.DeleteFunc(out.objects, func(o *Object) bool {
		gap, bad := Malformed(o.Object)
		if bad && o.Group() != "" && kinds.RoleOf(o.GroupKind()) != kinds.NodeManager {
			gap.Digest = manifest.Hash(manifest.Canonical(o.Value))
			out.gaps = append(out.gaps, gap)
		}
		return bad
	})
	for _, o := range out.objects {
		o.markEncrypted()
	}
	for i := range out.gaps {
		out.gaps[i].Digest = cmp.Or(out.gaps[i].Digest, digest)
	}
}
