package hosted

const (
	// SSHKeyEntry is the entry of the Secret that spec.sshKey of a HostedCluster names. Its
	// content is in a MachineConfig of every pool, so unlike that of the pull secret it rolls nodes.
	SSHKeyEntry = "id_rsa.pub"
	// SSHConfigMap holds that MachineConfig, in the namespace of the control plane.
	SSHConfigMap = "ignition-config-worker-ssh"
	// CoreConfigSelector selects it, with the few others that enter every payload.
	CoreConfigSelector = "hypershift.openshift.io/core-ignition-config=true"
)
