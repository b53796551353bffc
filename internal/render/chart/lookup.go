package chart

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file answers Helm's `lookup` function, as in
//
//	{{ (lookup "v1" "ConfigMap" "default" "facts").data.size }}
//
// An edit of that ConfigMap changes the release, although none of the release's own files is edited. So
// the answers count as its inputs. The calls are known only after rendering, and are recorded then.
// A zero partial.Answer means that the result is unknown.

// maxLookups bounds the calls of one unit that get an answer.
const maxLookups = 200

// lookupAnswers are the results of the calls of `lookup` that a release makes.
type lookupAnswers struct {
	recipe *render.Recipe
	found  map[partial.Call]partial.Answer
}

func newLookupAnswers(r *render.Recipe) *lookupAnswers {
	return &lookupAnswers{recipe: r, found: map[partial.Call]partial.Answer{}}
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

// exceedsLookupLimit reports whether maxLookups kept one of the calls from getting an answer.
func exceedsLookupLimit(out *render.Output, calls []partial.Call) bool {
	return len(out.Asked) == maxLookups && slices.ContainsFunc(calls, func(call partial.Call) bool {
		return !call.Indirect && !isSecret(call) && !slices.Contains(out.Asked, call)
	})
}

func (a *lookupAnswers) get(call partial.Call) partial.Answer {
	found, asked := a.found[call]
	if !asked {
		found = answerLookup(a.recipe, call)
		a.found[call] = found
	}
	return found
}

// hasKnown reports whether any call has had an answer. a is nil for a release that cannot look up.
func (a *lookupAnswers) hasKnown() bool {
	if a == nil {
		return false
	}
	for _, answer := range a.found {
		if answer.Known {
			return true
		}
	}
	return false
}

// record makes the answers to some calls an input of the unit, and returns their digest.
func (a *lookupAnswers) record(calls []partial.Call) (digest string) {
	for _, call := range calls {
		if found := a.get(call); found.Known {
			text, _ := json.Marshal(found) // it was decoded from JSON
			digest = manifest.Hash(digest, fmt.Sprint(call), string(text))
		}
	}
	a.recipe.StepState.RecordLookupResults(digest)
	return digest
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
	getLive := clusterOf(g).Get // nil without a connection
	installsInSameCluster := r.Destination() == ""
	if !inCluster.Known && getLive != nil && installsInSameCluster {
		inCluster = getLive(call)
	}

	kind := model.GroupKind{Group: model.GroupOf(call.APIVersion), Kind: call.Kind}
	delivered := r.DeliveredObject(model.Reference{GroupKind: kind, Namespace: call.Namespace, Name: call.Name})
	switch {
	case delivered == nil:
		return inCluster
	case len(delivered.Opaque) > 0: // some of its fields are unknown
		return partial.Answer{}
	}
	return answerAfterApply(call, delivered.Value, inCluster)
}

// answerAfterApply predicts an object once its manifest is applied. The status and the metadata that
// the server sets come from inCluster, or are unknown.
func answerAfterApply(call partial.Call, applied model.Value, inCluster partial.Answer) partial.Answer {
	var object map[string]any
	text, err := manifest.ToJSON(applied)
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

// dumpOf parses the --lookup files once.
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

// shouldRenderChart prevents recursion and downloads while a `lookup` is being answered. To find out whether
// git has the object, the repository is rendered once more, as a catalog of its objects. That render skips
// the charts that need a download, or that call `lookup` themselves. It keeps Flux's chart, which shows the
// version of Helm.
func shouldRenderChart(r *render.Recipe, c *Chart) bool {
	if !r.Graph.IsCatalog() || render.InstallsFluxChart(r.UnitInfo) {
		return true
	}
	isAllInGit := c.files != nil && !c.remote
	return isAllInGit && !c.facts.usesLookup
}
