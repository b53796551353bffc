package compare

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// RemediationTrigger is a value in a manifest that makes a MachineHealthCheck replace healthy machines,
// although no template changes. There are three kinds:
//
//   - a normal condition that is listed as unhealthy, such as {type: Ready, status: "True"};
//   - an expression in unhealthyExpressions that is true for a healthy machine;
//   - the RemediateAnnotation in a machine template, from which it is copied to every Machine.
type RemediationTrigger struct {
	model.Value
	Why, Advice string
}

// Labels and annotations of Machines.
const (
	RemediateAnnotation = "cluster.x-k8s.io/remediate-machine"
	controlPlaneLabel   = "cluster.x-k8s.io/control-plane"
)

var healthCheckKind = model.GroupKind{Group: wellknown.ClusterAPIGroup, Kind: "MachineHealthCheck"}

// healthyStatus is the normal status of the conditions of the kubelet, node-problem-detector and a Machine.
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

const annotationReason = "the annotation " + RemediateAnnotation + " is copied to every Machine"

// annotationAdvice advises removing an annotation from a template, and names the field that replaces all machines
// once. It does not name a Cluster's spec.topology.rolloutAfter, on which no controller acts.
func annotationAdvice(annotation model.Value) string {
	field := "rollout.after (rolloutAfter in v1beta1)"
	isWithin := func(section string) bool { return strings.HasPrefix(annotation.Path(), section) }
	if isWithin("spec.topology.") || isWithin("spec.workers.") || isWithin("spec.controlPlane.") { // It is in a Cluster or ClusterClass.
		field = "rollout.after in the pool's entry of the Cluster's topology"
	}
	return "remove the annotation from the template; to replace all machines once, set " + field + " instead"
}

func conditionAdvice(c engine.Condition) string {
	unhealthy := "True"
	if c.Status == unhealthy {
		unhealthy = "False"
	}
	return "list the condition " + c.Type + ` with the status "` + unhealthy + `"`
}

func conditionReason(c engine.Condition) string {
	return "the condition " + c.Type + "=" + c.Status + " is listed as unhealthy, although it is normal for a healthy machine"
}

// newTriggers returns the triggers that o has, and that its old version in the base lacks.
func (m *assessment) newTriggers(o *model.Object) []RemediationTrigger {
	found := triggersOf(o)
	if len(found) == 0 {
		return nil
	}

	old, exists := m.Base.Get(o.GroupKind(), o.Namespace, o.Name)
	if !exists {
		return found
	}

	// Paths differ between API versions, so each old trigger cancels one new trigger with the same reason.
	for _, known := range triggersOf(old) {
		if i := slices.IndexFunc(found, func(t RemediationTrigger) bool { return t.Why == known.Why }); i >= 0 {
			found = slices.Delete(found, i, i+1)
		}
	}
	return found
}

func triggersOf(o *model.Object) []RemediationTrigger {
	// A bootstrap or infrastructure template annotates its own clones, not Machines.
	reachesMachines := o.Group() == wellknown.ClusterAPIGroup || strings.Contains(o.Kind, "ControlPlane")
	if !reachesMachines || o.GroupKind() == model.MachineKind {
		return nil
	}

	spec := o.Get("spec")
	if !spec.Mentions("unhealthy") && !spec.Mentions(RemediateAnnotation) {
		return nil
	}
	return findTriggers(spec)
}

// findTriggers searches a spec. Health checks and machine metadata are in many places, which
// also differ between API versions.
func findTriggers(v model.Value) []RemediationTrigger {
	out := lists.FlatMap(v.Items(), findTriggers)

	for key, field := range v.Fields() {
		switch key {
		case "variables", "patches": // their effect shows in the generated objects
		case "annotations":
			if annotation := field.Get(RemediateAnnotation); annotation.Exists() {
				out = append(out, RemediationTrigger{annotation, annotationReason, annotationAdvice(annotation)})
			}
		case "unhealthyConditions", "unhealthyNodeConditions", "unhealthyMachineConditions":
			for _, item := range field.Items() {
				if c := (engine.Condition{Type: item.Get("type").Text(), Status: item.Get("status").Text()}); isHealthy(c) {
					out = append(out, RemediationTrigger{item, conditionReason(c), conditionAdvice(c)})
				}
			}
		case expressionsField:
			out = append(out, expressionTriggers(field)...)
		default:
			out = append(out, findTriggers(field)...)
		}
	}
	return out
}

// remediationReason says why the change makes a health check replace a standalone pool's healthy
// machines, or returns "".
func (m *assessment) remediationReason(p *pool) string {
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

// maySelect reports whether a MachineHealthCheck may select the Machines of p. It does not if its
// selector names the control plane or another pool, or a label that the pool sets differently.
func maySelect(check *model.Object, p *pool) bool {
	for key, wanted := range check.Get("spec", "selector", "matchLabels").Fields() {
		poolLabel := p.new.Get("spec", "template", "metadata", "labels", key)
		namesThisDeployment := p.Kind == model.MachineDeploymentKind.Kind && wanted.Text() == p.Name
		switch {
		case key == controlPlaneLabel && p.Group == wellknown.ClusterAPIGroup:
			return false
		case key == wellknown.MachineDeploymentNameLabel && !namesThisDeployment:
			return false
		case poolLabel.Exists() && poolLabel.Text() != wanted.Text():
			return false
		}
	}
	return true
}

// generatedRemediationReason is remediationReason for a pool that a topology generates.
func generatedRemediationReason(before, after engine.Made) string {
	if hasRemediateAnnotation(after.Object) && !hasRemediateAnnotation(before.Object) {
		return annotationReason
	}
	for _, c := range after.Unhealthy {
		if isHealthy(c) && !slices.Contains(before.Unhealthy, c) {
			return conditionReason(c)
		}
	}
	return ""
}

func hasRemediateAnnotation(owner engine.Object) bool {
	return slices.ContainsFunc([]string{"template", "machineTemplate"}, func(template string) bool {
		_, found, _ := unstructured.NestedFieldNoCopy(owner, "spec", template, "metadata", "annotations", RemediateAnnotation)
		return found
	})
}

func remediationNote(pool, why string) model.NotEvaluated {
	return model.NotEvaluated{
		ID: "machines", Because: "a MachineHealthCheck may replace all machines of " + pool + ": " + why,
		How: "remove that annotation or condition",
	}
}
