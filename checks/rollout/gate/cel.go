package gate

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// CELVariables are what the CEL expression about rollouts reads: the fields of a
// MachineDeployment or KubeadmControlPlane that a write changes and that its machines are
// made from. What is copied to running machines is none of them.
func CELVariables() []model.Variable {
	return []model.Variable{
		{Name: "config", CEL: celConfig("object")},
		{Name: "oldConfig", CEL: celConfig("oldObject")},
		{Name: "rolls", CEL: "object.kind == 'KubeadmControlPlane' ? " +
			"(object.spec.version != oldObject.spec.version ? ['spec.version'] : [])" +
			" + (object.?spec.?machineTemplate.?spec.?infrastructureRef != oldObject.?spec.?machineTemplate.?spec.?infrastructureRef ? ['spec.machineTemplate.spec.infrastructureRef'] : [])" +
			" + variables.config.map(k, variables.config[k] != variables.oldConfig[?k].orValue(null), 'spec.kubeadmConfigSpec.' + k)" +
			" + variables.oldConfig.map(k, !(k in variables.config), 'spec.kubeadmConfigSpec.' + k)" +
			" : ['version', 'bootstrap', 'infrastructureRef', 'failureDomain'].map(f, object.spec.template.spec[?f] != oldObject.spec.template.spec[?f], 'spec.template.spec.' + f)"},
		{Name: "again", CEL: "object.?spec.?rollout.?after.hasValue() && object.?spec.?rollout.?after != oldObject.?spec.?rollout.?after ? ['spec.rollout.after'] : []"},
	}
}

// celConfig is the kubeadm configuration of a control plane without what rolls nothing:
// parts that are updated in the running cluster, that only joining needs, or that are empty.
func celConfig(object string) string {
	some := func(v string) string { return v + " != {} && " + v + " != []" }
	return object + ".?spec.?kubeadmConfigSpec.orValue({}).transformMap(k, v, " +
		"k == 'clusterConfiguration' ? dyn(v.transformMap(f, w, !(f in ['dns', 'controlPlaneEndpoint']) && " + some("w") + ", w)) : " +
		"k in ['initConfiguration', 'joinConfiguration'] ? dyn(v.transformMap(f, w, f != 'discovery', " +
		"f == 'timeouts' ? dyn(w.transformMap(t, x, t != 'controlPlaneComponentHealthCheckSeconds', x)) : w).transformMap(f, w, " + some("w") + ", w)) : v)" +
		".transformMap(k, v, " + some("v") + ", v)"
}

const celNotAllowed = "object.?metadata.?annotations[?'" + AllowAnnotation + "'].orValue('') != '' ? [] : [variables.rolls + variables.again].filter(r, size(r) > 0)" +
	".map(r, object.kind + '/' + object.metadata.name + ': machines would be replaced because of ' + r.join(', ') + ': annotate it with " + AllowAnnotation + " and the reason')"
