package checkrun

import (
	"context"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// poolsInWrongNamespace finds a pool without a namespace that looks new only because --namespace is missing or
// misspelled: the cluster has that name in another namespace.
func (r reader) poolsInWrongNamespace(ctx context.Context, desired, state *model.Snapshot) []model.Problem {
	assumed := r.Input.Files.Namespace
	created := lists.Filter(desired.All(), func(o *model.Object) bool {
		if o.Namespace != assumed || !kinds.OwnsMachines(o.GroupKind()) {
			return false
		}
		_, exists := state.Get(o.GroupKind(), o.Namespace, o.Name)
		return !exists && o.Find("metadata", "namespace").Text() == ""
	})
	if len(created) == 0 {
		return nil
	}

	// A user who may read only one namespace cannot have meant another.
	existing, err := r.Cluster.Names(ctx)
	if err != nil {
		return nil
	}
	isChosenByUser := assumed != "default"
	hasPools := slices.ContainsFunc(existing, func(o *model.Object) bool { return o.Namespace == assumed })
	if isChosenByUser && hasPools {
		return nil // --namespace is neither missing nor misspelled
	}

	type kindAndName struct {
		kind model.GroupKind
		name string
	}
	namespaces := map[kindAndName][]string{}
	for _, o := range existing {
		key := kindAndName{o.GroupKind(), o.Name}
		namespaces[key] = append(namespaces[key], o.Namespace)
	}
	for _, o := range created {
		if others := namespaces[kindAndName{o.GroupKind(), o.Name}]; len(others) > 0 {
			return []model.Problem{wrongNamespaceProblem(o, lists.SortedUnique(others))}
		}
	}
	return nil
}

func wrongNamespaceProblem(o *model.Object, others []string) model.Problem {
	return model.Problem{
		Position: o.At(o.Get("metadata", "name")),
		Evidence: "input",
		Message: display.Clean(fmt.Sprintf("%s %s has no namespace, so it would be created in namespace %s, but the cluster has an object of that name in %s",
			o.Kind, o.Name, o.Namespace, lists.JoinAtMost(others, maxNamesInMessage))),
		How: shell.Command("pass --namespace %s", others[0]) + ", or set metadata.namespace if you want to create a new object",
	}
}
