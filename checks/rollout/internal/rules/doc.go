// Package rules has the rules that the check command applies to a change of Cluster API objects, one in
// each file. A rule reads a compare.Change: the input (the new state), the base (the old state), and for
// each pool whether it rolls (its machines are replaced). It reports findings, and alters none of that.
// With "--base live", the base is read from a cluster.
//
// Each rule's Why says what it reports. The sections below add the limits of some rules.
//
// # Arguments of Kubernetes components
//
// Several rules check the flags and feature gates of the kubelet and the control plane components. They
// read them from the bootstrap configurations of kubeadm (with its KubeletConfiguration patches), Talos,
// RKE2, k3s, k0s, Kamaji and the EKS bootstrap providers.
//
// They check the values of booleans, numbers, durations and TLS settings, and of the kubelet's policies,
// reservations, eviction thresholds and taints. They skip a value that a script may replace, such as
// MAX_PODS or a word that a sed command names, and arguments that a script or the machine image adds.
// Settings that exclude each other are only a warning if a script or an unreadable patch may override
// one, and are not checked in a ClusterClass with external patches.
//
// # Images that hold the kubelet
//
// With kubeadm and on EKS, a machine runs the kubelet of its image. So check warns if the minor changes
// and the fields that select the image do not, such as ami.id or vSphere's template. It does not warn
// if:
//
//   - the provider looks the image up by version, or its name has latest, an unset variable or the new
//     version;
//   - the bootstrap provider installs Kubernetes, as those of Talos, k0s, RKE2 and k3s do;
//   - a command or script before the join installs the kubelet, is given the version, is downloaded, or
//     cannot be read.
//
// It cannot see that an earlier change selected the new image, or that an image was replaced under the
// same name.
//
// # Supported versions
//
// For a release of Cluster API or Talos that is newer than the built-in table, only the oldest supported
// Kubernetes minor is known.
//
// The release of Cluster API comes from an object that installs it, in the input or the base. "--base
// live" looks for that object in the default namespace of the provider.
//
// # Room for new machines
//
// A rollout, a new pool, more replicas and a higher minimum of the autoscaler need room. check counts:
//
//   - For Metal3: the BareMetalHosts that match hostSelector.
//   - For Tinkerbell: the Hardware of any namespace that matches a required term of hardwareAffinity.
//   - For vSphere, Proxmox and Metal3: the addresses of an InClusterIPPool or GlobalInClusterIPPool.
//   - For Metal3 and Proxmox: the addresses of Metal3's IPPool, and of ipv4Config and ipv6Config in a
//     ProxmoxCluster without zones.
//
// The machines of other pools are subtracted. If objects from a cluster show more hosts or addresses in
// use, that number is subtracted instead. Hosts that are paused, unhealthy or in error are not counted.
//
// These settings let a pool roll without a spare:
//
//   - MachineDeployment: maxUnavailable of at least 1, or OnDelete.
//   - kubeadm, RKE2 or Talos control plane: "maxSurge: 0" and at least 3 replicas.
//   - k0s control plane: "updateStrategy: RecreateDeleteFirst" and at least 3 replicas, or an update in
//     place.
//   - k3s control plane: no setting.
//
// With "--base live", check lists the hosts and IP pools. If RBAC forbids that, the rule is reported as
// not evaluated, which does not fail --no-rollout or --max-machines. check never lists Hardware, which
// holds the bootstrap data of its machine, so only Hardware in the input or in saved files counts.
//
// # Secrets that machines read
//
// check knows the references of kubeadm, RKE2, k3s, k0smotron and EKS, and bootstrap.dataSecretName;
// Talos has none. It reports a missing Secret, ConfigMap or key even if no pool rolls.
//
//   - It is an error if the change removes the key, adds the reference, or makes Flux or Argo CD delete
//     the Secret.
//   - It is a warning if the base has the same fault, if it is unknown whether the Secret is pruned, or
//     if another operator may create the Secret again.
//   - Nothing is reported if neither state has the Secret, or some keys are unknown, as with dataFrom.
//
// Secrets are never read from a cluster, so "--base live" checks only the keys of those in the input,
// and a lost key is a warning there. When check runs inside Flux or Argo CD, it also warns if the sync
// prunes a Secret that one of its objects names. It cannot see an annotation that would keep the Secret.
package rules
