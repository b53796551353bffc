package compare

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file finds the edits that make a generated pool roll. It reverts each edit of the Cluster
// or its class in turn, generates the pool again, and checks whether that makes a difference.

// maxEdits limits how many edits are reverted.
const maxEdits = 40

// editedObject is an object on both sides, with the edits in the field at path.
type editedObject struct {
	old, new *model.Object
	path     []string
	edits    []edit
}

// withEdits computes the edits of each object, and drops the objects that have none.
func withEdits(all ...editedObject) []editedObject {
	return lists.FilterMap(all, func(s editedObject) (editedObject, bool) {
		if s.old == nil || s.old == s.new {
			return s, false
		}
		var err error
		s.old = InVersionOf(s.old, s.new)
		s.edits, err = findEdits(s.old.Get(s.path...), s.new.Get(s.path...))
		return s, err == nil && len(s.edits) > 0
	})
}

// candidateEdit is an edit that may be the cause of a rollout.
type candidateEdit struct {
	cause Cause
	// reverted returns the new objects without the edit, or nil if that fails.
	reverted func() *objectStore
}

func (t *topology) candidateEdits(sources []editedObject) []candidateEdit {
	var out []candidateEdit
	after := t.assessment.after
	for _, s := range sources {
		for i, e := range s.edits {
			if !e.isTemplateRename && len(out) < maxEdits {
				out = append(out, candidateEdit{t.causeWithVia(s, e), sync.OnceValue(func() *objectStore { return s.revert(after, i) })})
			}
		}
	}
	return out
}

// clusterCandidates returns the edits of the Cluster, including labels and annotations, which patches
// may read.
func (t *topology) clusterCandidates() []candidateEdit {
	if isIdentical(t.old, t.new) {
		return nil
	}
	return t.candidateEdits(withEdits(
		editedObject{old: t.old, new: t.new, path: []string{"spec"}},
		editedObject{old: t.old, new: t.new, path: []string{"metadata", "labels"}},
		editedObject{old: t.old, new: t.new, path: []string{"metadata", "annotations"}},
	))
}

// classCandidates are the edits of the class and its templates. All its Clusters share them.
func (t *topology) classCandidates() []candidateEdit {
	b := t.after.blueprint
	if b == nil {
		return nil
	}

	b.candidatesOnce.Do(func() {
		sources := withEdits(lists.Map(b.classAndTemplates, func(o *model.Object) editedObject {
			return editedObject{old: t.before.find(o.GroupKind(), o.Namespace, o.Name), new: o, path: []string{"spec"}}
		})...)
		if len(sources) > 0 && sources[0].new == b.class {
			sources = append(sources, t.replacedTemplates(sources[0])...)
		}
		b.candidates = t.candidateEdits(sources)
	})
	return b.candidates
}

// revert returns the objects of w with edit i undone, or nil if the object cannot be decoded.
func (s editedObject) revert(w *objectStore, i int) *objectStore {
	part, err := withoutEdit(s.old.Get(s.path...), s.new.Get(s.path...), i)
	data, decodeErr := objectData(s.new)
	if err != nil || decodeErr != nil {
		return nil
	}

	parent := data
	for _, field := range s.path[:len(s.path)-1] {
		parent, _ = parent[field].(engine.Object)
	}

	parent[s.path[len(s.path)-1]] = part
	return w.withOverride(s.new, data)
}

// revertedEdit is the new side of a topology with one edit undone.
type revertedEdit struct {
	cause         Cause
	side          topologySide
	deferredPools map[poolKey]bool
}

// revertEachEdit generates the topology once for each edit, with that edit undone. All pools share the
// result.
func (t *topology) revertEachEdit() []revertedEdit {
	if t.revertedEditsDone {
		return t.revertedEdits
	}

	t.revertedEditsDone = true
	candidates := slices.Concat(t.clusterCandidates(), t.classCandidates())
	if len(candidates) == 1 {
		t.revertedEdits = []revertedEdit{{cause: candidates[0].cause}} // nothing else can be the cause
	} else {
		t.revertedEdits = lists.Map(candidates[:min(len(candidates), maxEdits)], t.revertEdit)
	}
	return t.revertedEdits
}

// revertEdit generates the topology without one edit. If that fails, the result has only the cause.
func (t *topology) revertEdit(candidate candidateEdit) revertedEdit {
	side := topologySide{objectStore: candidate.reverted(), cluster: t.new, versions: t.after.versions, representatives: t.after.representatives, unpatched: t.after.unpatched}
	out := revertedEdit{cause: candidate.cause}
	if side.objectStore == nil {
		return out
	}

	class := classOf(t.new)
	if data, edited := side.overrides[t.new]; edited {
		c, err := withContent(t.new, data)
		if err != nil {
			return out
		}
		class = classOf(c)
		side.versions = t.versionOverrides(c)
		out.deferredPools = deferredPools(c)
	}

	side.blueprint = side.objectStore.blueprint(class)
	side.generate()
	out.side = side
	return out
}

// InVersionOf converts old to the API version of changed, so that moved fields do not look like edits.
// It returns old if conversion fails.
func InVersionOf(old, changed *model.Object) *model.Object {
	if old.Version() == changed.Version() {
		return old
	}

	data, err := objectData(old)
	if err != nil {
		return old
	}
	if data, err = engine.InVersion(data, changed.APIVersion); err != nil {
		return old
	}

	out, err := withContent(old, data)
	if err != nil {
		return old
	}
	return out
}

func withContent(o *model.Object, data engine.Object) (*model.Object, error) {
	var node yaml.Node
	if err := node.Encode(data); err != nil {
		return nil, err
	}
	out := model.NewObject(&node, o.Origin)
	out.Namespace = o.Namespace
	return out, nil
}

// findCauses returns the edits that alone would replace the pool's machines. If there is none, because
// several edits have the same effect, it returns all edits.
func (t *topology) findCauses(p *pool) []Cause {
	after, _ := t.after.generatedPool(p.key)
	out := []Cause{}
	all := []Cause{}
	for _, reverted := range t.revertEachEdit() {
		all = append(all, reverted.cause)
		withoutEdit, ok := reverted.side.generatedPool(p.key)
		if !ok {
			continue
		}

		reasons, err := p.compareGenerated(withoutEdit, after)
		if err != nil {
			continue
		}

		replaces := reasons.Replace != "" || !reasons.Due.IsZero()
		endsDeferral := t.deferralEnded[p.key] && reverted.deferredPools[p.key]
		leavesUnknown := p.Rolls == Unknown && reasons.Unsure != ""
		rolls := replaces || endsDeferral
		if rolls || leavesUnknown {
			out = append(out, reverted.cause)
		}
	}

	if len(out) == 0 {
		return all
	}

	// Edits of apiVersion come last. If several references migrate together, reverting one of them only
	// seems to make a difference.
	isAPIVersion := func(c Cause) bool { return strings.HasSuffix(c.Path, ".apiVersion") }
	return slices.Concat(lists.Filter(out, func(c Cause) bool { return !isAPIVersion(c) }), lists.Filter(out, isAPIVersion))
}

// objectWith returns the new object, or the old one if the edit removes a field.
func (s editedObject) objectWith(e edit) *model.Object {
	if e.new.Present() {
		return s.new
	}
	return s.old
}

// cause describes an edit, and masks values that may be secret, such as bootstrap content.
func (s editedObject) cause(e edit) Cause {
	e = e.narrowed()
	c := Cause{Path: e.value().Path(), Position: s.new.At(e.at)}
	object := s.objectWith(e)
	c.Field = keyedPath(object, c.Path)
	if mask.IsSensitiveField(s.new.Group(), s.new.Kind, c.Path) || mayWriteBootstrap(enclosingItem(object, "patches", c.Path)) {
		c.From = maskIfPresent(e.old)
		c.To = maskIfPresent(e.new)
		return c
	}

	variable := enclosingItem(object, "variables", c.Path).Get("name").Text()
	c.From = displayValue(e.old, variable)
	c.To = displayValue(e.new, variable)
	return c
}

// causeWithVia describes an edit with the variable and patches that carry it to the machines.
func (t *topology) causeWithVia(s editedObject, e edit) Cause {
	c := s.cause(e)
	object := s.objectWith(e.narrowed())
	if t.after.blueprint == nil {
		return c
	}

	class := t.after.blueprint.class
	title := "ClusterClass " + class.Namespace + "/" + class.Name
	if patch := enclosingItem(object, "patches", c.Path); patch.Present() {
		c.Via = []string{title + " patch " + quote(patch.Get("name").Text())}
	} else if name := enclosingItem(object, "variables", c.Path).Get("name").Text(); name != "" {
		c.Via = append([]string{"variable " + name}, patchesUsingVariable(class, title, name)...)
	}
	return c
}

// mayWriteBootstrap reports whether a patch selects a bootstrap or control plane template.
func mayWriteBootstrap(patch model.Value) bool {
	for _, d := range patch.Get("definitions").Items() {
		group := model.GroupOf(d.Get("selector", "apiVersion").Text())
		if strings.HasPrefix(group, "bootstrap.") || strings.HasPrefix(group, "controlplane.") {
			return true
		}
	}
	return false
}

func quote(s string) string { return `"` + s + `"` }

// enclosingItem returns the innermost item of the named list that contains path, if any. Variable
// overrides count as variables.
func enclosingItem(o *model.Object, list, path string) model.Value {
	i := strings.LastIndex(path, list+"[")
	if i < 0 {
		i = strings.LastIndex(path, "overrides[")
		if i < 0 || list != "variables" {
			return model.Value{}
		}
	}
	end := strings.IndexByte(path[i:], ']')
	return o.Follow(path[:i+end+1])
}

func patchesUsingVariable(class *model.Object, title, name string) []string {
	templateUse := regexp.MustCompile(`\.` + regexp.QuoteMeta(name) + `\b`)
	return lists.FilterMap(class.Get("spec", "patches").Items(), func(patch model.Value) (string, bool) {
		return title + " patch " + quote(patch.Get("name").Text()), usesVariable(patch, name, templateUse)
	})
}

func usesVariable(v model.Value, name string, templateUse *regexp.Regexp) bool {
	for key, field := range v.Fields() {
		refersToIt := key == "variable" && strings.HasPrefix(field.Text()+".", name+".")
		if refersToIt || templateUse.MatchString(field.Text()) {
			return true
		}
		if usesVariable(field, name, templateUse) {
			return true
		}
	}
	return slices.ContainsFunc(v.Items(), func(item model.Value) bool { return usesVariable(item, name, templateUse) })
}

// NamedItem returns the list item with the given name, class or index.
func NamedItem(list model.Value, name string) model.Value {
	for _, item := range list.Items() {
		if item.Get("name").Text() == name || item.Get("class").Text() == name {
			return item
		}
	}
	return list.Follow("[" + name + "]")
}
