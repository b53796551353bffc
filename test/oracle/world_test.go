package oracle

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
)

// world is a Cluster with a topology, what is observed of it, and a change.
type world struct {
	seed uint64
	*rand.Rand
	// old and new are the Cluster as persisted and as wanted.
	old, new string
	// observed are the objects beside it.
	observed []string
}

// ladder are the versions that occur; odd ones are rare.
var (
	ladder = []string{"v1.29.8", "v1.30.4", "v1.31.4", "v1.31.9", "v1.32.1", "v1.33.0", "v1.34.2"}
	odd    = []string{"v1.31.4-rc.1", "v1.31.4-rc.2", "v1.31.4+rke2r1", "v1.31.4+rke2r2", "v1.32.0-rc.0", "v1.32.1+k0s.0", "v2.0.0", "1.32.1", "v1.32", "v1.032.1", "v1.32.1-", "latest", "v1.31.4+b_d"}
)

// one draws an element.
func one[T any](w *world, list []T) T { return list[w.IntN(len(list))] }

// rarely is true once in n times.
func (w *world) rarely(n int) bool { return w.IntN(n) == 0 }

// near draws a version at most two rungs above or one below another.
func (w *world) near(version string) string {
	if w.rarely(8) {
		return one(w, odd)
	}
	at := max(slices.Index(ladder, version), 0)
	return ladder[min(max(at+w.IntN(4)-1, 0), len(ladder)-1)]
}

// astray is the version itself, or rarely another one.
func (w *world) astray(version string) string {
	if w.rarely(10) {
		return w.near(version)
	}
	return version
}

func newWorld(seed uint64) *world {
	w := &world{seed: seed, Rand: rand.New(rand.NewPCG(seed, 1))}
	from := one(w, ladder[1:6])
	if w.rarely(10) {
		from = one(w, odd[:6])
	}
	to := from
	if !w.rarely(6) {
		to = w.near(from)
	}
	class := one(w, []string{"general", "general", "general", "spare"})
	pools := []string{"md-0", "md-1", "mp-0"}[:w.IntN(4)]
	w.old = w.cluster(from, class, pools, false)
	if w.rarely(8) {
		class = one(w, []string{"general", "spare"})
	}
	if w.rarely(500) {
		class = "absent" // for which the webhook waits some seconds
	}
	wanted := slices.Clone(pools)
	if w.rarely(5) {
		wanted = append(wanted, one(w, []string{"md-2", "mp-1"}))
	}
	if len(wanted) > 1 && w.rarely(6) {
		wanted = wanted[1:]
	}
	w.new = w.cluster(to, class, wanted, true)
	w.observe(from, pools)
	return w
}

func (w *world) cluster(version, class string, pools []string, wanted bool) string {
	var b strings.Builder
	b.WriteString("apiVersion: cluster.x-k8s.io/v1beta2\nkind: Cluster\nmetadata:\n  name: shop\n  namespace: default\n")
	var annotations []string
	if wanted && w.rarely(15) {
		annotations = append(annotations, `unsafe.topology.cluster.x-k8s.io/disable-update-version-check: ""`)
	}
	if w.rarely(15) {
		annotations = append(annotations, "runtime.cluster.x-k8s.io/pending-hooks: "+one(w, []string{"AfterClusterUpgrade", "BeforeClusterDelete", "AfterClusterUpgrade,BeforeClusterDelete"}))
	}
	if w.rarely(10) {
		annotations = append(annotations, "topology.cluster.x-k8s.io/upgrade-concurrency: "+one(w, []string{`"1"`, `"3"`, `"0"`, `"-1"`, "x", `" 2"`, `"+2"`, `"1.0"`}))
	}
	if len(annotations) > 0 {
		b.WriteString("  annotations:\n    " + strings.Join(annotations, "\n    ") + "\n")
	}
	fmt.Fprintf(&b, `spec:
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: shop-cp}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerCluster, name: shop}
  topology:
    classRef: {name: %s}
    version: %s
`, class, version)
	if len(pools) > 0 {
		b.WriteString("    workers:\n")
	}
	for _, lane := range []string{"machineDeployments", "machinePools"} {
		var entries []string
		for _, p := range pools {
			if strings.HasPrefix(p, "mp") == (lane == "machinePools") {
				entries = append(entries, w.entry(p))
			}
		}
		if len(entries) > 0 {
			b.WriteString("      " + lane + ":\n" + strings.Join(entries, ""))
		}
	}
	return b.String()
}

func (w *world) entry(name string) string {
	text := fmt.Sprintf("      - {class: workers, name: %s, replicas: %d", name, 1+w.IntN(3))
	if w.rarely(12) {
		text += `, metadata: {annotations: {"topology.cluster.x-k8s.io/defer-upgrade": ""}}`
	}
	return text + "}\n"
}

func (w *world) observe(from string, pools []string) {
	for _, class := range []string{"general", "spare"} {
		w.observed = append(w.observed, w.class(class))
	}
	plain := "v" + strings.TrimPrefix(from, "v")
	if !w.rarely(40) {
		w.observed = append(w.observed, w.controlPlane(w.astray(plain)))
	}
	if w.rarely(20) {
		pools = append(slices.Clone(pools), "md-9") // without an entry
	}
	for _, p := range pools {
		if !w.rarely(20) {
			w.observed = append(w.observed, w.pool(p, w.astray(plain))...)
		}
	}
}

func (w *world) class(name string) string {
	const ref = "{apiVersion: %s/v1beta2, kind: %s, name: x}"
	template := func(group, kind string) string { return fmt.Sprintf(ref, group+".cluster.x-k8s.io", kind) }
	worker := fmt.Sprintf("[{class: workers, bootstrap: {templateRef: %s}, infrastructure: {templateRef: %s}}]",
		template("bootstrap", "KubeadmConfigTemplate"), template("infrastructure", "DockerMachineTemplate"))
	text := fmt.Sprintf(`apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata: {name: %s, namespace: default, generation: 1}
spec:
  infrastructure: {templateRef: %s}
  controlPlane:
    templateRef: %s
    machineInfrastructure: {templateRef: %s}
  workers:
    machineDeployments: %s
    machinePools: %s
`, name, template("infrastructure", "DockerClusterTemplate"), template("controlplane", "KubeadmControlPlaneTemplate"),
		template("infrastructure", "DockerMachineTemplate"), worker, textedit.First(worker, "DockerMachineTemplate", "DockerMachinePoolTemplate"))
	if w.rarely(3) {
		text += "  kubernetesVersions: [" + strings.Join(ladder[w.IntN(3):4+w.IntN(4)], ", ") + "]\n"
	}
	return text + `status:
  observedGeneration: 1
  conditions: [{type: VariablesReady, status: "True", reason: VariablesReady, lastTransitionTime: "2026-01-01T00:00:00Z"}]
`
}

func (w *world) controlPlane(version string) string {
	runs := w.astray(version)
	status := "{version: " + runs + "}"
	switch w.IntN(12) {
	case 0:
		status = "{replicas: 0}"
	case 1, 2, 3:
		status = fmt.Sprintf("{version: %s, versions: [{version: %s, replicas: 2}, {version: %s, replicas: 1}]}", runs, runs, w.astray(version))
	}
	return fmt.Sprintf(`apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: shop-cp, namespace: default, labels: {cluster.x-k8s.io/cluster-name: shop}}
spec: {version: %s, replicas: 3}
status: %s
`, version, status)
}

// pool is the object of a pool with what it runs: a Machine or a Node.
func (w *world) pool(name, version string) []string {
	machine, kubelet := w.astray(version), w.astray(version)
	if w.rarely(20) {
		kubelet += "-eks-1"
	}
	node := fmt.Sprintf(`apiVersion: v1
kind: Node
metadata: {name: node-%s, annotations: {cluster.x-k8s.io/cluster-name: shop, cluster.x-k8s.io/cluster-namespace: default}}
status: {nodeInfo: {kubeletVersion: %s}}
`, name, kubelet)
	if strings.HasPrefix(name, "mp") {
		return []string{node, fmt.Sprintf(`apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata: {name: shop-%[1]s, namespace: default, labels: {cluster.x-k8s.io/cluster-name: shop, topology.cluster.x-k8s.io/owned: "", topology.cluster.x-k8s.io/pool-name: %[1]s}}
spec: {clusterName: shop, template: {spec: {clusterName: shop, version: %[2]s}}}
status: {nodeRefs: [{name: node-%[1]s}]}
`, name, version)}
	}
	return []string{fmt.Sprintf(`apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: shop-%[1]s, namespace: default, labels: {cluster.x-k8s.io/cluster-name: shop, topology.cluster.x-k8s.io/owned: "", topology.cluster.x-k8s.io/deployment-name: %[1]s}}
spec:
  clusterName: shop
  selector: {matchLabels: {topology.cluster.x-k8s.io/deployment-name: %[1]s}}
  template: {metadata: {labels: {topology.cluster.x-k8s.io/deployment-name: %[1]s}}, spec: {clusterName: shop, version: %[2]s}}
`, name, version), fmt.Sprintf(`apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata: {name: shop-%[1]s-a, namespace: default, labels: {cluster.x-k8s.io/cluster-name: shop, topology.cluster.x-k8s.io/deployment-name: %[1]s}}
spec: {clusterName: shop, version: %[2]s}
status: {nodeInfo: {kubeletVersion: %[3]s}}
`, name, machine, kubelet)}
}
