package modulelint

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// allowWarnings applies --allow-warning. An allowed finding becomes an info, and no longer counts as
// the cause of a symptom.
func (l Linter) allowWarnings(m *Module) {
	for i := range m.Result.Findings {
		if f := &m.Result.Findings[i]; l.allows(*f) {
			f.Severity = model.Info
			f.Message = strings.TrimSuffix(f.Message, ".") + ". This warning is shown as info because you passed --allow-warning"
			f.Fix = nil
		}
	}
	for i, s := range m.symptoms {
		m.symptoms[i].Causes = slices.DeleteFunc(s.Causes, l.allows)
	}
}

func (l Linter) allows(f model.Finding) bool {
	allowable := f.Severity == model.Warning || f.Severity == model.Error && isAllowableError(f)
	return allowable && slices.Contains(l.AllowWarnings, f.Rule)
}

// isAllowableError reports whether --allow-warning covers an error. The help of that flag lists these.
func isAllowableError(f model.Finding) bool {
	switch f.Rule {
	case "pool/bootstrap-mismatch", "output/provider-id-mismatch", "output/provider-id-format", "output/members-mismatch":
		return true
	case "pool/members-filtered":
		return f.Subject == "output."+contract.ProviderIDList
	}
	return false
}
