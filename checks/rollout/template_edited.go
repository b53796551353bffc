package rollout

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// templateEdited warns about new content behind an old name.
var templateEdited = Rule{Meta: checks.Meta{
	ID: "rollout/template-edited-in-place", Severity: checks.Warning,
	Title:  "A template is edited in place",
	Why:    "Controllers compare template names, not content. Existing machines keep the old content and new machines get the new, so the next scale-up or remediation leaves the pool mixed. Most providers refuse to edit a machine template; where that is certain, admission/refused reports it.",
	Fix:    "Create a template with a new name and refer to it.",
	Source: "Cluster API: updating machine templates",
	Fails:  update([]string{workers{}.yaml(), machineTemplate("prod-md-0", "node:2")}, []string{workers{}.yaml(), machineTemplate("prod-md-0", "node:1")}),
	Passes: update([]string{workers{}.yaml(), machineTemplate("prod-md-0", "node:1")}, []string{workers{}.yaml(), machineTemplate("prod-md-0", "node:1")}),
}, Check: func(m *model, out *checks.Sink) {
	for _, o := range m.plainOwners() {
		for _, ref := range lists.Filter(lists.Map(templateRefs(), func(path []string) checks.Value { return o.Get(path...) }), checks.Value.Exists) {
			m.edited(o, ref, out)
		}
	}
	m.otherImages(out)
	for _, o := range m.classTemplates() {
		if f, ok := m.newContent(o); ok && refusalRisk(o.GroupKind()) != "" {
			f.Message = "the content of " + o.Kind + " " + o.Name + " is edited in place: " + refusalRisk(o.GroupKind()) + "; a refused edit reaches no Cluster"
			f.Fix = &checks.Fix{Description: "create a template with a new name and refer to it in the ClusterClass"}
			out.Report(f)
		}
	}
}}

// plainOwners are the objects that own machines and that no topology makes, as they
// are after the change: those of the base may use a template of the input.
func (m *model) plainOwners() []*checks.Object {
	var out []*checks.Object
	judged := map[*checks.Object]bool{}
	for _, p := range m.plain {
		out = append(out, p.new)
		judged[p.new] = true
	}
	for _, gk := range m.Base.Kinds() {
		if gk != deploymentKind && gk != machinePoolKind && !m.controls(gk) {
			continue
		}
		for _, o := range m.Base.List(gk, "") {
			if _, changed := m.New.Get(gk, o.Namespace, o.Name); !changed && m.Selects(o) && !m.generated(o) && !judged[o] {
				out = append(out, o)
			}
		}
	}
	return out
}

// classTemplates are the templates of infrastructure that classes of topologies use.
func (m *model) classTemplates() []*checks.Object {
	var out []*checks.Object
	for _, t := range m.topologies {
		if t.after.blueprint == nil {
			continue
		}
		for _, o := range t.after.blueprint.uses {
			if strings.HasPrefix(o.Group(), "infrastructure.") && !slices.Contains(out, o) {
				out = append(out, o)
			}
		}
	}
	return out
}

// edited reports what a pool keeps referring to while its content changes: a
// template, or the bootstrap configuration of a MachinePool.
func (m *model) edited(owner *checks.Object, ref checks.Value, out *checks.Sink) {
	gk, name := checks.RefKind(ref), ref.Get("name").Text()
	changed, inNew := m.New.Get(gk, owner.Namespace, name)
	if !inNew || !strings.HasSuffix(gk.Kind, "Template") && !strings.HasPrefix(gk.Group, "bootstrap.") {
		return
	}
	f, ok := m.newContent(changed)
	if !ok || m.followsBootstrapConfig(owner) {
		return
	}
	f.Message = "the content of " + gk.Kind + " " + name + " is edited in place: the machines of " + owner.Kind + " " + owner.Name + " keep the old content, and only new machines get the change"
	f.Related = []checks.Related{{Subject: owner.Kind + "/" + owner.Name, Position: owner.At(ref), Message: "uses the template"}}
	if why := refusalRisk(gk); why != "" {
		f.Message += "; " + why
	}
	out.Report(f)
}

// otherImages reports new ways to find the image of machines that name none: only new
// machines are made from it.
func (m *model) otherImages(out *checks.Sink) {
	for _, gk := range m.New.Kinds() {
		k, described := provider.Lookup(gk.Group, gk.Kind)
		if !described || len(k.NewMachinesOnly) == 0 {
			continue
		}
		for _, o := range m.New.List(gk, "") {
			old, _ := m.Base.Get(gk, o.Namespace, o.Name)
			if old == nil || !m.Selects(o) {
				continue
			}
			list, _ := edits(old.Get("spec"), o.Get("spec"))
			for _, e := range list {
				c := source{old: old, new: o}.cause(e)
				if field := strings.TrimPrefix(c.Path, "spec."); slices.Contains(k.NewMachinesOnly, field) {
					out.Report(checks.Finding{
						Message: field + " of " + o.Kind + " " + o.Name + " changes: existing machines keep their image, and new machines without an explicit image get a different one",
						Object:  o.Ref(), Field: c.Path, Position: c.Position,
					})
				}
			}
		}
	}
}

func sameMetadata(old, template *checks.Object) bool {
	list, err := edits(old.Get("spec", "template", "metadata"), template.Get("spec", "template", "metadata"))
	return err == nil && len(list) == 0
}

// newContent is a finding at the first change of an object that exists.
func (m *model) newContent(o *checks.Object) (checks.Finding, bool) {
	old, inBase := m.Base.Get(o.GroupKind(), o.Namespace, o.Name)
	if !inBase || old == o || m.refuses(o) || m.updated(old, o) == nil {
		return checks.Finding{}, false
	}
	if k, ok := provider.Lookup(o.Group(), o.Kind); ok && k.Equivalent(m.before.data(old), m.after.data(o)) && sameMetadata(old, o) {
		return checks.Finding{}, false
	}
	list, err := edits(alike(old, o).Get("spec"), o.Get("spec"))
	if err != nil || len(list) == 0 {
		return checks.Finding{}, false
	}
	return checks.Finding{Object: o.Ref(), Field: list[0].value().Path(), Position: o.At(list[0].at)}, true
}
