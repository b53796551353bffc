package text

import (
	"cmp"
	"path"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// etcdTools says how a user reaches the etcd of one distribution of Kubernetes.
//
// The user's own context is the management cluster, which has an etcd too. So each command either runs on a host,
// or has a placeholder for the workload cluster's credentials, with which it fails until that is replaced.
type etcdTools struct {
	list, health, remove etcdAction
	// memberKey is what the removal needs from the list.
	memberKey   string
	usesEtcdctl bool
	// rejoiningService is the systemd service that runs etcd, if it joins again when it restarts after a removal.
	rejoiningService string
	// untestedOn names the distribution, unless the steps have been run against its etcd.
	untestedOn string
}

// etcdAction is one request to etcd. how continues the name of its step, and command may be "".
type etcdAction struct{ how, command string }

func (tools etcdTools) untestedNote() string {
	if tools.untestedOn == "" {
		return ""
	}
	return " We have never run these steps on " + tools.untestedOn + "."
}

func etcdToolsOf(t *tree.Tree) etcdTools {
	const onServer = ", on a healthy server with etcdctl installed"

	var tools etcdTools
	switch kind := t.Pool.Kind; {
	case kind == "TalosControlPlane":
		return talosTools
	case kind == "K0sControlPlane":
		return k0sTools
	case kind == "KubeadmControlPlane":
		return etcdctlTools("", inEtcdPod(t, kubeadmCertificates(t)))
	case kind == "RKE2ControlPlane":
		tools = etcdctlTools("", inEtcdPod(t, rancherCertificates("rke2")))
		tools.untestedOn = "RKE2" // It writes no tombstone, so a removed server does not join again.
	case kind == "KThreesControlPlane":
		tools = etcdctlTools(onServer, "etcdctl"+rancherCertificates("k3s"))
		tools.rejoiningService, tools.untestedOn = "k3s", "k3s"
	case !t.IsControlPlane(): // Rancher keeps the servers of either in a MachineDeployment.
		tools = etcdctlTools(onServer+", and with rke2 or k3s for DISTRO", "etcdctl"+rancherCertificates("DISTRO"))
		tools.rejoiningService, tools.untestedOn = "k3s", "Rancher"
	default:
		tools = etcdctlTools(onServer+", and with etcd's certificates", "etcdctl --cacert CA-FILE --cert CERT-FILE --key KEY-FILE")
		tools.untestedOn = "this kind of control plane"
	}
	return tools
}

// etcdctlTools shows the long command only once.
func etcdctlTools(where, etcdctl string) etcdTools {
	return etcdTools{
		list:        etcdAction{how: where, command: etcdctl + " member list"},
		health:      etcdAction{how: ": run that command with `endpoint health --cluster` in place of `member list`"},
		remove:      etcdAction{how: ": run that command with `member remove ID` in place of `member list`"},
		memberKey:   "ID",
		usesEtcdctl: true,
	}
}

// inEtcdPod returns the command that runs etcdctl in the static pod of a healthy member.
func inEtcdPod(t *tree.Tree, certificates string) string {
	node := t.NodeOfHealthyMember()
	if !IsShellSafeName(node) {
		node = "HEALTHY-NODE"
	}
	return shell.Command("kubectl --kubeconfig WORKLOAD-KUBECONFIG exec -n kube-system etcd-%s -- etcdctl", node) + certificates
}

func kubeadmCertificates(t *tree.Tree) string {
	configured := t.Pool.Find("spec", "kubeadmConfigSpec", "clusterConfiguration", "certificatesDir").Text()
	folder := path.Join(cmp.Or(configured, "/etc/kubernetes/pki"), "etcd")
	return certificateFlags(folder+"/ca", folder+"/peer")
}

func rancherCertificates(distribution string) string {
	folder := "/var/lib/rancher/" + distribution + "/server/tls/etcd"
	return certificateFlags(folder+"/server-ca", folder+"/server-client")
}

// certificateFlags takes paths without their extensions. Without these flags, etcdctl times out as if etcd were down.
func certificateFlags(authority, client string) string {
	return shell.Suffix([]string{"--cacert", authority + ".crt", "--cert", client + ".crt", "--key", client + ".key"})
}

var talosTools = etcdTools{
	list:       etcdAction{command: "talosctl --talosconfig WORKLOAD-TALOSCONFIG -n HEALTHY-NODE etcd members"},
	health:     etcdAction{how: " of each member", command: "talosctl --talosconfig WORKLOAD-TALOSCONFIG -n NODE etcd status"},
	remove:     etcdAction{command: "talosctl --talosconfig WORKLOAD-TALOSCONFIG -n HEALTHY-NODE etcd remove-member ID"},
	memberKey:  "ID",
	untestedOn: "Talos",
}

// k0sTools ask each host, because every member of k0s advertises 127.0.0.1 to clients.
var k0sTools = etcdTools{
	list:   etcdAction{how: ", on a healthy controller's host", command: "k0s etcd member-list"},
	health: etcdAction{how: ": run that command on the host of each member, which is down unless it answers"},
	remove: etcdAction{
		how:     ": run this on a healthy controller of the workload cluster, and never without the flag",
		command: "k0s etcd leave --peer-address ADDRESS",
	},
	memberKey:  "IP address",
	untestedOn: "k0s",
}
