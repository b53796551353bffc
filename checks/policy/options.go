package policy

import (
	"encoding/json"
	"fmt"
	"strings"

	admission "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// Labels and annotations of the objects.
const (
	program = "kubectl-rollout-pin"
	// OptionsAnnotation records the Options from which a policy was generated.
	OptionsAnnotation = "rollout-pin.dev/admission-options"
)

// Options are the user's settings for the generated admission policies.
type Options struct {
	Profile topology.Profile `json:"profile"`
	// ExemptGroup is a group to whose members the policies do not apply. It may be empty.
	ExemptGroup string `json:"exemptGroup,omitempty"`
	// NamespaceSelector limits the policies to namespaces with these labels.
	NamespaceSelector string `json:"namespaceSelector,omitempty"`
	// Operator is the user name of the HyperShift operator, or empty for the default.
	Operator string `json:"operator,omitempty"`

	namespaces *metav1.LabelSelector
}

// Complete validates the options and parses the namespace selector.
func (o *Options) Complete() error {
	for _, name := range []string{o.ExemptGroup, o.Operator} {
		if strings.ContainsAny(name, `'\`) {
			return fmt.Errorf("%q is not a valid user or group name", name)
		}
	}
	if o.NamespaceSelector == "" {
		return nil
	}
	var err error
	if o.namespaces, err = metav1.ParseToLabelSelector(o.NamespaceSelector); err != nil {
		return fmt.Errorf("namespace selector %q: %w", o.NamespaceSelector, err)
	}
	return nil
}

// ParseOptions reads the annotation of an installed policy.
func ParseOptions(text string) (Options, error) {
	var o Options
	if err := json.Unmarshal([]byte(text), &o); err != nil {
		return o, fmt.Errorf("annotation %s: %w", OptionsAnnotation, err)
	}
	return o, o.Complete()
}

// Args returns the equivalent flags of `admission print`, quoted for a shell.
func (o Options) Args() []string {
	out := []string{"--profile", shell.Quote(string(o.Profile))}
	for _, f := range [][2]string{{"--exempt-group", o.ExemptGroup}, {"--namespace-selector", o.NamespaceSelector}, {"--operator", o.Operator}} {
		if f[1] != "" {
			out = append(out, f[0], shell.Quote(f[1]))
		}
	}
	return out
}

func (o Options) toJSON() string {
	text, err := json.Marshal(o)
	if err != nil {
		panic(err) // marshaling strings cannot fail
	}
	return string(text)
}

func (o Options) exemptions() []admission.MatchCondition {
	if o.ExemptGroup == "" {
		return nil
	}
	return []admission.MatchCondition{{Name: "not-exempt", Expression: "!('" + o.ExemptGroup + "' in request.userInfo.?groups.orValue([]))"}}
}
