package compare

import (
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Cluster API v1.15 has a few fields that the compiled-in release lacks. This file says what they do to
// machines, from the source of v1.15.1. It has no use once that release is compiled in.

// NewestReadMinor is the newest minor release of Cluster API whose fields are known.
const NewestReadMinor = "v1.15"

const (
	// expressionsField says when a machine is unhealthy. Its edit replaces no machine.
	expressionsField = "unhealthyExpressions"
	// deferField delays the writing of a file. Like any field of the bootstrap configuration, it replaces machines.
	deferField = "defer"
	// inlineTemplateField embeds a template in a ClusterClass. Such a class cannot be evaluated.
	inlineTemplateField = "template"
)

// newerFields has the added field by the name of the Go type that gets it.
var newerFields = map[string]string{
	"MachineHealthCheckChecks":                   expressionsField,
	"MachineHealthCheckSpec":                     expressionsField, // v1beta1
	"MachineHealthCheckClass":                    expressionsField, // v1beta1
	"ControlPlaneClassHealthCheckChecks":         expressionsField,
	"ControlPlaneTopologyHealthCheckChecks":      expressionsField,
	"MachineDeploymentClassHealthCheckChecks":    expressionsField,
	"MachineDeploymentTopologyHealthCheckChecks": expressionsField,

	"File": deferField,

	"InfrastructureClass":                            inlineTemplateField,
	"ControlPlaneClass":                              inlineTemplateField,
	"ControlPlaneClassMachineInfrastructureTemplate": inlineTemplateField,
	"MachineDeploymentClassBootstrapTemplate":        inlineTemplateField,
	"MachineDeploymentClassInfrastructureTemplate":   inlineTemplateField,
	"MachinePoolClassBootstrapTemplate":              inlineTemplateField,
	"MachinePoolClassInfrastructureTemplate":         inlineTemplateField,
}

// newerFieldOf returns the field that v1.15 adds to a struct type, or "". known has the type's present fields.
func newerFieldOf(t reflect.Type, known map[string]reflect.Type) string {
	// Some types of v1beta1 and v1beta2 have the same name, and only one of them gets the field.
	name := t.Name()
	switch {
	case name == "MachineHealthCheckSpec" && known["checks"] != nil:
		return ""
	case newerFields[name] == inlineTemplateField && known["templateRef"] == nil:
		return ""
	case name == "MachineHealthCheckTopology": // In v1beta1, it embeds MachineHealthCheckClass.
		return expressionsField
	}
	return newerFields[name]
}

// deferredFileOutcome returns the rollout of a KubeadmControlPlane whose only edit of a file is that of deferField.
func (m *assessment) deferredFileOutcome(p *pool, change *standaloneChange) (_ outcome, rolls bool) {
	if p.new.GroupKind() != model.KubeadmControlPlaneKind || m.oldestRelease.PrecedesV115() {
		return outcome{}, false
	}

	oldFiles := p.old.Get("spec", "kubeadmConfigSpec", "files").Items()
	var causes []Cause
	for i, file := range p.new.Get("spec", "kubeadmConfigSpec", "files").Items() {
		if i >= len(oldFiles) || oldFiles[i].Get(deferField).Text() == file.Get(deferField).Text() {
			continue
		}
		e := edit{old: oldFiles[i].Get(deferField), new: file.Get(deferField), at: file.Get(deferField)}
		if !e.new.Present() {
			e.at = file
		}
		causes = append(causes, change.cause(e))
	}
	return replaces(rolloutStrategy(change.newData()), causes), len(causes) > 0
}

// deferredFileOutcome is the same for a generated KubeadmControlPlane or MachineDeployment.
func (t *topology) deferredFileOutcome(p *pool, before, after engine.Made) (_ outcome, rolls bool) {
	_, isClusterAPIKind := rolloutLogicOf(p.Kind)
	if !isClusterAPIKind || t.assessment.oldestRelease.PrecedesV115() || !deferDiffers(before, after) {
		return outcome{}, false
	}

	causes := lists.FilterMap(t.revertEachEdit(), func(reverted revertedEdit) (Cause, bool) {
		generated, exists := reverted.state.generatedPool(p.key)
		return reverted.cause, exists && deferDiffers(generated, after)
	})
	if len(causes) == 0 {
		causes = t.findCauses(p, Yes)
	}
	return replaces(rolloutStrategy(after.Object), causes), true
}

func deferDiffers(a, b engine.Made) bool { return !slices.Equal(deferValues(a), deferValues(b)) }

// deferValues returns deferField of each file that a generated pool writes, as JSON.
func deferValues(generated engine.Made) []string {
	config := kubeadmConfigOf(generated)
	kind, _ := config["kind"].(string)
	files, _, _ := unstructured.NestedFieldNoCopy(config, append(kubeadmConfigPath(kind), "files")...)
	items, _ := files.([]any)
	return lists.Map(items, func(item any) string {
		file, _ := item.(engine.Object)
		return model.PlainJSON(file[deferField])
	})
}
