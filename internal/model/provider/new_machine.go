package provider

import (
	"fmt"
	gopath "path"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// NewMachine holds the objects that a machine would be created from, for checking whether it can join
// the cluster. It caches what it derives, so only one goroutine may use it.
type NewMachine struct {
	// Version is zero if it is not known.
	Version version.Version
	// Owner is the kind of the pool or control plane.
	Owner                              string
	Bootstrap, Infrastructure, Cluster MachinePart
	Arguments                          Arguments

	// These are nil until first use.
	cachedConfig    Object
	cachedScripts   *string
	cachedVariables Object
}

// MachinePart is an object that a machine is made from.
type MachinePart struct {
	// Name is empty for a generated object.
	Kind, Name string
	// Read returns a part of the object. It is nil if the object is not known.
	Read func(path ...string) any
}

func (p MachinePart) isKnown() bool { return p.Read != nil }

// specField returns a map below the spec, or the whole spec for "". It is nil if the object is not known.
func (p MachinePart) specField(field string) Object {
	if !p.isKnown() {
		return nil
	}
	content, _ := p.Read(splitField(joinFields(SpecOf(p.Kind), field))...).(Object)
	return content
}

// configRoot returns the field of a control plane that holds its bootstrap configuration. It is empty
// for other kinds.
func (m *NewMachine) configRoot() string {
	if config := builtinCatalog().configurations[m.Bootstrap.Kind]; config != nil {
		return config.Root
	}
	return ""
}

func (m *NewMachine) bootstrapConfig() Object {
	if m.cachedConfig == nil {
		m.cachedConfig = m.Bootstrap.specField(m.configRoot())
	}
	return m.cachedConfig
}

var scriptFields = []string{
	"files", "ignition", "bootCommands", "preKubeadmCommands", "postKubeadmCommands", "preBootstrapCommands", "postBootstrapCommands",
	"preRKE2Commands", "postRKE2Commands", "preK3sCommands", "postK3sCommands", "preStartCommands", "postStartCommands",
}

// scripts returns the text of all files and commands.
func (m *NewMachine) scripts() string {
	if m.cachedScripts == nil {
		var text strings.Builder
		for _, field := range scriptFields {
			if content := m.bootstrapConfig()[field]; !isZero(content) {
				fmt.Fprintln(&text, content)
			}
		}
		m.cachedScripts = new(text.String())
	}
	return *m.cachedScripts
}

func (m *NewMachine) mentions(words []string) bool {
	return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(m.scripts(), word) })
}

// sedCommand captures the word that a substitution replaces. Words shorter than four characters would
// match too many values.
var sedCommand = regexp.MustCompile(`\bs[/|#@,]([\w.-]{4,})[/|#@,]`)

// SedReplacedWords lists the words that a script replaces with sed.
// An argument with such a word may get another value at boot.
func (m *NewMachine) SedReplacedWords() []string {
	return lists.Map(sedCommand.FindAllStringSubmatch(m.scripts(), -1), func(match []string) string { return match[1] })
}

// dataExtensions are the extensions of files that are not executed.
var dataExtensions = []string{".json", ".yaml", ".yml", ".toml", ".crt", ".pem", ".key"}

// placeholderPrefix begins the placeholder of a masked or hidden value.
const placeholderPrefix = "rollout-pin.dev/"

// hasUnreadableScriptOrArgument reports whether something that cannot be searched may repair a bad setting.
func (m *NewMachine) hasUnreadableScriptOrArgument() bool {
	if len(m.Arguments.Unreadable) > 0 || strings.Contains(m.scripts(), placeholderPrefix) {
		return true
	}

	files, _ := m.bootstrapConfig()["files"].([]any)
	return slices.ContainsFunc(files, func(file any) bool {
		hidden := !isZero(valueAt(file, "contentFrom")) || stringAt(file, "encoding") != ""
		return hidden && !slices.Contains(dataExtensions, gopath.Ext(stringAt(file, "path")))
	})
}

// celVariables returns the variables for the CEL conditions that find settings which keep a machine
// from joining (see Obstacle). a is the argument that the condition is about, if any. The result is
// valid until the next call, because the map is reused to avoid copying the objects again.
func (m *NewMachine) celVariables(a kubeflags.Argument) Object {
	if m.cachedVariables == nil {
		cluster := Object{}
		if m.Cluster.isKnown() {
			cluster["spec"] = clone(m.Cluster.specField(""))
		}
		m.cachedVariables = Object{
			"self":           clone(m.bootstrapConfig()),
			"infrastructure": clone(m.Infrastructure.specField("")),
			"name":           m.Infrastructure.Name,
			"cluster":        cluster,
			"scripts":        m.scripts(),
			"flags":          m.flags(),
		}
	}
	m.cachedVariables["flag"] = a.Flag()
	m.cachedVariables["value"] = a.Value
	return m.cachedVariables
}

// firstKubelet is the key in flags for the kubelet of `kubeadm init`.
const firstKubelet = "first kubelet"

// flags returns the last value of each flag, by component. The values of feature-gates are joined.
func (m *NewMachine) flags() map[string]map[string]string {
	out := map[string]map[string]string{firstKubelet: {}}
	for _, c := range kubeflags.Components() {
		out[string(c)] = map[string]string{}
	}

	for _, process := range m.Arguments.Processes {
		values := out[string(process.Component.Name)]
		if process.Component.OnlyForInit && process.Component.Name == kubeflags.Kubelet {
			values = out[firstKubelet]
		}
		for _, a := range process.Arguments {
			if a.Flag() == "feature-gates" {
				values[a.Flag()] += a.Value + ","
			} else {
				values[a.Flag()] = a.Value
			}
		}
	}
	return out
}
