package hosted

import (
	"encoding/base64"
	"regexp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

const (
	// SSHKeyEntry is the key in the Secret that spec.sshKey of a HostedCluster names. Its content is in
	// a MachineConfig of every pool, so a change rolls nodes, unlike that of the pull secret.
	SSHKeyEntry = "id_rsa.pub"
	// SSHConfigMap holds that MachineConfig, in the namespace of the control plane.
	SSHConfigMap = "ignition-config-worker-ssh"
	// CoreConfigSelector selects it, with the few others that enter every payload.
	CoreConfigSelector = "hypershift.openshift.io/core-ignition-config=true"
)

var publicKey = regexp.MustCompile(`\b(ssh|ecdsa)-\S+[ \t]+\S`)

// HasReadableSSHKey reports whether a Secret, which may be nil, has a public key that can be compared.
// One that is masked, encrypted or filled in later cannot.
func HasReadableSSHKey(secret *model.Object) bool {
	if secret == nil {
		return false
	}

	key := secret.Find("stringData", SSHKeyEntry).Text()
	if key == "" {
		decoded, err := base64.StdEncoding.DecodeString(secret.Find("data", SSHKeyEntry).Text())
		if err != nil {
			return false
		}
		key = string(decoded)
	}
	return publicKey.MatchString(key) && !poolspec.IsUnknownText(key)
}
