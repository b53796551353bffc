package provider

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// Configuration is the part of a provider's YAML description that says where some kinds, such as
// KubeadmConfig, keep the command-line arguments of Kubernetes' components.
// For example, this is a part of the entry for k3s:
//
//	kinds: [KThreesControlPlane]
//	root: kthreesConfigSpec
//	components:
//	- name: kube-scheduler
//	  from:
//	  - {field: serverConfig.kubeSchedulerArgs}
//	  - {document: drop-ins, field: kube-scheduler-arg, replaces: [serverConfig.kubeSchedulerArgs]}
//
// The scheduler gets flags from a field of the object, and from files that the object puts into
// /etc/rancher/k3s/config.yaml.d. If those set kube-scheduler-arg, the object's field has no effect.
type Configuration struct {
	// Kinds are the kinds that this applies to. They need no [Kind] entry.
	Kinds []string `json:"kinds"`
	// Root is the field that all other fields are relative to. The default is spec, or
	// spec.template.spec in a template.
	Root string `json:"root"`
	// Documents are configuration files of a machine, by a name of our choice. Each is built by
	// applying the patches of its sources in order.
	Documents map[string][]PatchSource `json:"documents"`
	// Components lists the programs that get arguments.
	Components []Component `json:"components"`
	// YAML lists the patches and other texts that must parse for a machine to start.
	YAML []YAMLTexts `json:"yaml"`
}

// Component is one program of Kubernetes on a machine.
type Component struct {
	Name kubeflags.Component `json:"name"`
	// From lists the sources of its arguments. For a repeated flag or gate, the last one wins.
	From []ArgumentSource `json:"from"`
	// Version lists sources that override the pool's version, with a version or an image.
	Version []ArgumentSource `json:"version"`
	// OnlyForInit is true if only `kubeadm init` reads these arguments. All later machines join.
	OnlyForInit bool `json:"firstMachine"`
	// When is the condition under which the component runs, with the Root field as self. Note says it in words.
	When *Condition `json:"when"`
	Note string     `json:"note"`
}

// ArgumentSource is a field with arguments: a map, a list of names and values, or a list of NAME=VALUE texts.
type ArgumentSource struct {
	// Document names the configuration file that has Field. If it is empty, the object itself has Field.
	Document string `json:"document"`
	Field    string `json:"field"`
	// Option, if set, makes the field a command line in which this option holds the arguments.
	Option string `json:"option"`
	// Flag, if set, makes the content the value of this flag instead of a list of flags.
	Flag string `json:"flag"`
	// KubeletConfiguration is true if the field, or else the whole document, is a KubeletConfiguration.
	KubeletConfiguration bool `json:"kubeletConfiguration"`
	// Ignores are flags, or values of Flag, that the provider does not pass on.
	Ignores []string `json:"ignores"`
	// ReplacedFields are the fields of the object that the provider writes to the same key of a document.
	// They are ignored once a drop-in file replaces that key.
	ReplacedFields []string `json:"replaces"`
}

// isInObject reports whether Field is in the manifest itself, rather than in a patched file.
func (s ArgumentSource) isInObject() bool { return s.Document == "" }

func (s ArgumentSource) isPlainFlagList() bool {
	return s.Option == "" && s.Flag == "" && !s.KubeletConfiguration
}

// isDropInKey reports whether Field is a key in the drop-in files of k3s or RKE2.
func (s ArgumentSource) isDropInKey() bool { return len(s.ReplacedFields) > 0 }

// Process is a component with the arguments that it gets.
type Process struct {
	Component *Component
	// Version is the pool's, unless the configuration chooses another one.
	Version version.Version
	// Arguments have field paths that are relative to [SpecOf].
	Arguments []kubeflags.Argument
	// Conflicts are the arguments that the component refuses. It is empty if Version is unknown.
	Conflicts []kubeflags.Conflict
}

// Arguments is what an object gives to the components of a machine.
type Arguments struct {
	// Processes leaves out components without arguments.
	Processes []Process
	// Unreadable describes each field that may hold more arguments but could not be read.
	Unreadable []string
}

// SpecOf returns the path of the field that holds a kind's settings.
func SpecOf(kind string) string {
	if strings.HasSuffix(kind, "Template") {
		return "spec.template.spec"
	}
	return "spec"
}

// DescribesArguments reports whether it is known where a kind keeps its arguments.
func DescribesArguments(kind string) bool { return builtinCatalog().configurations[kind] != nil }
