package render

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Document is one rendered document with its position.
type Document struct {
	Root model.Value
	model.Position
	// FirstLine is a significant comment above the content, such as #cloud-config.
	FirstLine string
}

// Render is the output of one run of the renderer: its non-empty documents in order.
type Render []Document

// Case is what a chart or generator outputs for one set of inputs. It is rendered several times with different
// secrets, and the values that differ between the renders are taken to be the secrets:
//
//	                  Renders[0]    Renders[1]    Output, after Merge
//	/spec/hostname    worker-1      worker-1      worker-1
//	/spec/joinToken   secret-of-a   secret-of-b   a secret, without its value
type Case struct {
	Name    string
	Renders []Render
	// SameOrder matches the documents of renders of equal length by position, so that
	// their names may be random too.
	SameOrder bool
	// Files has, for each render, the files that are not manifests. It is nil if renders cannot have
	// any, as with a chart.
	Files [][]File
}

// Output is what a case renders, secrets left out.
type Output struct {
	Case string
	// Single is true if the case has only one render.
	Single bool
	// Documents are sorted by identity; those without one by position.
	Documents []Content
	// Unequal names documents that only some of the renders have.
	Unequal []string
	// ChartFiles has a digest of each file that decides the output of a chart, by its path in the chart.
	// It is nil for other renderers, and is no part of the fingerprint.
	ChartFiles map[string]string `json:"-"`
	// ChartSources has the texts of those files, by the same paths. They show where a hidden value is written.
	ChartSources map[string]SourceFile `json:"-"`

	// hasFiles is true if the renders were searched for other files.
	hasFiles bool
	// mayHaveFirstLines is true if a leading comment such as #cloud-config would count in one of the documents.
	mayHaveFirstLines bool
	// omitsScripts is true if scripts with a secret were left out, for a pin that does not cover them.
	omitsScripts bool
	// incomparableFiles names the files that are not fully compared, each with the reason.
	incomparableFiles []string
}

// Merge combines the renders of a case into one Output. It matches documents by apiVersion, kind,
// namespace and name, or else by position, and keeps a value only if all renders agree on it.
func (c Case) Merge(o Options) Output {
	out := Output{Case: c.Name, Single: len(c.Renders) == 1}
	byID := map[string][]Content{}
	renders := lists.Map(c.Renders, func(r Render) []Content { return r.contents(o) })
	for _, documents := range renders {
		for i, doc := range documents {
			if c.SameOrder && len(documents) == len(renders[0]) {
				doc.identity = renders[0][i].identity
			}
			byID[doc.identity] = append(byID[doc.identity], doc)
		}
	}

	for _, copies := range byID {
		if len(copies) != len(c.Renders) {
			out.Unequal = append(out.Unequal, copies[0].Label)
			continue
		}
		merged := mergeCopies(copies)
		if c.isTextOfFile(merged) {
			merged = merged.withoutScripts() // The script is compared as a file.
		}
		out.Documents = append(out.Documents, merged)
		// Kubernetes objects lose their comments, but documents that are embedded in them do not.
		if copies[0].Object == nil || o.OpenEmbedded {
			out.mayHaveFirstLines = true
		}
	}

	out.addFiles(c.Files, o)
	slices.Sort(out.Unequal)
	slices.SortFunc(out.Documents, func(a, b Content) int { return cmp.Compare(a.identity, b.identity) })
	return out
}

// isTextOfFile reports whether a document is one of c.Files once more. A script such as join.sh is also valid
// YAML, with one string as its whole content.
func (c Case) isTextOfFile(doc Content) bool {
	return doc.root.IsScalar() && len(c.Files) > 0 && slices.ContainsFunc(c.Files[0], func(f File) bool {
		parsed, err := ParseRender("", f.Data)
		return err == nil && len(parsed) == 1 && parsed[0].Root.IsScalar() && parsed[0].Root.Written() == doc.root.Written()
	})
}
