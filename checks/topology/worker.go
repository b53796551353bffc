package topology

import (
	"cmp"
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// Worker is the existing MachineDeployment or MachinePool of a topology entry, with its Machines or Nodes.
type Worker struct {
	*model.Object
	version version.Version
	// machines are those of a MachineDeployment.
	machines []*model.Object
	// ignoresKubelets is true if the user's Cluster API compares only spec.version of those.
	ignoresKubelets bool
	// nodes are those of a MachinePool. missingNodes names the ones that the input lacks.
	nodes        []*model.Object
	missingNodes []string
}

func newWorker(o *model.Object) *Worker {
	return &Worker{Object: o, version: parseVersion(o.Get("spec", "template", "spec", "version"))}
}

// versionText returns the version as written. Cluster API compares it as a string with the kubelets' versions.
func (w *Worker) versionText() string { return w.version.String() }

// oldestVersion returns the worker's version, or that of a MachinePool's kubelet at an older minor.
func (w *Worker) oldestVersion() version.Version {
	lowest := w.version
	for _, n := range w.nodes {
		if v := parseVersion(n.Get("status", "nodeInfo", "kubeletVersion")); !v.IsZero() && version.Older(v, lowest, version.IgnoreBuild) && v.Minor() < lowest.Minor() {
			lowest = v
		}
	}
	return lowest
}

// firstOutdatedMachine describes a Machine or Node that is not at the worker's version, or returns "".
// Like Cluster API's webhook, it checks a Machine's spec and kubelet, and a Node's kubelet.
func (w *Worker) firstOutdatedMachine() string {
	for _, m := range w.machines {
		if spec := m.Get("spec", "version").Text(); spec != w.versionText() {
			return fmt.Sprintf("Machine/%s is at %s", m.Name, orNone(spec))
		}
		if kubelet := kubeletVersion(m); !w.ignoresKubelets && kubelet != "" && kubelet != w.versionText() {
			return fmt.Sprintf("the kubelet of Machine/%s reports %s", m.Name, kubelet)
		}
	}
	for _, n := range w.nodes {
		if kubelet := kubeletVersion(n); kubelet != w.versionText() {
			return fmt.Sprintf("the kubelet of Node/%s reports %s", n.Name, orNone(kubelet))
		}
	}
	return ""
}

// kubeletVersionWithOtherSuffix returns a kubelet's version if suffixes, which distributions add, are
// the only difference from the worker's version. Otherwise it returns "".
func (w *Worker) kubeletVersionWithOtherSuffix() string {
	if w.ignoresKubelets {
		return ""
	}
	found := ""
	for _, o := range append(append([]*model.Object{}, w.machines...), w.nodes...) {
		if o.Kind == model.MachineKind.Kind && o.Get("spec", "version").Text() != w.versionText() {
			return ""
		}
		kubelet := kubeletVersion(o)
		if kubelet == "" || kubelet == w.versionText() {
			continue
		}
		v := parseVersion(o.Get("status", "nodeInfo", "kubeletVersion"))
		if v.IsZero() || version.Compare(v, w.version, version.CoreOnly) != version.Equal {
			return ""
		}
		found = kubelet
	}
	return found
}

func kubeletVersion(o *model.Object) string {
	return o.Get("status", "nodeInfo", "kubeletVersion").Text()
}

func orNone(text string) string { return cmp.Or(text, "no version") }

// whyNotRunning says why a worker pool or one of its machines is not at a version, or returns "".
func (w *Worker) whyNotRunning(want version.Version) string {
	if !version.SameNormalForm(w.version, want) {
		return fmt.Sprintf("is at %s and has not reached %s yet", orNone(w.versionText()), want)
	}
	if rolling := w.firstOutdatedMachine(); rolling != "" {
		return fmt.Sprintf("is still upgrading to %s (%s)", w.version, rolling)
	}
	return ""
}
