package rules

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// This file has what the rules about the arguments of Kubernetes' components share.

var flagTables = version.MinorOf(1, kubeflags.Oldest) + " to " + version.MinorOf(1, kubeflags.Newest)

// conflict is something that a component of a new machine refuses.
type conflict struct {
	kubeflags.Conflict
	process provider.Process
	// step is the index of the machine in the pool's Steps.
	step int
}

// reportConflicts reports each conflict of one rule once, at the first step that has it.
func reportConflicts(rule string, p compare.Pool, out *model.Sink) {
	var reported map[string]bool
	for step, spec := range p.Steps() {
		for _, process := range spec.Arguments().Processes {
			for _, c := range process.Conflicts {
				if c.Rule != rule || reported[c.Setting()] {
					continue
				}
				if reported == nil {
					reported = map[string]bool{}
				}
				reported[c.Setting()] = true
				reportConflict(p, conflict{c, process, step}, out)
			}
		}
	}
}

func reportConflict(p compare.Pool, c conflict, out *model.Sink) {
	o, at := writtenAt(p, c)
	if o != nil && namedAfterVariable(o, at, c.Name) {
		return
	}
	if valueFromVariable(p, c) || valueFromScript(p, c) {
		return
	}

	f := conflictFinding(p, c, o, at)
	if strings.Contains(c.Name, "/") {
		// A patch may have copied the name of a pool into the key of a label.
		own := p.OwnName(p.Steps()[c.step], c.Name)
		f.Subject = strings.ReplaceAll(f.Subject, c.Name, own)
		f.Message = strings.ReplaceAll(f.Message, c.Name, own)
	}
	out.Report(f)
}

// namedAfterVariable reports whether a name only stands in for a variable without a value.
func namedAfterVariable(o *model.Object, at model.Value, name string) bool {
	return slices.ContainsFunc(o.Placeholders, func(v model.Placeholder) bool {
		namesField := v.Use == model.Named && v.Field == at.Path()
		return namesField && strings.Contains(name, model.NameOf(v.Name))
	})
}

// valueFromVariable reports whether a refused value may only stand in for a variable without a value.
func valueFromVariable(p compare.Pool, c conflict) bool {
	for _, o := range []*model.Object{p.Object, p.Class(), p.BootstrapTemplate(), p.After().Bootstrap.Written} {
		if o == nil {
			continue
		}
		for _, v := range o.Placeholders {
			if v.Use == model.Named && c.ValueHas(model.NameOf(v.Name)) {
				return true
			}
		}
	}
	return false
}

// valueFromScript reports whether a refused value has a marker that a command replaces.
func valueFromScript(p compare.Pool, c conflict) bool {
	return c.Rule == kubeflags.ValueRule && slices.ContainsFunc(newMachine(p.Steps()[c.step]).Markers(), c.ValueHas)
}

// conflictFinding points at the value of an object that has the argument, if that is known.
func conflictFinding(p compare.Pool, c conflict, o *model.Object, at model.Value) model.Finding {
	outcome := c.outcome(p)
	f := p.Finding(p.VersionField(), fmt.Sprintf("%s: %s; %s", outcome, c, c.Instead))
	f.Subject = strings.TrimSpace(f.Subject + " " + c.Setting())
	f.Fix = &model.Fix{Description: "make that edit before you apply the change"}
	if c.Since != 0 {
		f.Fix.Description = "make that edit together with the new version, or before it"
	}
	if !introduces(p, c) {
		f.Severity = model.Warning
	}

	switch {
	case o == p.Object:
		f.Field = at.Path()
		f.Position = o.At(at)
	case o != nil:
		f.Message = fmt.Sprintf("%s: %s; in %s %s, %s", outcome, c, o.Kind, o.Name, c.Instead)
		f.Related = []model.Related{{Subject: o.Kind + "/" + o.Name, Position: o.At(at), Message: "sets " + c.Name}}
		if p.InTopology() && c.Since != 0 {
			f.Fix.Description += "; if older Clusters of the class need it, set it in a patch whose enabledIf compares the version"
		}
	}
	return f
}

// outcome says what fails.
func (c conflict) outcome(p compare.Pool) string {
	spec := p.Steps()[c.step]
	if c.process.Component.FirstMachine && !p.Created() {
		return initFails(p, spec)
	}

	pool := poolAt(p, c.step)
	if !version.SameString(c.process.Version, spec.Version) {
		pool = fmt.Sprintf("%s, whose %s is at %s,", p.Title(), c.Component, c.process.Version)
	}

	subject := newReplicas(spec) + " of " + pool
	if c.Rule == kubeflags.UnknownRule {
		return subject + " may not start"
	}
	return subject + " do not start"
}

// initFails is the outcome for an existing control plane, of which only a copy would fail.
func initFails(p compare.Pool, spec *compare.MachineSpec) string {
	return "`kubeadm init` fails for " + p.Title() + " at " + spec.Version.String() + ", although machines can join"
}

// introduces reports whether it is certain that the change makes a machine fail.
func introduces(p compare.Pool, c conflict) bool {
	before := p.Before()
	switch {
	case p.HasExternalPatches():
		return false
	case c.Since == 0 && !kubeflags.Covers(c.process.Version):
		return false // nothing that was removed comes back, but a later minor may accept more values
	case p.Created():
		return true
	case p.Released():
		// The base does not show the version of a deferred pool. It cannot be one at which no machine starts.
		return true
	case c.process.Component.FirstMachine, before.Version.Major() != 1:
		return false
	}

	old := before.Arguments()
	for _, process := range old.Processes {
		same := func(had kubeflags.Conflict) bool { return had.Setting() == c.Setting() }
		if !process.Component.FirstMachine && slices.ContainsFunc(process.Conflicts, same) {
			return false
		}
	}

	// If the base may have had the argument, only the version can tell.
	if !knowsBootstrap(before) || len(old.Unread) > 0 {
		return before.Version.Minor() < c.Since
	}
	return true
}

// knowsBootstrap reports whether the input has all that makes a machine's bootstrap configuration.
func knowsBootstrap(spec *compare.MachineSpec) bool { return spec.Bootstrap.Known() && !spec.Partial }

// writtenAt finds the line with a flag or gate; nil if a patch puts its name together.
func writtenAt(p compare.Pool, c conflict) (*model.Object, model.Value) {
	name := regexp.MustCompile(`(^|[^\w-])-{0,2}` + strings.ReplaceAll(regexp.QuoteMeta(c.Name), "-", "[-_]") + `($|[^\w-])`)
	if !p.InTopology() {
		o := p.After().Bootstrap.Written
		field := o.Follow(provider.SpecOf(o.Kind) + "." + c.Field)
		if at := mention(field, name); at.Present() {
			return o, at
		}
		return o, field // the field stands for the flag, or is encoded
	}

	// Patches may have moved the items of a list.
	list, _, _ := strings.Cut(c.Field, "[")
	if template := p.BootstrapTemplate(); template != nil {
		if at := mention(template.Follow("spec.template.spec."+list), name); at.Present() {
			return template, at
		}
	}

	for _, patch := range p.Class().Get("spec", "patches").Items() {
		for _, definition := range patch.Get("definitions").Items() {
			for _, op := range definition.Get("jsonPatches").Items() {
				if at := mention(op, name); at.Present() && mayWrite(op, list) {
					return p.Class(), at
				}
			}
		}
	}

	if at := mention(p.Object.Get("spec", "topology"), name); at.Present() {
		return p.Object, at
	}
	return nil, model.Value{}
}

// mayWrite reports whether a JSON patch reaches a field of a template.
func mayWrite(op model.Value, field string) bool {
	path := op.Get("path").Text()
	target := "/spec/template/spec/" + strings.ReplaceAll(field, ".", "/")
	overlaps := strings.HasPrefix(path, target) || strings.HasPrefix(target, path)
	return overlaps && op.Get("op").Text() != "remove"
}

// mention finds the first key or text with a name.
func mention(v model.Value, name *regexp.Regexp) model.Value {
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
	return model.Value{}
}
