package explain

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// manifestFacts describe a pool that has no status, as in a git repository. Its health is unknown, so its
// page says what would roll it instead:
//
//	Spec
//	  Size: autoscaled from 2 to 8 machines
//	  Version: 4.20.8
//	  Strategy: Replace, RollingUpdate
//
//	Changing any of these rolls the pool
//	  the content of ConfigMap chrony
//	  the name of Secret pull, not its content
//
//	Not in the input
//	  ConfigMap chrony
//	  Secret pull
type manifestFacts struct {
	size, version, strategy string
	// triggers are the fields and objects whose change rolls the pool.
	triggers []string
	// missingObjects are the objects that the pool refers to, and the input does not have.
	missingObjects []string
	// secrets is the line about the Secrets of a NodePool.
	secrets string

	input *model.Snapshot
}

func hasOnlyManifest(r *health.Report) bool {
	cause, _ := r.Assessment.Cause()
	return cause.Reason == health.Manifest
}

func (m *manifestFacts) spec() []string {
	return []string{"Size: " + m.size, "Version: " + cmp.Or(m.version, "not set"), "Strategy: " + m.strategy}
}

// sections returns the page's sections.
func (m *manifestFacts) sections() []pageSection {
	out := []pageSection{
		newSection("Spec", priorityCause, quotingParagraphs(m.spec()...)),
		newSection("Changing any of these rolls the pool", priorityAdvice, plainParagraphs(m.triggers...)),
		newSection("Not in the input", priorityEdits, plainParagraphs(m.missingObjects...)),
	}
	if m.secrets != "" {
		out = append(out, pageSection{title: secretsTitle, leadSentence: "unknown", entries: plainParagraphs(m.secrets)})
	}
	return out
}

// getOrNoteMissing returns a referenced object. If the input lacks it, it records that and returns nil.
func (m *manifestFacts) getOrNoteMissing(gk model.GroupKind, namespace, name string) *model.Object {
	o, found := m.input.Get(gk, namespace, name)
	if text := gk.Kind + " " + name; !found && name != "" && !slices.Contains(m.missingObjects, text) {
		m.missingObjects = append(m.missingObjects, text)
	}
	return o
}

// size is what a manifest asks for: replicas, or the bounds of an autoscaler.
type size struct{ replicas, minReplicas, maxReplicas string }

func sizeOf(o *model.Object) size {
	spec := poolspec.SizeOf(o)
	return size{spec.Replicas.Text(), spec.Min.Text(), spec.Max.Text()}
}

func (s size) autoscaled() bool { return s.minReplicas != "" || s.maxReplicas != "" }

func (s size) String() string {
	switch {
	case s.autoscaled():
		return "autoscaled from " + cmp.Or(s.minReplicas, "?") + " to " + cmp.Or(s.maxReplicas, "?") + " machines"
	case s.replicas == "":
		return "not set"
	case s.replicas == "1":
		return "1 machine"
	}
	return s.replicas + " machines"
}

// brief returns the size for a table, such as "3" or "2-10".
func (s size) brief() string {
	if s.autoscaled() {
		return cmp.Or(s.minReplicas, "?") + "-" + cmp.Or(s.maxReplicas, "?")
	}
	return cmp.Or(s.replicas, "-")
}

// strategyText adds the limits of a rolling update to its name.
func strategyText(strategy poolspec.Strategy) string {
	parts := []string{cmp.Or(strategy.Type.Text, poolspec.RollingUpdate)}
	if limit := strategy.MaxSurge.Text; limit != "" {
		parts = append(parts, "maxSurge "+limit)
	}
	if limit := strategy.MaxUnavailable.Text; limit != "" {
		parts = append(parts, "maxUnavailable "+limit)
	}
	return strings.Join(parts, ", ")
}

func nodePoolManifest(p *nodepool.Pool) *manifestFacts {
	m := &manifestFacts{
		input:   p.Snapshot,
		size:    sizeOf(p.Object).String(),
		version: cmp.Or(p.Versions.Requested.Value, p.ReleaseImage()),
		secrets: "For each version of the nodes' payload, the HyperShift operator creates a token Secret and a user-data Secret in namespace " + p.ControlPlaneNamespace + ". " +
			"To see what an edit does to them, pass the edited manifest and a dump of the running pool: kubectl rollout-pin check -f NEW --base DUMP --prune=false",
	}
	strategy := poolspec.OwnStrategy(p.Object)
	m.strategy = strategyText(strategy)
	if !strategy.InPlace() {
		m.strategy = "Replace, " + m.strategy
	}

	hostedCluster := m.getOrNoteMissing(nodepool.HostedClusterKind, p.Namespace, p.ClusterName)
	triggers, referenced := predict.Triggers(p.Object, hostedCluster)
	m.triggers = triggers
	for _, ref := range referenced {
		m.getOrNoteMissing(ref.GroupKind, ref.Namespace, ref.Name)
	}
	return m
}
