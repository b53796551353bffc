package chart

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file answers Helm's `lookup` function without a cluster, where possible. The calls are known
// only after rendering, so the answers are added afterwards to the digest that detects a change of the
// release. Two revisions share a rendered output only if they give the same answers.

// maxLookups bounds the calls of one unit that get an answer.
const maxLookups = 200

// lookupAnswers are the results of the calls of `lookup` that a release makes.
type lookupAnswers struct {
	recipe *render.Recipe
	found  map[partial.Call]partial.Answer
}

// lookupFunction returns the function that answers calls. It records them in out.
func (a *lookupAnswers) lookupFunction(out *render.Output) func(partial.Call) partial.Answer {
	return func(call partial.Call) partial.Answer {
		if !slices.Contains(out.Asked, call) {
			if len(out.Asked) == maxLookups {
				return partial.Answer{}
			}
			out.Asked = append(out.Asked, call)
		}
		return a.get(call)
	}
}

func (a *lookupAnswers) get(call partial.Call) partial.Answer {
	found, asked := a.found[call]
	if !asked {
		found = answerLookup(a.recipe, call)
		a.found[call] = found
	}
	return found
}

// record makes the answers to some calls an input of the unit, and returns their digest.
func (a *lookupAnswers) record(calls []partial.Call) (answered string) {
	for _, call := range calls {
		if found := a.get(call); found.Known {
			text, _ := json.Marshal(found) // it was decoded from JSON
			answered = manifest.Hash(answered, fmt.Sprint(call), string(text))
		}
	}
	a.recipe.StepState.RecordLookupResults(answered)
	return answered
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

// answerLookup asks the --lookup files, then the live cluster. An object that the repository delivers
// takes precedence, since the cluster will have it after the change. Secrets are never answered.
func answerLookup(r *render.Recipe, call partial.Call) partial.Answer {
	g := r.Graph
	if isSecret(call) {
		return partial.Answer{}
	}
	inCluster := dumpOf(g).answer(call)
	if get := clusterOf(g).Get; !inCluster.Known && get != nil && r.Destination() == "" {
		inCluster = get(call)
	}
	kind := model.GroupKind{Group: model.GroupOf(call.APIVersion), Kind: call.Kind}
	delivered := r.DeliveredObject(model.Reference{GroupKind: kind, Namespace: call.Namespace, Name: call.Name})
	switch {
	case delivered == nil:
		return inCluster
	case len(delivered.Opaque) > 0: // some of its fields are unknown
		return partial.Answer{}
	}
	var object map[string]any
	text, err := manifest.ToJSON(delivered.Value)
	if err != nil || yaml.Unmarshal(text, &object) != nil || object["apiVersion"] != call.APIVersion {
		return partial.Answer{}
	}
	delete(object, "status")
	if call.Namespace != "" {
		object = helm.MergeValues(object, Values{"metadata": Values{"namespace": call.Namespace}})
	}
	if len(inCluster.Object) == 0 {
		return partial.Answer{Known: true, Object: object, Unknown: setByServer}
	}
	// Merging the spec too would hide a field that the change removes.
	metadata, _ := inCluster.Object["metadata"].(Values)
	object = helm.MergeValues(Values{"metadata": metadata}, object)
	if status := inCluster.Object["status"]; status != nil {
		object["status"] = status
	}
	return partial.Answer{Known: true, Object: object}
}

func isSecret(call partial.Call) bool {
	return model.GroupOf(call.APIVersion) == "" && strings.EqualFold(call.Kind, manifest.Secret.Kind)
}

type dumpKey string

func dumpOf(g *render.Graph) *dump {
	texts := lists.Map(g.Lookup, func(f render.File) string { return string(f.Text) })
	return render.OncePerRenderer(g, dumpKey(manifest.Hash(texts...)), func() *dump {
		d := new(dump)
		for _, f := range g.Lookup {
			_ = d.read(f) // the command has checked it
		}
		return d
	})
}

// shouldRenderChart is false for the charts that a catalog (the graph that answers `lookup`) leaves
// out: those that need a download, or that call `lookup` themselves.
func shouldRenderChart(g *render.Graph, c *Chart) bool {
	if !g.IsCatalog() {
		return true
	}
	return c.files != nil && !c.remote && !c.usesLookup
}

func describeCall(call partial.Call) wording.Reason {
	switch {
	case call.Indirect:
		return lookupOfUnknownName.With(call.Kind)
	case call.Name == "":
		return lookupOfList.With(call.Kind)
	}
	return wording.Name(call.Kind + " " + strings.TrimPrefix(call.Namespace+"/", "/") + call.Name)
}

// describeCalls names the objects that the first few calls ask for.
func describeCalls(calls []partial.Call) wording.Reason {
	const limit = 3 // stored keys depend on it
	named := lists.Distinct(lists.Map(calls, describeCall))
	return wording.New(lists.JoinAtMost(lists.Map(named, wording.Reason.Key), limit), lists.JoinAtMost(lists.Map(named, wording.Reason.String), limit))
}

// kubectlCommandFor returns the command that prints the answer to a call, and whether it may be suggested.
func kubectlCommandFor(call partial.Call) (string, bool) {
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
	isShellSafe := !slices.ContainsFunc(words[2:], func(word string) bool { return word != "-n" && word != "-A" && !plainName.MatchString(word) })
	return strings.Join(append(words, "-o", "yaml"), " "), isShellSafe && !call.Indirect && !isSecret(call)
}

var plainName = regexp.MustCompile(`^\w[\w.:-]*$`)
