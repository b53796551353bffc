package rules

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// templateEdited warns about new content behind an old name.
var templateEdited = Rule{Meta: model.Meta{
	ID: "rollout/template-edited-in-place", Severity: model.Warning,
	Title:  "A template is edited in place",
	Why:    "Controllers compare template names, not content. Existing machines keep the old content and new machines get the new, so the next scale-up or remediation leaves the pool mixed. Most providers refuse to edit a machine template; where that is certain, admission/refused reports it.",
	Fix:    "Create a template with a new name and refer to it.",
	Source: "Cluster API: updating machine templates",
	Fails:  sample.Update([]string{sample.Workers{}.YAML(), sample.MachineTemplate("prod-md-0", "node:2")}, []string{sample.Workers{}.YAML(), sample.MachineTemplate("prod-md-0", "node:1")}),
	Passes: sample.Update([]string{sample.Workers{}.YAML(), sample.MachineTemplate("prod-md-0", "node:1")}, []string{sample.Workers{}.YAML(), sample.MachineTemplate("prod-md-0", "node:1")}),
}, Check: func(change *compare.Change, out *model.Sink) {
	for _, o := range plainOwners(change) {
		for _, ref := range lists.Filter(lists.Map(compare.TemplateRefs(), func(path []string) model.Value { return o.Get(path...) }), model.Value.Exists) {
			edited(change, o, ref, out)
		}
	}

	otherImages(change, out)
	for _, o := range classTemplates(change) {
		if f, ok := newContent(change, o); ok && compare.RefusalRisk(o.GroupKind()) != "" {
			f.Message = "the content of " + o.Kind + " " + o.Name + " is edited in place: " + compare.RefusalRisk(o.GroupKind()) + "; a refused edit reaches no Cluster"
			f.Fix = &model.Fix{Description: "create a template with a new name and refer to it in the ClusterClass"}
			out.Report(f)
		}
	}
}}

// plainOwners are the objects that own machines and that no topology makes, as they
// are after the change: those of the base may use a template of the input.
func plainOwners(change *compare.Change) []*model.Object {
	var out []*model.Object
	judged := map[*model.Object]bool{}
	for p := range change.PlainPools() {
		out = append(out, p.Object)
		judged[p.Object] = true
	}

	for _, gk := range change.Base.Kinds() {
		isWorker := gk == compare.DeploymentKind || gk == compare.MachinePoolKind
		if !isWorker && !change.IsControlPlane(gk) {
			continue
		}

		for _, o := range change.Base.List(gk, "") {
			if _, inInput := change.New.Get(gk, o.Namespace, o.Name); inInput || judged[o] {
				continue
			}
			if change.Selects(o) && !change.Generated(o) {
				out = append(out, o)
			}
		}
	}
	return out
}

// classTemplates are the templates of infrastructure that classes of topologies use.
func classTemplates(change *compare.Change) []*model.Object {
	var out []*model.Object
	for t := range change.Topologies() {
		for _, o := range t.Templates {
			if strings.HasPrefix(o.Group(), "infrastructure.") && !slices.Contains(out, o) {
				out = append(out, o)
			}
		}
	}
	return out
}

// edited reports what a pool keeps referring to while its content changes: a
// template, or the bootstrap configuration of a MachinePool.
func edited(change *compare.Change, owner *model.Object, ref model.Value, out *model.Sink) {
	gk := model.RefKind(ref)
	name := ref.Get("name").Text()
	changed, inNew := change.New.Get(gk, owner.Namespace, name)
	templateOrConfig := strings.HasSuffix(gk.Kind, "Template") || strings.HasPrefix(gk.Group, "bootstrap.")
	if !inNew || !templateOrConfig {
		return
	}

	f, ok := newContent(change, changed)
	if !ok || change.FollowsBootstrapConfig(owner) {
		return
	}

	f.Message = "the content of " + gk.Kind + " " + name + " is edited in place: the machines of " + owner.Kind + " " + owner.Name + " keep the old content, and only new machines get the change"
	f.Related = []model.Related{{Subject: owner.Kind + "/" + owner.Name, Position: owner.At(ref), Message: "uses the template"}}
	if why := compare.RefusalRisk(gk); why != "" {
		f.Message += "; " + why
	}
	out.Report(f)
}

// otherImages reports new ways to find the image of machines that name none: only new
// machines are made from it.
func otherImages(change *compare.Change, out *model.Sink) {
	for _, gk := range change.New.Kinds() {
		k, described := provider.Lookup(gk.Group, gk.Kind)
		if !described || len(k.NewMachinesOnly) == 0 {
			continue
		}

		for _, o := range change.New.List(gk, "") {
			old, _ := change.Base.Get(gk, o.Namespace, o.Name)
			if old == nil || !change.Selects(o) {
				continue
			}

			for _, c := range compare.SpecEdits(old, o) {
				if field := strings.TrimPrefix(c.Path, "spec."); slices.Contains(k.NewMachinesOnly, field) {
					out.Report(model.Finding{
						Message: field + " of " + o.Kind + " " + o.Name + " changes: existing machines keep their image, and new machines without an explicit image get a different one",
						Object:  o.Ref(), Field: c.Path, Position: c.Position,
					})
				}
			}
		}
	}
}

func sameMetadata(old, template *model.Object) bool {
	return compare.Equal(old.Get("spec", "template", "metadata"), template.Get("spec", "template", "metadata"))
}

// newContent is a finding at the first change of an object that exists.
func newContent(change *compare.Change, o *model.Object) (model.Finding, bool) {
	old, inBase := change.Base.Get(o.GroupKind(), o.Namespace, o.Name)
	mayChange := inBase && old != o
	if !mayChange || change.Refuses(o) {
		return model.Finding{}, false
	}
	if change.Renamed != nil && change.Renamed(o) {
		return model.Finding{}, false
	}

	k, described := provider.Lookup(o.Group(), o.Kind)
	equivalent := described && k.Equivalent(change.Before.Content(old), change.After.Content(o))
	if equivalent && sameMetadata(old, o) {
		return model.Finding{}, false
	}

	field, at, edited := compare.FirstEdit(compare.InVersionOf(old, o).Get("spec"), o.Get("spec"))
	if !edited {
		return model.Finding{}, false
	}
	return model.Finding{Object: o.Ref(), Field: field, Position: o.At(at)}, true
}
