package pipeline

import (
	"regexp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/carvel"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Carvel's ytt is not run, so its effect is estimated from the text of its files. For example, this line
// shows that an overlay may edit pools:
//
//	#@overlay/match by=overlay.subset({"kind": "MachineDeployment"})

var (
	overlayMatch = regexp.MustCompile(`#@overlay/match .*`)
	matchedKind  = regexp.MustCompile(`["']kind["']\s*:\s*["'](\w+)`)
)

func overlaidKinds(text []byte) []string {
	var out []string
	for _, line := range overlayMatch.FindAll(text, -1) {
		for _, match := range matchedKind.FindAllSubmatch(line, -1) {
			out = append(out, string(match[1]))
		}
	}
	return out
}

// EffectThroughYtt says how a changed file may reach a machine through ytt. It is empty if it does not.
func (c *Change) EffectThroughYtt(name string) string {
	f := c.Files[name]
	isReadByUnit := func(ref model.Reference) bool { return c.providesValues(name, ref) }
	return carvel.Edit{File: f.name, Base: f.base, Head: f.head, IsReadByUnit: isReadByUnit}.Reaches()
}

// providesValues reports whether a HelmRelease or Kustomization reads the given ConfigMap or Secret, and
// gets its values from a unit that has the file. The namespace is not compared, since a build may set it.
func (c *Change) providesValues(file string, object model.Reference) bool {
	isObject := func(ref model.Reference) bool { return ref.GroupKind == object.GroupKind && ref.Name == object.Name }
	readsFile := func(provider *render.Unit) bool { return slices.Contains(provider.InputFiles, file) }
	for _, u := range slices.Concat(c.Units.Head, c.Units.Base) {
		if slices.ContainsFunc(u.LookedUpObjects, isObject) && slices.ContainsFunc(u.Providers, readsFile) {
			return true
		}
	}
	return false
}

// YttMachineTemplates lists the templates and overlays of ytt that write machine-related objects.
func (s *Side) YttMachineTemplates() []string {
	return lists.FlatMap(s.Graphs, func(g *render.Graph) []string { return carvel.ProjectOf(g).MachineTemplates() })
}

// KindsOverlaidWith lists the kinds selected by those overlays of the head that contain text.
func (c *Change) KindsOverlaidWith(text string) []string {
	var out []string
	for _, g := range c.head.Graphs {
		for _, name := range g.ManifestsWith(text) {
			if content, err := g.Tree.ReadFile(name); err == nil && !g.Ignored(name) {
				out = append(out, overlaidKinds(content)...)
			}
		}
	}
	return out
}

// OverlaidFields lists the paths that the overlays of the head may write into objects of a kind.
func (c *Change) OverlaidFields(kind string) []string {
	if c.head == nil {
		return nil // The objects were not rendered, as in `admission test`.
	}
	return lists.FlatMap(c.head.Graphs, func(g *render.Graph) []string { return carvel.ProjectOf(g).OverlaidFields(kind) })
}
