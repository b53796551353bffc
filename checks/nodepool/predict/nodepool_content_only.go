package predict

import (
	"encoding/base64"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
)

var contentOnly = model.Rule[*Input]{Meta: model.Meta{
	ID: "pin/nodepool-content-only", Severity: model.Info, NeedsBase: true,
	Title: "Editing a pull secret or trust bundle in place does not update existing nodes",
	Why: "The HyperShift operator starts a rollout when the name of the pull secret or the trust bundle changes, and does not look at their content. New content under the same name reaches only nodes that are created later. " +
		"On AWS and Azure, HyperShift copies a pull secret to the existing nodes of pools with the upgrade type Replace, so the rule skips that case from release 4.22. Some older releases do the same.",
	Fix:    "If existing nodes need the new content, create the object under a new name and put the new name into the HostedCluster. This rolls every NodePool of the cluster.",
	Source: "NodePool Rollout State Machine, Dual-Hash System",
	Fails:  example(samplePool+sampleCluster+sampleBundle, samplePool+sampleCluster+sampleBundle, "crt: first", "crt: second"),
	Passes: example(samplePool, samplePool+sampleCluster),
}, Check: eachPool(checkContentOnly)}

// checkContentOnly reports objects whose content changes under the same name. It never shows the
// content.
func checkContentOnly(p *pool, out *model.Sink) {
	hc := p.cluster.after
	if p.before == nil || hc == nil {
		return
	}

	// Some releases copy a new pull secret to the existing nodes. For others, that is not known.
	sync := hosted.PullSecretSyncOf(p.after.Value, hc.Value, p.cluster.version)
	pullSecretEdited := sync != hosted.PullSecretSynced && p.editsInPlace(pullSecretRef)
	bundleEdited := p.editsInPlace(trustBundleRef)

	var changed []string
	if pullSecretEdited {
		changed = append(changed, "Secret "+pullSecretRef.nameIn(hc))
	}
	if bundleEdited {
		changed = append(changed, "ConfigMap "+trustBundleRef.nameIn(hc))
	}
	if len(changed) == 0 {
		return
	}

	f := p.finding(model.Value{}, "the content of %s, used by HostedCluster %s, changes under the same name: ", strings.Join(changed, " and "), hc.Name)
	if bundleEdited || sync == hosted.PullSecretNotSynced {
		f.Message += "existing nodes keep the old content"
	} else {
		f.Message += "existing nodes may already receive the new content, but with older releases they keep the old content"
		f.Fix = &model.Fix{Description: hosted.CheckPullSecretOnNode}
	}
	out.Report(f)
}

// clusterReference is a field of a HostedCluster's spec that names a Secret or ConfigMap.
type clusterReference struct {
	field string
	kind  model.GroupKind
	// key is the entry that has the content.
	key string
}

var (
	pullSecretRef  = clusterReference{field: "pullSecret", kind: nodepool.SecretKind, key: ".dockerconfigjson"}
	trustBundleRef = clusterReference{field: "additionalTrustBundle", kind: nodepool.ConfigMapKind, key: "ca-bundle.crt"}
)

func (ref clusterReference) nameIn(hc *model.Object) string {
	return hc.Get("spec", ref.field, "name").Text()
}

// editsInPlace reports whether the referenced object keeps its name, and gets new content.
func (p *pool) editsInPlace(ref clusterReference) bool {
	name := ref.nameIn(p.cluster.after)
	if p.cluster.before != nil && ref.nameIn(p.cluster.before) != name {
		return false
	}
	now, before := p.snapshots.afterAndBefore(ref.kind, p.cluster.after.Namespace, name)
	return dataDiffers(now, before, ref.key)
}

// dataDiffers reports whether both objects have a value for key, and the values differ. A Secret that
// was saved without its data never differs.
func dataDiffers(a, b *model.Object, key string) bool {
	if a == nil || b == nil {
		return false
	}

	x := dataValue(a, key)
	y := dataValue(b, key)
	if x == "" || y == "" {
		return false
	}
	return x != y
}

// dataValue returns the value of key without white space. A value in stringData is encoded as base64.
func dataValue(o *model.Object, key string) string {
	if v := o.Get("stringData", key); v.Exists() {
		return base64.StdEncoding.EncodeToString([]byte(v.Text()))
	}
	return strings.Join(strings.Fields(o.Get("data", key).Text()), "")
}
