// Package trim drops the parts of objects that no rule reads, for files and clusters alike.
package trim

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Object removes the large parts of an object that no rule reads, so that a whole fleet fits in memory.
// shapes lets trimmed objects of the same structure share memory, and may be nil.
func Object(o *model.Object, shapes *tree.Shapes) {
	if o.Trimmed() {
		return
	}
	drop, replace := unneededParts(o)
	if len(drop)+len(replace) == 0 {
		return
	}
	o.Value = o.Trim(drop, replace, shapes)

	// These fields are substrings of the untrimmed text, and would keep all of it in memory.
	trimmed := model.ObjectOf(o.Value, o.Origin)
	detachString(&o.APIVersion, trimmed.APIVersion)
	detachString(&o.Kind, trimmed.Kind)
	detachString(&o.Namespace, trimmed.Namespace)
	detachString(&o.Name, trimmed.Name)
}

// Excess lets the parser trim a document before it stores it. It returns the nodes that Object would
// remove or shorten. ok is false for a list item without a kind, which Object trims later.
func Excess(t *tree.Tree) (drop []int, replace []tree.Replacement, ok bool) {
	o := model.ObjectOf(model.ValueOf(t), model.Origin{})
	if o.APIVersion == "" || o.Kind == "" {
		return nil, nil, false
	}
	drop, replace = model.TrimArguments(unneededParts(o))
	return drop, replace, true
}

// unneededParts returns what to drop or shorten: most managedFields, last-applied annotations, unused
// CRD schemas, and unread values of Secrets.
func unneededParts(o *model.Object) (drop []model.Value, replace []model.Replacement) {
	if fields := o.Find("metadata", "managedFields"); fields.Present() && !needsManagedFields(o) {
		drop = append(drop, fields)
	}
	if applied := o.Find("metadata", "annotations", model.LastApplied); applied.IsScalar() && !needsLastApplied(o) {
		replace = append(replace, model.Replacement{Value: applied, By: ""})
	}
	if spec := o.Find("spec"); spec.Present() && o.Kind == "CustomResourceDefinition" && !keepsSchema(o.Name) {
		drop = append(drop, spec)
	}
	if o.Kind != "Secret" || o.Group() != "" {
		return drop, replace
	}
	for _, field := range []string{"data", "stringData"} {
		for key, value := range o.Find(field).Fields() {
			if text, shorter := shortSecretValue(o, field, key, value); shorter && value.IsScalar() {
				replace = append(replace, model.Replacement{Value: value, By: text})
			} else if shorter {
				drop = append(drop, value)
			}
		}
	}
	return drop, replace
}

// needsManagedFields reports whether rules ask when the object's fields were edited. Of the many
// ConfigMaps, only those with node configuration count.
func needsManagedFields(o *model.Object) bool {
	if strings.HasSuffix(o.Kind, "Cluster") && o.Kind != "Cluster" && o.Kind != "HostedCluster" {
		// Helm 3 owns a CRD's defaults, and the CRDs of other groups are not read, so a default would look removed.
		return kinds.IsMachineAPIGroup(o.Group())
	}
	return KeepsManagedFields(o.Kind) && (o.Kind != "ConfigMap" || o.Get("data", "config").Exists() || o.Get("data", "tuning").Exists())
}

// KeepsManagedFields reports whether objects of the kind may need their managedFields.
func KeepsManagedFields(kind string) bool {
	switch kind {
	case "NodePool", "ConfigMap", "ClusterClass", "MachineDeployment":
		return true
	}
	return kinds.NamedLikeControlPlane(kind) || strings.HasSuffix(kind, "Cluster") ||
		strings.HasSuffix(kind, "Template") || strings.HasSuffix(kind, "MachinePool")
}

// needsLastApplied reports whether the last-applied annotation is needed. It shows which fields the
// next kubectl apply removes.
func needsLastApplied(o *model.Object) bool {
	return o.Group() != "" && o.Group() != "apps" && o.Kind != "CustomResourceDefinition"
}

// keepsSchema reports whether a CRD defines a kind that rules read.
func keepsSchema(name string) bool {
	return strings.HasSuffix(name, wellknown.ClusterAPIGroup) || name == "nodepools.hypershift.openshift.io" || name == "hostedclusters.hypershift.openshift.io"
}

// detachString replaces a string by its equal in the trimmed text, or by a copy, so that the original
// text can be freed.
func detachString(name *string, trimmed string) {
	if *name != trimmed {
		trimmed = strings.Clone(*name)
	}
	*name = trimmed
}

// shortSecretValue returns a shorter replacement for a Secret's value, if there is one. No rule reads
// Helm releases or service account tokens, and rules read only a part of HyperShift's many node
// payloads.
func shortSecretValue(secret *model.Object, field, key string, value model.Value) (text string, shorter bool) {
	secretType := secret.Find("type").Text()
	if strings.HasPrefix(secretType, "helm.sh/") || secretType == "kubernetes.io/service-account-token" {
		return "", true
	}
	_, ofPool := secret.Annotation(wellknown.NodePoolAnnotation)
	if !ofPool || field != "data" || len(value.Text()) < payload.Short {
		return "", false
	}
	return payload.Gist(secret, key) // the part that rules read
}
