package render

import (
	"fmt"
	"iter"
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/unicode17"
)

// Found is the result of looking up an object that a Flux or Argo CD object refers to: a ConfigMap or
// Secret in valuesFrom or substituteFrom, or the source in sourceRef.
//
// The object is taken from the output of other units. A preflight, which runs in the cluster, reads the
// live object if git has none, several or an encrypted one.
type Found struct {
	// Object is nil if the content is unknown, or if Absent is true.
	Object *Object
	// Absent is true if the cluster has answered that the object does not exist.
	Absent bool
	// Token is a fingerprint of Delivered. It changes with an edit in git, even of encrypted content.
	Token string
	// Delivered are the objects in git that have this name, or make such an object as a SealedSecret does.
	// Unlike Object, they are the same in CI and in a preflight.
	Delivered []*Object
}

// Find returns the objects in git that a unit may mean by a name. A unit that is rendered later may output a
// better match, so the lookup is remembered, and this unit is planned again if its result changes. Find
// records no input: the caller must do that for what it uses.
func (r *Recipe) Find(ref model.Reference) []*Object {
	var found []providedObject
	if r.node.findInState != nil {
		found = r.node.findInState(ref)
	} else {
		found = r.Graph.findNearest(r.node, ref)
	}
	r.lookups = append(r.lookups, lookup{ref, found})
	return objectsIn(found)
}

// LookUp finds an object that the unit reads, and records the given data keys (default: all) as inputs.
func (r *Recipe) LookUp(ref model.Reference, keys ...string) Found {
	return r.lookUp(ref, keys, asText)
}

// LookUpValues is LookUp for entries that are parsed as values. Their comments and layout do not count.
func (r *Recipe) LookUpValues(ref model.Reference, keys ...string) Found {
	return r.lookUp(ref, keys, asValues)
}

// entryUse says how a unit reads the entries of a ConfigMap or Secret.
type entryUse int

const (
	asText entryUse = iota
	asValues
)

func (r *Recipe) lookUp(ref model.Reference, dataKeys []string, use entryUse) Found {
	found := Found{Delivered: r.Find(ref), Token: fmt.Sprint(ref)}
	// The kinds differ if a SealedSecret, for example, was found for a Secret.
	if len(found.Delivered) == 1 && found.Delivered[0].GroupKind() == ref.GroupKind {
		found.Object = found.Delivered[0]
	}
	if r.Graph.Live != nil && (found.Object == nil || UsesDecryptedCopy(found.Object.Object, r.liveObjectOrNil)) {
		r.lookUpInCluster(ref, &found)
	}
	for _, o := range found.Delivered {
		found.Token += r.recordObject(ref, o, dataKeys, use)
	}
	suspended := lists.Filter(found.Delivered, func(o *Object) bool { return poolspec.IsTrue(o.Find("spec", "suspend")) })
	r.sourceMayRun = r.sourceMayRun || len(suspended) > 0 && len(suspended) < len(found.Delivered)
	// A recorded input makes the unit count as changed when it changes. Of a Flux source, the caller
	// records only what it uses, such as the URL. It cannot do that if the name is ambiguous.
	isAmbiguous := len(found.Delivered) > 1
	if isConfigMapOrSecret(ref) || isAmbiguous {
		r.RecordInput(found.Token)
	}
	return found
}

func (r *Recipe) liveObjectOrNil(ref model.Reference) *model.Object {
	o, _ := r.Graph.Live.Get(ref) // The unit is then rendered with hidden values, as it is in CI.
	return o
}

// lookUpInCluster fills in found from the live cluster, which only a preflight has.
func (r *Recipe) lookUpInCluster(ref model.Reference, found *Found) {
	o, err := r.Graph.Live.Get(ref)
	switch {
	case o != nil:
		found.Object = &Object{Object: o}
	case err == nil: // The cluster lacks it, but an encrypted object in git is still going to be applied.
		found.Absent = found.Object == nil
	}
	if err != nil && isConfigMapOrSecret(ref) {
		r.AddGap(NewGap(ref.Kind+" "+ref.Name+" cannot be read: "+err.Error(), "grant the preflight Job the verb get on this "+ref.Kind))
	}
}

// recordObject adds the parts of an object that are not secret to the unit's approval digest, which
// users commit. It returns a fingerprint of all that the unit uses of the object, secrets included.
func (r *Recipe) recordObject(ref model.Reference, o *Object, keys []string, use entryUse) (token string) {
	NoteSuspension(r, o.Find("spec"))
	data := manifest.DecodedData(o.Object)
	var unused []string
	for _, key := range slices.Sorted(maps.Keys(data)) {
		if len(keys) > 0 && !slices.Contains(keys, key) {
			unused = append(unused, key)
			delete(data, key)
		} else if use == asValues {
			r.recordValuesTextAsHelmReads(data[key])
			data[key] = r.Graph.valuesDigest(data[key])
		}
	}
	r.addObjectToApproval(ref, o, unused, use)
	specWithoutScheduling := manifest.Canonical(o.Find("spec"), FluxSchedulingFields...)
	digestsOfUnknownFields := o.Tokens()
	return manifest.Hash(unicode17.Quote(data), specWithoutScheduling) + digestsOfUnknownFields
}

// NoteSuspension records whether the spec of one of the unit's Flux sources suspends that source.
func NoteSuspension(r *Recipe, sourceSpec model.Value) {
	r.sourceSuspended = r.sourceSuspended || poolspec.IsTrue(sourceSpec.Find("suspend"))
}

// Lookups gives each name that the unit looked up, with the objects found.
func (info *UnitInfo) Lookups() iter.Seq2[model.Reference, []*Object] {
	return func(yield func(model.Reference, []*Object) bool) {
		for _, l := range info.lookups {
			if !yield(l.ref, objectsIn(l.found)) {
				return
			}
		}
	}
}

// ProviderInputs lists the files of the units that deliver what this one looked up.
func (r *Recipe) ProviderInputs() []string {
	var names []string
	for _, l := range r.lookups {
		for _, p := range l.found {
			names = append(names, p.provider.inputFiles...)
		}
	}
	return names
}

// isConfigMapOrSecret relies on those being the only core kinds that units refer to.
func isConfigMapOrSecret(ref model.Reference) bool { return ref.Group == "" }
