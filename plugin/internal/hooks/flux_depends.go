package hooks

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// RunnerName returns the name of the Kustomization that runs the Job for a gated one.
// Flux writes that name into a label of the Job.
func RunnerName(target string) string {
	const suffix = "-preflight"
	if len(target+suffix) <= validation.LabelValueMaxLength {
		return target + suffix
	}
	sum := sha256.Sum256([]byte(target))
	end := fmt.Sprintf("-%x%s", sum[:4], suffix)
	return strings.TrimRight(target[:validation.LabelValueMaxLength-len(end)], ".") + end
}

func runnerOf(kustomization *model.Object) model.Reference {
	return KustomizationRef(kustomization.Namespace, RunnerName(kustomization.Name))
}

// getter returns an object, or nil.
type getter func(model.Reference) *model.Object

// dependsOn reports whether a Kustomization applies a revision only after one of the gates
// has. Flux compares revisions between direct dependencies of the same source, so every
// link of the chain must have that source. A HelmRelease cannot depend on a Kustomization.
func dependsOn(kustomization *model.Object, get getter, gates ...model.Reference) bool {
	if kustomization.Group() != kustomizeGroup {
		return false
	}
	seen := map[model.Reference]bool{}
	for queue := dependencies(kustomization); len(queue) > 0; queue = queue[1:] {
		ref := queue[0]
		if seen[ref] {
			continue
		}
		seen[ref] = true
		link := get(ref)
		if link == nil || SourceOf(link) != SourceOf(kustomization) {
			continue
		}
		if slices.Contains(gates, ref) {
			return true
		}
		queue = append(queue, dependencies(link)...)
	}
	return false
}

// waitAdvice says how to gate a unit that reads the gated source by itself.
func waitAdvice(unit *model.Object, runner model.Reference) string {
	if unit.Group() != kustomizeGroup {
		return "publish the chart and pin its version, or rely on check in CI"
	}
	return fmt.Sprintf("add {name: %s, namespace: %s} to its spec.dependsOn, without a readyExpr", runner.Name, runner.Namespace)
}
