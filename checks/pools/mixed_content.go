package pools

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

var mixedContent = model.Rule[*Pool]{Meta: model.Meta{
	ID: "rollout/mixed-content", Severity: model.Warning,
	Title: "Machines of one MachineSet were created from different template content",
	Why: "Cluster API replaces no machines when you edit a template without renaming it. " +
		"Existing machines keep the old content, while machines that scaling or remediation creates later get the new content. " +
		"The machines of one pool then differ, although all of them count as up to date.",
	Fix:    "Copy the template under a new name and refer to the copy in the pool, so that Cluster API replaces all machines. Do the same for later edits, instead of editing a template in place.",
	Source: "Cluster API compares the names of templates, not their contents",
	Fails:  example(samplePool+sampleTemplate, "name: md-0-b\n", "name: md-0-c\n", "kind: MachineSet, name: md-0-b", "kind: MachineSet, name: md-0-a"),
	Passes: example(samplePool + sampleTemplate),
}, Check: func(p *Pool, out *model.Sink) {
	for _, set := range p.machineSets {
		spec := set.Get("spec", "template", "spec")
		for _, ref := range []model.Value{spec.Get("bootstrap", "configRef"), spec.Get("infrastructureRef")} {
			template := p.resolveRef(ref)
			if template == nil {
				continue
			}

			lastEdit := lastEditor(template, "spec")
			if generation, _ := template.Get("metadata", "generation").Int(); lastEdit == nil || generation < 2 {
				continue // the spec was never edited, or the time of the edit is unknown
			}

			machines := p.input.children(model.MachineKind, set)
			before := countWhere(machines, func(m *model.Object) bool { return createdAt(m).Before(parseTime(lastEdit.At)) })
			if after := len(machines) - before; before > 0 && after > 0 {
				f := p.newFinding(objectField{template, template.Get("spec")}, fmt.Sprintf(
					"%s %s was last edited in place at %s by %s, which replaces no machines. MachineSet %s therefore has %s with the old content and %d with the new",
					template.Kind, template.Name, lastEdit.At, lastEdit.Manager, set.Name, plural.Count(before, "machine"), after))
				out.Report(f)
			}
		}
	}
}}

const sampleTemplate = `---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  name: workers
  namespace: default
  generation: 2
  managedFields: [{manager: kubectl-edit, operation: Update, time: "2026-06-01T08:00:00Z", fieldsV1: {"f:spec": {}}}]
spec: {template: {spec: {}}}
`
