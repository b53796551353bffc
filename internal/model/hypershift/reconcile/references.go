package reconcile

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// reference is a Secret or ConfigMap that a step reads.
type reference struct {
	step Step
	kind string
	name string
	// key is the entry that it must have, if any.
	key string
	// from is the referring field in words, and at the field of the NodePool that leads there.
	from string
	at   model.Value
}

// TunesNodes is false for a HostedCluster that disables the capability behind step Tuning. It may be nil.
func TunesNodes(cluster *model.Object) bool {
	if cluster == nil {
		return true
	}

	disabled := cluster.Find("spec", "capabilities", "disabled").Items()
	return !slices.ContainsFunc(disabled, func(v model.Value) bool { return v.Text() == "NodeTuning" })
}

func (in Input) references() []Stop {
	refs := in.poolReferences(Config, "config", "")
	if TunesNodes(in.Cluster) {
		refs = append(refs, in.poolReferences(Tuning, "tuningConfig", "tuning")...)
	}
	if in.Cluster != nil {
		refs = append(refs,
			in.clusterReference(Release, "pullSecret", "Secret", ".dockerconfigjson"),
			in.clusterReference(TrustBundle, "additionalTrustBundle", "ConfigMap", "ca-bundle.crt"))
	}

	var stops []Stop
	for _, ref := range refs {
		if problem := in.problemOf(ref); problem != "" {
			stops = append(stops, Stop{ref.step, ref.at, fmt.Sprintf("%s %s of %s %s", ref.kind, ref.name, ref.from, problem)})
		}
	}
	return stops
}

func (in Input) poolReferences(step Step, field, key string) []reference {
	var refs []reference
	for _, item := range in.Pool.Get("spec", field).Items() {
		name := item.Get("name")
		refs = append(refs, reference{step: step, kind: "ConfigMap", name: name.Text(), key: key, from: "spec." + field, at: name})
	}
	return refs
}

func (in Input) clusterReference(step Step, field, kind, key string) reference {
	return reference{
		step: step,
		kind: kind,
		name: in.Cluster.Find("spec", field, "name").Text(),
		key:  key,
		from: "the HostedCluster's spec." + field,
		at:   in.Pool.Get("spec", "clusterName"),
	}
}

// NotFound stands for a Secret or ConfigMap that a cluster was asked for by name, and does not have.
// A snapshot can otherwise show that only with a complete list.
func NotFound(ref model.Reference) *model.Object {
	return &model.Object{APIVersion: "v1", Kind: ref.Kind, Namespace: ref.Namespace, Name: ref.Name}
}

// problemOf is "" if the object is sound, or if the input does not show that it is not.
func (in Input) problemOf(ref reference) string {
	if ref.name == "" || poolspec.OpaqueText(ref.name) {
		return ""
	}

	kind := model.GroupKind{Kind: ref.kind}
	problem := ""
	for _, place := range in.Places {
		if place == nil {
			continue
		}

		o, found := place.Get(kind, in.Pool.Namespace, ref.name)
		switch {
		case found && !o.Exists():
			return "does not exist"
		case found && lacksKey(o, ref.key):
			return "has no key " + ref.key
		case found:
			return ""
		case place.Complete(kind, in.Pool.Namespace):
			problem = "does not exist"
		}
	}
	return problem
}

// lacksKey is false for an object without any entry: it was saved as metadata, or a controller fills it.
func lacksKey(o *model.Object, key string) bool {
	if key == "" {
		return false
	}

	hasOthers := false
	for _, field := range []string{"data", "stringData"} {
		for name := range o.Find(field).Fields() {
			if name == key || poolspec.OpaqueText(name) {
				return false
			}
			hasOthers = true
		}
	}
	return hasOthers
}
