package kubeflags

import (
	"cmp"
	_ "embed"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"
	cliflag "k8s.io/component-base/cli/flag"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/embedded"
)

// This file finds flag values that a Kubernetes component cannot parse. A bootstrap script may replace
// a marker such as NODE_IP before the component starts, so a value is refused only if it cannot be a
// marker: for example, if it starts with a digit or has a lowercase letter.

// valueFormat is a row of forms.yaml: the format that the values of some flags must have.
type valueFormat struct {
	// Form is a key of refusesByFormat. If it is empty, the value must be in OneOf.
	Form  string   `json:"form"`
	OneOf []string `json:"oneOf"`
	// Flags are the flags with this format, in every component that has them.
	Flags []string `json:"flags"`
	// Since is the first minor that always parses the value, if older ones may ignore it.
	Since int `json:"since"`
	// Want describes the accepted values to the user.
	Want   string `json:"want"`
	Source string `json:"source"`
}

//go:embed forms.yaml
var formsText []byte

var formatByFlag = sync.OnceValue(func() map[string]*valueFormat {
	var rows []*valueFormat
	if err := yaml.UnmarshalStrict(formsText, &rows); err != nil {
		panic(fmt.Errorf("forms.yaml: %w", err)) // the file is embedded, and the tests load it
	}

	byFlag := map[string]*valueFormat{}
	for _, row := range rows {
		for _, name := range row.Flags {
			byFlag[name] = row
		}
	}
	return embedded.MustHaveEntries("forms.yaml", byFlag)
})

var (
	// literalValue has no variable, quote or space that a shell or systemd would process.
	literalValue    = regexp.MustCompile(`^[\w.,<=%:/-]+$`)
	startsWithDigit = regexp.MustCompile(`^[0-9][0-9A-Za-z.%]*$`)
	// lowercaseWord has a lowercase letter, so it is not a marker.
	lowercaseWord = regexp.MustCompile(`^[A-Za-z0-9.-]*[a-z][A-Za-z0-9.-]*$`)
)

// formatConflicts checks the format of each flag's effective value.
func (s commandLine) formatConflicts() []Conflict {
	var out []Conflict
	for _, a := range s.arguments {
		f := formatByFlag()[a.Name]
		if f == nil || s.minor < f.Since {
			continue
		}
		if !s.isEffectiveLiteral(a) {
			continue
		}
		if f.Form == "boolean" && a.KubeletConfigField != "" {
			continue // A KubeletConfiguration is YAML 1.1, in which yes and no are booleans.
		}
		if !f.refuses(a.Value) {
			continue
		}

		c := Conflict{Component: s.component, Rule: RefusedValueRule, Field: a.Field, setting: "--" + a.Name + " value", value: a.Value}
		c.Name = cmp.Or(a.KubeletConfigField, a.Name)
		c.problem = "refuses the value of " + a.Written()
		c.Advice = "write " + f.accepted()
		out = append(out, c)
	}
	return out
}

// isEffectiveLiteral reports whether the component parses this value exactly as it is written.
func (s commandLine) isEffectiveLiteral(a Argument) bool {
	if last, _ := s.lastArgument(a.Name); a != last {
		return false
	}
	if r, listed := flags()[tableKey{s.component, a.Name}]; !listed || !r.existsIn(s.minor) {
		return false // The flag itself is refused.
	}
	return literalValue.MatchString(withoutTemplates(a.Value))
}

func (f *valueFormat) accepted() string {
	if f.Form == "" {
		return "one of " + strings.Join(f.OneOf, ", ")
	}
	return f.Want
}

func (f *valueFormat) refuses(value string) bool {
	if f.Form == "" {
		return (lowercaseWord.MatchString(value) || startsWithDigit.MatchString(value)) && !slices.Contains(f.OneOf, value)
	}
	return refusesByFormat[f.Form](value)
}

// refusesByFormat has a function for each format that reports whether a value is certainly invalid.
var refusesByFormat = map[string]func(string) bool{
	"boolean":    refusesBoolean,
	"integer":    refusesInteger,
	"duration":   refusesDuration,
	"quantity":   refusesQuantity,
	"thresholds": anyItem(refusesThreshold),
	"resources":  anyItem(refusesResource),
	"taints":     anyItem(refusesTaint),
	"ciphers":    anyItem(refusesCipher),
}

func anyItem(refuses func(string) bool) func(string) bool {
	return func(list string) bool { return slices.ContainsFunc(strings.Split(list, ","), refuses) }
}

func refusesBoolean(value string) bool {
	return slices.Contains([]string{"yes", "no", "on", "off", "enabled", "disabled"}, strings.ToLower(value))
}

func refusesInteger(value string) bool {
	_, err := strconv.ParseInt(value, 0, 64)
	return err != nil && startsWithDigit.MatchString(value)
}

func refusesDuration(value string) bool {
	_, err := time.ParseDuration(value)
	return err != nil && startsWithDigit.MatchString(value)
}

func refusesQuantity(value string) bool {
	_, err := resource.ParseQuantity(value)
	return err != nil && startsWithDigit.MatchString(value)
}

var evictionSignals = []string{
	"memory.available", "allocatableMemory.available", "pid.available",
	"nodefs.available", "nodefs.inodesFree", "imagefs.available", "imagefs.inodesFree", "containerfs.available", "containerfs.inodesFree",
}

func refusesThreshold(item string) bool {
	signal, threshold, hasOperator := strings.Cut(item, "<")
	switch {
	case !hasOperator:
		return strings.Contains(item, "=")
	case !slices.Contains(evictionSignals, signal):
		return lowercaseWord.MatchString(signal)
	}
	return !strings.HasSuffix(threshold, "%") && refusesQuantity(threshold)
}

func refusesResource(item string) bool {
	name, quantity, hasValue := strings.Cut(item, "=")
	if !slices.Contains([]string{"cpu", "memory", "ephemeral-storage", "pid"}, name) {
		return hasValue && lowercaseWord.MatchString(name)
	}
	return refusesQuantity(quantity)
}

func refusesTaint(item string) bool {
	_, effect, hasEffect := strings.Cut(item, ":")
	if !hasEffect {
		return strings.Contains(item, "=")
	}
	return lowercaseWord.MatchString(effect) && !slices.Contains([]string{"NoSchedule", "PreferNoSchedule", "NoExecute"}, effect)
}

// refusesCipher also catches OpenSSL's names for cipher suites, which Go does not accept.
func refusesCipher(name string) bool {
	_, err := cliflag.TLSCipherSuites([]string{name})
	return err != nil && strings.Contains(name, "SHA")
}
