package render

import (
	"bytes"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// What a chart looks up shows only when it is rendered, so the answers enter the digest of its
// unit afterwards. Revisions share a render only if they give the same answers.

// maxLookups bounds the calls of one unit that get an answer.
const maxLookups = 200

// lookupFunction answers calls, and notes them.
func (r *recipe) lookupFunction(out *output) func(partial.Call) partial.Answer {
	return func(call partial.Call) partial.Answer {
		if !slices.Contains(out.asked, call) {
			if len(out.asked) == maxLookups {
				return partial.Answer{}
			}
			out.asked = append(out.asked, call)
		}
		return r.answerOnce(call)
	}
}

func (r *recipe) answerOnce(call partial.Call) partial.Answer {
	if r.answers.found == nil {
		r.answers = answers{found: map[partial.Call]partial.Answer{}, planned: r.digest}
	}
	answer, asked := r.answers.found[call]
	if !asked {
		answer = r.graph.answer(r.node, call)
		r.answers.found[call] = answer
	}
	return answer
}

// dependOnAnswers makes the answers to some calls an input of the unit, and returns their digest.
func (r *recipe) dependOnAnswers(calls []partial.Call) (answered string) {
	for _, call := range calls {
		if answer := r.answerOnce(call); answer.Known {
			text, _ := json.Marshal(answer) // it was decoded from JSON
			answered = manifest.Hash(answered, fmt.Sprint(call), string(text))
		}
	}
	if answered != "" {
		r.digest = manifest.Hash(r.answers.planned, answered)
	} else if r.answers.found != nil {
		r.digest = r.answers.planned
	}
	return answered
}

// answerLookups reports whether the output is that of a revision with other answers, so that
// the unit has to be rendered again.
func (r *recipe) answerLookups() bool {
	answered := r.dependOnAnswers(r.output.asked)
	if answered == r.output.answered {
		return false
	}
	r.exact = append(r.exact, "answers", answered)
	return true
}

// setByServer are the fields that a manifest does not show.
var setByServer = [][]string{
	{"status"},
	{"metadata", "uid"},
	{"metadata", "resourceVersion"},
	{"metadata", "generation"},
	{"metadata", "creationTimestamp"},
	{"metadata", "deletionTimestamp"},
	{"metadata", "finalizers"},
	{"metadata", "ownerReferences"},
	{"metadata", "managedFields"},
}

// answer asks the dumps, then the live cluster. What the repository delivers goes on top of
// that, since it is what the object will be.
func (g *Graph) answer(n *node, call partial.Call) partial.Answer {
	if isSecret(call) {
		return partial.Answer{}
	}
	stored := g.dump().answer(call)
	if get := g.cluster().Get; !stored.Known && get != nil && n.destination == "" {
		stored = get(call)
	}
	delivered := g.deliveredObject(n, call)
	switch {
	case delivered == nil:
		return stored
	case len(delivered.Opaque) > 0:
		return partial.Answer{}
	}
	var object map[string]any
	text, err := manifest.JSON(delivered.Value)
	if err != nil || yaml.Unmarshal(text, &object) != nil || object["apiVersion"] != call.APIVersion {
		return partial.Answer{}
	}
	delete(object, "status")
	if call.Namespace != "" {
		object = helm.MergeValues(object, values{"metadata": values{"namespace": call.Namespace}})
	}
	if len(stored.Object) == 0 {
		return partial.Answer{Known: true, Object: object, Unknown: setByServer}
	}
	// Merging the spec too would hide a field that the change removes.
	metadata, _ := stored.Object["metadata"].(values)
	object = helm.MergeValues(values{"metadata": metadata}, object)
	if status := stored.Object["status"]; status != nil {
		object["status"] = status
	}
	return partial.Answer{Known: true, Object: object}
}

func isSecret(call partial.Call) bool {
	return checks.GroupOf(call.APIVersion) == "" && strings.EqualFold(call.Kind, manifest.Secret.Kind)
}

func (g *Graph) dump() *dump {
	texts := lists.Map(g.Lookup, func(f File) string { return string(f.Text) })
	return g.dumps.Get(manifest.Hash(texts...), func() *dump {
		d := new(dump)
		for _, f := range g.Lookup {
			_ = d.read(f) // the command has checked it
		}
		return d
	})
}

// catalogKey identifies the graph in which the objects of a kind are found.
type catalogKey struct {
	graph *Graph
	kind  checks.GroupKind
}

// catalog renders the revision once more for the objects of one kind. The graph itself drops
// the kinds that no rule reads, and is not finished when a chart asks. It is nil if no file
// mentions the kind.
func (g *Graph) catalog(kind checks.GroupKind) *Graph {
	parserFor := g.cluster().ParserFor
	if parserFor == nil || g.cataloging {
		return nil
	}
	return g.catalogs.Get(catalogKey{g, kind}, func() *Graph {
		mentions := map[string]bool{}
		for _, name := range g.ManifestsWith(kind.Kind, kind.Group) {
			mentions[name] = true
		}
		// Kustomize generates ConfigMaps without naming the kind.
		generated := kind == manifest.ConfigMap
		if len(mentions) == 0 && !generated {
			return nil
		}
		r := &Renderer{Parse: parserFor(kind), Namespace: g.Namespace, Remote: g.Remote, GitDir: g.GitDir, RemoteURLs: g.RemoteURLs, cataloging: true}
		c, err := r.Graph(g.ctx, g.Input)
		if err != nil {
			return nil
		}
		c.run(c.active(), func(n *node) bool {
			return !n.remote && (generated || slices.ContainsFunc(n.inputs, func(name string) bool { return mentions[name] }))
		})
		return c
	})
}

// wantsChart is false for the charts that a catalog leaves out: those that would have to be
// downloaded, or that may wait for an answer themselves.
func (g *Graph) wantsChart(c *chart) bool {
	return !g.cataloging || c.files != nil && !c.remote && !c.usesLookup
}

// ManifestsWith lists the manifests that contain all of the words. It reads every manifest,
// since the graph keeps no text, so it is for questions that few changes raise.
func (g *Graph) ManifestsWith(words ...string) []string {
	var out []string
	for _, name := range g.manifestFiles() {
		text, _ := g.Tree.ReadFile(name) // a file that cannot be read contains nothing
		isMissing := func(word string) bool { return !bytes.Contains(text, []byte(word)) }
		if !slices.ContainsFunc(words, isMissing) {
			out = append(out, name)
		}
	}
	return out
}

// manifestFiles lists the manifests of the input. Outside a git repository the tree is the
// whole disk, so its root must not be searched.
func (g *Graph) manifestFiles() []string {
	files := lists.Concat(lists.Set(slices.Concat(g.Roots, g.Paths)), g.Tree.Files)
	return lists.Set(lists.Filter(files, discover.IsManifest))
}

// everyManifest changes with any manifest of the revision, and with the dumps.
func (g *Graph) everyManifest() string {
	return g.manifestIDs.Get(g, func() string {
		ids := lists.Map(g.manifestFiles(), g.Tree.ID)
		return manifest.Hash(append(ids, lists.Map(g.Lookup, func(f File) string { return string(f.Text) })...)...)
	})
}

// deliveredObject finds the object that another unit delivers to the cluster of n.
func (g *Graph) deliveredObject(n *node, call partial.Call) *Object {
	if n.def == nil || call.Name == "" {
		return nil
	}
	kind := checks.GroupKind{Group: checks.GroupOf(call.APIVersion), Kind: call.Kind}
	c := g.catalog(kind)
	if c == nil {
		return nil
	}
	i := slices.IndexFunc(c.delivered, func(other *node) bool { return other.id == n.id && other.root.candidate.File == n.root.candidate.File })
	if i < 0 {
		return nil
	}
	asker := c.delivered[i]
	var best []*Object
	most := 0
	for _, by := range c.active() {
		// A loose file is not delivered, unless the release is in one too.
		if by == asker || by.destination != asker.destination || by.def == nil && asker.parent.def != nil {
			continue
		}
		for _, o := range by.objects() {
			if o.GroupKind() != kind || o.Name != call.Name || !inNamespace(call, o.Namespace) {
				continue
			}
			if score := c.nearness(asker, provided{o, by}); score > most {
				best, most = []*Object{o}, score
			} else if score == most && score > 0 && !manifest.Equal(best[0].Object, o.Object) {
				best = append(best, o)
			}
		}
	}
	if len(best) > 1 {
		return &Object{Object: best[0].Object, Opaque: []Opaque{{Reason: "is defined twice"}}}
	} else if len(best) == 0 {
		return nil
	}
	return best[0]
}

func describeCall(call partial.Call) string {
	switch {
	case call.Indirect:
		return "a " + call.Kind + " whose name is not known"
	case call.Name == "":
		return "the list of " + call.Kind + " objects"
	}
	return call.Kind + " " + strings.TrimPrefix(call.Namespace+"/", "/") + call.Name
}

// supplyingCommand prints the object that answers a call.
func supplyingCommand(call partial.Call) (string, bool) {
	words := []string{"kubectl", "get", call.Kind}
	if group, version, ok := strings.Cut(call.APIVersion, "/"); ok {
		words[2] += "." + version + "." + group
	}
	if call.Name != "" {
		words = append(words, call.Name)
	}
	if call.Namespace != "" {
		words = append(words, "-n", call.Namespace)
	} else if call.Name == "" {
		words = append(words, "-A")
	}
	// A chart chooses the words, and the user pastes them into a shell.
	plain := !slices.ContainsFunc(words[2:], func(word string) bool { return word != "-n" && word != "-A" && !plainName.MatchString(word) })
	return strings.Join(append(words, "-o", "yaml"), " "), plain && !call.Indirect && !isSecret(call)
}

var plainName = regexp.MustCompile(`^\w[\w.:-]*$`)
