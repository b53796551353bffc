package rules

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

var templateEdited = Rule{Meta: model.Meta{
	ID: "rollout/template-edited-in-place", Severity: model.Warning, NeedsBase: true,
	Title: "A template is edited in place, so existing machines do not get the change",
	Why: "Cluster API replaces a pool's machines when the pool refers to a template with another name, but not when the content of a template changes. " +
		"The existing machines keep the old content and new machines get the new content, so after the next scale-up or remediation the pool has machines of both kinds. " +
		"Most providers refuse edits of a machine template. If your provider is known to refuse the edit, the rule admission/refused reports the edit instead.",
	Fix:    "Create a template with a new name, and refer to that name in the pool or the ClusterClass.",
	Source: "Cluster API: updating machine templates",
	Fails:  sample.Update([]string{sample.Workers{}.YAML(), sample.MachineTemplate("prod-md-0", "node:2")}, []string{sample.Workers{}.YAML(), sample.MachineTemplate("prod-md-0", "node:1")}),
	Passes: sample.Update([]string{sample.Workers{}.YAML(), sample.MachineTemplate("prod-md-0", "node:1")}, []string{sample.Workers{}.YAML(), sample.MachineTemplate("prod-md-0", "node:1")}),
}, Check: func(change *compare.Change, out *model.Sink) {
	for _, o := range standalonePoolObjects(change) {
		for _, path := range compare.TemplateRefs() {
			if ref := o.Get(path...); ref.Exists() {
				reportEditedTemplate(change, o, ref, out)
			}
		}
	}

	reportImageLookupChanges(change, out)
	reportEditedClassTemplates(change, out)
}}

// reportEditedClassTemplates reports the edits of a ClusterClass's templates that the provider may refuse.
// An accepted edit is no problem, because the topology controller copies the template under a new name.
func reportEditedClassTemplates(change *compare.Change, out *model.Sink) {
	for _, o := range classInfrastructureTemplates(change) {
		f, isEdited := contentEditFinding(change, o)
		if !isEdited {
			continue
		}
		if risk := change.RefusalRisk(o); risk != "" {
			f.Message = "the content of " + o.Kind + " " + o.Name + " is edited in place: " + risk + "; in that case, the Clusters of the ClusterClass keep the old template"
			f.Fix = &model.Fix{Description: "create a template with a new name and refer to it in the ClusterClass"}
			out.Report(f)
		}
	}
}

// standalonePoolObjects lists the pools that no topology generates. It includes pools that are only in
// the base (the old state), because they may use an edited template.
func standalonePoolObjects(change *compare.Change) []*model.Object {
	var out []*model.Object
	listed := map[*model.Object]bool{}
	for p := range change.StandalonePools() {
		out = append(out, p.Object)
		listed[p.Object] = true
	}

	for _, gk := range change.Base.Kinds() {
		isWorker := gk == model.MachineDeploymentKind || gk == model.MachinePoolKind
		if !isWorker && !change.IsControlPlane(gk) {
			continue
		}

		for _, o := range change.Base.List(gk, "") {
			if _, inInput := change.New.Get(gk, o.Namespace, o.Name); inInput || listed[o] {
				continue
			}
			if change.Selects(o) && !change.IsGenerated(o) {
				out = append(out, o)
			}
		}
	}
	return out
}

// classInfrastructureTemplates lists the infrastructure templates of the ClusterClasses that are in use.
func classInfrastructureTemplates(change *compare.Change) []*model.Object {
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

// reportEditedTemplate reports the target of a pool's reference if its content is edited. The target is
// a template, or the bootstrap configuration of a MachinePool.
func reportEditedTemplate(change *compare.Change, owner *model.Object, ref model.Value, out *model.Sink) {
	gk := model.RefKind(ref)
	name := ref.Get("name").Text()
	changed, inNew := change.New.Get(gk, owner.Namespace, name)
	templateOrConfig := strings.HasSuffix(gk.Kind, "Template") || strings.HasPrefix(gk.Group, "bootstrap.")
	if !inNew || !templateOrConfig {
		return
	}

	f, ok := contentEditFinding(change, changed)
	reachesAllMachines := ok && change.RefusalRisk(changed) == "" && replacesAllMachines(change, owner)
	if !ok || reachesAllMachines || change.FollowsBootstrapConfig(owner) { // some providers do replace machines for such an edit
		return
	}

	f.Message = "the content of " + gk.Kind + " " + name + " is edited in place: the machines of " + owner.Kind + " " + owner.Name + " would keep the old content, and only new machines would get the change"
	f.Related = []model.Related{{Subject: owner.Kind + "/" + owner.Name, Position: owner.At(ref), Message: "uses the template"}}
	if risk := change.RefusalRisk(changed); risk != "" {
		f.Message += "; " + risk
	}
	advice := "if the existing machines need the edit, put it into a copy of the " + gk.Kind + " with a new name, and refer to the copy"
	if changesUnconvertibleVersion(change, changed) {
		advice = "the API version changes too, and the plugin cannot convert this kind; if you have only rewritten the same settings for " +
			changed.Version() + ", keep the name, because a new one replaces the machines"
	}
	out.Report(withAdvice(f, advice))
}

// changesUnconvertibleVersion reports whether an object moves to another API version, in which the same content
// may look like an edit. The base must have the object.
func changesUnconvertibleVersion(change *compare.Change, o *model.Object) bool {
	old, _ := change.Base.Get(o.GroupKind(), o.Namespace, o.Name)
	isProviderKind := engine.TypeOf(o.APIVersion, o.Kind) == nil
	return isProviderKind && old.Version() != o.Version()
}

// replacesAllMachines reports whether another edit certainly gives the pool new Machines, each with a copy of
// the edited template. The instances of a MachinePool get no such copy.
func replacesAllMachines(change *compare.Change, owner *model.Object) bool {
	for p := range change.StandalonePools() {
		if p.Object == owner && owner.GroupKind() != model.MachinePoolKind {
			return p.Rolls == compare.Yes && p.How == compare.Replace && len(p.Because) > 0 && !p.UnderWay && !p.Stuck
		}
	}
	return false
}

// reportImageLookupChanges reports edits of the fields by which an infrastructure cluster, such as an
// AWSCluster, chooses the image of its machines. Like edits of a template, they reach only new machines.
func reportImageLookupChanges(change *compare.Change, out *model.Sink) {
	for _, gk := range change.New.Kinds() {
		description, described := provider.Lookup(gk.Group, gk.Kind)
		if !described || len(description.NewMachinesOnly) == 0 {
			continue
		}
		imageLookupFields := description.NewMachinesOnly

		for _, o := range change.New.List(gk, "") {
			old, _ := change.Base.Get(gk, o.Namespace, o.Name)
			if old == nil || !change.Selects(o) {
				continue
			}

			for _, c := range compare.SpecEdits(old, o) {
				if field := strings.TrimPrefix(c.Path, "spec."); slices.Contains(imageLookupFields, field) {
					out.Report(model.Finding{
						Message: field + " of " + o.Kind + " " + o.Name + " changes, so new machines that do not name an image would get a different image than the existing machines",
						Object:  o.Ref(), Field: c.Path, Position: c.Position,
					})
				}
			}
		}
	}
}

// differsOnlyInSpelling reports whether the provider is known to read both versions of a template alike,
// as when an edit spells out a default.
func differsOnlyInSpelling(change *compare.Change, old, template *model.Object) bool {
	description, described := provider.Lookup(template.Group(), template.Kind)
	if !described || !description.ReadsAlike(change.Before.Content(old), change.After.Content(template)) {
		return false
	}
	return compare.Equal(old.Get("spec", "template", "metadata"), template.Get("spec", "template", "metadata"))
}

// contentEditFinding returns a finding, still without a message, at the first edit of o. There is none
// if admission refuses o, the deploy tool gives it a new name, or its provider sees no difference.
func contentEditFinding(change *compare.Change, o *model.Object) (model.Finding, bool) {
	old, inBase := change.Base.Get(o.GroupKind(), o.Namespace, o.Name)
	isUntouched := old == o // both states share the object
	if !inBase || isUntouched || change.Refuses(o) {
		return model.Finding{}, false
	}
	deployToolRenamesIt := change.Renamed != nil && change.Renamed(o)
	if deployToolRenamesIt || differsOnlyInSpelling(change, old, o) || compare.IsAlreadyStored(old, o) {
		return model.Finding{}, false
	}

	oldInNewAPIVersion := compare.InVersionOf(old, o)
	field, at, edited := compare.FirstEdit(oldInNewAPIVersion.Get("spec"), o.Get("spec"))
	if !edited {
		return model.Finding{}, false
	}
	return model.Finding{Object: o.Ref(), Field: field, Position: o.At(at)}, true
}
