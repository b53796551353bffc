package compare

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Labels and annotations of Machines.
const (
	RemediateAnnotation = "cluster.x-k8s.io/remediate-machine"
	controlPlaneLabel   = "cluster.x-k8s.io/control-plane"
	DeploymentLabel     = "cluster.x-k8s.io/deployment-name"
)

var healthCheckKind = model.GroupKind{Group: ClusterGroup, Kind: "MachineHealthCheck"}

// healthyStatus is the status that a condition has when all is well: those of the kubelet,
// of node-problem-detector, and of a Machine.
var healthyStatus = map[string]string{
	"Ready": "True", "MemoryPressure": "False", "DiskPressure": "False", "PIDPressure": "False", "NetworkUnavailable": "False",

	"KernelDeadlock": "False", "ReadonlyFilesystem": "False", "CorruptDockerOverlay2": "False", "FrequentKubeletRestart": "False",
	"FrequentDockerRestart": "False", "FrequentContainerdRestart": "False", "FrequentUnregisterNetDevice": "False",
	"KubeletUnhealthy": "False", "ContainerRuntimeUnhealthy": "False",

	"NodeReady": "True", "NodeHealthy": "True", "InfrastructureReady": "True", "BootstrapConfigReady": "True", "UpToDate": "True",
	"APIServerPodHealthy": "True", "ControllerManagerPodHealthy": "True", "SchedulerPodHealthy": "True", "EtcdPodHealthy": "True",
	"EtcdMemberHealthy": "True", "Paused": "False", "Deleting": "False", "Updating": "False",
}

func isHealthy(c engine.Condition) bool {
	status, known := healthyStatus[c.Type]
	return known && c.Status == status
}

// Trigger is a value that marks healthy machines for remediation.
type Trigger struct {
	model.Value
	Why string
}

const annotatedWhy = "the annotation " + RemediateAnnotation + " reaches every Machine"

func conditionWhy(c engine.Condition) string {
	return "the condition " + c.Type + "=" + c.Status + " is that of a healthy machine"
}

// newTriggers are those of an object, unless the base has as many.
func (m *assessment) newTriggers(o *model.Object) []Trigger {
	found := triggersOf(o)
	if len(found) == 0 {
		return nil
	}

	old, exists := m.Base.Get(o.GroupKind(), o.Namespace, o.Name)
	if !exists {
		return found
	}

	// Paths differ between API versions, so each trigger of the base excuses one of its kind.
	for _, known := range triggersOf(old) {
		if i := slices.IndexFunc(found, func(t Trigger) bool { return t.Why == known.Why }); i >= 0 {
			found = slices.Delete(found, i, i+1)
		}
	}
	return found
}

func triggersOf(o *model.Object) []Trigger {
	// A bootstrap or infrastructure template annotates its own clones, not Machines.
	reachesMachines := o.Group() == ClusterGroup || strings.Contains(o.Kind, "ControlPlane")
	if !reachesMachines || o.GroupKind() == machineKind {
		return nil
	}

	spec := o.Get("spec")
	if !spec.Mentions("unhealthy") && !spec.Mentions(RemediateAnnotation) {
		return nil
	}
	return triggers(spec)
}

// triggers searches a spec. Health checks and machine metadata are in many places, which
// also differ between API versions.
func triggers(v model.Value) []Trigger {
	var out []Trigger
	for _, item := range v.Items() {
		out = append(out, triggers(item)...)
	}

	for key, field := range v.Fields() {
		switch key {
		case "variables", "patches": // their effect shows in the generated objects
		case "annotations":
			if annotation := field.Get(RemediateAnnotation); annotation.Exists() {
				out = append(out, Trigger{annotation, annotatedWhy})
			}
		case "unhealthyConditions", "unhealthyNodeConditions", "unhealthyMachineConditions":
			for _, item := range field.Items() {
				if c := (engine.Condition{Type: item.Get("type").Text(), Status: item.Get("status").Text()}); isHealthy(c) {
					out = append(out, Trigger{item, conditionWhy(c)})
				}
			}
		default:
			out = append(out, triggers(field)...)
		}
	}
	return out
}

// remediation says why the change marks the healthy machines of a plain pool, if it does.
func (m *assessment) remediation(p *pool) string {
	if !hasMachines(p.new) {
		return ""
	}
	if found := m.newTriggers(p.new); len(found) > 0 {
		return found[0].Why
	}

	for _, check := range m.New.List(healthCheckKind, p.Namespace) {
		if check.Get("spec", "clusterName").Text() != p.Cluster || !maySelect(check, p) {
			continue
		}
		if found := m.newTriggers(check); len(found) > 0 {
			return found[0].Why
		}
	}
	return ""
}

// maySelect is false if a health check names another pool, or a label that the pool sets differently.
func maySelect(check *model.Object, p *pool) bool {
	for key, wanted := range check.Get("spec", "selector", "matchLabels").Fields() {
		own := p.new.Get("spec", "template", "metadata", "labels", key)
		namesThisDeployment := p.Kind == DeploymentKind.Kind && wanted.Text() == p.Name
		switch {
		case key == controlPlaneLabel && p.Group == ClusterGroup:
			return false
		case key == DeploymentLabel && !namesThisDeployment:
			return false
		case own.Exists() && own.Text() != wanted.Text():
			return false
		}
	}
	return true
}

// generatedRemediation is remediation for a pool that a topology generates.
func generatedRemediation(before, after engine.Made) string {
	if marksMachines(after.Object) && !marksMachines(before.Object) {
		return annotatedWhy
	}
	for _, c := range after.Unhealthy {
		if isHealthy(c) && !slices.Contains(before.Unhealthy, c) {
			return conditionWhy(c)
		}
	}
	return ""
}

func marksMachines(owner engine.Object) bool {
	return slices.ContainsFunc([]string{"template", "machineTemplate"}, func(template string) bool {
		_, found, _ := unstructured.NestedFieldNoCopy(owner, "spec", template, "metadata", "annotations", RemediateAnnotation)
		return found
	})
}

func remediated(pool, why string) model.NotEvaluated {
	return model.NotEvaluated{
		ID: "machines", Because: "a MachineHealthCheck may replace all machines of " + pool + ": " + why,
		How: "revert that edit",
	}
}
