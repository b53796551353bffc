package provider

import (
	"fmt"
	gopath "path"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// NewMachine is what a machine is made from, as the rows of obstacles.yaml read it.
// It caches what it derives, so only one goroutine may use it.
type NewMachine struct {
	// Version is zero if it is not known.
	Version version.Version
	// Owner is the kind of the pool or control plane.
	Owner                              string
	Bootstrap, Infrastructure, Cluster MachinePart
	Arguments                          Arguments

	configContent Object
	scriptText    *string
	vars          Object
}

// MachinePart is an object that a machine is made from.
type MachinePart struct {
	// Name is empty for a generated object.
	Kind, Name string
	// Read returns a part of the object. It is nil if the object is not known.
	Read func(path ...string) any
}

// field reads below the spec. It is nil if the object is not known.
func (p MachinePart) field(field string) Object {
	if p.Read == nil {
		return nil
	}
	content, _ := p.Read(split(joinFields(SpecOf(p.Kind), field))...).(Object)
	return content
}

// configRoot is the field of a control plane that has its bootstrap configuration.
func (m *NewMachine) configRoot() string {
	if config := builtin().configurations[m.Bootstrap.Kind]; config != nil {
		return config.Root
	}
	return ""
}

// config is the bootstrap configuration.
func (m *NewMachine) config() Object {
	if m.configContent == nil {
		m.configContent = m.Bootstrap.field(m.configRoot())
	}
	return m.configContent
}

var scriptFields = []string{
	"files", "ignition", "bootCommands", "preKubeadmCommands", "postKubeadmCommands", "preBootstrapCommands", "postBootstrapCommands",
	"preRKE2Commands", "postRKE2Commands", "preK3sCommands", "postK3sCommands", "preStartCommands", "postStartCommands",
}

// scripts is the text of all files and commands.
func (m *NewMachine) scripts() string {
	if m.scriptText == nil {
		var text strings.Builder
		for _, field := range scriptFields {
			if content := m.config()[field]; !isZero(content) {
				fmt.Fprintln(&text, content)
			}
		}
		m.scriptText = new(text.String())
	}
	return *m.scriptText
}

func (m *NewMachine) mentions(words []string) bool {
	return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(m.scripts(), word) })
}

// sedCommand captures the word that a substitution replaces. A short one is part of too many values.
var sedCommand = regexp.MustCompile(`\bs[/|#@,]([\w.-]{4,})[/|#@,]`)

// Markers lists the words that a script replaces with sed.
func (m *NewMachine) Markers() []string {
	var words []string
	for _, match := range sedCommand.FindAllStringSubmatch(m.scripts(), -1) {
		words = append(words, match[1])
	}
	return words
}

// dataExtensions are those of files that nothing runs.
var dataExtensions = []string{".json", ".yaml", ".yml", ".toml", ".crt", ".pem", ".key"}

// standIn begins what a snapshot or a build has instead of a value.
const standIn = "rollout-pin.dev/"

// hidesScripts reports whether a script or an argument cannot be read.
func (m *NewMachine) hidesScripts() bool {
	if len(m.Arguments.Unread) > 0 || strings.Contains(m.scripts(), standIn) {
		return true
	}

	files, _ := m.config()["files"].([]any)
	return slices.ContainsFunc(files, func(file any) bool {
		hidden := !isZero(get(file, "contentFrom")) || text(file, "encoding") != ""
		return hidden && !slices.Contains(dataExtensions, gopath.Ext(text(file, "path")))
	})
}

// variables are what the conditions of an Obstacle read.
func (m *NewMachine) variables(a kubeflags.Argument) Object {
	if m.vars == nil {
		cluster := Object{}
		if m.Cluster.Read != nil {
			cluster["spec"] = clone(m.Cluster.field(""))
		}
		m.vars = Object{
			"self":           clone(m.config()),
			"infrastructure": clone(m.Infrastructure.field("")),
			"name":           m.Infrastructure.Name,
			"cluster":        cluster,
			"scripts":        m.scripts(),
			"flags":          m.flags(),
		}
	}
	m.vars["flag"] = a.Flag()
	m.vars["value"] = a.Value
	return m.vars
}

const firstKubelet = "first kubelet"

// flags has the last value of each flag, but all feature gates.
func (m *NewMachine) flags() map[string]map[string]string {
	out := map[string]map[string]string{firstKubelet: {}}
	for _, c := range kubeflags.Components() {
		out[string(c)] = map[string]string{}
	}

	for _, process := range m.Arguments.Processes {
		values := out[string(process.Component.Name)]
		if process.Component.FirstMachine && process.Component.Name == kubeflags.Kubelet {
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
