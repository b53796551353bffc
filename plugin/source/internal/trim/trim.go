// Package trim drops the parts of objects that no rule reads, for files and clusters alike.
package trim

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

// edited reports whether rules ask when a field of the object was edited. Of
// ConfigMaps, which are many, those that hold what goes to nodes count.
func edited(o *model.Object) bool {
	return KeepsManagers(o.Kind) && (o.Kind != "ConfigMap" || o.Get("data", "config").Exists() || o.Get("data", "tuning").Exists())
}

// KeepsManagers reports whether objects of the kind can be such, and so keep their managedFields.
func KeepsManagers(kind string) bool {
	switch kind {
	case "NodePool", "HostedCluster", "ConfigMap", "Cluster", "ClusterClass", "MachineDeployment":
		return true
	}
	return strings.HasSuffix(kind, "ControlPlane") || strings.HasSuffix(kind, "Template") || strings.HasSuffix(kind, "MachinePool")
}

// keepsApplied reports whether kubectl's copy of the manifest is needed: it tells which
// fields and annotations the next apply removes.
func keepsApplied(o *model.Object) bool {
	return o.Group() != "" && o.Group() != "apps" && o.Kind != "CustomResourceDefinition"
}

// keepsSchema reports whether a CRD defines a kind that rules read.
func keepsSchema(name string) bool {
	return strings.HasSuffix(name, "cluster.x-k8s.io") || name == "nodepools.hypershift.openshift.io" || name == "hostedclusters.hypershift.openshift.io"
}

// Object lets go of what no rule reads and what makes dumps large.
func Object(o *model.Object, shapes *tree.Shapes) {
	if o.Trimmed() {
		return
	}
	drop, replace := excess(o)
	if len(drop)+len(replace) == 0 {
		return
	}
	o.Value = o.Trim(drop, replace, shapes)
	now := model.ObjectOf(o.Value, o.Origin)
	renew(&o.APIVersion, now.APIVersion)
	renew(&o.Kind, now.Kind)
	renew(&o.Namespace, now.Namespace)
	renew(&o.Name, now.Name)
}

// Excess does so while a document is being parsed. An item of a list can lack its kind:
// it is trimmed when that is known.
func Excess(t *tree.Tree) (drop []int, replace []tree.Replacement, ok bool) {
	o := model.ObjectOf(model.ValueOf(t), model.Origin{})
	if o.APIVersion == "" || o.Kind == "" {
		return nil, nil, false
	}
	drop, replace = model.Excess(excess(o))
	return drop, replace, true
}

// excess lists most field managers, the copy of the manifest that kubectl apply leaves,
// and what nobody asks of the payloads of Secrets. The keys stay of all but the first.
func excess(o *model.Object) (drop []model.Value, replace []model.Replacement) {
	if fields := o.Find("metadata", "managedFields"); fields.Present() && !edited(o) {
		drop = append(drop, fields)
	}
	if applied := o.Find("metadata", "annotations", model.LastApplied); applied.IsScalar() && !keepsApplied(o) {
		replace = append(replace, model.Replacement{Value: applied})
	}
	if spec := o.Find("spec"); spec.Present() && o.Kind == "CustomResourceDefinition" && !keepsSchema(o.Name) {
		drop = append(drop, spec)
	}
	if o.Kind != "Secret" || o.Group() != "" {
		return drop, replace
	}
	for _, field := range []string{"data", "stringData"} {
		for key, value := range o.Find(field).Fields() {
			if text, shorter := gist(o, field, key, value); shorter && value.IsScalar() {
				replace = append(replace, model.Replacement{Value: value, By: text})
			} else if shorter {
				drop = append(drop, value)
			}
		}
	}
	return drop, replace
}

// renew makes a name a part of the shorter text: one of the longer text keeps all of it.
func renew(name *string, now string) {
	if *name != now {
		now = strings.Clone(*name)
	}
	*name = now
}

// gist is what is kept of a value in a Secret, if that is shorter. Nobody reads those of
// Helm releases and service accounts; of those that HyperShift makes for nodes, which
// are many, rules read a part.
func gist(secret *model.Object, field, key string, value model.Value) (text string, shorter bool) {
	kind := secret.Find("type").Text()
	if strings.HasPrefix(kind, "helm.sh/") || kind == "kubernetes.io/service-account-token" {
		return "", true
	}
	_, ofPool := secret.Annotation(nodepool.AnnotationNodePool)
	if !ofPool || field != "data" || len(value.Text()) < payload.Short {
		return "", false
	}
	return payload.Gist(secret, key)
}
