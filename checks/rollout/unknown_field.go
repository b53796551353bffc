package rollout

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
)

// unknownField warns about fields that never arrive.
var unknownField = Rule{Meta: checks.Meta{
	ID: "admission/unknown-field", Severity: checks.Warning,
	Title:  "Unknown field in a Cluster API object",
	Why:    "With strict validation (kubectl's default) or server-side apply, the API server refuses the object. Otherwise it silently drops the field. A newer Cluster API release may have the field, so its effect on machines is reported as unknown. If the input shows controllers of a newer minor version, there is no finding.",
	Fix:    "Correct the field's name or indentation. If your release has the field, suppress this rule.",
	Source: "the types of Cluster API " + ClusterAPI + "; Kubernetes: field validation",
	Fails:  update([]string{strings.Replace(workers{}.yaml(), "  replicas: 4", "  replica: 5", 1)}, []string{workers{}.yaml()}),
	Passes: update([]string{workers{replicas: 5}.yaml()}, []string{workers{}.yaml()}),
}, Check: func(m *model, out *checks.Sink) {
	if m.controllersAreNewer() {
		return
	}
	known := names{}
	for _, o := range m.New.All() {
		if !Reads(o.GroupKind()) || strings.HasPrefix(o.Group(), "infrastructure.") || len(o.Duplicates) > 0 || !m.Selects(o) {
			continue
		}
		for _, v := range m.unknownFields(o, known) {
			path := v.Path()
			out.Report(checks.Finding{
				Message: "Cluster API " + ClusterAPI + " has no field " + path + ": unless you run a newer release that has it, the API server refuses the object or drops the field",
				Object:  o.Ref(), Subject: path, Field: path, Position: o.At(v),
			})
		}
	}
}}

// controllersAreNewer reports whether the controllers may have fields that the linked Cluster
// API lacks. Patch releases add none.
func (m *model) controllersAreNewer() bool {
	_, newest := install.CoreReleases(m.Base, m.New)
	linked := version.Read(ClusterAPI)
	return version.Newer(newest.Version, linked, version.CoreOnly) && newest.Version.MinorString() != linked.MinorString()
}

// unknownFields leaves out those that the persisted object has as well.
func (m *model) unknownFields(o *checks.Object, types names) []checks.Value {
	unknown := types.in(o)
	if len(unknown) == 0 {
		return nil
	}
	known := map[string]bool{}
	if old, exists := m.Base.Get(o.GroupKind(), o.Namespace, o.Name); exists {
		for _, v := range types.in(old) {
			known[v.Path()] = true
		}
	}
	return slices.DeleteFunc(unknown, func(v checks.Value) bool { return known[v.Path()] })
}
