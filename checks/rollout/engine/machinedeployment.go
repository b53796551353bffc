package engine

import (
	"cmp"
	"context"
	"fmt"
	"time"

	admissionv1 "k8s.io/api/admission/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/core/reconcilers/machinedeployment/mdutil"
	"sigs.k8s.io/cluster-api/core/webhooks/admission"
	webhook "sigs.k8s.io/controller-runtime/pkg/webhook/admission"
)

// MachineDeployments is the [Judge] for that kind: it tells whether admission accepts a change, and
// whether the change replaces machines. It runs the controller's own search for a matching MachineSet.
type MachineDeployments struct{}

var deploymentWebhook = newHook(decodeMachineDeployment, &admission.MachineDeployment{}, func(before, after *clusterv1.MachineDeployment) error {
	after.Spec.Replicas = cmp.Or(after.Spec.Replicas, before.Spec.Replicas)
	return nil
})

// Admit implements Judge.
func (MachineDeployments) Admit(old, object Object) ([]Refusal, error) {
	return deploymentWebhook(old, object)
}

// createRequestContext marks the admission request as a create, so that defaulting does not try to
// decode an old object.
func createRequestContext() context.Context {
	request := webhook.Request{AdmissionRequest: admissionv1.AdmissionRequest{Operation: admissionv1.Create}}
	return webhook.NewContextWithRequest(quietContext(), request)
}

// decodeAndDefault defaults both the old and the new MachineDeployment, since either may be a manifest.
// before is nil on create.
func decodeAndDefault(old, object Object) (before, after *clusterv1.MachineDeployment, err error) {
	before, after, err = decodeBoth(old, object, decodeMachineDeployment)
	if err != nil || before == nil {
		return nil, after, err
	}

	for _, md := range []*clusterv1.MachineDeployment{before, after} {
		if err := (&admission.MachineDeployment{}).Default(createRequestContext(), md); err != nil {
			return nil, nil, fmt.Errorf("default: %w", err)
		}
	}
	return before, after, nil
}

// Replaces returns why the change from old to object replaces Machines, now or at a scheduled time
// (Due). If no MachineSet was observed in the cluster, one is simulated from the old object.
func (MachineDeployments) Replaces(old, object Object, observed Observed, now time.Time) (_ Reasons, err error) {
	defer recoverAsError(&err)
	before, after, err := decodeAndDefault(old, object)
	if err != nil || before == nil {
		return Reasons{}, err
	}

	sets, err := decodeMachineSets(observed.MachineSets)
	if err != nil {
		return Reasons{}, err
	}
	if len(sets) == 0 {
		sets = append(sets, simulateMachineSet(before, now))
	}

	current, outdated, _, reason := mdutil.FindNewAndOldMachineSets(after, sets, metav1.NewTime(now))
	replaced := 0
	for _, set := range outdated {
		if reason == "" && replicasOf(set) > 0 {
			reason = "MachineSet " + set.Name + " still has machines"
		}
		replaced += replicasOf(set)
	}

	if current == nil || replicasOf(current) == 0 {
		replaced = 0 // in Reasons.Machines, 0 means all
	}
	return Reasons{Replace: reason, Machines: replaced, Due: scheduledRolloutTime(before.Spec.Rollout.After, after.Spec.Rollout.After, now)}, nil
}

func decodeMachineSets(list []Object) ([]*clusterv1.MachineSet, error) {
	out := make([]*clusterv1.MachineSet, len(list))
	for i, o := range list {
		var err error
		if out[i], err = decodeMachineSet(o); err != nil {
			return nil, err
		}
	}
	return out, nil
}

func replicasOf(set *clusterv1.MachineSet) int {
	return int(ptr.Deref(set.Spec.Replicas, 1))
}

// Strands reports whether the new selector no longer matches the existing machines, which keep their
// old labels.
func (MachineDeployments) Strands(old, object Object) (_ bool, err error) {
	defer recoverAsError(&err)
	before, after, err := decodeAndDefault(old, object)
	if err != nil || before == nil {
		return false, err
	}
	selector, err := metav1.LabelSelectorAsSelector(&after.Spec.Selector)
	return err == nil && !selector.Matches(labels.Set(before.Spec.Template.Labels)), err
}

// simulateMachineSet returns the MachineSet of a stable MachineDeployment. It dates from the
// MachineDeployment's creation, or from its last rollout time.
func simulateMachineSet(md *clusterv1.MachineDeployment, now time.Time) *clusterv1.MachineSet {
	set := &clusterv1.MachineSet{ObjectMeta: metav1.ObjectMeta{Name: md.Name, CreationTimestamp: md.CreationTimestamp}}
	set.Spec.Template = md.Spec.Template
	set.Spec.Replicas = md.Spec.Replicas
	if after := md.Spec.Rollout.After; after.Time.Before(now) && after.Time.After(set.CreationTimestamp.Time) {
		set.CreationTimestamp = after
	}
	return set
}

// decodeBoth decodes the old and the new object; before is nil on create.
func decodeBoth[T any](old, object Object, decodeObject func(Object) (*T, error)) (before, after *T, err error) {
	if after, err = decodeObject(object); err != nil {
		if fields := typeErrorsIn(object); len(fields) > 0 {
			err = fields
		}
		return nil, nil, err
	}

	if old != nil {
		before, err = decodeObject(old)
	}
	return before, after, err
}
