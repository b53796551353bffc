package provider

import (
	"slices"
	"strconv"
	"strings"
)

// Scaling says where the infrastructure of a MachinePool keeps the limits of its size, and when the
// cloud's own autoscaler chooses a size within them.
type Scaling struct {
	// Section is the field that has Min, Max and Switch. If it is empty, they are directly in the spec.
	Section string `json:"section"`
	Min     string `json:"min"`
	Max     string `json:"max"`
	// Autoscales says when the cloud's autoscaler runs, provided that the object has the section
	// or there is a DefaultMax.
	Autoscales AutoscalingMode `json:"autoscales"`
	// Switch is the boolean field that AutoscalesIfEnabled and AutoscalesUnlessDisabled refer to.
	Switch string `json:"switch"`
	// DefaultMax, if not zero, is the maximum that the provider uses if Max or the whole section is absent.
	DefaultMax int `json:"defaultMax"`
}

// AutoscalingMode says when a cloud's own autoscaler sizes a pool.
type AutoscalingMode string

// The modes. With AutoscalesNever, the limits only bound the replicas of the MachinePool.
const (
	AutoscalesNever          AutoscalingMode = "never"
	AutoscalesAlways         AutoscalingMode = "always"
	AutoscalesIfEnabled      AutoscalingMode = "ifEnabled"
	AutoscalesUnlessDisabled AutoscalingMode = "unlessDisabled"
)

// SectionPath returns the keys that lead from the spec to the section. "*" stands for any list item.
func (s Scaling) SectionPath() []string {
	if s.Section == "" {
		return nil
	}
	return splitField(s.Section)
}

func (s Scaling) isInvalid() bool {
	modes := []AutoscalingMode{AutoscalesNever, AutoscalesAlways}
	if s.Switch != "" {
		modes = []AutoscalingMode{AutoscalesIfEnabled, AutoscalesUnlessDisabled}
	}
	return s.Min == "" || s.Max == "" || !slices.Contains(modes, s.Autoscales)
}

// field returns the dotted path of a field of the section.
func (s Scaling) field(name string) string { return strings.Join(append(s.SectionPath(), name), ".") }

// note explains the mode in the documentation.
func (s Scaling) note() string {
	const autoscales = "The cloud's autoscaler sets the size"
	switch s.Autoscales {
	case AutoscalesAlways:
		return autoscales + " if " + codeSpans(s.Section) + " is set."
	case AutoscalesIfEnabled:
		return autoscales + " if " + codeSpans(s.Switch) + " is true."
	case AutoscalesUnlessDisabled:
		if s.DefaultMax != 0 {
			return autoscales + " unless " + codeSpans(s.Switch) + " is false. The default maximum is " + strconv.Itoa(s.DefaultMax) + "."
		}
		return autoscales + " if " + codeSpans(s.Section) + " is set, unless " + codeSpans(s.Switch) + " is false."
	default:
		return "These limits do not turn on an autoscaler."
	}
}
