package helm

import (
	"maps"
	"path"
	"slices"
	"strings"
	"unicode"

	chart "helm.sh/helm/v4/pkg/chart/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
)

// manifests lists the CRDs and the output of each template. variant is the same run as result with
// other random values, or nil if that failed. Whatever differs between the two is random.
func (c *Chart) manifests(release Release, result, variant *rendering) (all []Manifest) {
	if release.IncludeCRDs {
		for _, crd := range result.chart.CRDObjects() {
			all = append(all, Manifest{Template: c.files[crd.File].path, Text: crd.File.Data})
		}
	}

	for _, name := range slices.Sorted(maps.Keys(result.texts)) {
		m := result.manifest(name, variant)
		if release.Helm3 {
			m.Text = trimDocuments(m.Text)
			m.RandomVariant = trimDocuments(m.RandomVariant)
		}
		mayHaveOutput := len(m.Text) > 0 || m.RandomVariant != nil || m.Uncertain || m.Documents != nil
		if isManifest(name) && mayHaveOutput {
			all = append(all, m)
		}
	}
	return all
}

// manifest returns the output of one template. It includes the evaluator's documents only if one of
// them depends on an unknown input.
func (r *rendering) manifest(name string, variant *rendering) Manifest {
	file := r.templates[name].path
	m := Manifest{Template: file, Text: normalizeDocuments(r.texts[name]), Uncertain: r.randomCalls[file] > 0 && variant == nil}
	if variant != nil && variant.texts[name] != r.texts[name] {
		m.RandomVariant = normalizeDocuments(variant.texts[name])
	}
	if slices.ContainsFunc(r.documents[name], partial.Document.Uncertain) {
		m.Documents = r.documents[name]
		if variant != nil {
			m.Documents = withRandomMarked(m.Documents, variant.documents[name])
		}
	}
	return m
}

func (c *Chart) emptyTemplates(manifests []Manifest) []string {
	empty := map[string]bool{}
	c.walkTemplates(c.root, func(name string, file *sourceFile) {
		if isManifest(name) {
			empty[file.path] = true
		}
	})
	for _, m := range manifests {
		if len(m.Text) > 0 {
			delete(empty, m.Template)
		}
	}
	return slices.Sorted(maps.Keys(empty))
}

func (c *Chart) walkTemplates(ch *chart.Chart, visit func(name string, file *sourceFile)) {
	for _, sub := range ch.Dependencies() {
		c.walkTemplates(sub, visit)
	}
	for _, f := range ch.Templates {
		visit(path.Join(ch.ChartFullPath(), f.Name), c.files[f])
	}
}

func isManifest(name string) bool {
	return !strings.HasPrefix(path.Base(name), "_") && !strings.HasSuffix(name, "NOTES.txt")
}

// normalizeDocuments splits and joins a template's output as Helm does, which is not quite as
// YAML does, and drops the documents that hold only comments.
func normalizeDocuments(text string) []byte {
	out := make([]byte, 0, len(text)+1)
	for _, document := range SplitDocuments(strings.TrimLeftFunc(text, unicode.IsSpace)) {
		document = strings.TrimLeftFunc(document, unicode.IsSpace)
		if !hasContent(document) {
			continue
		}
		if len(out) > 0 {
			out = append(out, "---\n"...)
		}
		out = append(append(out, document...), '\n')
	}
	return out
}

// SplitDocuments cuts a text at each line that begins with "---", as Helm does. Helm's own regular
// expression takes longer on a chart's CRDs than the render.
func SplitDocuments(text string) (parts []string) {
	const separator = "---"
	if rest, found := strings.CutPrefix(text, separator); found {
		parts, text = []string{""}, rest
	}
	for {
		before, rest, found := strings.Cut(text, "\n"+separator)
		if !found {
			return append(parts, text)
		}
		parts, text = append(parts, text[:len(before)+1]), rest
	}
}

func hasContent(document string) bool {
	for line := range strings.Lines(document) {
		if line = strings.TrimSpace(line); line != "" && line != "---" && line[0] != '#' {
			return true
		}
	}
	return false
}

// withRandomMarked marks as random the fields whose digest (Token) differs in others, the result of a
// run with other random values.
func withRandomMarked(documents, others []partial.Document) []partial.Document {
	for i, d := range documents {
		for j := range d.Fields {
			if i >= len(others) || j >= len(others[i].Fields) || others[i].Fields[j].Token != d.Fields[j].Token {
				d.Fields[j].Causes.Sources |= partial.Random
			}
		}
	}
	return documents
}
