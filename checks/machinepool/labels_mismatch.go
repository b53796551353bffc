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
)

func poolLabelsMismatch() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/labels-mismatch", Severity: model.Warning,
			Title: "The kubelet gets other labels than node_labels",
			Why: "The kubelet must register with every label that it may set, as key=value separated by commas. It fails to start with another " +
				"syntax, or with a restricted label that the module adds.",
			Fix:    "Render all labels unchanged into --node-labels, and apply the filter for restricted keys last.",
			Source: "CAPTF MachinePool role, node_labels (input)",
			Fails:  model.Example{Args: lint, Files: awsPool("--node-labels=${labels}", "--node-labels=node-role.kubernetes.io/worker=,${labels}")},
		},
		Check: judging(theLabels, firstBreach(eachUserData(noOwnRestrictedLabel), eachUserData(labelsArrive))),
	}
}

func noOwnRestrictedLabel(_ *Input, s *situation, data *userData) *breach {
	if s.topic == restrictedLabel {
		return nil // pool/labels-restricted is about those of the input
	}
	for _, key := range data.labelKeys {
		if userdata.Restricted(key) {
			return data.breach("registers the restricted label %s, with which no kubelet starts", key).advising("remove the label %s", key)
		}
	}
	return nil
}

// registration matches what else than the word kubelet may take labels there, in lower case.
var registration = regexp.MustCompile(`node.?label|rke2|k3s|\.sh\b|--\S*label`)

// intoFile matches the ways to write the labels to a file.
var intoFile = regexp.MustCompile(`write_files|` + sampleLabels[0] + `.*>`)

func onlyStored(code string) bool {
	lower := strings.ToLower(code)
	if strings.Contains(lower, "kubelet") || registration.MatchString(lower) {
		return false
	}
	return intoFile.MatchString(code)
}

func labelsArrive(in *Input, s *situation, data *userData) *breach {
	problem := labelsProblem(in, s, data)
	if problem == "" {
		return nil
	}
	return data.breach("%s", problem).advising(`pass join(",", [for k, v in LABELS : "${k}=${v}"]) to the kubelet's --node-labels, and leave out only restricted keys`)
}

func labelsProblem(in *Input, s *situation, data *userData) string {
	labels := s.Inputs[contract.NodeLabels].AsValueMap()
	if len(labels) == 0 || s.topic == restrictedLabel {
		return ""
	}
	if inService(data.sink) {
		return ""
	}

	var pairs, missing []string
	for _, key := range sortedKeys(labels) {
		value := labels[key].AsString()
		pairs = append(pairs, key+"="+value)
		if !strings.Contains(data.code, key) || !strings.Contains(data.code, value) {
			missing = append(missing, key+"="+value)
		}
	}

	if len(missing) == len(labels) && !in.allInUserData(data, contract.NodeLabels) {
		return ""
	}
	if len(missing) > 0 {
		if s.mayReject(contract.NodeLabels) || s.mayReject(contract.BootstrapData) && !s.topic.ordinary() {
			return ""
		}
		return fmt.Sprintf("lacks the label %q", missing[0])
	}
	if data.complete() && onlyStored(data.code) {
		return "writes the labels to a file, but passes them to no kubelet"
	}
	return wrongLabelFlags(data.code, pairs)
}

// quotedValue matches a sample label in quotes, which a shell may remove.
var quotedValue = regexp.MustCompile(sampleLabels[0] + `(=|=` + sampleLabels[1] + `\\?["'],)\\?["']`)

// wrongLabelFlags compares the labels with --node-labels, if they are written right there.
func wrongLabelFlags(code string, pairs []string) string {
	flags := strings.Join(userdata.LabelFlags(code), ",")
	if flags == "{" || flags == "[" {
		return "passes JSON to --node-labels"
	}
	if strings.ContainsAny(flags, "$%`"+trial.Gap) || quotedValue.MatchString(code) {
		return ""
	}
	if !strings.Contains(flags, sampleLabels[0]) {
		return ""
	}

	var entries []string
	for entry := range strings.SplitSeq(flags, ",") {
		entries = append(entries, strings.TrimRight(entry, ";)]|/#&"))
	}
	for _, pair := range pairs {
		if !slices.Contains(entries, pair) {
			return fmt.Sprintf("has a --node-labels without the entry %q", pair)
		}
	}
	return ""
}
