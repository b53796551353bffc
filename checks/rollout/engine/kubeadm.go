package engine

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	bootstrapv1 "sigs.k8s.io/cluster-api/api/bootstrap/kubeadm/v1beta2"
	controlplanev1 "sigs.k8s.io/cluster-api/api/controlplane/kubeadm/v1beta2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controlplane/kubeadm/pkg"
	"sigs.k8s.io/cluster-api/controlplane/kubeadm/pkg/desiredstate"
	"sigs.k8s.io/cluster-api/controlplane/kubeadm/webhooks/admission"
)

// KubeadmControlPlanes judges with the controller's test of each Machine.
type KubeadmControlPlanes struct{}

var admitPlane = hook(readControlPlane, &admission.KubeadmControlPlane{}, func(before, after *controlplanev1.KubeadmControlPlane) error {
	// For the server both have one API version, and no manifest changes the status.
	after.TypeMeta = before.TypeMeta
	after.Status = before.Status
	after.Spec.Replicas = cmp.Or(after.Spec.Replicas, before.Spec.Replicas)
	return (&admission.KubeadmControlPlane{}).Default(quiet(), before)
})

// Admit implements Judge.
func (KubeadmControlPlanes) Admit(old, object Object) ([]Refusal, error) {
	return admitPlane(old, object)
}

// Replaces implements Judge. Machines that were not observed are presumed to be
// as the old object asks.
func (KubeadmControlPlanes) Replaces(old, object Object, seen Observed, now time.Time) (_ Reasons, err error) {
	defer guard(&err)
	before, after, err := both(old, object, readControlPlane)
	if err != nil || before == nil {
		return Reasons{}, err
	}

	for _, k := range []*controlplanev1.KubeadmControlPlane{before, after} {
		if err := (&admission.KubeadmControlPlane{}).Default(quiet(), k); err != nil {
			return Reasons{}, fmt.Errorf("default: %w", err)
		}
	}

	out, err := replacedNow(before, after, seen, now)
	out.Due = due(before.Spec.Rollout.After, after.Spec.Rollout.After, now)
	return out, err
}

func replacedNow(before, after *controlplanev1.KubeadmControlPlane, seen Observed, now time.Time) (Reasons, error) {
	members, err := observedMembers(before, seen)
	if err != nil {
		return Reasons{}, err
	}
	if len(members) > 0 {
		return replaced(after, members, now)
	}

	joined, err := presumedMember(before, true, now)
	if err != nil {
		return Reasons{}, err
	}

	out, err := replaced(after, []member{joined}, now)
	if err != nil || out.Replace != "" {
		return out, err
	}

	first, err := presumedMember(before, false, now)
	if err != nil {
		return Reasons{}, err
	}
	return unsure(before, after, first, now)
}

// unsure tells where only Machines could decide: whether the one that was made by
// kubeadm init is still there, and when certificates expire.
func unsure(before, after *controlplanev1.KubeadmControlPlane, first member, now time.Time) (Reasons, error) {
	initial, err := replaced(after, []member{first}, now)
	switch {
	case err != nil:
		return Reasons{}, err
	case initial.Replace != "":
		return Reasons{Unsure: "whether the first Machine, made by kubeadm init, still exists: only that one would be replaced"}, nil
	case after.Spec.Rollout.Before.CertificatesExpiryDays > before.Spec.Rollout.Before.CertificatesExpiryDays:
		return Reasons{Unsure: "when the certificates of the Machines expire"}, nil
	}
	return Reasons{}, nil
}

// member is a Machine of a control plane with what it was made from.
type member struct {
	machine *clusterv1.Machine
	config  *bootstrapv1.KubeadmConfig
	infra   *unstructured.Unstructured
}

// replaced asks the controller about each member.
func replaced(k *controlplanev1.KubeadmControlPlane, members []member, now time.Time) (Reasons, error) {
	cluster := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: k.Namespace}}
	at := metav1.NewTime(now)
	var reasons []string
	stale := 0
	for _, m := range members {
		name := m.machine.Name
		fresh, why, err := pkg.UpToDate(quiet(), standIns{}, cluster, m.machine, k, &at,
			map[string]*unstructured.Unstructured{name: m.infra}, map[string]*bootstrapv1.KubeadmConfig{name: m.config})
		if err != nil {
			return Reasons{}, err
		}
		if !fresh {
			reasons = append(reasons, why.LogMessages...)
			stale++
		}
	}

	if stale == len(members) {
		stale = 0
	}
	return Reasons{Replace: strings.Join(reasons, "\n"), Machines: stale}, nil
}

// presumedMember is what the controller makes for a control plane: the first
// Machine by init, all others by join.
func presumedMember(k *controlplanev1.KubeadmControlPlane, join bool, now time.Time) (member, error) {
	cluster := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: k.Namespace}}
	machine, err := desiredstate.ComputeDesiredMachine(k, cluster, "", nil)
	if err != nil {
		return member{}, err
	}

	machine.CreationTimestamp = k.CreationTimestamp
	if after := k.Spec.Rollout.After; after.Time.Before(now) && after.Time.After(machine.CreationTimestamp.Time) {
		machine.CreationTimestamp = after
	}

	config, err := desiredstate.ComputeDesiredKubeadmConfig(k, cluster, join, machine.Name, nil)
	if err != nil {
		return member{}, err
	}

	machine.Spec.Bootstrap.ConfigRef = clusterv1.ContractVersionedObjectReference{APIGroup: bootstrapv1.GroupVersion.Group, Kind: "KubeadmConfig", Name: machine.Name}
	infra, err := desiredstate.ComputeDesiredInfraMachine(quiet(), standIns{}, k, cluster, machine.Name, nil)
	if err != nil {
		return member{}, err
	}
	return member{machine, config, infra}, nil
}

// observedMembers joins the observed Machines with what they were made from;
// where that was not observed, it is what the old object asks for.
func observedMembers(before *controlplanev1.KubeadmControlPlane, seen Observed) ([]member, error) {
	var out []member
	for _, o := range seen.Machines {
		machine, err := readMachine(o)
		if err != nil {
			return nil, err
		}

		m := member{machine: machine}
		for _, c := range seen.KubeadmConfigs {
			config, err := readKubeadmConfig(c)
			if err != nil {
				return nil, err
			}
			if config.Name == machine.Spec.Bootstrap.ConfigRef.Name {
				m.config = config
			}
		}

		for _, i := range seen.InfraMachines {
			infra := &unstructured.Unstructured{Object: i}
			if infra.GetName() == machine.Spec.InfrastructureRef.Name && infra.GetKind() == machine.Spec.InfrastructureRef.Kind {
				m.infra = infra
			}
		}

		if err := m.complete(before); err != nil {
			return nil, err
		}
		out = append(out, m)
	}
	return out, nil
}

func (m *member) complete(before *controlplanev1.KubeadmControlPlane) error {
	if m.config != nil && m.infra != nil {
		return nil
	}

	like, err := presumedMember(before, true, before.CreationTimestamp.Time)
	if err != nil {
		return err
	}
	if m.config == nil {
		m.config = like.config
		m.machine.Spec.Bootstrap.ConfigRef = like.machine.Spec.Bootstrap.ConfigRef
	}
	if m.infra == nil {
		m.infra = like.infra
	}
	return nil
}
