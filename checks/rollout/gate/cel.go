package gate

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// CELVariables returns the variables for the CEL form of the rule rollout/not-allowed. They list the
// changed fields that replace the machines of a MachineDeployment or KubeadmControlPlane.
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

// celConfig returns a CEL expression for a control plane's kubeadm configuration, without the parts
// that replace no machine: those updated in place, those that only joining needs, and empty ones.
func celConfig(object string) string {
	nonEmpty := func(v string) string { return v + " != {} && " + v + " != []" }
	return object + ".?spec.?kubeadmConfigSpec.orValue({}).transformMap(k, v, " +
		"k == 'clusterConfiguration' ? dyn(v.transformMap(f, w, !(f in ['dns', 'controlPlaneEndpoint']) && " + nonEmpty("w") + ", w)) : " +
		"k in ['initConfiguration', 'joinConfiguration'] ? dyn(v.transformMap(f, w, f != 'discovery', " +
		"f == 'timeouts' ? dyn(w.transformMap(t, x, t != 'controlPlaneComponentHealthCheckSeconds', x)) : w).transformMap(f, w, " + nonEmpty("w") + ", w)) : v)" +
		".transformMap(k, v, " + nonEmpty("v") + ", v)"
}

const celNotAllowed = "object.?metadata.?annotations[?'" + AllowAnnotation + "'].orValue('') != '' ? [] : [variables.rolls + variables.again].filter(r, size(r) > 0)" +
	".map(r, object.kind + '/' + object.metadata.name + ': machines would be replaced because of ' + r.join(', ') + ': annotate it with " + AllowAnnotation + " and the reason')"
