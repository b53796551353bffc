package engine

import (
	"cmp"
	"context"
	"fmt"
	"time"

	admissionv1 "k8s.io/api/admission/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/core/reconcilers/machinedeployment/mdutil"
	"sigs.k8s.io/cluster-api/core/webhooks/admission"
	webhook "sigs.k8s.io/controller-runtime/pkg/webhook/admission"
)

// MachineDeployments judges with the controller's search for a MachineSet that
// fits.
type MachineDeployments struct{}

var admitDeployment = hook(readMachineDeployment, &admission.MachineDeployment{}, func(before, after *clusterv1.MachineDeployment) error {
	after.Spec.Replicas = cmp.Or(after.Spec.Replicas, before.Spec.Replicas)
	return nil
})

// Admit implements Judge.
func (MachineDeployments) Admit(old, object Object) ([]Refusal, error) {
	return admitDeployment(old, object)
}

// creation is a context that tells defaulting not to ask for an old object, which
// it could not decode here.
func creation() context.Context {
	request := webhook.Request{AdmissionRequest: admissionv1.AdmissionRequest{Operation: admissionv1.Create}}
	return webhook.NewContextWithRequest(quiet(), request)
}

// defaulted reads both sides as the API server keeps them: manifests of the base are
// not defaulted either. Before is nil on create.
func defaulted(old, object Object) (before, after *clusterv1.MachineDeployment, err error) {
	before, after, err = both(old, object, readMachineDeployment)
	if err != nil || before == nil {
		return nil, after, err
	}

	for _, md := range []*clusterv1.MachineDeployment{before, after} {
		if err := (&admission.MachineDeployment{}).Default(creation(), md); err != nil {
			return nil, nil, fmt.Errorf("default: %w", err)
		}
	}
	return before, after, nil
}

// Replaces implements Judge. Where no MachineSet was observed, one stands for
// those of the old object; it is as old as the object allows.
func (MachineDeployments) Replaces(old, object Object, seen Observed, now time.Time) (_ Reasons, err error) {
	defer guard(&err)
	before, after, err := defaulted(old, object)
	if err != nil || before == nil {
		return Reasons{}, err
	}

	sets, err := readSets(seen.MachineSets)
	if err != nil {
		return Reasons{}, err
	}
	if len(sets) == 0 {
		sets = append(sets, presumed(before, now))
	}

	current, outdated, _, reason := mdutil.FindNewAndOldMachineSets(after, sets, metav1.NewTime(now))
	replaced := 0
	for _, set := range outdated {
		if reason == "" && size(set) > 0 {
			reason = "MachineSet " + set.Name + " still has machines"
		}
		replaced += size(set)
	}

	if current == nil || size(current) == 0 {
		replaced = 0
	}
	return Reasons{Replace: reason, Machines: replaced, Due: due(before.Spec.Rollout.After, after.Spec.Rollout.After, now)}, nil
}

func readSets(list []Object) ([]*clusterv1.MachineSet, error) {
	out := make([]*clusterv1.MachineSet, len(list))
	for i, o := range list {
		var err error
		if out[i], err = readMachineSet(o); err != nil {
			return nil, err
		}
	}
	return out, nil
}

// size is how many machines a MachineSet asks for; 1 is the default.
func size(set *clusterv1.MachineSet) int {
	if set.Spec.Replicas == nil {
		return 1
	}
	return int(*set.Spec.Replicas)
}

// Strands reports whether the selector of the new object misses the machines of the
// old one, which keep the labels that they were made with.
func (MachineDeployments) Strands(old, object Object) (_ bool, err error) {
	defer guard(&err)
	before, after, err := defaulted(old, object)
	if err != nil || before == nil {
		return false, err
	}
	selector, err := metav1.LabelSelectorAsSelector(&after.Spec.Selector)
	return err == nil && !selector.Matches(labels.Set(before.Spec.Template.Labels)), err
}

// presumed is the MachineSet that the controller made for a MachineDeployment
// that has settled: after its creation, and after a rollout time that has passed.
func presumed(md *clusterv1.MachineDeployment, now time.Time) *clusterv1.MachineSet {
	set := &clusterv1.MachineSet{ObjectMeta: metav1.ObjectMeta{Name: md.Name, CreationTimestamp: md.CreationTimestamp}}
	set.Spec.Template = md.Spec.Template
	set.Spec.Replicas = md.Spec.Replicas
	if after := md.Spec.Rollout.After; after.Time.Before(now) && after.Time.After(set.CreationTimestamp.Time) {
		set.CreationTimestamp = after
	}
	return set
}

// both reads the two sides of a change; before is nil on create.
func both[T any](old, object Object, read func(Object) (*T, error)) (before, after *T, err error) {
	if after, err = read(object); err != nil {
		if fields := mistypedIn(object); len(fields) > 0 {
			err = fields
		}
		return nil, nil, err
	}

	if old != nil {
		before, err = read(old)
	}
	return before, after, err
}
