package explain

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// writeEvidence lists the hashes and versions that the HyperShift operator compares, and where each was read:
//
//	hash: deployed             1fae70fb     MachineDeployment/drained bootstrap.dataSecretName
//	hash: completed            b84b74e5     annotation nodePoolCurrentConfigVersion
//	rollout: desired           (unknown)    no object records it
func (s *nodePoolDetailsWriter) writeEvidence() {
	s.Heading("Evidence")
	for _, f := range NamedFacts(s.pool) {
		s.writeFact(f.Name, f.Fact)
	}
}

type namedFact struct {
	Name string
	Fact nodepool.Fact
}

// NamedFacts returns the hashes and versions that the operator compares to decide a NodePool's state.
func NamedFacts(p *nodepool.Pool) []namedFact {
	h, v := p.Hashes, p.Versions
	return []namedFact{
		{"hash: current", h.Current},
		{"hash: deployed", h.Deployed},
		{"hash: completed", h.Completed},
		{"rollout: desired", h.Rollout},
		{"rollout: workload target", h.WorkloadTarget},
		{"rollout: in progress", h.InProgress},
		{"without version: desired", h.RolloutWithoutVersion},
		{"without version: baseline", h.RolloutBaseline},
		{"version: requested", v.Requested},
		{"version: deployed", v.Deployed},
		{"version: completed", v.Completed},
	}
}

const factNameWidth, factValueWidth = 26, 12

// writeFact writes one row. Its last column wraps within itself.
func (s *nodePoolDetailsWriter) writeFact(name string, f nodepool.Fact) {
	const rowStart = "  %-*s %-*s "

	value := cmp.Or(f.Value, "(none)")
	if !f.Known {
		value = "(unknown)"
	}
	value = display.Clean(value)
	nameAndValue := fmt.Sprintf(rowStart, factNameWidth, name, factValueWidth, value)
	if !f.Known { // The color is added after the padding, which would count its escape codes.
		nameAndValue = strings.Replace(nameAndValue, value, s.Yellow(value), 1)
	}

	indent := fmt.Sprintf(rowStart, factNameWidth, "", factValueWidth, "")
	source := strings.TrimPrefix(s.Wrap(ShortenAndClean(f.Basis), indent, indent), indent)
	s.Line(nameAndValue + s.faintLines(source))
}

// faintLines paints line by line: terminals end colours at line breaks.
func (s *nodePoolDetailsWriter) faintLines(text string) string {
	return strings.Join(lists.Map(strings.Split(text, "\n"), s.Faint), "\n")
}
