package health

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
)

// sign is a condition of a Machine that holds the next step.
type sign struct {
	condition, status string
	// reason is the beginning of the condition's reason, "" for any.
	reason string
	block  string
	// normal for some time: it holds the next step when it lasts, or says that
	// something failed.
	normal bool
}

func (s sign) matches(c Condition) bool {
	return c.Type == s.condition && c.Status == s.status && strings.HasPrefix(c.Reason, s.reason)
}

// leavingSigns are those of machines that are being deleted, in both API versions.
var leavingSigns = []sign{
	{"Deleting", "True", "DrainingNode", ByDrain, true},
	{"Deleting", "True", "WaitingForVolumeDetach", ByDrain, true},
	{"Deleting", "True", "WaitingForPre", ByHook, false},
	{"Deleting", "True", "", ByInfrastructure, true},
	{"DrainingSucceeded", "False", "", ByDrain, true},
	{"VolumeDetachSucceeded", "False", "", ByDrain, true},
	{"PreDrainDeleteHookSucceeded", "False", "", ByHook, false},
	{"PreTerminateDeleteHookSucceeded", "False", "", ByHook, false},
	{"InfrastructureReady", "False", "Delet", ByInfrastructure, true},
}

// comingSigns are those of machines that a rollout needs.
var comingSigns = []sign{
	{"BootstrapConfigReady", "False", "", ByBootstrap, true},
	{"BootstrapReady", "False", "", ByBootstrap, true},
	{"InfrastructureReady", "False", "", ByInfrastructure, true},
	{"NodeHealthy", "False", "", ByNode, true},
	{"NodeHealthy", "Unknown", "", ByNode, true},
}

// stayingSigns are those of machines that are there.
var stayingSigns = []sign{
	{"OwnerRemediated", "False", "", ByRemediation, false},
	{"Updating", "True", "InPlaceUpdateFailed", ByUpdate, false},
	{"Updating", "True", "InPlaceUpdateBlocked", ByUpdate, false},
	{"Updating", "False", "InPlaceUpdateBlocked", ByUpdate, false},
}

func (r *Report) blockedByMachine(m *checks.Object) {
	if deleting(m) {
		known := len(r.Blockers)
		r.blockedBySign(m, leavingSigns)
		if len(r.Blockers) == known {
			r.blockedByHook(m)
		}
		if c := r.condition(m, "HealthCheckSucceeded"); c.False() && len(r.Blockers) > known {
			r.Blockers[known].Message += "; it goes because its health check failed: " + c.Summary()
		}
		return
	}
	r.blockedBySign(m, stayingSigns)
	if r.Current[m] && !r.failed(m) {
		r.blockedBySign(m, comingSigns)
	}
}

// blockedBySign takes the first sign that a Machine shows.
func (r *Report) blockedBySign(m *checks.Object, signs []sign) {
	for _, s := range signs {
		for _, c := range r.of(m) {
			if !s.matches(c) {
				continue
			}
			own := s.block == ByHook && onlyProviderHooks(m, hookPrefix(c))
			if (s.normal || own) && r.inTime(m, c) {
				continue
			}
			if own && r.hookJustReached(m) {
				return
			}
			b := r.Block(m, c, s.block)
			switch {
			case own:
				b.Remedy = providerHookAdvice
			case strings.Contains(c.Type+c.Reason, "VolumeDetach"):
				b.Remedy = volumeAdvice
			}
			return
		}
	}
}

// inTime reports whether a Machine's step may still end by itself.
func (r *Report) inTime(m *checks.Object, c Condition) bool {
	switch {
	case c.Failed():
		return false
	case deleting(m):
		return r.Now.Sub(deleted(m)) < Startup
	case hasNode(m):
		return r.Now.Sub(latest(created(m), c.Changed)) < r.machineLimit(classes[c.Type])
	}
	return r.Now.Sub(created(m)) < classes[c.Type].limit
}

const (
	preDrainHook     = "pre-drain.delete.hook.machine.cluster.x-k8s.io"
	preTerminateHook = "pre-terminate.delete.hook.machine.cluster.x-k8s.io"
)

// providerHooks name the deletion hooks that control plane providers set and remove
// themselves: those of kubeadm and k0s, RKE2, Talos and k3s.
var providerHooks = []string{"kcp-cleanup", "rke2-cleanup", "rke2-lb-exclusion", "tcp-cleanup", "k3s"}

// hookPrefix is the annotation prefix of the hooks that a condition waits for.
func hookPrefix(c Condition) string {
	if strings.Contains(c.Type+c.Reason, "PreTerminate") {
		return preTerminateHook
	}
	return preDrainHook
}

func isProviderHook(key string, value checks.Value) bool {
	_, name, named := strings.Cut(key, "/")
	if !named {
		name = value.Text() // k3s uses the bare prefix as its key
	}
	return slices.Contains(providerHooks, name)
}

// heldBy names a Machine's hooks of one phase, "" when it has none.
func heldBy(m *checks.Object, prefix string) string {
	var hooks []string
	for key := range m.Get("metadata", "annotations").Fields() {
		if strings.HasPrefix(key, prefix) {
			hooks = append(hooks, key)
		}
	}
	if len(hooks) == 0 {
		return ""
	}
	slices.Sort(hooks)
	return "it is held by annotation " + strings.Join(hooks, " and ")
}

// awaitsProviderID reports whether a Machine has an instance, but no Node with its provider
// ID. Cluster API cannot tell a node that never joined from one that joined without the ID.
func (r *Report) awaitsProviderID(m *checks.Object) bool {
	return isMachine(m) && !hasNode(m) && r.condition(m, "InfrastructureReady").True()
}

// onlyProviderHooks reports whether a Machine has hooks of one phase, and all of them
// belong to its control plane provider.
func onlyProviderHooks(m *checks.Object, prefix string) bool {
	found := false
	for key, value := range m.Get("metadata", "annotations").Fields() {
		if !strings.HasPrefix(key, prefix) {
			continue
		}
		if !isProviderHook(key, value) {
			return false
		}
		found = true
	}
	return found
}

// hookJustReached reports whether a deletion reached its pre-terminate hooks a moment
// ago. After a long drain, the deletion timestamp does not tell.
func (r *Report) hookJustReached(m *checks.Object) bool {
	c := r.condition(m, "PreTerminateDeleteHookSucceeded")
	return c.False() && !r.lasting(c)
}

// blockedByHook finds a pre-drain hook that no condition reports yet.
func (r *Report) blockedByHook(m *checks.Object) {
	recent := r.Now.Sub(deleted(m)) < Startup
	for key, v := range m.Get("metadata", "annotations").Fields() {
		if strings.HasPrefix(key, preDrainHook) && (!recent || !isProviderHook(key, v)) {
			r.Block(m, Condition{Reason: "WaitingForPreDrainHook", Message: "annotation " + key + " must be removed before the node is drained", Value: v}, ByHook)
			return
		}
	}
}

// Draining finds the condition with which a deleted Machine waits for its pods to be evicted.
func Draining(m *checks.Object) (Condition, bool) {
	for _, c := range Conditions(m) {
		for _, s := range leavingSigns {
			if s.block == ByDrain && s.matches(c) && !strings.Contains(c.Type+c.Reason, "VolumeDetach") {
				return c, deleting(m)
			}
		}
	}
	return Condition{}, false
}
