package kinds

import (
	"cmp"
	"encoding/base64"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var (
	secret         = model.GroupKind{Kind: "Secret"}
	configMap      = model.GroupKind{Kind: "ConfigMap"}
	sealedSecret   = model.GroupKind{Group: wellknown.SealedSecretsGroup, Kind: "SealedSecret"}
	externalSecret = model.GroupKind{Group: wellknown.ExternalSecretsGroup, Kind: "ExternalSecret"}
)

// SecretAndConfigMapKinds are Secrets, ConfigMaps and the kinds that make Secrets.
var SecretAndConfigMapKinds = []model.GroupKind{secret, configMap, sealedSecret, externalSecret}

// MakesSecret reports whether a controller turns objects of the kind into a Secret.
func MakesSecret(gk model.GroupKind) bool { return gk == sealedSecret || gk == externalSecret }

// SecretOf returns the Secret that a controller creates from a SealedSecret or ExternalSecret. For
// another kind, it returns the object itself.
func SecretOf(o *model.Object) model.Reference {
	ref := o.Reference()
	if MakesSecret(ref.GroupKind) {
		ref.GroupKind = secret
		ref.Name = cmp.Or(o.Find("spec", "target", "name").Text(), o.Name)
	}
	return ref
}

// SecretOutlives reports whether the Secret stays when the object that makes it is deleted.
func SecretOutlives(o *model.Object) bool {
	policy := o.Find("spec", "target", "creationPolicy").Text()
	keeps, _ := o.Annotation("sealedsecrets.bitnami.com/skip-set-owner-references")
	return MakesSecret(o.GroupKind()) && (cmp.Or(policy, "Owner") != "Owner" || keeps == "true")
}

// injectorAnnotationPrefixes begin the annotations that ask a controller to add keys to an object.
var injectorAnnotationPrefixes = []string{
	"kubernetes.io/service-account.", "sealedsecrets.bitnami.com/managed", "sealedsecrets.bitnami.com/patch",
	"reflector.v1.k8s.emberstack.com/reflects", "replicator.v1.mittwald.de/replicate-from", "secret-generator.v1.mittwald.de/",
	"service.beta.openshift.io/inject-cabundle",
}

// DataKeys lists the keys of a Secret or ConfigMap, or of the Secret that an object makes.
// complete is false if there may be more.
func DataKeys(o *model.Object) (keys []string, complete bool) {
	var maps []model.Value
	complete = !mayGetMoreKeys(o)
	switch o.GroupKind() {
	case externalSecret:
		keys, complete = externalKeys(o.Find("spec"))
	case sealedSecret:
		maps = []model.Value{o.Find("spec", "encryptedData"), o.Find("spec", "template", "data")}
	default:
		maps = []model.Value{o.Find("data"), o.Find("stringData"), o.Find("binaryData")}
	}

	for _, data := range maps {
		complete = complete && (data.IsMap() || !data.Exists())
		keys = append(keys, model.Keys(data)...)
	}

	if slices.ContainsFunc(keys, model.ContainsVariable) {
		return keys, false
	}
	// An object without any key is assumed to be filled by something else.
	return keys, complete && len(keys) > 0
}

func mayGetMoreKeys(o *model.Object) bool {
	for key := range o.Find("metadata", "annotations").Fields() {
		if slices.ContainsFunc(injectorAnnotationPrefixes, func(prefix string) bool { return strings.HasPrefix(key, prefix) }) {
			return true
		}
	}
	// With a duplicate key, or one that was dropped for its unset variable, the list is unreliable.
	return len(o.Duplicates) > 0 || slices.ContainsFunc(o.Placeholders, func(p model.Placeholder) bool { return p.Use == model.FieldDropped })
}

// externalKeys returns the keys of the Secret that an ExternalSecret creates.
func externalKeys(spec model.Value) (keys []string, complete bool) {
	template := spec.Find("target", "template")
	keys = append(keys, model.Keys(template.Find("data"))...)
	complete = !template.Find("templateFrom").Exists() && spec.Find("target", "creationPolicy").Text() != "Merge"

	// A template's data replaces what was fetched.
	if len(keys) > 0 && template.Find("mergePolicy").Text() != "Merge" {
		return keys, complete
	}

	for _, entry := range spec.Find("data").Items() {
		keys = append(keys, entry.Find("secretKey").Text())
	}
	return keys, complete && !spec.Find("dataFrom").Exists()
}

// ValueOfKey returns the decoded value of a key in a Secret or ConfigMap. An encrypted value stays as it is.
func ValueOfKey(o *model.Object, key string) (value string, found bool) {
	if v := o.Find("stringData", key); v.Exists() {
		return v.Text(), true
	}
	v := o.Find("data", key)
	if decoded, isDecoded := DecodeData(o, v); isDecoded {
		return decoded, v.Exists()
	}
	return v.Text(), v.Exists()
}

// RecipeOfKey returns a text that changes if a SealedSecret or ExternalSecret may give a key another value.
func RecipeOfKey(o *model.Object, key string) string {
	spec := o.Find("spec")
	if sealed := spec.Find("encryptedData", key); sealed.Exists() && !spec.Find("template", "data", key).Exists() {
		return sealed.Text()
	}
	// A template may use any other entry.
	return spec.Canonical(func(name string, _ model.Value) bool { return name == "metadata" || name == "refreshInterval" })
}

// EditedKeys lists the keys of a Secret, SealedSecret or ConfigMap that both versions have, but with different
// values. after is nil if the object is removed.
func EditedKeys(before, after *model.Object) []string {
	if after == nil || before == after || before.Kind != after.Kind {
		return nil
	}
	var keys []string
	oldValues := valuesByKey(before)
	for key, value := range valuesByKey(after) {
		if old, existed := oldValues[key]; existed && old != value {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	return keys
}

// valuesByKey encodes stringData as the API server does, so that a move to data is no edit.
func valuesByKey(o *model.Object) map[string]string {
	values := map[string]string{}
	for _, data := range []model.Value{o.Find("data"), o.Find("binaryData"), o.Find("spec", "encryptedData")} {
		for key, v := range data.Fields() {
			values[key] = v.Text()
		}
	}
	for key, v := range o.Find("stringData").Fields() {
		values[key] = base64.StdEncoding.EncodeToString([]byte(v.Text()))
	}
	return values
}
