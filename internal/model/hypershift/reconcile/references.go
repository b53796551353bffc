package reconcile

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// reference is a Secret or ConfigMap that a step of the NodePool operator's reconcile reads.
type reference struct {
	step Step
	kind string
	name string
	// key is the entry that it must have, if any.
	key string
	// fieldName names the referring field in messages, and at is the NodePool's field that leads to it.
	fieldName string
	at        model.Value
}

// TunesNodes reports whether the HostedCluster, which may be nil, has the NodeTuning capability.
func TunesNodes(cluster *model.Object) bool {
	if cluster == nil {
		return true
	}

	disabled := cluster.Find("spec", "capabilities", "disabled").Items()
	return !slices.ContainsFunc(disabled, func(v model.Value) bool { return v.Text() == "NodeTuning" })
}

// referenceStops returns a Stop (an error that ends every reconcile) for each missing object or key.
func (in Input) referenceStops() []Stop {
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
			stops = append(stops, Stop{ref.step, ref.at, fmt.Sprintf("%s %s of %s %s", ref.kind, ref.name, ref.fieldName, problem)})
		}
	}
	return stops
}

func (in Input) poolReferences(step Step, field, key string) []reference {
	var refs []reference
	for _, item := range in.Pool.Get("spec", field).Items() {
		name := item.Get("name")
		refs = append(refs, reference{step: step, kind: "ConfigMap", name: name.Text(), key: key, fieldName: "spec." + field, at: name})
	}
	return refs
}

func (in Input) clusterReference(step Step, field, kind, key string) reference {
	return reference{
		step:      step,
		kind:      kind,
		name:      in.Cluster.Find("spec", field, "name").Text(),
		key:       key,
		fieldName: "the HostedCluster's spec." + field,
		at:        in.Pool.Get("spec", "clusterName"),
	}
}

// NotFound returns a placeholder for a Secret or ConfigMap that the API server reported as absent. A
// snapshot can otherwise show absence only with a complete list.
func NotFound(ref model.Reference) *model.Object {
	return &model.Object{APIVersion: "v1", Kind: ref.Kind, Namespace: ref.Namespace, Name: ref.Name}
}

// problemOf returns what is wrong with the referenced object, or "" if the input shows no problem.
func (in Input) problemOf(ref reference) string {
	if ref.name == "" || poolspec.IsUnknownText(ref.name) {
		return ""
	}

	kind := model.GroupKind{Kind: ref.kind}
	problem := ""
	for _, snapshot := range in.Snapshots {
		if snapshot == nil {
			continue
		}

		o, found := snapshot.Get(kind, in.Pool.Namespace, ref.name)
		switch {
		case found && !o.Exists(): // a placeholder from NotFound
			return "does not exist"
		case found && lacksKey(o, ref.key):
			return "has no key " + ref.key
		case found:
			return ""
		case snapshot.Complete(kind, in.Pool.Namespace):
			problem = "does not exist"
		}
	}
	return problem
}

// lacksKey is false for an object without any data: only its metadata was saved, or a controller fills it.
func lacksKey(o *model.Object, key string) bool {
	if key == "" {
		return false
	}

	hasOthers := false
	for _, field := range []string{"data", "stringData"} {
		for name := range o.Find(field).Fields() {
			if name == key || poolspec.IsUnknownText(name) {
				return false
			}
			hasOthers = true
		}
	}
	return hasOthers
}
