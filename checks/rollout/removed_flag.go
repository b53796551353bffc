package rollout

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
)

var flagTables = version.MinorOf(1, kubeflags.Oldest) + " to " + version.MinorOf(1, kubeflags.Newest)

var removedFlag = Rule{Meta: checks.Meta{
	ID: kubeflags.Rule, Severity: checks.Error,
	Title: "New machines get a flag or feature gate that their Kubernetes version refuses",
	Why: "kube-apiserver, kube-controller-manager, kube-scheduler and the kubelet exit on a removed flag or feature gate, and on a locked gate with the other value. " +
		"The rollout then stops at the first new machine. It is an error if the change introduces the conflict, and a warning if the base has it too, if there is no base, or if an external patch may remove it. " +
		"Only `kubeadm init` reads initConfiguration and validates kubeadm's own gates, so those are an error only in a new control plane.",
	Fix:    "Remove or replace it in the change that raises the version, or in an earlier one. In a ClusterClass, use a patch with enabledIf on builtin.controlPlane.version or builtin.machineDeployment.version.",
	Source: "the binaries and the source of Kubernetes " + flagTables,
	Fails:  update([]string{plane{version: "v1.33.4", config: cloudProviderFlag}.yaml()}, []string{plane{config: cloudProviderFlag}.yaml()}),
	Passes: update([]string{plane{version: "v1.32.4", config: cloudProviderFlag}.yaml()}, []string{plane{config: cloudProviderFlag}.yaml()}),
}, Check: eachNewMachine(func(m *model, p *pool, out *checks.Sink) {
	var reported []string
	for step, s := range p.machines.after {
		if s.hasArguments && !coveredByTables(s.version) && (p.Rolls != No || p.machines.before.version.IsZero()) {
			out.Skip(checks.NotEvaluated{
				ID: "kubernetes-version", Object: p.new.Ref(),
				Because: "removed flags and feature gates are known for Kubernetes " + flagTables + ", not for " + s.version.MinorString(),
				How:     "upgrade rollout-pin, or compare the arguments with the changelog of Kubernetes",
			})
		}
		for _, c := range s.conflicts {
			if !slices.Contains(reported, c.Setting()) {
				reported = append(reported, c.Setting())
				out.Report(m.conflictFinding(p, step, c))
			}
		}
	}
})}

const cloudProviderFlag = "{clusterConfiguration: {apiServer: {extraArgs: [{name: cloud-provider, value: external}]}}}"

// coveredByTables is true below their oldest minor too: those have lost nothing that is listed.
func coveredByTables(v version.Version) bool {
	return v.IsZero() || v.Major() <= 1 && v.Minor() <= kubeflags.Newest
}

// argumentList is a place for arguments in a kubeadm configuration.
type argumentList struct {
	component kubeflags.Component
	path      []string
	readBy    readers
}

// readers are the machines that use a part of a kubeadm configuration.
type readers int

const (
	everyMachine readers = iota
	controlPlaneMachines
	// firstMachine runs `kubeadm init`. All later ones join.
	firstMachine
)

// argumentLists has the kubelet's list for joining first: a conflict in both is reported once.
var argumentLists = []argumentList{
	{kubeflags.APIServer, []string{"clusterConfiguration", "apiServer", "extraArgs"}, controlPlaneMachines},
	{kubeflags.ControllerManager, []string{"clusterConfiguration", "controllerManager", "extraArgs"}, controlPlaneMachines},
	{kubeflags.Scheduler, []string{"clusterConfiguration", "scheduler", "extraArgs"}, controlPlaneMachines},
	{kubeflags.Kubelet, []string{"joinConfiguration", "nodeRegistration", "kubeletExtraArgs"}, everyMachine},
	{kubeflags.Kubelet, []string{"initConfiguration", "nodeRegistration", "kubeletExtraArgs"}, firstMachine},
	{kubeflags.Kubeadm, []string{"clusterConfiguration", "featureGates"}, firstMachine},
}

// conflict is a refused flag or gate with the list that has it.
type conflict struct {
	kubeflags.Conflict
	list *argumentList
}

func (s *machineSpec) readArguments(config fieldReader) {
	root, byKubeadm := kubeadmSpecs[s.bootstrap]
	if !byKubeadm {
		return
	}
	s.configured = true
	for i := range argumentLists {
		list := &argumentLists[i]
		if list.readBy != everyMachine && s.bootstrap != kubeadmPlaneKind.Kind {
			continue
		}
		given := arguments(config(slices.Concat(root, list.path)...))
		s.hasArguments = s.hasArguments || len(given) > 0
		if len(given) == 0 || s.version.Major() != 1 || !coveredByTables(s.version) {
			continue
		}
		for _, c := range kubeflags.Conflicts(list.component, given, s.version.Minor()) {
			s.conflicts = append(s.conflicts, conflict{c, list})
		}
	}
}

// arguments reads the map of v1beta1, or the list of v1beta2.
func arguments(data any) []kubeflags.Argument {
	var out []kubeflags.Argument
	switch data := data.(type) {
	case engine.Object:
		for _, name := range slices.Sorted(maps.Keys(data)) {
			value, _ := data[name].(string)
			out = append(out, kubeflags.Argument{Name: name, Value: value})
		}
	case []any:
		for _, item := range data {
			entry, _ := item.(engine.Object)
			value, _ := entry["value"].(string)
			out = append(out, kubeflags.Argument{Name: argumentName(item), Value: value})
		}
	}
	return out
}

func (m *model) conflictFinding(p *pool, step int, c conflict) checks.Finding {
	outcome := p.machinesAt(step) + " do not start"
	if c.list.readBy == firstMachine && !m.creates(p) {
		outcome = "`kubeadm init` fails for " + p.title() + " at " + p.machines.after[step].version.String() + ", although machines can join"
	}
	f := p.finding(p.versionField(), fmt.Sprintf("%s: %s; %s", outcome, c, c.Instead))
	f.Subject = strings.TrimSpace(f.Subject + " " + c.Setting())
	f.Fix = &checks.Fix{Description: "make that edit together with the new version, or before it"}
	if !m.introduces(p, c) {
		f.Severity = checks.Warning
	}
	switch o, at := m.writtenAt(p, c); {
	case o == p.new:
		f.Field, f.Position = at.Path(), o.At(at)
	case o != nil:
		f.Message = fmt.Sprintf("%s: %s; in %s %s, %s", outcome, c, o.Kind, o.Name, c.Instead)
		f.Related = []checks.Related{{Subject: o.Kind + "/" + o.Name, Position: o.At(at), Message: "sets " + c.Name}}
		if p.topology != nil {
			f.Fix.Description += "; if older Clusters of the class need it, set it in a patch whose enabledIf compares the version"
		}
	}
	return f
}

// introduces reports whether it is certain that the change makes a machine fail.
func (m *model) introduces(p *pool, c conflict) bool {
	before := p.machines.before
	switch {
	case p.topology != nil && p.topology.after.blueprint.External:
		return false
	case m.creates(p):
		return true
	case p.topology != nil && p.topology.released[p.key]:
		// The base does not show the version of a deferred pool. It cannot be one at which no machine starts.
		return true
	case c.list.readBy == firstMachine, before.version.IsZero(), !coveredByTables(before.version):
		return false
	case !before.configured:
		return before.version.Minor() < c.Since
	}
	return !slices.ContainsFunc(before.conflicts, func(old conflict) bool { return old.list == c.list && old.Setting() == c.Setting() })
}

// writtenAt finds the line with a flag or gate; nil if a patch puts its name together.
func (m *model) writtenAt(p *pool, c conflict) (*checks.Object, checks.Value) {
	name := regexp.MustCompile(`(^|[^\w-])` + strings.ReplaceAll(c.Name, "-", "[-_]") + `($|[^\w-])`)
	if p.topology == nil {
		o := m.after.configOf(p.new)
		return o, mention(o.Find(slices.Concat(kubeadmSpecs[o.Kind], c.list.path)...), name)
	}
	b := p.topology.after.blueprint
	if template := p.configTemplate(); template != nil {
		root := template.Find("spec", "template", "spec")
		if p.Pool == "" {
			root = root.Find("kubeadmConfigSpec")
		}
		if at := mention(root.Find(c.list.path...), name); at.Present() {
			return template, at
		}
	}
	for _, patch := range b.class.Get("spec", "patches").Items() {
		for _, definition := range patch.Get("definitions").Items() {
			for _, op := range definition.Get("jsonPatches").Items() {
				if at := mention(op, name); at.Present() && mayWrite(op, c.list.path) {
					return b.class, at
				}
			}
		}
	}
	if at := mention(p.new.Get("spec", "topology"), name); at.Present() {
		return p.new, at
	}
	return nil, checks.Value{}
}

// configTemplate is the template of its class from which a pool gets its kubeadm configuration.
func (p *pool) configTemplate() *checks.Object {
	class := p.topology.after.blueprint.class
	refs := []checks.Value{class.Find("spec", "controlPlane", "templateRef"), class.Find("spec", "controlPlane", "ref")}
	for _, lane := range lanes {
		for _, worker := range class.Find("spec", "workers", lane.list).Items() {
			if lane.kind.Kind == p.key.kind && worker.Find("class").Text() == p.entry.Find("class").Text() {
				refs = []checks.Value{worker.Find("bootstrap", "templateRef"), worker.Find("template", "bootstrap", "ref")}
			}
		}
	}
	for _, ref := range refs {
		if ref.Exists() {
			return p.topology.after.find(checks.RefKind(ref), class.Namespace, ref.Get("name").Text())
		}
	}
	return nil
}

// mayWrite reports whether a JSON patch reaches a list of a kubeadm configuration.
func mayWrite(op checks.Value, list []string) bool {
	path := strings.TrimPrefix(strings.TrimPrefix(op.Get("path").Text(), "/spec/template/spec"), "/kubeadmConfigSpec")
	target := "/" + strings.Join(list, "/")
	return op.Get("op").Text() != "remove" && (strings.HasPrefix(path, target) || strings.HasPrefix(target, path))
}

// mention finds the first key or text with a name.
func mention(v checks.Value, name *regexp.Regexp) checks.Value {
	if v.IsScalar() && name.MatchString(v.Text()) {
		return v
	}
	children := v.Items()
	for key, field := range v.Fields() {
		if name.MatchString(key) {
			return field
		}
		children = append(children, field)
	}
	for _, child := range children {
		if found := mention(child, name); found.Present() {
			return found
		}
	}
	return checks.Value{}
}
