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

// objectsHashedByName are the objects that a HostedCluster references, each with the key that has its
// content.
var objectsHashedByName = []struct {
	field string
	kind  model.GroupKind
	key   string
}{
	{"pullSecret", nodepool.SecretKind, ".dockerconfigjson"},
	{"additionalTrustBundle", nodepool.ConfigMapKind, "ca-bundle.crt"},
}

// checkContentOnly reports objects whose content changes under the same name. It never shows the
// content.
func checkContentOnly(p *pool, out *model.Sink) {
	hc := p.cluster.object
	if p.old == nil || hc == nil {
		return
	}

	sync := hosted.PullSecretSyncOf(p.object.Value, hc.Value, p.cluster.version)
	var changed []string
	keepsOldContent := false
	for _, ref := range objectsHashedByName {
		if ref.kind == nodepool.ConfigMapKind && nodepool.ContentCounts(p.old) { // the pool's hashes cover the content
			continue // bundleEffects reports it as a rollout
		}

		isPullSecret := ref.kind == nodepool.SecretKind
		if isPullSecret && sync == hosted.PullSecretSynced {
			continue
		}

		name := hc.Get("spec", ref.field, "name").Text()
		if p.cluster.old != nil && p.cluster.old.Get("spec", ref.field, "name").Text() != name {
			continue
		}

		now, before := p.sides.object(ref.kind, hc.Namespace, name)
		if dataDiffers(now, before, ref.key) {
			changed = append(changed, ref.kind.Kind+" "+name)
			keepsOldContent = keepsOldContent || !isPullSecret || sync == hosted.PullSecretNotSynced
		}
	}

	if len(changed) == 0 {
		return
	}

	f := p.finding(model.Value{}, "the content of %s, used by HostedCluster %s, changes under the same name: ", strings.Join(changed, " and "), hc.Name)
	if keepsOldContent {
		f.Message += "existing nodes keep the old content"
	} else {
		f.Message += "existing nodes may already receive the new content, but with older releases they keep the old content"
		f.Fix = &model.Fix{Description: hosted.CheckPullSecretOnNode}
	}
	out.Report(f)
}

// bundleEffects returns the effects of new certificates in a ConfigMap of unchanged name. They roll
// nodes only if the operator hashes contents.
func (p *pool) bundleEffects() []effect {
	if !nodepool.ContentCounts(p.old) {
		return nil
	}

	var out []effect
	for _, name := range trustBundleNames(p.cluster.object) {
		now, before := p.sides.object(nodepool.ConfigMapKind, p.object.Namespace, name)
		if dataDiffers(now, before, "ca-bundle.crt") {
			out = append(out, effect{rolls: nodepool.Yes, edits: editAt(now, now.Get("data", "ca-bundle.crt")), reason: trustBundleEdited.With(name)})
		}
	}
	return out
}

func trustBundleNames(hc *model.Object) []string {
	var out []string
	for _, path := range [][]string{{"additionalTrustBundle", "name"}, {"configuration", "proxy", "trustedCA", "name"}} {
		if hc != nil {
			out = append(out, hc.Get("spec").Get(path...).Text())
		}
	}
	return out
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
