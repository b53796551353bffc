package kubeflags

import (
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// This file restates how the components validate the values of flags that they have.

var pluginFlags = []string{"enable-admission-plugins", "disable-admission-plugins", "admission-control"}

// pluginConflicts follows AdmissionOptions.Validate in k8s.io/apiserver, which also refuses to
// disable a plugin that it does not know.
func (s commandLine) pluginConflicts() []Conflict {
	if s.component != APIServer {
		return nil
	}

	var out []Conflict
	for _, flag := range pluginFlags {
		for _, plugin := range s.entries(flag) {
			if c, refused := s.nameConflict(pluginNames, plugin); refused {
				out = append(out, c)
			}
		}
	}
	return out
}

const (
	firstWithReservedLabels = 16
	roleAdvice              = "remove the label, and put it on the pool's Machines instead; Cluster API then copies it to the Nodes"
)

// plainText is not changed by a shell, by systemd or by a script that replaces __MARKERS__.
var plainText = regexp.MustCompile(`^[A-Za-z0-9][\w./:@+-]*[A-Za-z0-9]$`)

// labelConflicts follows ValidateKubeletFlags in cmd/kubelet/app/options.
func (s commandLine) labelConflicts() []Conflict {
	if s.component != Kubelet || s.minor < firstWithReservedLabels {
		return nil
	}

	var out []Conflict
	for _, label := range s.entries("node-labels") {
		c := Conflict{Component: Kubelet, Rule: RefusedValueRule, Name: label.Name, Field: label.Field, setting: "label " + label.Name}
		switch {
		case isReserved(label.Name):
			c.problem = "refuses the reserved label " + label.Name + " in --node-labels"
			c.Advice = "use a label in node.kubernetes.io or in your own domain"
			if strings.HasPrefix(label.Name, "node-role.kubernetes.io/") || wellknown.LabelInDomains(label.Name, "node-restriction.kubernetes.io") {
				c.Advice = roleAdvice
			}
		case plainText.MatchString(label.Name) && hasInvalidCharacters(label.Value):
			c.problem = "refuses the value of the label " + label.Name + " in --node-labels"
			c.Advice = "use only letters, digits, '-', '_' and '.'"
		default:
			continue
		}
		out = append(out, c)
	}
	return out
}

// isReserved reports whether the kubelet refuses to set a label, because its key belongs to Kubernetes.
func isReserved(label string) bool {
	if wellknown.KubeletMaySetLabel(label) {
		return false
	}
	// A key with a variable (unresolved) may yet become an allowed label, unless it is a node role.
	return len(validation.IsQualifiedName(label)) == 0 || label == "node-role.kubernetes.io/"+unresolved
}

// hasInvalidCharacters checks a label value, but not its length. A ClusterClass patch may copy the
// Cluster's name into the value, and the result for one Cluster is reused for others that differ in name.
func hasInvalidCharacters(labelValue string) bool {
	return strings.ContainsAny(labelValue, "/:@+") && plainText.MatchString(labelValue)
}
