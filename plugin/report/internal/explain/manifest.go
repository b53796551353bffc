package explain

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// manifestFacts describe a pool that is known only from a manifest, without a status. Its page shows
// the spec, and what would roll it.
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
func (m *manifestFacts) sections(s display.Style) []pageSection {
	out := []pageSection{
		{title: s.Cyan("Spec"), entries: quotingParagraphs(m.spec()...), priority: priorityCause},
		{title: s.Cyan("Changing any of these rolls the pool"), entries: plainParagraphs(m.triggers...), priority: priorityAdvice},
		{title: s.Cyan("Not in the input"), entries: plainParagraphs(m.missingObjects...), priority: priorityEdits},
	}
	if m.secrets != "" {
		out = append(out, pageSection{title: s.Cyan("Secrets") + "  unknown", entries: plainParagraphs(m.secrets)})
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
		secrets: "For each version of the nodes' payload, the HyperShift operator creates a token Secret and a user-data Secret in namespace " + p.ControlPlaneNamespace + ".",
	}
	strategy := poolspec.OwnStrategy(p.Object)
	m.strategy = strategyText(strategy)
	if !strategy.InPlace() {
		m.strategy = "Replace, " + m.strategy
	}
	var objects []model.Reference
	m.triggers, objects = predict.Triggers(p.Object, m.getOrNoteMissing(nodepool.HostedClusterKind, p.Namespace, p.ClusterName))
	for _, ref := range objects {
		m.getOrNoteMissing(ref.GroupKind, ref.Namespace, ref.Name)
	}
	return m
}

// addNameTrigger records that a new name in a reference rolls the pool, while an edit of the referenced
// object does not. It returns that object, or nil.
func (m *manifestFacts) addNameTrigger(gk model.GroupKind, namespace, name string) *model.Object {
	if name == "" {
		return nil
	}
	m.triggers = append(m.triggers, "the name of "+gk.Kind+" "+name+", not its content")
	return m.getOrNoteMissing(gk, namespace, name)
}

func clusterPoolManifest(p *pools.Pool) *manifestFacts {
	o := p.Object
	m := &manifestFacts{input: p.Health().Snapshot, size: sizeOf(o).String(), version: p.Versions.Wanted}
	m.strategy = strategyText(poolspec.OwnStrategy(o))
	if p.Kind == "MachinePool" {
		m.strategy = "decided by the provider"
	}
	cluster := m.getOrNoteMissing(pools.ClusterKind, p.Namespace, p.Cluster)
	_, inTopology := o.Label(wellknown.TopologyOwnedLabel)
	switch {
	case inTopology && cluster != nil:
		m.addTopologyTriggers(p, cluster)
	case p.Kind == "MachineDeployment", p.Kind == "MachinePool":
		m.addWorkerTriggers(o)
	default:
		m.addControlPlaneTriggers(o)
	}
	return m
}

func rolloutAfterPath(o *model.Object) string {
	if o.Version() == "v1beta2" {
		return "spec.rollout.after"
	}
	return "spec.rolloutAfter"
}

func (m *manifestFacts) addWorkerTriggers(o *model.Object) {
	template := o.Find("spec", "template", "spec")
	infra := template.Find("infrastructureRef")
	if o.Kind == "MachinePool" {
		m.triggers = []string{"spec.template.spec.version, spec.template.spec.bootstrap, spec.template.spec.infrastructureRef"}
		gk := model.RefKind(infra)
		if fields := rollingFields(provider.MachinePool(gk.Group, gk.Kind)); len(fields) > 0 {
			m.triggers = append(m.triggers, gk.Kind+" "+infra.Find("name").Text()+": "+strings.Join(fields, ", "))
		}
		m.getOrNoteMissing(gk, o.Namespace, infra.Find("name").Text())
	} else {
		m.triggers = []string{"spec.template.spec.version, spec.template.spec.failureDomain, " + rolloutAfterPath(o)}
		m.addNameTrigger(model.RefKind(infra), o.Namespace, infra.Find("name").Text())
	}
	m.addNameTrigger(nodepool.SecretKind, o.Namespace, template.Find("bootstrap", "dataSecretName").Text())
	ref := template.Find("bootstrap", "configRef")
	if config := m.addNameTrigger(model.RefKind(ref), o.Namespace, ref.Find("name").Text()); config != nil {
		m.noteMissingFileSecrets(o.Namespace, config.Find("spec", "template", "spec", "files"))
	}
}

func (m *manifestFacts) addControlPlaneTriggers(o *model.Object) {
	kind := provider.ControlPlane(o.Group(), o.Kind)
	switch {
	case o.GroupKind() == pools.KubeadmPlaneKind:
		m.triggers = []string{"spec.version, spec.kubeadmConfigSpec, " + rolloutAfterPath(o)}
		m.noteMissingFileSecrets(o.Namespace, o.Find("spec", "kubeadmConfigSpec", "files"))
	case kind.HasMachines():
		m.triggers = []string{strings.Join(lists.Distinct(append([]string{"spec.version"}, rollingFields(kind)...)), ", ")}
	default:
		m.size = "no machines"
		m.strategy = "decided by the provider"
		m.triggers = []string{"nothing: the provider runs this control plane without machines"}
	}
	for _, path := range provider.TemplateRefs() {
		ref := o.Find(path...)
		m.addNameTrigger(model.RefKind(ref), o.Namespace, ref.Find("name").Text())
	}
}

// noteMissingFileSecrets records the Secrets that supply bootstrap files and that the input lacks. They
// are no triggers, since a change of their content rolls nothing.
func (m *manifestFacts) noteMissingFileSecrets(namespace string, files model.Value) {
	for _, file := range files.Items() {
		m.getOrNoteMissing(nodepool.SecretKind, namespace, file.Find("contentFrom", "secret", "name").Text())
	}
}

// rollingFields returns the fields of a provider's object whose change replaces or updates machines.
func rollingFields(kind *provider.Kind) []string {
	var out []string
	for _, rule := range kind.Effects {
		if rule.Effect != provider.Replace && rule.Effect != provider.InPlace {
			continue
		}
		// Paths with these prefixes are in other objects than the provider's.
		for _, field := range rule.Fields {
			isProviderField := !strings.HasPrefix(field, "MachinePool") && !strings.HasPrefix(field, "BootstrapConfig") && !strings.HasPrefix(field, "Cluster.")
			if isProviderField && !strings.HasSuffix(field, "infrastructureRef") {
				out = append(out, "spec."+field)
			}
		}
	}
	return lists.Distinct(out)
}

func (m *manifestFacts) addTopologyTriggers(p *pools.Pool, cluster *model.Object) {
	class := model.ClassOf(cluster)
	m.triggers = []string{"Cluster " + cluster.Name + ": spec.topology.version, and the variables that patch this pool's templates"}
	if p.Entry != "" {
		m.triggers = append(m.triggers, "the Cluster's entry "+p.Entry+" in spec.topology.workers: class, failure domain and variable overrides")
	}
	m.triggers = append(m.triggers, "ClusterClass "+class.Name+": which templates this pool uses, their content, and their patches")
	m.getOrNoteMissing(class.GroupKind, class.Namespace, class.Name)
}
