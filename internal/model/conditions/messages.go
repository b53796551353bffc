package conditions

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// Cluster API and HyperShift put some facts only into messages. This file reads those formats.
// Each phrase has a space, which the name of an object cannot have. Releases reword their messages, so a
// message that is not recognized must never make a pool Healthy, Degraded or Stuck.

// UsefulMessage returns the message, or "" if it is only the "1 of 2 completed" of a v1beta1 summary.
func UsefulMessage(c Condition) string {
	if !strings.Contains(c.Message, "completed") {
		return c.Message
	}
	if f := strings.Fields(c.Message); len(f) == 4 && f[1] == "of" && f[3] == "completed" {
		return ""
	}
	return c.Message
}

// ScalingBlocked reports whether a pool or MachineSet cannot add or remove a machine.
func (c Condition) ScalingBlocked() bool {
	switch c.Type {
	case "ScalingUp", "ScalingDown":
		// Since v1.15, a MachineDeployment calls any slow deletion a block, even within the drain's timeout.
		listsBlock := strings.Contains(c.Message, "\n* Blocked because ") && !c.DeletionOverdue()
		return c.True() && (listsBlock || c.AwaitsMembers() || strings.Contains(c.Message, "is blocked because"))
	case "MachinesCreated":
		return c.False()
	case "MachineSetReady":
		return c.False() && c.Reason == "PreflightCheckFailed"
	}
	return false
}

// WouldLackTemplate reports whether a pool that is not scaling up says that a template for new machines is missing.
func WouldLackTemplate(c Condition) bool {
	namesMissingObject := strings.Contains(c.Message, " does not exist") || strings.Contains(c.Message, " do not exist")
	return c.Type == "ScalingUp" && strings.Contains(c.Message, "would be blocked because") && namesMissingObject
}

// LacksEtcdMember reports whether etcd has no member for a Machine, in the words of either API version.
func LacksEtcdMember(c Condition) bool {
	saysSo := strings.Contains(c.Message, "have an etcd member for Node") || strings.Contains(c.Message, "Missing etcd member")
	return c.Type == "EtcdMemberHealthy" && saysSo
}

// PreflightFailed reports whether a preflight check of a MachineSet has failed.
func (c Condition) PreflightFailed() bool {
	return c.Reason == "PreflightCheckFailed" || strings.Contains(c.Message, "preflight check failed")
}

// AwaitsControlPlane reports whether a preflight check waits for a stable control plane.
func (c Condition) AwaitsControlPlane() bool {
	return c.failsPreflight("ControlPlaneIsStable")
}

// ReportsVersionSkew reports whether a preflight check finds a skew between a MachineSet and its control plane.
func ReportsVersionSkew(c Condition) bool {
	return c.failsPreflight("KubernetesVersionSkew") || c.failsPreflight("KubeadmVersionSkew")
}

// failsPreflight matches "preflight check failed", and the "preflight failed" of older controllers.
func (c Condition) failsPreflight(check string) bool {
	return strings.Contains(c.Message, `("`+check+`" preflight `)
}

// AwaitsMembers reports whether a control plane does not scale because it waits for its members.
func (c Condition) AwaitsMembers() bool {
	return strings.Contains(c.Message, "\n* waiting for ") || strings.Contains(c.Message, "\n* Waiting for ")
}

var plainScaleUp = regexp.MustCompile(`^Scaling up from \d+ to \d+ replicas?$`)

// ScaleUpIsUnexplained reports whether a pool or MachineSet lacks Machines, and gives a reason that we do not recognize.
func (c Condition) ScaleUpIsUnexplained() bool {
	lacksMachines := c.Type == "ScalingUp" && c.True() || c.Reason == "PreflightCheckFailed"
	if !lacksMachines || c.Message == "" || plainScaleUp.MatchString(c.Message) {
		return false
	}
	return !strings.Contains(c.Message, `" preflight `) && !strings.Contains(c.Message, " not exist")
}

// LacksBootstrapTemplate reports whether the bootstrap template for a new Machine is missing or cannot be cloned.
func (c Condition) LacksBootstrapTemplate() bool {
	return c.Reason == "BootstrapTemplateCloningFailed" || strings.Contains(c.Message, "ConfigTemplate does not exist")
}

// PodsLeft counts the pods that a drain waits for. The message lists each as NAMESPACE/NAME, so slashes
// are counted. A long list ends in "... (3 more)".
func (c Condition) PodsLeft() int {
	n := 0
	for line := range strings.Lines(c.Message) {
		if !strings.HasPrefix(line, "* Pod") && !strings.HasPrefix(line, "After above Pods") {
			continue
		}
		n += strings.Count(line, "/")
		if _, truncated, cut := strings.Cut(line, "... ("); cut {
			count, _, _ := strings.Cut(truncated, " ")
			more, _ := strconv.Atoi(count)
			n += more
		}
	}
	return n
}

// DrainProgress returns a text that changes when a drain advances. If the message of a Machine's drain is not
// recognized, any change of it may be progress.
func (c Condition) DrainProgress() string {
	if c.Reason == "DrainingNode" && c.PodsLeft() == 0 {
		return c.Message
	}
	return strconv.Itoa(c.PodsLeft())
}

// DeletionOverdue reports whether the message says that a Machine has been deleting for over 15 minutes.
func (c Condition) DeletionOverdue() bool {
	return strings.Contains(c.Message, "in deletion since more than ") || strings.Contains(c.Message, "deletion in progress since more than ")
}

// MessageQuotes reports whether the message of a summary condition has a line about the given condition type.
func MessageQuotes(c Condition, typ string) bool { return strings.Contains(c.Message, "* "+typ+":") }

var quotedCondition = regexp.MustCompile(`\* [\w.]+: `)

// QuotesNoCondition reports whether a summary has a message, in which we recognize no line about another condition.
func (c Condition) QuotesNoCondition() bool {
	return c.Message != "" && !quotedCondition.MatchString(c.Message)
}

var awaitsNodeReasons = []string{
	"WaitingForDataSecret", "WaitingForInfrastructure", "WaitingForNodeRef", "NodeProvisioning", "NodeDoesNotExist",
}

// AwaitsNode reports whether a summary condition mentions a Machine that has not joined yet.
func (c Condition) AwaitsNode() bool {
	return c.hasReason(awaitsNodeReasons...) || strings.Contains(c.Message, "* NodeHealthy: Waiting for ")
}

// MachineCountInMessage returns the 5 of a NodePool's "2 of 5 machines are not ready", or 0.
func MachineCountInMessage(c Condition) int {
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

// InPlaceTarget reads the payload hash to which the progress of the in-place upgrader refers, or returns "".
func InPlaceTarget(message string) string {
	_, rest, _ := strings.Cut(message, "Target Config version: ")
	hash, _, _ := strings.Cut(rest, ".")
	return hash
}

var degradedNode = regexp.MustCompile(`^[Nn]ode ([^\s:]+)`)

// InPlaceFailedNode reads the name in the in-place upgrader's message "Node NAME in nodepool degraded: REASON",
// or returns "".
func InPlaceFailedNode(message string) string {
	if match := degradedNode.FindStringSubmatch(message); match != nil {
		return match[1]
	}
	return ""
}

// LostNode reports whether a summary condition mentions a Machine whose Node is down or gone.
func (c Condition) LostNode() bool {
	return c.hasReason("NodeConditionsFailed", "NodeNotFound", "NodeNotHealthy", "NodeDeleted") || strings.Contains(c.Message, "* Node.")
}

// ReportsNodeDown reports whether a Machine's NodeReady or NodeHealthy shows that its Node is not Ready, or is gone.
// In v1beta1, only the message tells such a Node from one that is under pressure.
func ReportsNodeDown(c Condition) bool {
	if c.Type == "NodeReady" && c.False() || c.hasReason("NodeReadyUnknown", "NodeHealthyUnknown", "NodeDeleted", "NodeNotFound") {
		return true
	}
	isSilent := c.Reason == "NodeConditionsFailed" && c.Status == "Unknown"
	return isSilent || strings.Contains(c.Message, "Node condition Ready is ") || strings.Contains(c.Message, "* Node.Ready: ")
}

// reasons returns the single reasons in Cluster API's "Reason @ Machine/name" or HyperShift's "A,B".
func (c Condition) reasons() []string {
	joined, _, _ := strings.Cut(c.Reason, " @ ")
	return strings.Split(joined, ",")
}

// QuotesMachine reports whether a v1beta1 summary repeats the reason of one Machine.
func QuotesMachine(c Condition) bool { return strings.Contains(c.Reason, " @ ") }

// NamesInstanceFailure reports whether one of the reasons is a provider's reason for a failed instance.
func NamesInstanceFailure(c Condition) bool {
	return slices.ContainsFunc(c.reasons(), provider.IsInstanceFailure)
}

// NamesLostInstance reports whether a possibly combined reason means a stopped or deleted instance.
func NamesLostInstance(reason string) bool {
	return slices.ContainsFunc(Condition{Reason: reason}.reasons(), provider.IsLostInstance)
}

func (c Condition) hasReason(reasons ...string) bool {
	return slices.ContainsFunc(c.reasons(), func(reason string) bool { return slices.Contains(reasons, reason) })
}

// OutdatedField returns the field of a KubeadmControlPlane because of which a Machine's UpToDate is False.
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

// HookBlocks reports whether a lifecycle hook blocks a topology. Newer releases say so only in the message.
func (c Condition) HookBlocks() bool {
	return c.Reason == "LifecycleHookBlocking" || strings.Contains(c.Message, "hooks are blocking") || strings.Contains(c.Message, `" is blocking`)
}

// LacksNetwork reports whether a message repeats a kubelet's complaint about its network plugin.
func LacksNetwork(message string) bool {
	phrases := []string{"NetworkPluginNotReady", "Network plugin returns error", "cni plugin not initialized", "CNI configuration file"}
	return slices.ContainsFunc(phrases, func(phrase string) bool { return strings.Contains(message, phrase) })
}
