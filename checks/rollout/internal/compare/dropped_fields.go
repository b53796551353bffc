package compare

import (
	"maps"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Cluster API v1.10 and v1.11 replace machines for some fields of the kubeadm configuration and of references that the
// compiled-in release drops or ignores. This file compares them for a pool that would otherwise keep its machines.
// A pool that rolls anyway gets no further cause, because baselines store a hash of its causes.

// droppedField is a field of a kubeadm configuration or a Machine template that only older releases compare.
type droppedField struct {
	// paths has the path in v1beta1, followed by those to which the conversion moves the field.
	paths []string
	// ignoredFrom is the first release that replaces no machine for the field.
	ignoredFrom version.Version
	equal       func(a, b model.Value) bool
	// onlyKind, if set, is the one kind in which the field replaces machines. Such a field is compared only within
	// one API version.
	onlyKind string
	// isInV1Beta2 is true if v1beta2 has the field too, so that this API version does not rule the old release out.
	isInV1Beta2 bool
	// onlyFirstMachine is true if the field replaces only the machine that ran `kubeadm init`, which may be gone.
	onlyFirstMachine bool
}

var (
	firstWithV1Beta2 = version.ParseOrZero("v1.11.0")

	retryJoinField = droppedField{
		paths:       []string{"useExperimentalRetryJoin"},
		ignoredFrom: firstWithV1Beta2,
		equal:       func(a, b model.Value) bool { return poolspec.IsTrue(a) == poolspec.IsTrue(b) },
	}
	timeoutField = droppedField{
		paths: []string{
			"clusterConfiguration.apiServer.timeoutForControlPlane",
			"initConfiguration.timeouts.controlPlaneComponentHealthCheckSeconds",
			"joinConfiguration.timeouts.controlPlaneComponentHealthCheckSeconds",
		},
		ignoredFrom: version.ParseOrZero("v1.11.4"),
		equal:       func(a, b model.Value) bool { return a.Exists() == b.Exists() && a.Duration() == b.Duration() },
	}

	droppedFields = []droppedField{
		timeoutField,
		retryJoinField,
		textOfV1Beta1("KubeadmConfigTemplate", "clusterConfiguration.clusterName"),
		textOfV1Beta1("MachineDeployment", "infrastructureRef.uid"),
		textOfV1Beta1("MachineDeployment", "infrastructureRef.resourceVersion"),
		textOfV1Beta1("MachineDeployment", "infrastructureRef.fieldPath"),
		textOfV1Beta1("MachineDeployment", "bootstrap.configRef.uid"),
		textOfV1Beta1("MachineDeployment", "bootstrap.configRef.resourceVersion"),
		textOfV1Beta1("MachineDeployment", "bootstrap.configRef.fieldPath"),
		{
			paths: []string{"clusterConfiguration.featureGates.ControlPlaneKubeletLocalMode"}, onlyKind: "KubeadmControlPlane",
			ignoredFrom: version.ParseOrZero("v1.12.0"), isInV1Beta2: true,
			equal: func(a, b model.Value) bool { return poolspec.IsTrue(a) == poolspec.IsTrue(b) },
		},
		{
			paths: []string{"initConfiguration"}, onlyKind: "KubeadmControlPlane",
			ignoredFrom: version.ParseOrZero("v1.12.0"), isInV1Beta2: true, onlyFirstMachine: true,
			equal: func(a, b model.Value) bool { return maps.Equal(comparedInitFields(a), comparedInitFields(b)) },
		},
	}
)

// textOfV1Beta1 describes a string that v1beta2 lacks.
func textOfV1Beta1(kind, path string) droppedField {
	return droppedField{
		paths: []string{path}, onlyKind: kind, ignoredFrom: firstWithV1Beta2,
		equal: func(a, b model.Value) bool { return a.Text() == b.Text() },
	}
}

// comparedInitFields returns the fields of an initConfiguration, without its timeouts and what an API server adds.
func comparedInitFields(config model.Value) map[string]string {
	fields := manifest.ScalarsByPath(config)
	maps.DeleteFunc(fields, func(path, text string) bool {
		isDefault := path == ".nodeRegistration.imagePullPolicy" && text == "IfNotPresent" || path == ".localAPIEndpoint.bindPort" && text == "0"
		return isDefault || strings.HasPrefix(path, ".timeouts.") || path == ".apiVersion" || path == ".kind"
	})
	for path, text := range fields {
		if ttl, err := time.ParseDuration(text); err == nil && strings.HasSuffix(path, ".ttl") {
			fields[path] = ttl.String() // A webhook stores 24h as 24h0m0s.
		}
	}
	return fields
}

// in returns the field of an object, which may be absent.
func (f droppedField) in(o *model.Object) model.Value {
	for _, path := range f.paths {
		if value := o.Get(kubeadmConfigPath(o.Kind)...).Follow(path); value.Exists() {
			return value
		}
	}
	return model.Value{}
}

// kubeadmConfigPath says where a control plane or template has its kubeadm configuration. The last
// path is also that of a MachineDeployment's references.
func kubeadmConfigPath(kind string) []string {
	switch kind {
	case "KubeadmControlPlane":
		return []string{"spec", "kubeadmConfigSpec"}
	case "KubeadmControlPlaneTemplate":
		return []string{"spec", "template", "spec", "kubeadmConfigSpec"}
	}
	return []string{"spec", "template", "spec"}
}

// editedFields returns those of the fields that differ between two versions of a pool or bootstrap template.
func editedFields(fields []droppedField, old, changed *model.Object) []droppedField {
	if !slices.Contains([]string{"KubeadmControlPlane", "KubeadmConfigTemplate", "MachineDeployment"}, changed.Kind) {
		return nil
	}
	return lists.Filter(fields, func(f droppedField) bool {
		isCompared := f.onlyKind == "" || f.onlyKind == changed.Kind && old.APIVersion == changed.APIVersion
		return isCompared && !f.equal(f.in(old), f.in(changed))
	})
}

// droppedFieldEdits are the edits of dropped fields for which the installed release may replace machines.
type droppedFieldEdits struct {
	fields []droppedField
	// releaseIsKnown is true if the release is known to compare the fields.
	releaseIsKnown bool
}

// droppedFieldEdits compares the old and the new kubeadm configuration of a pool. related are the objects
// that the pool is made from in either state, and those that it owns.
func (m *assessment) droppedFieldEdits(old, changed *model.Object, related []*model.Object) droppedFieldEdits {
	fields := editedFields(droppedFields, old, changed)
	if len(fields) == 0 {
		return droppedFieldEdits{}
	}

	release := install.ReleaseOf(install.KubeadmControlPlane, m.Base, m.New).Version
	if changed.GroupKind() == model.MachineDeploymentKind {
		release = m.oldestRelease.Version
	}
	mayLackV1Beta2 := release.IsZero() || version.Older(release, firstWithV1Beta2, version.CoreOnly)
	if mayLackV1Beta2 && slices.ContainsFunc(related, showsV1Beta2) {
		// A migration moves or drops the other fields, which is no edit.
		fields = lists.Filter(fields, func(f droppedField) bool { return f.isInV1Beta2 })
	}
	if release.IsZero() {
		return droppedFieldEdits{fields: fields}
	}
	isCompared := func(f droppedField) bool { return version.Older(release, f.ignoredFrom, version.CoreOnly) }
	return droppedFieldEdits{fields: lists.Filter(fields, isCompared), releaseIsKnown: true}
}

// showsV1Beta2 reports whether an object shows that its cluster serves Cluster API's v1beta2. Such a cluster
// returns a v1beta1 object without useExperimentalRetryJoin, although the manifest has that field.
func showsV1Beta2(o *model.Object) bool {
	if o.Group() != model.ClusterKind.Group && !strings.HasPrefix(o.Kind, "Kubeadm") {
		return false // Providers number their API versions independently.
	}
	if _, wasConverted := o.Annotation(wellknown.ConversionDataAnnotation); wasConverted || o.Version() == "v1beta2" {
		return true
	}

	retryJoinKeys := lists.Map(append(kubeadmConfigPath(o.Kind), retryJoinField.paths[0]), func(key string) string { return "f:" + key })
	return slices.ContainsFunc(o.Get("metadata", "managedFields").Items(), func(entry model.Value) bool {
		wasDropped := entry.Get("fieldsV1").Find(retryJoinKeys...).Present() && !retryJoinField.in(o).Exists()
		return wasDropped || strings.HasSuffix(entry.Get("apiVersion").Text(), "/v1beta2")
	})
}

// amend returns the outcome of a pool whose only edits that may replace machines are these.
func (e droppedFieldEdits) amend(result outcome, p *pool, strategy string, causes []Cause) outcome {
	result = result.because(causes)
	result.machines = nil // An earlier rollout may have counted only some machines.
	field := e.fields[0]  // It is initConfiguration only if no other field is edited.
	switch {
	case e.releaseIsKnown && field.onlyFirstMachine:
		return result.inDoubt(model.NotEvaluated{
			ID: "provider",
			Because: field.paths[0] + " of " + p.title() + " changes, for which the installed Cluster API replaces the machine that ran " +
				"`kubeadm init`, and it is unknown whether that machine still exists",
			How: "make the edit after the upgrade to Cluster API " + field.ignoredFrom.String() + ", or together with another rollout",
		})
	case e.releaseIsKnown:
		result.rolls, result.how = Yes, strategy
		return result
	}

	replaced := "replaces machines"
	if field.onlyFirstMachine {
		replaced = "replaces the first machine"
	}
	return result.inDoubt(model.NotEvaluated{
		ID: "cluster-api-version",
		Because: field.paths[0] + " of " + p.title() + " changes, which " + replaced + " before Cluster API " +
			field.ignoredFrom.String() + ", and the installed release is unknown",
		How: "add the Deployment or CoreProvider of Cluster API to the input, or use --base live with a role that may get that Deployment",
	})
}

// withDroppedFields amends the outcome of a standalone pool for which no other edit replaces machines.
func (m *assessment) withDroppedFields(result outcome, p *pool, change *standaloneChange) outcome {
	edits := m.droppedFieldEdits(p.old, p.new, slices.Concat([]*model.Object{p.old, p.new}, m.childrenByOwner[p.new.Reference()]))
	if len(edits.fields) == 0 {
		return result
	}
	causes := lists.Map(edits.fields, func(f droppedField) Cause {
		e := edit{old: f.in(p.old), new: f.in(p.new), at: f.in(p.new)}
		if !e.new.Present() {
			e.at = p.new.Get(kubeadmConfigPath(p.new.Kind)...)
		}
		return change.cause(e)
	})
	return edits.amend(result, p, rolloutStrategy(change.newData()), causes)
}

// withDroppedFields amends the outcome of a generated pool for which no other edit replaces machines.
func (t *topology) withDroppedFields(result outcome, p *pool, before, after engine.Made) outcome {
	if _, isClusterAPIKind := rolloutLogicOf(p.Kind); !isClusterAPIKind || !t.before.hasClass() || !t.after.hasClass() {
		return result
	}
	old, changed, err := differingKubeadmConfigs(before, after)
	if err != nil {
		return result.inDoubt(unconvertedNote(p, err))
	}
	if changed == nil {
		return result
	}
	related := slices.Concat([]*model.Object{t.old, t.new}, t.before.blueprint.classAndTemplates, t.after.blueprint.classAndTemplates)
	edits := t.assessment.droppedFieldEdits(old, changed, related)
	if len(edits.fields) == 0 {
		return result
	}

	causes := lists.FilterMap(t.revertEachEdit(), func(reverted revertedEdit) (Cause, bool) {
		generated, exists := reverted.state.generatedPool(p.key)
		withoutEdit, _, _ := differingKubeadmConfigs(generated, after) // A failure loses only this cause.
		return reverted.cause, exists && withoutEdit != nil && len(editedFields(edits.fields, withoutEdit, changed)) > 0
	})
	if len(causes) == 0 {
		causes = t.findCauses(p, Yes)
	}
	return edits.amend(result, p, rolloutStrategy(after.Object), causes)
}

// differingKubeadmConfigs returns the objects with the bootstrap configuration of two generated states of a
// pool. Both are nil if they are equal, or if the first state lacks the pool.
func differingKubeadmConfigs(before, after engine.Made) (old, changed *model.Object, err error) {
	if before.Object == nil {
		return nil, nil, nil
	}
	oldConfig, newConfig := kubeadmConfigOf(before), kubeadmConfigOf(after)
	if reflect.DeepEqual(oldConfig["spec"], newConfig["spec"]) {
		return nil, nil, nil
	}
	if old, err = withContent(&model.Object{}, oldConfig); err != nil {
		return nil, nil, err
	}
	if changed, err = withContent(&model.Object{}, newConfig); err != nil {
		return nil, nil, err
	}
	return old, changed, nil
}
