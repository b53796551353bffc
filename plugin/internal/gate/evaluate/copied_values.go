package evaluate

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Flux reads no ConfigMap or Secret from another namespace, so teams let a controller copy them:
//
//	ConfigMap platform/images   is in git, and the change edits its machineImage
//	ConfigMap edge/images-copy  is not in git, and the HelmRelease of a pool takes its values from it
//
// Nothing in git has to tie the two together. So an edit or removal counts if the original has the name of the missing
// object, or is marked for copying, unless it lacks the key that the HelmRelease reads. It also counts if its keys
// suggest machines, and nothing visible reads it.

// missingValues is a ConfigMap or Secret that git lacks, and from which a unit with pools takes values.
type missingValues struct {
	model.Reference
	reader *target.Unit
}

func findMissingValues(units []*target.Unit) []missingValues {
	return lists.FlatMap(units, func(u *target.Unit) []missingValues {
		missing := u.MissingValueSources()
		if len(missing) == 0 || !u.InBothRevisions() || u.Excluded || u.NotApplied || !u.LeadsToPools() {
			return nil
		}
		return lists.Map(missing, func(ref model.Reference) missingValues { return missingValues{ref, u} })
	})
}

// findPossibleCopy returns the values of a pool that may be a copy of an edited or removed ConfigMap or Secret.
func (r *relations) findPossibleCopy(c *objectChange) (_ missingValues, found bool) {
	if c.action != updated && c.action != deleted || !c.isKnownChangeOfData(r.baseIsPlain) {
		return missingValues{}, false
	}
	missing := r.missingInHead()
	if c.action == updated { // A removal harms no pool that stops reading the copy.
		missing = slices.Concat(missing, r.missingInBase())
	}
	original := kinds.SecretOf(c.old)
	candidates := lists.Filter(missing, func(v missingValues) bool {
		return v.GroupKind == original.GroupKind && v.Reference != original && r.readers().sharesCluster(v.reader, c.old)
	})
	if len(candidates) == 0 {
		return missingValues{}, false
	}

	readable := lists.Filter(candidates, func(v missingValues) bool { return v.mayReadKeyOf(c.old) || v.mayReadKeyOf(c.object()) })
	if sameName, found := lists.Find(readable, func(v missingValues) bool { return v.Name == original.Name }); found {
		return sameName, true
	}
	if len(readable) > 0 && (isMarkedForCopying(c.old) || isMarkedForCopying(c.object())) {
		return readable[0], true
	}
	hasVisibleReader := r.readers().isReadAsValues(c.old) || r.readers().isReadByWorkload(c.old)
	return candidates[0], !hasVisibleReader && render.EditsMachineValues(candidates[0].reader.Graph().Parse, c.old, c.new)
}

// mayReadKeyOf is false if an object has none of the keys from which a HelmRelease takes these values, as a token
// that is copied to many namespaces has not.
func (v missingValues) mayReadKeyOf(o *model.Object) bool {
	keys, areAllKeys := kinds.DataKeys(o)
	def := v.reader.Definition
	if !areAllKeys || def == nil || def.GroupKind() != manifest.HelmRelease {
		return true
	}
	sources := lists.Filter(def.Find("spec", "valuesFrom").Items(), func(from model.Value) bool { return from.Find("name").Text() == v.Name })
	return len(sources) == 0 || slices.ContainsFunc(sources, func(from model.Value) bool {
		key := cmp.Or(from.Find("valuesKey").Text(), "values.yaml")
		return poolspec.IsUnknownText(key) || slices.Contains(keys, key)
	})
}

// copyingAnnotations let Reflector and kubernetes-replicator copy an object under any name.
var copyingAnnotations = []string{"reflector.v1.k8s.emberstack.com/reflection-allowed", "replicator.v1.mittwald.de/replication-allowed"}

func isMarkedForCopying(o *model.Object) bool {
	annotations := cmp.Or(manifest.SecretMetadata(o), o.Find("metadata")).Find("annotations")
	return !isTypedSecret(o) && slices.ContainsFunc(copyingAnnotations, func(key string) bool {
		return strings.EqualFold(annotations.Find(key).Text(), "true")
	})
}

// isTypedSecret is true for a Secret such as a certificate or a registry's login, which holds no values.
func isTypedSecret(o *model.Object) bool {
	return cmp.Or(o.Find("type").Text(), manifest.SecretTemplate(o).Find("type").Text(), "Opaque") != "Opaque"
}
