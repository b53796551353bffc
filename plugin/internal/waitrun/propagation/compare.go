package propagation

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// The topology controller does not record which version of a ClusterClass it has applied to a pool:
//
//	10:00:00  A ClusterClass gets another machine template.
//	10:00:05  A MachineDeployment of that class is unchanged, and looks healthy and up to date.
//	10:00:40  The controller gets to its Cluster, and the rollout begins.
//
// So after a recent edit, this file computes what the controller will write, and waits until the pool has it.

// comparison is the result of comparing a live pool with what its ClusterClass and Cluster generate.
type comparison struct {
	// inputsVersion changes with every edit of the class, its templates or the Cluster.
	inputsVersion string
	// differingField is the first field that the controller has yet to write, if there is one.
	differingField string
	// whyIncomplete is set if some objects could not be compared.
	whyIncomplete string
}

func (c comparison) equal() bool { return c.differingField == "" && c.whyIncomplete == "" }

// candidate is a pool that a recent edit may not have reached.
type candidate struct {
	topologyPool
	class         *class
	editedAt      time.Time
	inputsVersion string
}

// compareWithClasses finds the pools that the topology controller has yet to write. It generates their
// objects with Cluster API's own code (package engine), and compares those with the live ones.
func (t *poll) compareWithClasses(ctx context.Context, topologyPools []topologyPool, classes map[model.Reference]*class) (map[model.Reference]Delay, error) {
	candidates := t.candidates(topologyPools, classes)
	if err := t.fetch(ctx, lists.FlatMap(candidates, func(c candidate) []model.Reference { return templatesOf(c.Object) })); err != nil {
		return nil, err
	}
	out := map[model.Reference]Delay{}
	var knownFeatureGates map[string]bool // none
	err := engine.With(knownFeatureGates, func() {
		for _, group := range lists.GroupBy(candidates, func(c candidate) *model.Object { return c.cluster }) {
			desired, whyIncomplete := t.generate(group[0].class, group[0].cluster, versionsToKeep(group))
			for _, c := range group {
				result := comparison{whyIncomplete: whyIncomplete}
				if desired != nil {
					result = t.comparePool(c.topologyPool, desired)
				}
				result.inputsVersion = c.inputsVersion
				t.tracer.compared[c.Reference()] = result
				out[c.Reference()] = t.delayOf(c, result)
			}
		}
	})
	return out, err
}

// candidates selects the pools to compare: those whose inputs were edited recently or whose topology is
// paused, unless they already compared as equal.
//
// A difference that outlasts reconcileTimeout is no pending edit. It comes from a webhook, or from another
// release of Cluster API than the built-in one, so it only gets a note.
func (t *poll) candidates(topologyPools []topologyPool, classes map[model.Reference]*class) []candidate {
	var out []candidate
	for _, pool := range topologyPools {
		c := candidate{topologyPool: pool, class: classes[model.ClassOf(pool.cluster)]}
		c.editedAt = c.class.editedAt
		c.inputsVersion = fmt.Sprint(c.class.version, generation(pool.cluster))
		// TopologyReconciled normally shows whether an edit of the Cluster was applied. Before Cluster API 1.9
		// it has no observedGeneration, so such an edit needs the comparison too.
		if condition, _ := topologyCondition(pool.cluster); condition.ObservedGeneration == 0 {
			c.editedAt = timestamps.Latest(c.editedAt, t.editedAt(pool.cluster))
		}
		lastComparison := t.tracer.compared[pool.Reference()]
		switch {
		case lastComparison.inputsVersion == c.inputsVersion && lastComparison.equal(): // already equal
		case t.input.Now.Sub(c.editedAt) < reconcileTimeout, poolspec.TopologyPause(pool.cluster).Active():
			out = append(out, c)
		case lastComparison.differingField != "":
			t.result.Notes = append(t.result.Notes, fmt.Sprintf("%s %s/%s still differs from its ClusterClass in %s, but wait has stopped waiting for that field", c.Kind, c.Namespace, c.Name, lastComparison.differingField))
		}
	}
	return out
}

// delayOf says whether to keep waiting for a pool. If the comparison was incomplete, the controller gets a
// fixed time instead. That is of no use in a paused Cluster, so the user gets a note.
func (t *poll) delayOf(c candidate, result comparison) Delay {
	justEdited := t.input.Now.Sub(c.editedAt) < topologyGracePeriod
	switch {
	case poolspec.TopologyPause(c.cluster).Active() && result.differingField != "":
		return newDelay(Paused, c.cluster, "Paused", "the Cluster is paused, so the topology controller has not written %s yet", result.differingField)
	case poolspec.TopologyPause(c.cluster).Active() && result.whyIncomplete != "":
		t.result.Notes = append(t.result.Notes, fmt.Sprintf("Cluster %s/%s is paused and %s, so a pending edit of its topology may be missed", c.Namespace, c.cluster.Name, result.whyIncomplete))
	case result.differingField != "":
		return newDelay(Unseen, c.cluster, "ClassNotApplied", "the topology controller has not written %s yet", result.differingField)
	case result.whyIncomplete != "" && justEdited:
		return newGracePeriodDelay(topologyGracePeriod, c.cluster, "%s; waiting up to %s for the topology controller to apply an edit", result.whyIncomplete, topologyGracePeriod)
	}
	return Delay{}
}

// versionsToKeep returns the versions of the worker pools that do not have the topology's version, by
// KIND/ENTRY. Generating with them keeps a pending upgrade out of the comparison: the pool's health covers that.
func versionsToKeep(group []candidate) map[string]string {
	out := map[string]string{}
	for _, c := range group {
		entry, worker := EntryOf(c.Object)
		if have := versionOf(c.Object); worker && have != c.cluster.Get("spec", "topology", "version").Text() {
			out[c.Kind+"/"+entry] = have
		}
	}
	return out
}

func versionOf(o *model.Object) string {
	return cmp.Or(o.Get("spec", "template", "spec", "version").Text(), o.Get("spec", "version").Text())
}

var templatePaths = []string{
	"spec.template.spec.bootstrap.configRef", "spec.template.spec.infrastructureRef",
	"spec.machineTemplate.spec.infrastructureRef", "spec.machineTemplate.infrastructureRef",
}

func templatesOf(o *model.Object) []model.Reference {
	return lists.Map(templatePaths, func(path string) model.Reference { return referenceIn(o.Namespace, o.Follow(path)) })
}

// comparePool compares a pool and its templates with those that were generated for it.
func (t *poll) comparePool(pool topologyPool, desired *engine.Desired) comparison {
	entry, _ := EntryOf(pool.Object)
	generated := desired.ControlPlane
	switch pool.GroupKind() {
	case model.MachineDeploymentKind:
		generated = desired.MachineDeployments[entry]
	case model.MachinePoolKind:
		generated = desired.MachinePools[entry]
	}
	if pool.versionDelay().Stage != Arrived { // The pool awaits its upgrade.
		return comparison{} // the controller does not update a pool until it is its turn to upgrade
	}
	// Generated names end in random letters, and patches can copy them into templates.
	generatedNames := map[string]string{pool.Name: nameOf(generated.Object)}
	pairs := []objectPair{{pool.Object, generated.Object}}
	for _, path := range slices.Sorted(maps.Keys(generated.Templates)) {
		ref := referenceIn(pool.Namespace, pool.Follow(path))
		generatedNames[ref.Name] = nameOf(generated.Templates[path])
		pairs = append(pairs, objectPair{t.fetched[ref], generated.Templates[path]})
	}
	var out comparison
	for _, p := range pairs {
		if !p.comparable() {
			out.whyIncomplete = "not all of its templates can be compared with its ClusterClass"
		} else if field := p.firstDifference(nameReplacer(generatedNames)); field != "" {
			return comparison{differingField: p.live.Kind + " " + field}
		}
	}
	return out
}

func nameOf(o engine.Object) string {
	metadata, _ := o["metadata"].(engine.Object)
	name, _ := metadata["name"].(string)
	return name
}

// nameReplacer replaces longer names first, because one can begin with another.
func nameReplacer(names map[string]string) *strings.Replacer {
	var pairs []string
	for _, name := range slices.SortedFunc(maps.Keys(names), func(a, b string) int { return len(b) - len(a) }) {
		if name != "" {
			pairs = append(pairs, name, names[name])
		}
	}
	return strings.NewReplacer(pairs...)
}
