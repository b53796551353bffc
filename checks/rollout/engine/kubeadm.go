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

// KubeadmControlPlanes is the [Judge] for that kind: it tells whether admission accepts a change, and
// whether the change replaces machines. It runs the controller's own up-to-date check on each Machine.
type KubeadmControlPlanes struct{}

var controlPlaneWebhook = newHook(decodeControlPlane, &admission.KubeadmControlPlane{}, func(before, after *controlplanev1.KubeadmControlPlane) error {
	// The API server sees both objects in one API version, and a manifest cannot change the status.
	after.TypeMeta = before.TypeMeta
	after.Status = before.Status
	after.Spec.Replicas = cmp.Or(after.Spec.Replicas, before.Spec.Replicas)
	return (&admission.KubeadmControlPlane{}).Default(quietContext(), before)
})

// Admit implements Judge.
func (KubeadmControlPlanes) Admit(old, object Object) ([]Refusal, error) {
	return controlPlaneWebhook(old, object)
}

// Replaces returns why the change from old to object replaces Machines, now or at a scheduled time
// (Due). Machines that were not observed in the cluster are assumed to match the old object.
func (KubeadmControlPlanes) Replaces(old, object Object, observed Observed, now time.Time) (_ Reasons, err error) {
	defer recoverAsError(&err)
	before, after, err := decodeBoth(old, object, decodeControlPlane)
	if err != nil || before == nil {
		return Reasons{}, err
	}

	for _, controlPlane := range []*controlplanev1.KubeadmControlPlane{before, after} {
		if err := (&admission.KubeadmControlPlane{}).Default(quietContext(), controlPlane); err != nil {
			return Reasons{}, fmt.Errorf("default: %w", err)
		}
	}

	out, err := immediateRolloutReasons(before, after, observed, now)
	out.Due = scheduledRolloutTime(before.Spec.Rollout.After, after.Spec.Rollout.After, now)
	return out, err
}

// immediateRolloutReasons returns why Machines are outdated at once. Without observed Machines, it
// simulates one that ran kubeadm join, and then the first one, whose kubeadm init configuration differs.
func immediateRolloutReasons(before, after *controlplanev1.KubeadmControlPlane, observed Observed, now time.Time) (Reasons, error) {
	members, err := observedMembers(before, observed)
	if err != nil {
		return Reasons{}, err
	}
	if len(members) > 0 {
		return outdatedReasons(after, members, now)
	}

	joined, err := simulateMember(before, kubeadmJoin, now)
	if err != nil {
		return Reasons{}, err
	}

	out, err := outdatedReasons(after, []member{joined}, now)
	if err != nil || out.Replace != "" {
		return out, err
	}

	first, err := simulateMember(before, kubeadmInit, now)
	if err != nil {
		return Reasons{}, err
	}
	return uncertainReasons(before, after, first, now)
}

// uncertainReasons sets Unsure if the result depends on what only real Machines could tell: whether the
// Machine that ran kubeadm init still exists, or when certificates expire.
func uncertainReasons(before, after *controlplanev1.KubeadmControlPlane, first member, now time.Time) (Reasons, error) {
	initial, err := outdatedReasons(after, []member{first}, now)
	switch {
	case err != nil:
		return Reasons{}, err
	case initial.Replace != "":
		return Reasons{Unsure: "whether the Machine that ran kubeadm init still exists, and the change replaces only that Machine"}, nil
	case after.Spec.Rollout.Before.CertificatesExpiryDays > before.Spec.Rollout.Before.CertificatesExpiryDays:
		return Reasons{Unsure: "when the certificates of the Machines expire"}, nil
	}
	return Reasons{}, nil
}

// member is a Machine of a control plane with its KubeadmConfig and infrastructure machine.
type member struct {
	machine *clusterv1.Machine
	config  *bootstrapv1.KubeadmConfig
	infra   *unstructured.Unstructured
}

// outdatedReasons runs the controller's up-to-date check on each member.
func outdatedReasons(controlPlane *controlplanev1.KubeadmControlPlane, members []member, now time.Time) (Reasons, error) {
	cluster := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: controlPlane.Namespace}}
	at := metav1.NewTime(now)
	var reasons []string
	outdated := 0
	for _, m := range members {
		name := m.machine.Name
		upToDate, result, err := pkg.UpToDate(quietContext(), stubClient{}, cluster, m.machine, controlPlane, &at,
			map[string]*unstructured.Unstructured{name: m.infra}, map[string]*bootstrapv1.KubeadmConfig{name: m.config})
		if err != nil {
			return Reasons{}, err
		}
		if !upToDate {
			reasons = append(reasons, result.LogMessages...)
			outdated++
		}
	}

	if outdated == len(members) {
		outdated = 0 // in Reasons.Machines, 0 means all
	}
	return Reasons{Replace: strings.Join(reasons, "\n"), Machines: outdated}, nil
}

// kubeadmCommand is how a Machine entered the cluster: the first one runs init, and all others join.
type kubeadmCommand int

const (
	kubeadmInit kubeadmCommand = iota
	kubeadmJoin
)

// simulateMember returns a Machine as the controller creates it for a control plane.
func simulateMember(controlPlane *controlplanev1.KubeadmControlPlane, command kubeadmCommand, now time.Time) (member, error) {
	cluster := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: controlPlane.Namespace}}
	machine, err := desiredstate.ComputeDesiredMachine(controlPlane, cluster, "", nil)
	if err != nil {
		return member{}, err
	}

	// The Machine is as old as the control plane, or as its last rollout time.
	machine.CreationTimestamp = controlPlane.CreationTimestamp
	if after := controlPlane.Spec.Rollout.After; after.Time.Before(now) && after.Time.After(machine.CreationTimestamp.Time) {
		machine.CreationTimestamp = after
	}

	config, err := desiredstate.ComputeDesiredKubeadmConfig(controlPlane, cluster, command == kubeadmJoin, machine.Name, nil)
	if err != nil {
		return member{}, err
	}

	machine.Spec.Bootstrap.ConfigRef = clusterv1.ContractVersionedObjectReference{APIGroup: bootstrapv1.GroupVersion.Group, Kind: "KubeadmConfig", Name: machine.Name}
	infra, err := desiredstate.ComputeDesiredInfraMachine(quietContext(), stubClient{}, controlPlane, cluster, machine.Name, nil)
	if err != nil {
		return member{}, err
	}
	return member{machine, config, infra}, nil
}

// observedMembers pairs each observed Machine with its KubeadmConfig and infrastructure machine.
// Missing ones are simulated from the old control plane.
func observedMembers(before *controlplanev1.KubeadmControlPlane, observed Observed) ([]member, error) {
	var out []member
	for _, o := range observed.Machines {
		machine, err := decodeMachine(o)
		if err != nil {
			return nil, err
		}

		m := member{machine: machine}
		for _, c := range observed.KubeadmConfigs {
			config, err := decodeKubeadmConfig(c)
			if err != nil {
				return nil, err
			}
			if config.Name == machine.Spec.Bootstrap.ConfigRef.Name {
				m.config = config
			}
		}

		for _, i := range observed.InfraMachines {
			infra := &unstructured.Unstructured{Object: i}
			if infra.GetName() == machine.Spec.InfrastructureRef.Name && infra.GetKind() == machine.Spec.InfrastructureRef.Kind {
				m.infra = infra
			}
		}

		if err := m.fillMissing(before); err != nil {
			return nil, err
		}
		out = append(out, m)
	}
	return out, nil
}

func (m *member) fillMissing(before *controlplanev1.KubeadmControlPlane) error {
	if m.config != nil && m.infra != nil {
		return nil
	}

	simulated, err := simulateMember(before, kubeadmJoin, before.CreationTimestamp.Time)
	if err != nil {
		return err
	}
	if m.config == nil {
		m.config = simulated.config
		m.machine.Spec.Bootstrap.ConfigRef = simulated.machine.Spec.Bootstrap.ConfigRef
	}
	m.infra = cmp.Or(m.infra, simulated.infra)
	return nil
}
