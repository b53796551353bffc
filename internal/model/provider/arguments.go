package provider

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Configuration is the part of a provider's YAML description that says where some kinds, such as
// KubeadmConfig, keep the command-line arguments of Kubernetes' components.
type Configuration struct {
	// Kinds are the kinds that this applies to. They need no [Kind] entry.
	Kinds []string `json:"kinds"`
	// Root is the field that all other fields are relative to. The default is spec, or
	// spec.template.spec in a template.
	Root string `json:"root"`
	// Documents are configuration files of a machine, by a name of our choice. Each is built by
	// applying its layers (fields with patches) in order.
	Documents map[string][]Layer `json:"documents"`
	// Components lists the programs that get arguments.
	Components []Component `json:"components"`
	// YAML lists the patches and other texts that must parse for a machine to start.
	YAML []YAMLTexts `json:"yaml"`
}

// Component is one program of Kubernetes on a machine.
type Component struct {
	Name kubeflags.Component `json:"name"`
	// From lists the places of its arguments. For a repeated flag or gate, the last one wins.
	From []Place `json:"from"`
	// Version lists places that override the pool's version, with a version or an image.
	Version []Place `json:"version"`
	// OnlyForInit is true if only `kubeadm init` reads these arguments. All later machines join.
	OnlyForInit bool `json:"firstMachine"`
	// When is the condition under which the component runs, with the Root field as self. Note says it in words.
	When *Condition `json:"when"`
	Note string     `json:"note"`
}

// Place is a field with arguments: a map, a list of names and values, or a list of NAME=VALUE texts.
type Place struct {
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

// ReadArguments returns the arguments that an object gives to the components of a machine. read returns
// the object's value at a path.
func ReadArguments(kind string, read func(path ...string) any, poolVersion version.Version) Arguments {
	config := builtinCatalog().configurations[kind]
	if config == nil {
		return Arguments{}
	}

	r := &argumentReader{Configuration: config, spec: SpecOf(kind), read: read}
	var processes []Process
	for i := range config.Components {
		c := &config.Components[i]
		p := Process{Component: c}
		for _, place := range c.From {
			if !r.isReplaced(place, c) {
				p.Arguments = append(p.Arguments, r.argumentsAt(place, c.Name)...)
			}
		}
		if len(p.Arguments) == 0 || !r.isEnabled(c) {
			continue
		}

		if i := slices.IndexFunc(p.Arguments, kubeflags.Argument.HasUnresolvedName); i >= 0 {
			r.unreadable = append(r.unreadable, p.Arguments[i].Field+" has a value that is filled in later")
		}
		p.Version = r.versionOf(c, poolVersion)
		if p.Version.Major() == 1 {
			p.Conflicts = kubeflags.Conflicts(c.Name, p.Arguments, p.Version.Minor())
		}
		processes = append(processes, p)
	}
	return Arguments{Processes: processes, Unreadable: lists.Distinct(r.unreadable)}
}

// argumentReader reads the arguments of one object.
type argumentReader struct {
	*Configuration
	spec string
	read func(path ...string) any
	// documents caches the configuration files that were built.
	documents  map[string]*configFile
	unreadable []string
}

func joinFields(parent, child string) string { return strings.Trim(parent+"."+child, ".") }

// value reads a field below the root.
func (r *argumentReader) value(field string) any {
	return r.read(splitField(joinFields(r.spec, joinFields(r.Root, field)))...)
}

func (r *argumentReader) argumentsAt(place Place, component kubeflags.Component) []kubeflags.Argument {
	if place.Document != "" {
		return r.document(place.Document).argumentsAt(place, component)
	}

	found := place.decode(r.value(place.Field), component)
	for i := range found {
		found[i].Field = joinFields(r.Root, place.Field)
	}
	return found
}

// isReplaced reports whether a drop-in file discards the arguments at a place of the object.
func (r *argumentReader) isReplaced(place Place, c *Component) bool {
	return slices.ContainsFunc(c.From, func(dropIn Place) bool {
		return slices.Contains(dropIn.ReplacedFields, place.Field) && r.document(dropIn.Document).replacedKeys[dropIn.Field]
	})
}

func (r *argumentReader) isEnabled(c *Component) bool {
	if c.When == nil {
		return true
	}
	root, _ := r.value("").(Object)
	holds, err := c.When.evaluate(variables{self: root})
	return err == nil && holds
}

// versionOf returns the version of a component: the pool's, unless an image overrides it. It is zero if
// that image's tag is not a version.
func (r *argumentReader) versionOf(c *Component, poolVersion version.Version) version.Version {
	for _, place := range slices.Backward(c.Version) {
		var reference string
		if place.Document == "" {
			reference, _ = r.value(place.Field).(string)
		} else {
			reference = stringAt(r.document(place.Document).content, place.Field)
		}
		if reference == "" {
			continue
		}

		imageTag := imageVersion(reference)
		if imageTag.Major() != 1 {
			r.unreadable = append(r.unreadable, place.Field+" does not show the version of "+string(c.Name))
			return version.Version{}
		}
		return imageTag
	}
	return poolVersion
}
