package engine

import (
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	bootstrapv1 "sigs.k8s.io/cluster-api/api/bootstrap/kubeadm/v1beta2"
	controlplanev1 "sigs.k8s.io/cluster-api/api/controlplane/kubeadm/v1beta2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controlplane/kubeadm/pkg"
	"sigs.k8s.io/cluster-api/controlplane/kubeadm/pkg/desiredstate"
	"sigs.k8s.io/cluster-api/controlplane/kubeadm/webhooks/admission"
	"sigs.k8s.io/cluster-api/core/reconcilers/machinedeployment/mdutil"
)

// Sets says which MachineSets of a MachineDeployment have what it asks for.
type Sets struct {
	// Current is the name of the one that takes all machines, "" when the next pass
	// makes it.
	Current string
	// Old has the differences of the others, by name.
	Old map[string][]Difference
}

// MatchSets compares a MachineDeployment with the MachineSets that it owns.
func MatchSets(deployment Object, sets []Object, now time.Time) (out Sets, err error) {
	defer guard(&err)
	md, err := readMachineDeployment(deployment)
	if err != nil {
		return out, err
	}

	list, err := readSets(sets)
	if err != nil {
		return out, err
	}

	current, old, _, _ := mdutil.FindNewAndOldMachineSets(md, list, metav1.NewTime(now))
	if current != nil {
		out.Current = current.Name
	}
	out.Old = map[string][]Difference{}
	for _, set := range old {
		if out.Old[set.Name], err = templateDifferences(set, md, now); err != nil {
			return out, err
		}
	}
	return out, nil
}

func templateDifferences(set *clusterv1.MachineSet, md *clusterv1.MachineDeployment, now time.Time) ([]Difference, error) {
	out, err := specDifferences(set.Spec.Template.Spec, md.Spec.Template.Spec)
	return append(out, late(set.CreationTimestamp, md.Spec.Rollout.After, now)...), err
}

// SetDifferences lists what two MachineSets of a MachineDeployment were made for.
func SetDifferences(before, after Object) (_ []Difference, err error) {
	defer guard(&err)
	sets, err := readSets([]Object{before, after})
	if err != nil {
		return nil, err
	}
	return specDifferences(sets[0].Spec.Template.Spec, sets[1].Spec.Template.Spec)
}

func specDifferences(before, after clusterv1.MachineSpec) ([]Difference, error) {
	return differences("spec.template.spec", replacing(before), replacing(after))
}

// replacing are the fields that the controller compares; it updates the others in
// place.
func replacing(s clusterv1.MachineSpec) *clusterv1.MachineSpec {
	return &clusterv1.MachineSpec{Version: s.Version, FailureDomain: s.FailureDomain, Bootstrap: s.Bootstrap, InfrastructureRef: s.InfrastructureRef}
}

// late is the difference of what was made before a time from which all machines
// have to be new.
func late(made, after metav1.Time, now time.Time) []Difference {
	due := !after.IsZero() && !after.Time.After(now)
	if !due || !made.Before(&after) {
		return nil
	}
	return []Difference{{Path: "spec.rollout.after", To: after.UTC().Format(time.RFC3339)}}
}

// Member is a Machine of a control plane with what it was made from.
type Member struct {
	Machine Object
	// Config and Infra are nil when they were not observed.
	Config, Infra Object
}

// MatchMember lists how a Machine differs from what its KubeadmControlPlane asks
// for; none when it is up to date, as far as what it was made from is known.
func MatchMember(plane Object, m Member, now time.Time) (_ []Difference, err error) {
	defer guard(&err)
	k, err := readControlPlane(plane)
	if err != nil {
		return nil, err
	}
	if err := (&admission.KubeadmControlPlane{}).Default(quiet(), k); err != nil {
		return nil, fmt.Errorf("default: %w", err)
	}

	machine, err := readMachine(m.Machine)
	if err != nil {
		return nil, err
	}

	configs := map[string]*bootstrapv1.KubeadmConfig{}
	infras := map[string]*unstructured.Unstructured{}
	if m.Config != nil {
		if configs[machine.Name], err = readKubeadmConfig(m.Config); err != nil {
			return nil, err
		}
	}

	if m.Infra != nil {
		infras[machine.Name] = &unstructured.Unstructured{Object: m.Infra}
	}

	at := metav1.NewTime(now)
	fresh, why, err := pkg.UpToDate(quiet(), standIns{}, &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: k.Namespace}}, machine, k, &at, infras, configs)
	if err != nil || fresh {
		return nil, err
	}
	return memberDifferences(k, machine, why, now)
}

func memberDifferences(k *controlplanev1.KubeadmControlPlane, machine *clusterv1.Machine, why *pkg.UpToDateResult, now time.Time) ([]Difference, error) {
	out := Differences("spec.version", machine.Spec.Version, k.Spec.Version)
	if infra := why.CurrentInfraMachine; infra != nil {
		const path = "spec.machineTemplate.spec.infrastructureRef"
		wanted := k.Spec.MachineTemplate.Spec.InfrastructureRef
		annotations := infra.GetAnnotations()
		kind := annotations[clusterv1.TemplateClonedFromGroupKindAnnotation]
		out = append(out, Differences(path+".name", annotations[clusterv1.TemplateClonedFromNameAnnotation], wanted.Name)...)
		out = append(out, Differences(path+".kind", kind, wanted.GroupKind().String())...)
	}

	if why.CurrentKubeadmConfig != nil {
		config, err := configDifferences(k, why.CurrentKubeadmConfig)
		if err != nil {
			return nil, err
		}
		out = append(out, config...)
	}

	out = append(out, late(machine.CreationTimestamp, k.Spec.Rollout.After, now)...)
	if len(out) == 0 { // the certificates are the only other reason
		days := fmt.Sprint(k.Spec.Rollout.Before.CertificatesExpiryDays)
		out = []Difference{{Path: "spec.rollout.before.certificatesExpiryDays", To: days}}
	}
	return out, nil
}

// configDifferences compares as the controller does: the first Machine of a
// cluster with what kubeadm init would get, the others with kubeadm join.
func configDifferences(k *controlplanev1.KubeadmControlPlane, current *bootstrapv1.KubeadmConfig) ([]Difference, error) {
	made := current.Spec.JoinConfiguration
	joined := made.ControlPlane != nil || len(made.NodeRegistration.KubeletExtraArgs) > 0
	wanted, err := desiredstate.ComputeDesiredKubeadmConfig(k, &clusterv1.Cluster{}, joined, current.Name, current)
	if err != nil {
		return nil, err
	}
	wanted, current = pkg.PrepareKubeadmConfigsForDiff(wanted, current, false)
	return differences("spec.kubeadmConfigSpec", &current.Spec, &wanted.Spec)
}
