package provider

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// writeDocs writes the section of a provider's page that says where some kinds keep their arguments.
// Its table has a row for each component, such as the kubelet. Flags may also be in a document: a
// configuration file that is built from patches, like the drop-ins of k3s. Those are introduced first.
func (c *Configuration) writeDocs(b *bytes.Buffer) {
	fmt.Fprintf(b, "\n## Arguments of %s\n\n", strings.Join(c.Kinds, " and "))

	var intro []string
	if c.Root != "" {
		intro = append(intro, "The paths in this table start below "+codeSpans(c.Root)+".")
	}
	for _, name := range slices.Sorted(maps.Keys(c.Documents)) {
		sources := lists.Map(c.Documents[name], PatchSource.String)
		intro = append(intro, fmt.Sprintf("To get the *%s*, `check` reads %s.", name, strings.Join(sources, ", then ")))
	}
	if len(c.YAML) > 0 {
		intro = append(intro, "`check` [reports invalid YAML](../rules/rollout/invalid-patch.md) in these places: "+strings.Join(lists.Map(c.YAML, YAMLTexts.String), "; ")+".")
	}
	if len(intro) > 0 {
		b.WriteString(strings.Join(intro, "\n") + "\n\n")
	}

	b.WriteString("| Component | Fields | Notes |\n|---|---|---|\n")
	for _, component := range c.Components {
		fmt.Fprintf(b, "| %s | %s | %s |\n", component.Name, describeSources(component.From), component.notes())
	}
}

func (s PatchSource) String() string {
	switch {
	case s.isInline():
		return codeSpans(s.Field)
	case s.PlusAppends:
		return "the files " + codeSpans(s.Files...) + ", in which `KEY` replaces a list and `KEY+` appends to it"
	case s.Directory == "":
		return "the files " + codeSpans(s.Files...)
	}
	return "the files " + codeSpans(s.Files...) + " in " + codeSpans(s.Directory)
}

// describeSources lists the fields of the object, then those of each document.
func describeSources(sources []ArgumentSource) string {
	byDocument := map[string][]string{}
	for _, s := range sources {
		field := codeSpans(s.Field)
		if s.Field == "" {
			field = "the KubeletConfiguration"
		}
		if s.Option != "" {
			field = codeSpans("--"+s.Option) + " in " + field
		}
		byDocument[s.Document] = append(byDocument[s.Document], field)
	}

	var groups []string
	for _, name := range slices.Sorted(maps.Keys(byDocument)) {
		group := strings.Join(byDocument[name], ", ")
		if name != "" {
			group = "in the *" + name + "*: " + group
		}
		groups = append(groups, group)
	}
	return strings.Join(groups, "; ")
}

func (c Component) notes() string {
	var notes []string
	if c.Note != "" {
		notes = append(notes, c.Note)
	}
	if c.OnlyForInit {
		notes = append(notes, "only `kubeadm init` uses these fields")
	}
	for _, s := range c.From {
		if len(s.Ignores) > 0 && s.isInObject() {
			notes = append(notes, "the provider drops these flags from "+codeSpans(s.Field)+": "+codeSpans(s.Ignores...))
		}
	}
	for _, s := range c.Version {
		notes = append(notes, codeSpans(s.Field)+" overrides the component's version")
	}
	return strings.Join(notes, "; ")
}
