package provider

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

const introduction = `# Providers

Each Cluster API provider that the plugin knows has a page, whose tables say which edits replace machines and which edits the provider refuses. ~check~ and ~explain~ base their answers on these tables.
For MachineDeployments and KubeadmControlPlanes, see [What rolls](rollouts.md). If your provider is missing, see [how to add a provider](../internal/model/provider/README.md#add-a-provider).

LINKS
<!-- ~make generate~ writes this page from internal/model/provider. -->

The tables were written by reading each provider's source code, at the revision that its page names. The effect on a cloud's instances was inferred from the API calls that the provider makes.
Only the AWS provider's controller [was run](accuracy.md#the-aws-provider), at the unreleased commit 2cf09d785 and against a simulated cloud.
Where a page says so, the refused edits were also compared with the provider's running admission code: its CRDs, and its defaulting and validating webhooks. Each edit in that comparison set, changed or removed one field of a valid object.
The replacements were compared in the same way only for the control planes of Talos, k0smotron and RKE2, with the running functions by which the provider decides that a machine is outdated.
The tables cover the rules that compare an object with its previous state, but few of those that refuse an invalid value. To ask the provider's real webhooks, run ~check --server-dry-run~.

## How to read the tables

To find out what an edit does, look up the kind of the edited object, and find the first row that lists the field. If no row lists the field, look it up in the [rules for all providers](#cluster-api-contract).
**If neither table lists the field, ~check~ cannot tell whether the edit replaces machines, and answers ~unknown~.**

* The path of a field starts below ~spec~, or below ~spec.template.spec~ in a template. In a path, ~*~ stands for any key or list item.
* A path that begins with ~MachinePool~ or ~BootstrapConfig~ is a field of the pool's Cluster API MachinePool or of its bootstrap configuration.
* A path that begins with ~Annotations~ is an annotation of the object.
* A path that begins with ~Cluster~ is a field of the Cluster's managed control plane. If the Cluster has no managed control plane, the path is a field of its infrastructure cluster, such as an AWSCluster.
* If you edit an unlisted field of an infrastructure cluster or a hosted control plane, ~check~ answers ~unknown~ for the MachinePools of that Cluster.
* The tables also apply to the objects that Cluster API generates from a ClusterClass.
* If you move a template to another API version, ~check~ does not report the accompanying edits as refused, and assumes that dropping empty values replaces no machines.
* If an object has an older API version than its provider's page describes, ~check~ applies only the rules for all providers, and reports no edit as refused.
* The sections named "Arguments of" list the fields that hold the command-line flags of the kubelet and other Kubernetes components. ~check~ searches these fields for flags that would keep [new machines from starting](rollouts.md#new-machines-that-never-start).

A note can restrict its row to certain edits. If such a row does not apply to your edit, use the next row that lists the field.

The column "Effect" uses these terms:

| Effect | Meaning |
|---|---|
| May be refused | The answer depends on something that your input may not show. ~check~ then gives the warning [admission/may-be-refused](rules/admission/may-be-refused.md), or [rollout/template-edited-in-place](rules/rollout/template-edited-in-place.md) for an immutable template. |
| Depends on the default | The provider refuses to let you set or remove the field, unless the value equals the field's default. If ~check~ cannot tell the default, it warns. |
| Reaches MachinePools | The field also applies to the Cluster's MachinePools. The table for the kind of the pool says whether the edit replaces machines. |
| Ignored | The edit replaces no machines, and does not reach the existing nodes. ~check~ reports this as [rollout/edit-ignored](rules/rollout/edit-ignored.md). |
| Inherited | If the pool does not set the field, the pool uses the value from the Cluster's managed control plane or infrastructure cluster. |
| New machines only | The edit applies only to machines that are created later, so MachineDeployments keep their machines. |
| Loses data | With some values of this field, replacing the control plane's machine loses the cluster's data. ~check~ reports this as [rollout/loses-data](rules/rollout/loses-data.md). |
| OnDelete | If this field has the value ~OnDelete~, outdated machines stay until you delete them. |
| Strategy | Some values of this field keep ~check~ from predicting how machines are replaced. |
| Defaults | ~check~ assumes these values for fields that you omit. |
| Alias | The field is another name for the field in the column "Notes". |
`

const pageIntroduction = `To find out what an edit does, [read the first row that lists the field](../providers.md#how-to-read-the-tables). If no row does, see the [rules for all providers](../providers.md#cluster-api-contract).

<!-- ~make generate~ writes this page from internal/model/provider. -->
`

var effectTitles = map[Effect]string{
	Replace: "Replaces machines", InPlace: "Updates in place", Scheduled: "Replaces machines at that time", None: "No rollout", Unknown: "Unknown",
}

// Pages renders providers.md and the page of each provider. The keys are paths below docs.
func Pages() map[string][]byte {
	pages := map[string][]byte{"providers.md": overviewPage()}
	for _, p := range builtinCatalog().providers {
		pages[p.pagePath()] = p.page()
	}
	return pages
}

// overviewPage links to the page of each provider, and has the tables that concern all of them.
func overviewPage() []byte {
	links := lists.Map(builtinCatalog().providers, func(p Provider) string { return "* [" + p.Name + "](" + p.pagePath() + ")\n" })

	var b bytes.Buffer
	b.WriteString(strings.NewReplacer("~", "`", "LINKS", strings.Join(links, "")).Replace(introduction))
	writeIncompatibilityDocs(&b)
	writeSupportDocs(&b)
	writeObstacleDocs(&b)
	writeImageDocs(&b)

	contract := builtinCatalog().contract
	fmt.Fprintf(&b, "\n## %s\n", contract.Name)
	contract.writeDocs(&b, "###")
	return b.Bytes()
}

// pagePath is providers/terraform-captf.md for the provider "Terraform (CAPTF)".
func (p *Provider) pagePath() string {
	return "providers/" + strings.NewReplacer(" ", "-", "(", "", ")", "").Replace(strings.ToLower(p.Name)) + ".md"
}

func (p *Provider) page() []byte {
	var b bytes.Buffer
	fmt.Fprintf(&b, "# %s\n\n%s", p.Name, strings.ReplaceAll(pageIntroduction, "~", "`"))
	p.writeDocs(&b, "##")
	return b.Bytes()
}

func writeImageDocs(b *bytes.Buffer) {
	b.WriteString("\n## Images\n\nThe rule [rollout/image-version](rules/rollout/image-version.md) reports a machine image that does not match the pool's Kubernetes version. The rule reads the following fields.\n\n")
	b.WriteString("| Kind | Fields that hold the image's name | Fields that select one image regardless of the Kubernetes version |\n|---|---|---|\n")

	for _, p := range builtinCatalog().providers {
		kinds := slices.AppendSeq(slices.Collect(maps.Keys(p.ImageNames)), maps.Keys(p.FixedImages))
		slices.Sort(kinds)
		for _, kind := range slices.Compact(kinds) {
			fmt.Fprintf(b, "| %s | %s | %s |\n", kind, codeSpans(p.ImageNames[kind]...), codeSpans(p.FixedImages[kind]...))
		}
	}
}

// writeDocs writes a section for each kind, and one for the provider's sources. heading is the mark of
// those sections, such as "##".
func (p *Provider) writeDocs(b *bytes.Buffer, heading string) {
	if p.Since != "" {
		fmt.Fprintf(b, "\nThe tables apply to the API version %s and later.\n", p.Since)
	}

	var immutable []string
	var others []*Kind
	for _, k := range p.Kinds {
		if k.isOnlyImmutable() {
			immutable = append(immutable, k.Name)
		} else {
			others = append(others, k)
		}
	}
	if len(immutable) > 0 {
		fmt.Fprintf(b, "\nThe provider refuses any edit of the `spec` of these kinds: %s.\n", strings.Join(immutable, ", "))
	}

	for _, k := range others {
		k.writeDocs(b, heading)
	}
	for _, config := range p.Arguments {
		config.writeDocs(b)
	}
	if len(p.Sources) > 0 {
		p.writeSourceDocs(b, heading)
	}
}

func (p *Provider) writeSourceDocs(b *bytes.Buffer, heading string) {
	fmt.Fprintf(b, "\n%s Sources\n", heading)
	for _, s := range p.Sources {
		fmt.Fprintf(b, "\nThe tables are based on %[3]s in [%[1]s at %[2]s](https://github.com/%[1]s/tree/%[2]s).\n", s.Repository, s.Revision, codeSpans(s.Files...))
		if len(s.Compared) > 0 {
			fmt.Fprintf(b, "The refusals of these kinds were compared with the running admission code of that revision: %s.\n", strings.Join(s.Compared, ", "))
		}
		if len(s.ComparedEffects) > 0 {
			fmt.Fprintf(b, "The replacements of these kinds were compared with the running code of that revision: %s.\n", strings.Join(s.ComparedEffects, ", "))
		}
	}
}

// isOnlyImmutable reports whether there is nothing to say of a kind but that it refuses every edit.
func (k *Kind) isOnlyImmutable() bool {
	if k.Note != "" || len(k.Versions) > 0 {
		return false
	}
	return len(k.tableRows()) == 1 && slices.Equal(k.Immutable.Always, []string{"*"})
}

func (k *Kind) writeDocs(b *bytes.Buffer, heading string) {
	var intro []string
	if k.Described() {
		intro = append(intro, k.groupSentence())
	}
	if k.Note != "" {
		intro = append(intro, k.Note)
	}
	if !k.HasMachines() {
		intro = append(intro, "An object of this kind has no machines of its own to replace.")
	}
	fmt.Fprintf(b, "\n%s %s\n\n%s\n", heading, k.Name, strings.TrimSpace(strings.Join(intro, " ")))
	if rows := k.tableRows(); len(rows) > 0 {
		b.WriteString("\n| Effect | Fields | Notes |\n|---|---|---|\n" + strings.Join(rows, ""))
	}
}

func (k *Kind) groupSentence() string {
	sentence := "This kind is in the API group " + codeSpans(k.Group+groupSuffix)
	if len(k.Versions) > 0 {
		sentence += " (" + strings.Join(k.Versions, ", ") + ")"
	}
	return sentence + "."
}

// tableRows returns the Markdown rows that say what an edit of each field of the kind does.
func (k *Kind) tableRows() []string {
	var rows []string
	addRow := func(title, note string, fields ...string) {
		if len(fields) > 0 && fields[0] != "" {
			rows = append(rows, fmt.Sprintf("| %s | %s | %s |\n", title, codeSpans(fields...), note))
		}
	}
	addRow("May be refused", "Whether the edit is refused depends on the provider's release.", slices.Concat(k.Immutable.MutableFields, k.Immutable.MutableVersions)...)
	for _, c := range k.Immutable.MutableWhen {
		addRow("May be refused", "Newer releases ignore the field "+c.Message+".", c.Field)
	}
	addRow("Depends on the default", "", k.Immutable.Defaulted...)
	addRow("Depends on the default", "The default is derived from other fields.", lists.Map(k.Immutable.Computed, func(c Computed) string { return c.Field })...)
	addRow("May be refused", "The provider's controller fills the field in, so you can add only the value that it has stored.", k.Immutable.FilledIn...)
	addRow("Refused", "Any edit is refused.", k.Immutable.Always...)
	if k.Immutable.TemplateMetadata {
		addRow("Refused", "The labels and annotations of the template's objects cannot be edited either.", templateMetadataField)
	}
	addRow("Accepted", "These fields are exceptions.", k.Immutable.Except...)
	addRow("Refused", "You can set the field, but not change or remove it afterwards.", k.Immutable.OnceSet...)
	addRow("Refused", "You can set or remove the field, but not change its value.", k.Immutable.WhileSet...)
	for _, c := range k.Immutable.ExceptWhen {
		addRow("Accepted", "An edit is accepted "+c.Message+".", c.Field)
	}
	for _, c := range k.RefusalChecks {
		addRow("Refused", sentenceOf(c.Message), c.Field)
	}
	for _, c := range k.DoubtChecks {
		addRow("May be refused", sentenceOf(c.Message), c.Field)
	}
	if len(k.KeepsEmptyLists) > 0 {
		note := "This row applies only if you add an empty list in " + strings.Join(k.storageVersions(), " or ") + ". The provider may then replace the machines without end."
		addRow(effectTitles[Unknown], note, k.KeepsEmptyLists...)
	}
	for _, r := range k.Effects {
		if r.IgnoredUntil != "" {
			addRow("Ignored", sentenceOf(r.Note), r.Fields...)
			continue
		}
		addRow(effectTitles[r.Effect], r.Note, r.Fields...)
	}
	addRow("Reaches MachinePools", "", k.ReachesPools...)
	addRow("No rollout", "", k.Harmless...)
	addRow("New machines only", "", k.NewMachinesOnly...)
	addRow("OnDelete", "", k.Strategy)
	for _, c := range k.ManualReplacementChecks {
		addRow("Strategy", "`check` answers `unknown` for a rollout, because "+c.Message+".", c.Field)
	}
	for _, c := range k.DataLossChecks {
		addRow("Loses data", "`check` warns of a replacement if "+c.Message+".", c.Field)
	}
	for _, s := range k.Scaling {
		addRow("Size limits", s.note(), s.field(s.Min), s.field(s.Max))
	}
	addRow("Inherited", "", slices.Sorted(maps.Keys(k.Inherits))...)
	var defaults []string
	for _, field := range slices.Sorted(maps.Keys(k.Defaults)) {
		defaults = append(defaults, fmt.Sprintf("%s: %v", field, k.Defaults[field]))
	}
	addRow("Defaults", "", defaults...)
	for _, m := range k.Moved {
		switch {
		case m.Overwrites:
			addRow("Alias", "This field is another name for "+codeSpans(m.To)+", and overwrites it if both are set.", m.From)
		case m.From != m.To:
			addRow("Alias", strings.TrimSuffix("This field is another name for "+codeSpans(m.To)+" in "+strings.Join(m.In, ", "), " in ")+".", m.From)
		}
	}
	return rows
}

// sentenceOf makes a sentence of a message that reports print after the name of a field. The message
// is a clause, as in "the IP family cannot change", or lacks its subject, as in "cannot be disabled".
func sentenceOf(message string) string {
	firstWord, rest, _ := strings.Cut(message, " ")
	switch {
	case firstWord == "the", firstWord == "a", firstWord == "an":
		return strings.ToUpper(message[:1]) + message[1:] + "."
	case firstWord == "it", firstWord == "field":
		return "The field " + rest + "."
	case strings.HasPrefix(message, "cannot change the "):
		return "An edit " + message + "."
	}
	return "The field " + message + "."
}

// codeSpans formats items as Markdown code, without the "?" that marks optional fields.
func codeSpans(items ...string) string {
	if len(items) == 0 {
		return ""
	}
	return "`" + strings.ReplaceAll(strings.Join(items, "`, `"), "?", "") + "`"
}
