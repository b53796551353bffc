package propagation

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// comparison is how a pool relates to what its class and Cluster give.
type comparison struct {
	// inputs changes with every edit of the class, its templates or the Cluster.
	inputs string
	// differs names a field that the topology controller has yet to write.
	differs string
	// opaque says why not everything could be compared.
	opaque string
}

func (c comparison) equal() bool { return c.differs == "" && c.opaque == "" }

// candidate is a pool that a recent edit may not have reached.
type candidate struct {
	member
	class  *class
	edited time.Time
	inputs string
}

// compare finds the pools that the topology controller has yet to write.
func (t *trace) compare(ctx context.Context, members []member, classes map[model.Reference]*class) (map[model.Reference]Delay, error) {
	candidates := t.candidates(members, classes)
	if err := t.fetch(ctx, lists.Concat(candidates, func(c candidate) []model.Reference { return templatesOf(c.Object) })); err != nil {
		return nil, err
	}
	out := map[model.Reference]Delay{}
	err := engine.With(nil, func() {
		for _, group := range lists.Groups(candidates, func(c candidate) *model.Object { return c.cluster }) {
			desired, opaque := t.generate(group[0].class, group[0].cluster, heldVersions(group))
			for _, c := range group {
				result := comparison{opaque: opaque}
				if desired != nil {
					result = t.comparePool(c.member, desired)
				}
				result.inputs = c.inputs
				t.compared[c.Reference()] = result
				out[c.Reference()] = t.delayOf(c, result)
			}
		}
	})
	return out, err
}

func (t *trace) candidates(members []member, classes map[model.Reference]*class) []candidate {
	var out []candidate
	for _, m := range members {
		c := candidate{member: m, class: classes[model.ClassOf(m.cluster)]}
		c.edited, c.inputs = c.class.edited, fmt.Sprint(c.class.version, generation(m.cluster))
		// Before Cluster API 1.9 the condition does not say which generation it is about.
		if condition, _ := topologyCondition(m.cluster); condition.ObservedGeneration == 0 {
			c.edited = slices.MaxFunc([]time.Time{c.edited, t.editedAt(m.cluster)}, time.Time.Compare)
		}
		last := t.compared[m.Reference()]
		switch {
		case last.inputs == c.inputs && last.equal():
		case t.Now.Sub(c.edited) < backlogTime, poolspec.TopologyPause(m.cluster).Active():
			out = append(out, c)
		case last.differs != "":
			t.Notes = append(t.Notes, fmt.Sprintf("%s %s/%s still differs from its ClusterClass in %s, which is no longer waited for", c.Kind, c.Namespace, c.Name, last.differs))
		}
	}
	return out
}

func (t *trace) delayOf(c candidate, result comparison) Delay {
	fresh := t.Now.Sub(c.edited) < topologyTime
	switch {
	case poolspec.TopologyPause(c.cluster).Active() && result.differs != "":
		return delay(Paused, c.cluster, "Paused", "it is paused, so %s is not written yet", result.differs)
	case poolspec.TopologyPause(c.cluster).Active() && result.opaque != "":
		t.Notes = append(t.Notes, fmt.Sprintf("Cluster %s/%s is paused and %s, so a pending edit of its topology may be missed", c.Namespace, c.cluster.Name, result.opaque))
	case result.differs != "":
		return delay(Unseen, c.cluster, "ClassNotApplied", "the topology controller has not written %s yet", result.differs)
	case result.opaque != "" && fresh:
		return hold(topologyTime, c.cluster, "%s; the topology controller gets %s to apply an edit", result.opaque, topologyTime)
	}
	return Delay{}
}

// heldVersions keeps each worker pool at the version that it has. When a new version
// reaches it is part of its health.
func heldVersions(group []candidate) map[string]string {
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

// comparePool compares a pool and its templates with what was computed for them.
func (t *trace) comparePool(m member, desired *engine.Desired) comparison {
	entry, _ := EntryOf(m.Object)
	made := desired.ControlPlane
	switch m.GroupKind() {
	case pools.MachineDeploymentKind:
		made = desired.MachineDeployments[entry]
	case pools.MachinePoolKind:
		made = desired.MachinePools[entry]
	}
	if m.pendingVersion().Stage != Arrived {
		return comparison{} // the controller leaves a pool alone until it takes the version
	}
	// Generated names end in random letters, and patches can copy them into templates.
	names := map[string]string{m.Name: nameOf(made.Object)}
	pairs := []pair{{m.Object, made.Object}}
	for _, path := range slices.Sorted(maps.Keys(made.Templates)) {
		ref := referenceIn(m.Namespace, m.Follow(path))
		names[ref.Name] = nameOf(made.Templates[path])
		pairs = append(pairs, pair{t.fetched[ref], made.Templates[path]})
	}
	var out comparison
	for _, p := range pairs {
		if !p.comparable() {
			out.opaque = "not all of its templates can be compared with its ClusterClass"
		} else if field := p.difference(renamer(names)); field != "" {
			return comparison{differs: p.live.Kind + " " + field}
		}
	}
	return out
}

func nameOf(o engine.Object) string {
	metadata, _ := o["metadata"].(engine.Object)
	name, _ := metadata["name"].(string)
	return name
}

// renamer replaces longer names first, because one can begin with another.
func renamer(names map[string]string) *strings.Replacer {
	var pairs []string
	for _, name := range slices.SortedFunc(maps.Keys(names), func(a, b string) int { return len(b) - len(a) }) {
		if name != "" {
			pairs = append(pairs, name, names[name])
		}
	}
	return strings.NewReplacer(pairs...)
}
