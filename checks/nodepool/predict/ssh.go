package predict

import (
	"cmp"
	"encoding/base64"
	"encoding/json"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
)

func sshSecretName(hc *model.Object) string { return hc.Get("spec", "sshKey", "name").Text() }

// sshEffects returns what a change of the HostedCluster's SSH key does to the nodes of its pools. They
// roll if the key's content changes: spec.sshKey names another Secret, or that Secret is edited. The
// result never shows the key.
func (r *poolPairer) sshEffects(c *cluster) []effect {
	oldName := sshSecretName(c.before)
	newName := sshSecretName(c.after)
	applied, existing := r.snapshots.afterAndBefore(nodepool.SecretKind, c.before.Namespace, newName)
	newSecret := cmp.Or(applied, existing)
	oldSecret := getObject(r.snapshots.base, nodepool.SecretKind, c.before.Namespace, oldName)

	oldKey, newKey := sshKeyIn(oldSecret), sshKeyIn(newSecret)
	// Without the old Secret, use the control plane's copy of the key. That is plain text, so it cannot be
	// compared with a new key that is encrypted or masked.
	if oldKey == "" && (hosted.HasReadableSSHKey(newSecret) || hasEmptySSHKey(applied)) {
		oldKey = r.deployedSSHKey(c.before)
	}

	if oldName != newName { // Another Secret is assumed to have another key, unless both are known.
		if oldKey != "" && oldKey == newKey {
			return []effect{noRollout("HostedCluster " + c.after.Name + ": spec.sshKey names another Secret with the same key")}
		}
		return []effect{c.fieldEffect(nodepool.Yes, c.before.Get("spec", "sshKey", "name"), c.after.Get("spec", "sshKey", "name"))}
	}

	edits := r.snapshots.editOfData(nodepool.SecretKind, c.before.Namespace, newName, hosted.SSHKeyEntry)
	switch {
	case newKey == "" && !hasEmptySSHKey(applied), newKey == oldKey:
		return nil
	case oldKey == "":
		return []effect{{rolls: nodepool.Unknown, edits: edits, reason: sshKeyNotInBase.With(c.after.Name, newName)}}
	}
	return []effect{{rolls: nodepool.Yes, edits: edits, reason: sshKeyChanges.With(c.after.Name, newName)}}
}

// sshKeyIn is the key of a Secret in base64, or "". The Secret may be nil.
func sshKeyIn(secret *model.Object) string {
	if secret == nil {
		return ""
	}
	return dataValue(secret, hosted.SSHKeyEntry)
}

// hasEmptySSHKey tells an empty entry, which HyperShift deploys, from a missing one, at which it stops.
func hasEmptySSHKey(secret *model.Object) bool {
	if secret == nil || sshKeyIn(secret) != "" {
		return false
	}
	return secret.Find("stringData", hosted.SSHKeyEntry).Present() || secret.Find("data", hosted.SSHKeyEntry).Present()
}

// deployedSSHKey is the control plane's copy of the public key in base64, or "". HyperShift keeps it in
// a ConfigMap, as a MachineConfig with one user.
func (r *poolPairer) deployedSSHKey(hc *model.Object) string {
	o := getObject(r.snapshots.base, nodepool.ConfigMapKind, hosted.ControlPlaneNamespace(hc.Namespace, hc.Name), hosted.SSHConfigMap)
	if o == nil {
		return ""
	}

	docs := splitManifests(o.Find("data", "config").Text())
	if len(docs) != 1 {
		return ""
	}

	var passwd struct {
		Users []struct{ SSHAuthorizedKeys []string }
	}
	text := model.PlainJSON(docs[0].section("spec", "config", "passwd"))
	if json.Unmarshal([]byte(text), &passwd) != nil || len(passwd.Users) != 1 {
		return ""
	}

	// The whole entry of the Secret is one item, however many lines it has.
	keys := passwd.Users[0].SSHAuthorizedKeys
	if len(keys) != 1 {
		return ""
	}
	return base64.StdEncoding.EncodeToString([]byte(keys[0]))
}
