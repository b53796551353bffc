package provider

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Configuration says where some kinds keep the arguments of Kubernetes' components.
type Configuration struct {
	// Kinds need no description of their own.
	Kinds []string `json:"kinds"`
	// Root is the field at which all others start. Without one they start at spec, or at
	// spec.template.spec in a template.
	Root string `json:"root"`
	// Documents are configuration files of a machine, by a name of our choice. Each is built
	// from its layers, in order.
	Documents  map[string][]Layer `json:"documents"`
	Components []Component        `json:"components"`
	// YAML lists the patches and other texts without which, if they do not parse, no machine starts.
	YAML []YAMLTexts `json:"yaml"`
}

// Component is one program of Kubernetes on a machine.
type Component struct {
	Name kubeflags.Component `json:"name"`
	// From lists the places of its arguments. For a repeated flag or gate, the last one wins.
	From []Place `json:"from"`
	// Version lists places that override the pool's version, with a version or an image.
	Version []Place `json:"version"`
	// FirstMachine is true if only `kubeadm init` reads these arguments. All later machines join.
	FirstMachine bool `json:"firstMachine"`
	// When says whether the component runs at all, and Note says that in words. It reads the root as self.
	When *Condition `json:"when"`
	Note string     `json:"note"`
}

// Place is a field with arguments: a map, a list of names and values, or a list of NAME=VALUE texts.
type Place struct {
	// Document has the field. Without one, the object has it.
	Document string `json:"document"`
	Field    string `json:"field"`
	// Option reads the field as a command line, and takes the value of this option instead.
	Option string `json:"option"`
	// Flag takes what was found for the value of this flag, instead of for a list of flags.
	Flag string `json:"flag"`
	// KubeletConfiguration reads the field, or without one the document, as that file.
	KubeletConfiguration bool `json:"kubeletConfiguration"`
	// Ignores are flags, or values of Flag, that the provider does not pass on.
	Ignores []string `json:"ignores"`
	// Replaces are the fields of the object that the provider writes to the same key of a
	// document. They do not count once a drop-in replaces that key.
	Replaces []string `json:"replaces"`
}

// Process is a component with the arguments that it gets.
type Process struct {
	Component *Component
	// Version is the pool's, unless the configuration chooses another one.
	Version version.Version
	// Arguments have fields that start below SpecOf.
	Arguments []kubeflags.Argument
	// Conflicts are what the component refuses among them. There are none if Version is not known.
	Conflicts []kubeflags.Conflict
}

// Arguments is what an object gives to the components of a machine.
type Arguments struct {
	// Processes leaves out components without arguments.
	Processes []Process
	// Unread says, as clauses, what may hold further ones.
	Unread []string
}

// SpecOf is the field of a kind that holds its settings.
func SpecOf(kind string) string {
	if strings.HasSuffix(kind, "Template") {
		return "spec.template.spec"
	}
	return "spec"
}

// DescribesArguments reports whether it is known where a kind keeps its arguments.
func DescribesArguments(kind string) bool { return builtin().configurations[kind] != nil }

// ReadArguments finds the arguments in an object of a pool at a version. read returns a part of the object.
func ReadArguments(kind string, read func(path ...string) any, pool version.Version) Arguments {
	config := builtin().configurations[kind]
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
		if len(p.Arguments) == 0 || !r.runs(c) {
			continue
		}

		if i := slices.IndexFunc(p.Arguments, kubeflags.Argument.IsOpen); i >= 0 {
			r.unread = append(r.unread, p.Arguments[i].Field+" has a value that is filled in later")
		}
		p.Version = r.versionOf(c, pool)
		if p.Version.Major() == 1 {
			p.Conflicts = kubeflags.Conflicts(c.Name, p.Arguments, p.Version.Minor())
		}
		processes = append(processes, p)
	}
	return Arguments{Processes: processes, Unread: lists.Distinct(r.unread)}
}

// argumentReader reads one object.
type argumentReader struct {
	*Configuration
	spec string
	read func(path ...string) any
	// documents caches those that were built.
	documents map[string]*document
	unread    []string
}

func joinFields(parent, child string) string { return strings.Trim(parent+"."+child, ".") }

// value reads a field below the root.
func (r *argumentReader) value(field string) any {
	return r.read(split(joinFields(r.spec, joinFields(r.Root, field)))...)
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

// isReplaced reports whether a drop-in discards what a field of the object has.
func (r *argumentReader) isReplaced(place Place, c *Component) bool {
	return slices.ContainsFunc(c.From, func(dropIn Place) bool {
		return slices.Contains(dropIn.Replaces, place.Field) && r.document(dropIn.Document).replaced[dropIn.Field]
	})
}

func (r *argumentReader) runs(c *Component) bool {
	if c.When == nil {
		return true
	}
	root, _ := r.value("").(Object)
	holds, err := c.When.holds(variables{self: root})
	return err == nil && holds
}

// versionOf is zero if the configuration names an image whose tag is no version.
func (r *argumentReader) versionOf(c *Component, pool version.Version) version.Version {
	for _, place := range slices.Backward(c.Version) {
		var reference string
		if place.Document == "" {
			reference, _ = r.value(place.Field).(string)
		} else {
			reference = text(r.document(place.Document).content, place.Field)
		}
		if reference == "" {
			continue
		}

		own := imageVersion(reference)
		if own.Major() != 1 {
			r.unread = append(r.unread, place.Field+" does not show the version of "+string(c.Name))
			return version.Version{}
		}
		return own
	}
	return pool
}
