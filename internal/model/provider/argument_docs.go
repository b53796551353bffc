package provider

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// document writes the section of docs/providers.md.
func (c *Configuration) document(b *bytes.Buffer) {
	fmt.Fprintf(b, "\n### Arguments of %s\n\n", strings.Join(c.Kinds, " and "))

	var about []string
	if c.Root != "" {
		about = append(about, "Paths start at "+code(c.Root)+".")
	}
	for _, name := range slices.Sorted(maps.Keys(c.Documents)) {
		var layers []string
		for _, layer := range c.Documents[name] {
			layers = append(layers, layer.String())
		}
		about = append(about, fmt.Sprintf("*%s*: %s.", strings.ToUpper(name[:1])+name[1:], strings.Join(layers, ", then ")))
	}
	if len(c.YAML) > 0 {
		about = append(about, "[Must be YAML](rules/rollout/invalid-patch.md): "+strings.Join(lists.Map(c.YAML, YAMLTexts.String), "; ")+".")
	}
	if len(about) > 0 {
		b.WriteString(strings.Join(about, "\n") + "\n\n")
	}

	b.WriteString("| Component | Fields | Notes |\n|---|---|---|\n")
	for _, component := range c.Components {
		fmt.Fprintf(b, "| %s | %s | %s |\n", component.Name, placesText(component.From), component.notes())
	}
}

func (l Layer) String() string {
	switch {
	case len(l.Files) == 0:
		return code(l.Field)
	case l.PlusAppends:
		return "the files " + code(l.Files...) + ", in which `KEY` replaces a list and `KEY+` appends to it"
	case l.Directory == "":
		return "the files " + code(l.Files...)
	}
	return "the files " + code(l.Files...) + " in " + code(l.Directory)
}

// placesText lists the fields of the object, then those of each document.
func placesText(places []Place) string {
	byDocument := map[string][]string{}
	for _, p := range places {
		field := code(p.Field)
		if p.Field == "" {
			field = "the KubeletConfiguration"
		}
		if p.Option != "" {
			field = code("--"+p.Option) + " in " + field
		}
		byDocument[p.Document] = append(byDocument[p.Document], field)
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
	if c.FirstMachine {
		notes = append(notes, "only for `kubeadm init`")
	}
	for _, p := range c.From {
		if len(p.Ignores) > 0 && p.Document == "" {
			notes = append(notes, "not passed on from "+code(p.Field)+": "+code(p.Ignores...))
		}
	}
	for _, p := range c.Version {
		notes = append(notes, code(p.Field)+" overrides the version")
	}
	return strings.Join(notes, "; ")
}
