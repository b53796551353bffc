package explain

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// clusterPoolManifest describes a Cluster API pool that has no status, as in a git repository. It lists the
// triggers, which are the fields and objects whose change would roll the pool, in words for the user. On the
// way, it notes the referenced objects that the input lacks.
func clusterPoolManifest(p *pools.Pool) *manifestFacts {
	o := p.Object
	m := &manifestFacts{input: p.Health().Snapshot, size: sizeOf(o).String(), version: p.Versions.Wanted}
	m.strategy = strategyText(poolspec.OwnStrategy(o))
	if p.Kind == "MachinePool" {
		m.strategy = "decided by the provider"
	}
	cluster := m.getOrNoteMissing(model.ClusterKind, p.Namespace, p.Cluster)
	_, inTopology := o.Label(wellknown.TopologyOwnedLabel)
	switch {
	case inTopology && cluster != nil:
		m.addTopologyTriggers(p, cluster)
	case p.Kind == "MachineDeployment":
		m.addMachineDeploymentTriggers(o)
		m.addBootstrapTriggers(o)
	case p.Kind == "MachinePool":
		m.addMachinePoolTriggers(o)
	default:
		m.addControlPlaneTriggers(o)
	}
	return m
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

func (m *manifestFacts) addMachineDeploymentTriggers(o *model.Object) {
	m.triggers = []string{"spec.template.spec.version, spec.template.spec.failureDomain, " + rolloutAfterPath(o)}
	infra := o.Find("spec", "template", "spec").Find("infrastructureRef")
	m.addNameTrigger(model.RefKind(infra), o.Namespace, infra.Find("name").Text())
}

// addMachinePoolTriggers includes fields of the provider's object, such as an AWSMachinePool. Unlike a machine
// template, that object is edited in place.
func (m *manifestFacts) addMachinePoolTriggers(o *model.Object) {
	infra := o.Find("spec", "template", "spec").Find("infrastructureRef")
	gk, name := model.RefKind(infra), infra.Find("name").Text()
	m.getOrNoteMissing(gk, o.Namespace, name)
	if provider.ReportsApplies(gk.Kind) { // Only new instances get new bootstrap data.
		m.triggers = []string{
			"spec.template.spec.version, spec.template.spec.infrastructureRef",
			gk.Kind + " " + name + ", depending on its module: spec.source, spec.variables, and the content that spec.variablesFrom names",
		}
		return
	}

	m.triggers = []string{"spec.template.spec.version, spec.template.spec.bootstrap, spec.template.spec.infrastructureRef"}
	if fields := rollingFields(provider.MachinePool(gk.Group, gk.Kind)); len(fields) > 0 {
		m.triggers = append(m.triggers, gk.Kind+" "+name+": "+strings.Join(fields, ", "))
	}
	m.addBootstrapTriggers(o)
}

func (m *manifestFacts) addBootstrapTriggers(o *model.Object) {
	machineSpec := o.Find("spec", "template", "spec")
	m.addNameTrigger(nodepool.SecretKind, o.Namespace, machineSpec.Find("bootstrap", "dataSecretName").Text())

	ref := machineSpec.Find("bootstrap", "configRef")
	if config := m.addNameTrigger(model.RefKind(ref), o.Namespace, ref.Find("name").Text()); config != nil {
		m.noteMissingFileSecrets(o.Namespace, config.Find("spec", "template", "spec", "files"))
	}
}

func (m *manifestFacts) addControlPlaneTriggers(o *model.Object) {
	kind := provider.ControlPlane(o.Group(), o.Kind)
	switch {
	case o.GroupKind() == model.KubeadmControlPlaneKind:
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

// addNameTrigger records that a new name in a reference rolls the pool, while an edit of the referenced
// object does not. It returns that object, or nil.
func (m *manifestFacts) addNameTrigger(gk model.GroupKind, namespace, name string) *model.Object {
	if name == "" {
		return nil
	}
	m.triggers = append(m.triggers, "the name of "+gk.Kind+" "+name+", not its content")
	return m.getOrNoteMissing(gk, namespace, name)
}

// noteMissingFileSecrets records the Secrets that supply bootstrap files and that the input lacks. They
// are no triggers, since a change of their content rolls nothing.
func (m *manifestFacts) noteMissingFileSecrets(namespace string, files model.Value) {
	for _, file := range files.Items() {
		m.getOrNoteMissing(nodepool.SecretKind, namespace, file.Find("contentFrom", "secret", "name").Text())
	}
}

func rolloutAfterPath(o *model.Object) string {
	if o.Version() == "v1beta2" {
		return "spec.rollout.after"
	}
	return "spec.rolloutAfter"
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
