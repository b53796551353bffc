package drain

import (
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation"
	capilabels "sigs.k8s.io/cluster-api/util/labels"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Where a pool describes its Nodes.
var (
	failureDomainFields = []string{"template.spec.failureDomain", "failureDomain", "failureDomains"}
	machineTaintFields  = []string{"template.spec.taints", "machineTemplate.spec.taints", "taints"}
	bootstrapFields     = []string{"template.spec.bootstrap.configRef", "bootstrap.templateRef", "template.bootstrap.ref"}
)

// nodeTemplate is what a pool's manifests, before or after the change, say about its new Nodes.
type nodeTemplate struct {
	labels         map[string]string
	taints         []corev1.Taint
	failureDomains []string
	// machineLabels reach the Nodes if Cluster API runs with --additional-sync-machine-labels.
	machineLabels map[string]string
	// configuration is the text of the bootstrap configuration, whose scripts can set labels too.
	configuration string
	// unmodeledInputs is the text of the inputs whose effect on Nodes is unknown, such as ClusterClass patches.
	// It is never parsed. All that matters is whether it is empty, and whether a change alters it.
	unmodeledInputs string
}

// nodeTemplate collects the labels, taints and failure domains that the pool gives new Nodes. They decide
// whether an evicted pod can be scheduled there.
func (p *pool) nodeTemplate() nodeTemplate {
	t := nodeTemplate{labels: map[string]string{}, machineLabels: p.machineMetadata("labels")}
	domains := p.setting(failureDomainFields)
	for _, domain := range append(domains.Items(), domains) { // a list, or a single name
		if domain.Text() != "" {
			t.failureDomains = append(t.failureDomains, domain.Text())
		}
	}

	config := p.bootstrapConfig()
	switch {
	case p.IsNodePool():
		t.addLabels(p.definition.Find("spec", "nodeLabels"))
	case p.isPatched():
		t.unmodeledInputs = p.patchInputs()
	case p.Kind == machinePool && p.drainer().kind == likeKubectl: // EKS, AKS or ROSA
		t.addManagedPool(p.specOf(p.setting(infrastructureFields)))
	case config.Exists():
		t.addBootstrap(config)
	default: // the bootstrap configuration is not in the input, so only the reference to it is known
		t.unmodeledInputs = canonical(p.setting([]string{"template.spec.bootstrap", "class"}))
	}

	maps.Copy(t.labels, capilabels.GetManagedLabels(t.machineLabels))
	t.addTaints(p.setting(machineTaintFields))
	return t
}

// canonical serializes a value, so that YAML style and the order of keys make no difference.
func canonical(value model.Value) string {
	skipNoField := func(string, model.Value) bool { return false }
	return value.Canonical(skipNoField)
}

func (p *pool) bootstrapConfig() model.Value {
	// A control plane has its bootstrap configuration in its own spec, which is the last layer of its
	// settings.
	if p.IsControlPlane() {
		layers := p.settingLayers()
		spec := layers[len(layers)-1]
		if nested := firstValue(spec, "kubeadmConfigSpec", "kthreesConfigSpec"); nested.Exists() {
			return nested
		}
		return spec
	}

	spec := p.specOf(p.setting(bootstrapFields))
	if nested := spec.Find("template", "spec"); nested.Exists() {
		return nested
	}
	return spec
}

// isPatched reports whether patches of a ClusterClass may change the pool's templates.
func (p *pool) isPatched() bool {
	if !p.inTopology() {
		return false
	}
	class := p.class()
	return class == nil || len(class.Find("spec", "patches").Items()) > 0
}

func (p *pool) patchInputs() string {
	entry := p.TopologyEntry(p.definition)
	inputs := []string{
		model.ClassOf(p.definition).Name,
		entry.Find("class").Text(),
		canonical(entry.Find("variables")),
		canonical(p.definition.Find("spec", "topology", "variables")),
		canonical(p.bootstrapConfig()),
	}
	if class := p.class(); class != nil {
		inputs = append(inputs, canonical(class.Find("spec", "patches")))
	}
	return strings.Join(inputs, "\n")
}

// addManagedPool reads the spec of a pool that a cloud service manages, such as an AWSManagedMachinePool.
func (t *nodeTemplate) addManagedPool(spec model.Value) {
	t.configuration = canonical(spec)
	t.addLabels(firstValue(spec, "nodeLabels", "labels"))
	t.addTaints(spec.Find("taints"))
	if !spec.Exists() {
		t.unmodeledInputs = "infrastructure" // the object is not in the input, and may set any label
	}
}

// addBootstrap reads the configurations of kubeadm, EKS, RKE2 and k3s.
func (t *nodeTemplate) addBootstrap(config model.Value) {
	t.configuration = canonical(config)
	t.addLabels(firstValue(config, "agentConfig.nodeLabels"))
	t.addTaints(firstValue(config, "joinConfiguration.nodeRegistration.taints", "agentConfig.nodeTaints"))

	args := firstValue(config, "joinConfiguration.nodeRegistration.kubeletExtraArgs", "kubeletExtraArgs")
	for flag, value := range args.Fields() { // a v1beta1 KubeadmConfig has a map, and v1beta2 a list
		t.addKubeletFlag(flag, value)
	}
	for _, arg := range args.Items() {
		t.addKubeletFlag(arg.Find("name").Text(), arg.Find("value"))
	}
}

func (t *nodeTemplate) addKubeletFlag(flag string, value model.Value) {
	switch flag {
	case "node-labels":
		t.addLabels(value)
	case "register-with-taints":
		t.addTaints(value)
	}
}

// addLabels accepts a mapping, a list of key=value, or one comma-separated string of those.
func (t *nodeTemplate) addLabels(written model.Value) {
	maps.Copy(t.labels, written.TextMap())
	for _, item := range written.Items() {
		t.addLabels(item)
	}
	for pair := range strings.SplitSeq(written.Text(), ",") {
		key, value, _ := strings.Cut(strings.TrimSpace(pair), "=")
		switch {
		case isLabelKey(key):
			t.labels[key] = value
		case key != "":
			t.unmodeledInputs += pair
		}
	}
}

// addTaints accepts a list of taints or of key=value:Effect, or one comma-separated string of those.
func (t *nodeTemplate) addTaints(written model.Value) {
	for _, item := range written.Items() {
		t.addTaints(item)
	}
	// Cluster API sets an OnInitialization taint only once, so that another controller can remove it.
	if written.IsMap() && written.Find("propagation").Text() != "OnInitialization" {
		t.addTaint(written.Find("key").Text(), written.Find("value").Text(), written.Find("effect").Text())
	}
	for text := range strings.SplitSeq(written.Text(), ",") {
		pair, effect, _ := strings.Cut(strings.TrimSpace(text), ":")
		key, value, _ := strings.Cut(pair, "=")
		t.addTaint(key, value, effect)
	}
}

// hardEffects are the taint effects that keep pods away, as Kubernetes and EKS spell them.
var hardEffects = map[string]corev1.TaintEffect{
	"NoSchedule": corev1.TaintEffectNoSchedule, "no-schedule": corev1.TaintEffectNoSchedule,
	"NoExecute": corev1.TaintEffectNoExecute, "no-execute": corev1.TaintEffectNoExecute,
}

func (t *nodeTemplate) addTaint(key, value, effect string) {
	literal := isLabelKey(key) && isLabelValue(value)
	if hard, found := hardEffects[effect]; found && literal {
		t.taints = append(t.taints, corev1.Taint{Key: key, Value: value, Effect: hard})
	}
}

// isLabelKey and isLabelValue are false for a text that is filled in later, or encrypted.
func isLabelKey(text string) bool   { return len(validation.IsQualifiedName(text)) == 0 }
func isLabelValue(text string) bool { return len(validation.IsValidLabelValue(text)) == 0 }

// automaticLabels come from the kubelet or the cloud provider, even if no manifest sets them.
var automaticLabels = []string{
	corev1.LabelHostname, corev1.LabelOSStable, corev1.LabelArchStable,
	corev1.LabelTopologyZone, corev1.LabelTopologyRegion, corev1.LabelInstanceTypeStable,
	corev1.LabelFailureDomainBetaZone, corev1.LabelFailureDomainBetaRegion, corev1.LabelInstanceType,
}

// maySetLabel reports whether the Nodes may get a label in a way that is not modeled.
func (t *nodeTemplate) maySetLabel(key string) bool {
	if _, found := t.machineLabels[key]; found {
		return true
	}
	if slices.Contains(automaticLabels, key) || strings.Contains(t.configuration, key) {
		return true
	}

	if len(capilabels.GetManagedLabels(map[string]string{key: ""})) > 0 { // Cluster API manages this label.
		return false // it would come from the Machine's labels, which lack it
	}
	return t.unmodeledInputs != ""
}

func hasTaint(taints []corev1.Taint, wanted corev1.Taint) bool {
	return slices.ContainsFunc(taints, func(t corev1.Taint) bool { return t.MatchTaint(&wanted) && t.Value == wanted.Value })
}
