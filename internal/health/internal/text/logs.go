package text

import (
	"cmp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// logsOfStep ends a piece of advice with the command that shows the logs of the responsible controller,
// such as ": kubectl logs -n capv-system deployment/capv-controller-manager". For a condition that a third
// party added to a Cluster API object, it says how to find that controller instead.
func logsOfStep(t *tree.Tree, unmet steps.Unmet) string {
	rootCause := unmet.RootCause()
	o := rootCause.Object
	isNonStandardCondition := rootCause.Type != "" && tree.Condition{Type: rootCause.Type}.Role() == conditions.ProviderDefined
	if !isNonStandardCondition || o.GroupKind() != tree.ClusterAPIKind(o.Kind) {
		return logsOf(t, responsibleReference(t, unmet))
	}

	return "; that controller is not part of Cluster API, so look for its name among the field managers of the status: " +
		shell.Command("kubectl get %s.%s %s -n %s -o yaml --show-managed-fields", strings.ToLower(o.Kind), o.Group(), o.Name, o.Namespace) + model.ContextFlag(t.Pool.Object)
}

// responsibleReference names the object whose controller knows most about a step. The input may lack it.
func responsibleReference(t *tree.Tree, unmet steps.Unmet) model.Reference {
	rootCause := unmet.RootCause().Object.Reference()
	if unmet.SpecialCase == steps.ControlPlaneHook || unmet.SpecialCase == steps.UnhealthyControlPlaneMember {
		return t.Pool.Reference() // the control plane's controller writes these on its Machines
	}
	if len(unmet.Causes) > 0 && rootCause.GroupKind != tree.ClusterAPIKind("Cluster") {
		return rootCause
	}

	// Cluster API and HyperShift only wait at these steps, so point at the provider.
	var awaited model.Reference
	switch {
	case unmet.Step == steps.ClusterInfrastructure:
		awaited = t.ClusterInfrastructureReference()
	case unmet.Step == steps.InitializeControlPlane:
		awaited = t.ControlPlaneReference()
	case unmet.Step == steps.BootstrapData:
		awaited = unmet.Object.BootstrapReference()
	case unmet.SpecialCase == steps.ProviderFailure && t.IsMachinePool() && t.Pool.Condition("InfrastructureReady").False():
		awaited = t.InstanceReference(t.Pool) // The MachinePool's Ready only repeats the provider's error.
	case unmet.Step == steps.CreateInstance, unmet.Step == steps.DeleteInstance, unmet.SpecialCase == steps.AwaitsBareMetalHostRelease:
		awaited = t.InstanceReference(unmet.Object)
	}
	return cmp.Or(awaited, rootCause)
}

// logsOf continues a sentence with the command that shows the logs of an object's controller
// or, if that is not known, with one that finds it.
func logsOf(t *tree.Tree, o model.Reference) string {
	contextFlag := model.ContextFlag(t.Pool.Object)
	if controller := t.ControllerOf(o); controller.Name != "" {
		return ": " + shell.Command("kubectl logs -n %s deployment/%s", controller.Namespace, controller.Name) + contextFlag
	}

	find := "kubectl get deployments -A"
	if strings.HasSuffix(o.Group, ".cluster.x-k8s.io") {
		find += " -l cluster.x-k8s.io/provider"
	}
	return ": " + shell.Command("kubectl logs -n NAMESPACE deployment/NAME") + contextFlag + ", with the names from " + find + contextFlag
}
