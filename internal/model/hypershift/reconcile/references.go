package reconcile

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// referenceStops reports each Secret, ConfigMap or key that HyperShift's operator needs for the NodePool,
// but would not find. The API server accepts such a NodePool, and every reconcile then fails at that step.
func (in Input) referenceStops() []Stop {
	var stops []Stop
	for _, ref := range in.references() {
		problem := in.problemOf(ref)
		if problem == "" {
			continue
		}

		object := ref.required.kind + " " + ref.name
		advice := "store the content of " + object + " under the key " + ref.required.key
		if problem == doesNotExist {
			advice = "create " + object + " in the pool's namespace, or correct the name in " + ref.fieldName
		} else if ref.required.step == Tuning {
			advice += " if it is a Tuned or PerformanceProfile; otherwise list the ConfigMap in spec.config instead"
		}
		stops = append(stops, Stop{Step: ref.required.step, At: ref.at, Message: fmt.Sprintf("%s of %s %s", object, ref.fieldName, problem), Advice: advice})
	}
	return stops
}

// requirement says which step of the reconcile reads an object, and what it expects.
type requirement struct {
	step Step
	kind string
	// key is the entry that the object must have, if any.
	key string
}

// reference is a Secret or ConfigMap that a NodePool or its HostedCluster names.
type reference struct {
	required requirement
	name     string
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

func (in Input) references() []reference {
	refs := in.namedByPool("config", requirement{step: Config, kind: "ConfigMap"})
	if TunesNodes(in.Cluster) {
		refs = append(refs, in.namedByPool("tuningConfig", requirement{step: Tuning, kind: "ConfigMap", key: "tuning"})...)
	}
	if in.Cluster != nil {
		refs = append(refs,
			in.namedByCluster("pullSecret", requirement{step: Release, kind: "Secret", key: ".dockerconfigjson"}),
			in.namedByCluster("additionalTrustBundle", requirement{step: TrustBundle, kind: "ConfigMap", key: "ca-bundle.crt"}))
	}
	return refs
}

func (in Input) namedByPool(field string, required requirement) []reference {
	var refs []reference
	for _, item := range in.Pool.Get("spec", field).Items() {
		name := item.Get("name")
		refs = append(refs, reference{required: required, name: name.Text(), fieldName: "spec." + field, at: name})
	}
	return refs
}

func (in Input) namedByCluster(field string, required requirement) reference {
	return reference{
		required:  required,
		name:      in.Cluster.Find("spec", field, "name").Text(),
		fieldName: "the HostedCluster's spec." + field,
		at:        in.Pool.Get("spec", "clusterName"),
	}
}

// NotFound returns a placeholder for a Secret or ConfigMap that the API server reported as absent. A
// snapshot can otherwise show absence only with a complete list.
func NotFound(ref model.Reference) *model.Object {
	return &model.Object{APIVersion: "v1", Kind: ref.Kind, Namespace: ref.Namespace, Name: ref.Name}
}

const doesNotExist = "does not exist"

// problemOf returns what is wrong with the referenced object, or "" if no problem is known. A snapshot is
// a set of objects from manifests or a cluster. The first that has the object decides. If none does, the
// object counts as missing only if some snapshot is known to have all objects of that kind.
func (in Input) problemOf(ref reference) string {
	if ref.name == "" || poolspec.IsUnknownText(ref.name) {
		return ""
	}

	kind := model.GroupKind{Kind: ref.required.kind}
	problem := ""
	for _, snapshot := range in.Snapshots {
		if snapshot == nil {
			continue
		}

		o, found := snapshot.Get(kind, in.Pool.Namespace, ref.name)
		switch {
		case found && !o.Exists(): // a placeholder from NotFound
			return doesNotExist
		case found && lacksKey(o, ref.required.key):
			return "has no key " + ref.required.key
		case found:
			return ""
		case snapshot.Complete(kind, in.Pool.Namespace):
			problem = doesNotExist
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
