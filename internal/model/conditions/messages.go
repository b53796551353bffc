package conditions

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// Cluster API and HyperShift put some facts only into messages. This file reads those formats.
// Each phrase has a space, which the name of an object cannot have.

// Words is the message, unless that is only the "1 of 2 completed" of a v1beta1 summary.
func (c Condition) Words() string {
	if !strings.Contains(c.Message, "completed") {
		return c.Message
	}
	if f := strings.Fields(c.Message); len(f) == 4 && f[1] == "of" && f[3] == "completed" {
		return ""
	}
	return c.Message
}

// ScalingBlocked reports whether an owner says that it cannot add or remove a machine.
func (c Condition) ScalingBlocked() bool {
	switch c.Type {
	case "ScalingUp", "ScalingDown":
		return c.True() && strings.Contains(c.Message, "is blocked because:")
	case "MachinesCreated":
		return c.False()
	case "MachineSetReady":
		return c.False() && c.Reason == "PreflightCheckFailed"
	}
	return false
}

// PreflightFailed reports whether a preflight check of a MachineSet has failed.
func (c Condition) PreflightFailed() bool {
	return c.Reason == "PreflightCheckFailed" || strings.Contains(c.Message, "preflight check failed")
}

// AwaitsControlPlane reports whether that check only waits for a stable control plane.
func (c Condition) AwaitsControlPlane() bool {
	return c.failsPreflight("ControlPlaneIsStable")
}

// VersionsDoNotFit reports whether that check finds a skew between a MachineSet and its control plane.
func VersionsDoNotFit(c Condition) bool {
	return c.failsPreflight("KubernetesVersionSkew") || c.failsPreflight("KubeadmVersionSkew")
}

// failsPreflight matches "preflight check failed", and the "preflight failed" of older controllers.
func (c Condition) failsPreflight(check string) bool {
	return strings.Contains(c.Message, `("`+check+`" preflight `)
}

// AwaitsMembers reports whether a control plane does not scale because it waits for its members.
func (c Condition) AwaitsMembers() bool { return strings.Contains(c.Message, "\n* waiting for ") }

// LacksBootstrapTemplate reports whether an owner cannot make the bootstrap config of a Machine.
func (c Condition) LacksBootstrapTemplate() bool {
	return c.Reason == "BootstrapTemplateCloningFailed" || strings.Contains(c.Message, "ConfigTemplate does not exist")
}

// PodsLeft counts the pods that a drain waits for. Lists end in "... (3 more)".
func (c Condition) PodsLeft() int {
	n := 0
	for line := range strings.Lines(c.Message) {
		if !strings.HasPrefix(line, "* Pod") && !strings.HasPrefix(line, "After above Pods") {
			continue
		}
		n += strings.Count(line, "/")
		if _, rest, cut := strings.Cut(line, "... ("); cut {
			count, _, _ := strings.Cut(rest, " ")
			more, _ := strconv.Atoi(count)
			n += more
		}
	}
	return n
}

// DeletionOverdue reports whether an owner says that a Machine has been deleting for 15 minutes.
func (c Condition) DeletionOverdue() bool {
	return strings.Contains(c.Message, "in deletion since more than ") || strings.Contains(c.Message, "deletion in progress since more than ")
}

// Mirrors reports whether a summary of Machines has a line for one of their condition types.
func (c Condition) Mirrors(typ string) bool { return strings.Contains(c.Message, "* "+typ+":") }

var awaitsNodeReasons = []string{
	"WaitingForDataSecret", "WaitingForInfrastructure", "WaitingForNodeRef", "NodeProvisioning", "NodeDoesNotExist",
}

// AwaitsNode reports whether a summary of Machines has one that has not joined yet.
func (c Condition) AwaitsNode() bool {
	return c.hasReason(awaitsNodeReasons...) || strings.Contains(c.Message, "* NodeHealthy: Waiting for ")
}

// MachinesSummedUp is how many machines a NodePool's summary counts, 0 if it does not say.
func MachinesSummedUp(c Condition) int {
	var failing, all int
	if _, err := fmt.Sscanf(c.Message, "%d of %d machines are not ", &failing, &all); err != nil {
		return 0
	}
	return all
}

// InPlaceProgress reads how many nodes HyperShift's in-place upgrader has, and how many it has updated.
func InPlaceProgress(message string) (total, updated int, found bool) {
	_, counts, _ := strings.Cut(message, "Total Nodes: ")
	_, err := fmt.Sscanf(counts, "%d. Upgraded: %d", &total, &updated)
	return total, updated, err == nil
}

// LostNode reports whether a summary of Machines has one whose node is down or gone.
func (c Condition) LostNode() bool {
	return c.hasReason("NodeConditionsFailed", "NodeNotFound", "NodeNotHealthy", "NodeDeleted") || strings.Contains(c.Message, "* Node.")
}

// reasons looks into the "Reason @ Machine/name" of Cluster API and the "A,B" of HyperShift.
func (c Condition) reasons() []string {
	own, _, _ := strings.Cut(c.Reason, " @ ")
	return strings.Split(own, ",")
}

// QuotesMachine reports whether a v1beta1 summary repeats the reason of one Machine.
func QuotesMachine(c Condition) bool { return strings.Contains(c.Reason, " @ ") }

// NamesInstanceFailure reports whether a summary repeats a reason with which a provider fails an instance.
func NamesInstanceFailure(c Condition) bool {
	return slices.ContainsFunc(c.reasons(), provider.InstanceFailure)
}

// NamesLostInstance reports whether a reason, or one that it sums up, is that of an instance which was stopped or deleted.
func NamesLostInstance(reason string) bool {
	return slices.ContainsFunc(Condition{Reason: reason}.reasons(), provider.LostInstance)
}

func (c Condition) hasReason(reasons ...string) bool {
	return slices.ContainsFunc(c.reasons(), func(reason string) bool { return slices.Contains(reasons, reason) })
}

// OutdatedField is the field of a KubeadmControlPlane for which a Machine's UpToDate is False.
func (c Condition) OutdatedField() string {
	switch {
	case strings.Contains(c.Message, "KubeadmConfig is not up-to-date"):
		return "spec.kubeadmConfigSpec"
	case strings.Contains(c.Message, " spec.rolloutAfter expired"):
		return "spec.rollout.after"
	case strings.Contains(c.Message, "Certificates will expire soon"):
		return "spec.rollout.before"
	case strings.Contains(c.Message, " is not up-to-date"):
		return "spec.machineTemplate.spec.infrastructureRef"
	}
	return "spec"
}

// KubeletDiffers reports whether Machines count as outdated because their kubelet has another
// version than their spec. Cluster API compares the two since v1.14.
func (c Condition) KubeletDiffers() bool {
	return strings.Contains(c.Message, "* Node.status.nodeInfo.kubeletVersion ")
}

// KubeletsDiffer reports whether an owner says that of any of its Machines.
func KubeletsDiffer(owner *model.Object) bool {
	return slices.ContainsFunc(Of(owner), Condition.KubeletDiffers)
}

// HookBlocks reports whether a lifecycle hook holds a topology. Newer releases say so only in the message.
func (c Condition) HookBlocks() bool {
	return c.Reason == "LifecycleHookBlocking" || strings.Contains(c.Message, "hooks are blocking") || strings.Contains(c.Message, `" is blocking`)
}

// LacksNetwork reports whether a message repeats a kubelet's complaint about its network plugin.
func LacksNetwork(message string) bool {
	phrases := []string{"NetworkPluginNotReady", "Network plugin returns error", "cni plugin not initialized", "CNI configuration file"}
	return slices.ContainsFunc(phrases, func(phrase string) bool { return strings.Contains(message, phrase) })
}
