package main

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// crd has the parts of a CustomResourceDefinition that can replace machines or refuse an edit.
type crd struct {
	Spec struct {
		Names    struct{ Kind string }
		Versions []struct {
			Name   string
			Served bool
			Schema struct {
				Root schema `yaml:"openAPIV3Schema"`
			}
		}
	}
}

type schema struct {
	Default     yaml.Node
	Properties  map[string]schema
	Items       *schema
	Validations []struct{ Rule string } `yaml:"x-kubernetes-validations"`
}

// crdChanges lists how the CRDs of some kinds differ between a revision and the default branch: in their served
// API versions, their defaults, and their rules that compare with oldSelf. A new field without a default is left out,
// because the plugin answers "unknown" for it.
func (c clone) crdChanges(revision, folder string, kinds []string) ([]string, error) {
	before, err := c.readCRDs(revision, folder, kinds)
	if err != nil {
		return nil, err
	}
	if len(before) == 0 {
		return nil, fmt.Errorf("%s has no CRD of a described kind at the revision %s; correct the citation", folder, revision)
	}
	after, err := c.readCRDs(c.defaultBranch(), folder, kinds)
	if err != nil {
		return nil, err
	}

	var out []string
	for _, api := range slices.Sorted(maps.Keys(before)) {
		if after[api] == nil {
			out = append(out, "- "+api)
			continue
		}
		for _, fact := range without(before[api], after[api]) {
			out = append(out, "- "+api+" "+fact)
		}
		for _, fact := range without(after[api], before[api]) {
			out = append(out, "+ "+api+" "+fact)
		}
	}
	for _, api := range slices.Sorted(maps.Keys(after)) {
		if before[api] == nil {
			out = append(out, "+ "+api)
		}
	}
	return out, nil
}

func without(list, others []string) []string {
	return slices.DeleteFunc(slices.Clone(list), func(item string) bool { return slices.Contains(others, item) })
}

// readCRDs returns the facts of each served "KIND VERSION". The list is not nil even if there are none.
func (c clone) readCRDs(revision, folder string, kinds []string) (map[string][]string, error) {
	files, err := c.git("ls-tree", "--name-only", revision, "--", folder+"/")
	if err != nil {
		return nil, err
	}
	out := map[string][]string{}
	for _, file := range files {
		if !strings.HasSuffix(file, ".yaml") {
			continue
		}
		text, err := c.output("show", revision+":"+file)
		if err != nil {
			return nil, err
		}
		var definition crd
		if err := yaml.Unmarshal([]byte(text), &definition); err != nil {
			return nil, fmt.Errorf("%s at %s: %w", file, revision, err)
		}
		for _, v := range definition.Spec.Versions {
			if kind := definition.Spec.Names.Kind; v.Served && slices.Contains(kinds, kind) {
				out[kind+" "+v.Name] = v.Schema.Root.Properties["spec"].facts("spec")
			}
		}
	}
	return out, nil
}

// facts lists the defaults and the rules about edits at a path and below it.
func (s schema) facts(path string) []string {
	facts := []string{}
	if !s.Default.IsZero() {
		s.Default.Style = yaml.FlowStyle
		text, _ := yaml.Marshal(&s.Default) // It was read from YAML.
		facts = append(facts, path+" defaults to "+oneLine(string(text)))
	}
	for _, validation := range s.Validations {
		if strings.Contains(validation.Rule, "oldSelf") {
			facts = append(facts, path+" requires "+oneLine(validation.Rule))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(s.Properties)) {
		facts = append(facts, s.Properties[name].facts(path+"."+name)...)
	}
	if s.Items != nil {
		facts = append(facts, s.Items.facts(path+"[]")...)
	}
	return facts
}

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }
