package predict

import (
	"cmp"
	"encoding/base64"
	"encoding/json"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
)

func sshName(hc *model.Object) string { return hc.Get("spec", "sshKey", "name").Text() }

// sshEffects compare the SSH key of a HostedCluster, and never show it.
func (r *reader) sshEffects(c *cluster) []effect {
	before := sshName(c.old)
	now := sshName(c.object)
	fresh, kept := r.sides.object(nodepool.SecretKind, c.old.Namespace, now)
	secret := cmp.Or(fresh, kept)
	wanted := sshKeyIn(secret)

	old := sshKeyIn(get(r.Base, nodepool.SecretKind, c.old.Namespace, before))
	if old == "" && hosted.ShowsSSHKey(secret) {
		old = r.deployedSSHKey(c.old)
	}

	cluster := "HostedCluster " + c.object.Name
	if before != now {
		if old != "" && old == wanted {
			return []effect{{rolls: nodepool.No, reason: cluster + ": spec.sshKey names another Secret with the same key"}}
		}
		return []effect{c.edited(nodepool.Yes, c.old.Get("spec", "sshKey", "name"), c.object.Get("spec", "sshKey", "name"))}
	}

	switch {
	case wanted == "", wanted == old:
		return nil
	case old == "":
		return []effect{{rolls: nodepool.Unknown, reason: cluster + ": the content of Secret " + now + " is not in the base, so whether the SSH key changes is unknown"}}
	}
	return []effect{{rolls: nodepool.Yes, reason: cluster + ": the SSH key in Secret " + now + " changes"}}
}

// sshKeyIn is the key of a Secret in base64, or "". The Secret may be nil.
func sshKeyIn(secret *model.Object) string {
	if secret == nil {
		return ""
	}
	return content(secret, hosted.SSHKeyEntry)
}

// deployedSSHKey is the control plane's copy of the public key in base64, or "".
func (r *reader) deployedSSHKey(hc *model.Object) string {
	o := get(r.Base, nodepool.ConfigMapKind, nodepool.ControlPlaneNamespace(hc.Namespace, hc.Name), hosted.SSHConfigMap)
	if o == nil {
		return ""
	}

	docs := split(o.Find("data", "config").Text())
	if len(docs) != 1 {
		return ""
	}

	var passwd struct {
		Users []struct{ SSHAuthorizedKeys []string }
	}
	text := canonical(docs[0].section("spec", "config", "passwd"))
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
