package machinepool

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/userdata"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

func poolLabelsMismatch() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/labels-mismatch", Severity: model.Warning,
			Title: "The kubelet does not get the labels from var.node_labels, or gets a forbidden label",
			Why: "The Cluster API Terraform provider (CAPTF) passes the MachinePool's node labels in var.node_labels, and the module must hand " +
				"them to the kubelet as comma-separated key=value pairs. A label that the module drops is missing from the Nodes. The kubelet " +
				"fails to start if the list has another syntax, or if the module adds a label that a kubelet may not set, such as " +
				"node-role.kubernetes.io/worker.",
			Fix: "Pass all labels unchanged to the kubelet's --node-labels flag. Filter out the kubernetes.io and k8s.io labels that a kubelet may " +
				"not set, and apply that filter after adding any labels of your own.",
			Source: "CAPTF MachinePool role, node_labels (input)",
			Fails:  model.Example{Args: lintArgs, Files: awsPool("--node-labels=${labels}", "--node-labels=node-role.kubernetes.io/worker=,${labels}")},
		},
		Check: withNoteIfUncheckable(labelsAspect, reportFirstViolation(eachUserData(checkNoRestrictedLabelAdded), eachUserData(checkLabelsArrive))),
	}
}

// checkNoRestrictedLabelAdded finds a restricted label that the module itself adds to the user data of
// a scenario.
func checkNoRestrictedLabelAdded(_ *Input, s *scenario, data *userData) *violation {
	if s.topic == restrictedLabelTopic {
		return nil // pool/labels-restricted covers restricted labels in the input.
	}
	for _, key := range data.kubeletLabelKeys {
		if !wellknown.KubeletMaySetLabel(key) {
			return data.violation("gives the kubelet the label %s. A kubelet may not set this label, and fails to start", key).
				withAdvice("remove the label %s from the kubelet's labels", key)
		}
	}
	return nil
}

// kubeletLabelHints matches lower-case text, other than "kubelet", that may pass labels to the kubelet.
var kubeletLabelHints = regexp.MustCompile(`node.?label|rke2|k3s|\.sh\b|--\S*label`)

// writesLabelsToFile matches cloud-init's write_files, or a shell redirection after the sample label.
var writesLabelsToFile = regexp.MustCompile(`write_files|` + sampleLabelKey + `.*>`)

// labelsAreOnlyStored reports whether user data writes the labels to a file that nothing seems to pass
// to the kubelet.
func labelsAreOnlyStored(userData string) bool {
	lower := strings.ToLower(userData)
	if strings.Contains(lower, "kubelet") || kubeletLabelHints.MatchString(lower) {
		return false
	}
	return writesLabelsToFile.MatchString(userData)
}

func checkLabelsArrive(in *Input, s *scenario, data *userData) *violation {
	problem := labelsProblem(in, s, data)
	if problem == "" {
		return nil
	}
	return data.violation("%s", problem).withAdvice(`pass join(",", [for k, v in LABELS : "${k}=${v}"]) to the kubelet's --node-labels, where LABELS is var.node_labels ` +
		"without the keys that a kubelet may not set")
}

// labelsProblem searches user data that was evaluated with sample labels, such as costCenter=Blue_7. It
// describes how they fail to reach the kubelet, or returns "" if they do or lint cannot tell.
func labelsProblem(in *Input, s *scenario, data *userData) string {
	labels := s.Inputs[contract.NodeLabels].AsValueMap()
	if len(labels) == 0 || s.topic == restrictedLabelTopic {
		return ""
	}
	if isManagedNodePool(data.pool) {
		return ""
	}

	var pairs, missing []string
	for _, key := range sortedKeys(labels) {
		value := labels[key].AsString()
		pairs = append(pairs, key+"="+value)
		if !strings.Contains(data.withoutComments, key) || !strings.Contains(data.withoutComments, value) {
			missing = append(missing, key+"="+value)
		}
	}

	// If no label is visible, they may all arrive in a way that lint cannot see.
	if len(missing) == len(labels) && !in.canOnlyArriveInUserData(data, contract.NodeLabels) {
		return ""
	}
	if len(missing) > 0 {
		if in.mayRejectLabelledPool(s) {
			return ""
		}
		return fmt.Sprintf("does not contain the label %q, so the Nodes do not get that label", missing[0])
	}
	if data.isFullyKnown() && labelsAreOnlyStored(data.withoutComments) {
		return "writes the labels to a file, but does not pass them to the kubelet, so the Nodes do not get the labels"
	}
	return labelFlagsProblem(data.withoutComments, pairs)
}

// mayRejectLabelledPool reports whether a condition of unknown value may reject the scenario's labels,
// or its unusual payload, such as Ignition. The module then need not pass the labels on.
func (in *Input) mayRejectLabelledPool(s *scenario) bool {
	return in.unknownConditionMayReject(s, contract.NodeLabels) || in.mayRejectUnusualPayload(s)
}

// quotedValue matches the sample label with quotes that a shell may remove, as in costCenter="Blue_7" or
// "costCenter=Blue_7","...".
var quotedValue = regexp.MustCompile(sampleLabelKey + `(=|=` + sampleLabelValue + `\\?["'],)\\?["']`)

// labelFlagsProblem describes how --node-labels differs from the key=value pairs. It returns "" if they
// agree, or if the shell computes the value.
func labelFlagsProblem(userData string, pairs []string) string {
	flags := strings.Join(userdata.LabelFlags(userData), ",")
	if flags == "{" || flags == "[" {
		return "passes JSON to the kubelet's --node-labels flag, which expects comma-separated key=value pairs"
	}
	hasSubstitution := strings.ContainsAny(flags, "$%`"+trial.UnknownMark)
	if hasSubstitution || quotedValue.MatchString(userData) {
		return ""
	}
	if !strings.Contains(flags, sampleLabelKey) {
		return "" // The labels are passed in another way.
	}

	var entries []string
	for entry := range strings.SplitSeq(flags, ",") {
		entries = append(entries, strings.TrimRight(entry, ";)]|/#&")) // Drop the shell or sed syntax after it.
	}
	for _, pair := range pairs {
		if !slices.Contains(entries, pair) {
			return fmt.Sprintf("sets the kubelet's --node-labels flag without the entry %q", pair)
		}
	}
	return ""
}
