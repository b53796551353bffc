package provider

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// ReadArguments returns the flags that a bootstrap configuration or control plane gives to the kubelet and
// the other components of a machine, and which of them those would refuse. Flags come from fields such as
// kubeletExtraArgs, and from patches of configuration files. read returns the object's value at a path.
func ReadArguments(kind string, read func(path ...string) any, poolVersion version.Version) Arguments {
	config := builtinCatalog().configurations[kind]
	if config == nil {
		return Arguments{}
	}

	r := newArgumentReader(config, kind, read)
	var processes []Process
	for i := range config.Components {
		c := &config.Components[i]
		p := Process{Component: c, Arguments: r.argumentsOf(c)}
		if len(p.Arguments) == 0 || !r.isEnabled(c) {
			continue
		}

		if i := slices.IndexFunc(p.Arguments, kubeflags.Argument.HasUnresolvedName); i >= 0 {
			r.unreadable = append(r.unreadable, p.Arguments[i].Field+" has a value that is filled in later")
		}
		p.Version = r.versionOf(c, poolVersion)
		if p.Version.Major() == 1 { // The version is known.
			p.Conflicts = kubeflags.Conflicts(c.Name, p.Arguments, p.Version.Minor())
		}
		processes = append(processes, p)
	}
	return Arguments{Processes: processes, Unreadable: lists.Distinct(r.unreadable)}
}

// RunsKubelet reports whether the machines of a kind of pool run a kubelet. They do, unless the
// provider's description gives the kubelet a condition that the object does not meet.
func RunsKubelet(kind string, read Reader) bool {
	config := builtinCatalog().configurations[kind]
	if config == nil {
		return true
	}
	i := slices.IndexFunc(config.Components, func(c Component) bool { return c.Name == kubeflags.Kubelet })
	return i < 0 || newArgumentReader(config, kind, read).isEnabled(&config.Components[i])
}

// argumentReader reads the arguments of one object.
type argumentReader struct {
	// config says which fields of the object's kind hold arguments.
	config   *Configuration
	specPath string
	read     Reader
	// documents caches the configuration files that were built from the object's patches.
	documents map[string]*configFile
	// unreadable becomes Arguments.Unreadable.
	unreadable []string
}

func newArgumentReader(config *Configuration, kind string, read Reader) *argumentReader {
	return &argumentReader{config: config, specPath: SpecOf(kind), read: read}
}

// value reads a field of the bootstrap configuration, which a control plane has below config.Root.
func (r *argumentReader) value(field string) any {
	return r.read(splitField(joinFields(r.specPath, joinFields(r.config.Root, field)))...)
}

func (r *argumentReader) argumentsOf(c *Component) []kubeflags.Argument {
	var arguments []kubeflags.Argument
	for _, source := range c.From {
		if !r.isReplaced(source, c) {
			arguments = append(arguments, r.argumentsAt(source, c.Name)...)
		}
	}
	return arguments
}

func (r *argumentReader) argumentsAt(source ArgumentSource, component kubeflags.Component) []kubeflags.Argument {
	if !source.isInObject() {
		return r.document(source.Document).argumentsAt(source, component)
	}

	found := source.decode(r.value(source.Field), component)
	for i := range found {
		found[i].Field = joinFields(r.config.Root, source.Field)
	}
	return found
}

// isReplaced reports whether a field of the object has no effect. The providers for k3s and RKE2 copy it
// to a key of their configuration file, such as kubelet-arg, which the user's drop-in file may overwrite.
func (r *argumentReader) isReplaced(source ArgumentSource, c *Component) bool {
	return slices.ContainsFunc(c.From, func(dropIn ArgumentSource) bool {
		return slices.Contains(dropIn.ReplacedFields, source.Field) && r.document(dropIn.Document).replacedKeys[dropIn.Field]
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
	for _, source := range slices.Backward(c.Version) {
		var reference string
		if source.isInObject() {
			reference, _ = r.value(source.Field).(string)
		} else {
			reference = stringAt(r.document(source.Document).content, source.Field)
		}
		if reference == "" {
			continue
		}

		imageTag := imageVersion(reference)
		if imageTag.Major() != 1 {
			r.unreadable = append(r.unreadable, source.Field+" does not show the version of "+string(c.Name))
			return version.Version{}
		}
		return imageTag
	}
	return poolVersion
}
