package suppression

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// SecretsOf returns the secret values in the snapshots' objects, and those that were recorded in
// variables during rendering.
func SecretsOf(variables *source.Variables, snapshots ...*model.Snapshot) *mask.Secrets {
	var documents []model.Value
	seen := map[*model.Object]bool{} // Base and head share their unchanged objects.
	for _, s := range snapshots {
		if s == nil {
			continue
		}
		for _, o := range s.Every() {
			if !seen[o] {
				seen[o] = true
				documents = append(documents, o.Value)
			}
		}
	}
	secrets := new(mask.Secrets)
	secrets.Add(variables.Credentials()...)
	secrets.Collect(documents)
	return secrets
}

// secretPaths maps field paths and subjects to their masked form. It is for keys that only their context or the rest of the
// input shows to be secret, such as spec.password=x. Every format hides a token of a known format by itself.
type secretPaths map[string]string

func (p secretPaths) masked(path string) string { return cmp.Or(p[path], path) }

// secretPathsOf takes a report whose messages are masked already, and masks the findings' fields in the same way.
func (o Options) secretPathsOf(doc document.Document, in RunInputs) secretPaths {
	findings := doc.Findings()
	secrets := new(mask.Secrets)
	redacted := lists.Filter(findings, func(f *model.Finding) bool { return strings.Contains(f.Message, mask.Redacted) })
	if len(redacted) > 0 {
		secrets = SecretsOf(o.Variables, in.Snapshots...) // This scans the whole input.
	}

	fields := lists.Map(findings, func(f *model.Finding) string { return f.Field })
	subjects := lists.Map(redacted, func(f *model.Finding) string { return f.Subject }) // such as "kubelet --KEY"
	paths := secretPaths{}
	for _, text := range lists.Distinct(slices.Concat(fields, subjects)) {
		if masked := secrets.Redact(mask.Report(text)); masked != mask.Text(text) {
			paths[text] = masked
		}
	}
	return paths
}

// MaskPaths hides secret keys in the fields and subjects of findings. It comes after all suppressions,
// because the fingerprints in a baseline cover the original paths.
func (o Options) MaskPaths(doc document.Document, in RunInputs) {
	paths := o.secretPathsOf(doc, in)
	if len(paths) == 0 {
		return
	}
	for _, f := range doc.Findings() {
		f.Subject, f.Field = paths.masked(f.Subject), paths.masked(f.Field)
	}
}
