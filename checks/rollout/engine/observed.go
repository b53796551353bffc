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

// Sets says which MachineSets of a MachineDeployment are up to date.
type Sets struct {
	// Current names the up-to-date MachineSet. It is empty if the next reconcile creates it.
	Current string
	// Old maps the name of each other MachineSet to its differences from the MachineDeployment.
	Old map[string][]Difference
}

// MatchSets compares a MachineDeployment with the MachineSets that it owns.
func MatchSets(deployment Object, sets []Object, now time.Time) (out Sets, err error) {
	defer recoverAsError(&err)
	md, err := decodeMachineDeployment(deployment)
	if err != nil {
		return out, err
	}

	list, err := decodeMachineSets(sets)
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
	return append(out, rolloutAfterDifference(set.CreationTimestamp, md.Spec.Rollout.After, now)...), err
}

// SetDifferences lists the differences between two MachineSets' templates that replace machines.
func SetDifferences(before, after Object) (_ []Difference, err error) {
	defer recoverAsError(&err)
	sets, err := decodeMachineSets([]Object{before, after})
	if err != nil {
		return nil, err
	}
	return specDifferences(sets[0].Spec.Template.Spec, sets[1].Spec.Template.Spec)
}

func specDifferences(before, after clusterv1.MachineSpec) ([]Difference, error) {
	return typedDifferences("spec.template.spec", rolloutFields(before), rolloutFields(after))
}

// rolloutFields keeps the fields that replace machines. The controller updates the others in place.
func rolloutFields(s clusterv1.MachineSpec) *clusterv1.MachineSpec {
	return &clusterv1.MachineSpec{Version: s.Version, FailureDomain: s.FailureDomain, Bootstrap: s.Bootstrap, InfrastructureRef: s.InfrastructureRef}
}

// rolloutAfterDifference returns a difference if rolloutAfter has passed and the object is older.
func rolloutAfterDifference(createdAt, rolloutAfter metav1.Time, now time.Time) []Difference {
	due := !rolloutAfter.IsZero() && !rolloutAfter.Time.After(now)
	if !due || !createdAt.Before(&rolloutAfter) {
		return nil
	}
	return []Difference{{Path: "spec.rollout.after", To: rolloutAfter.UTC().Format(time.RFC3339)}}
}

// Member is a Machine of a control plane with its KubeadmConfig and infrastructure machine.
type Member struct {
	Machine Object
	// Config and Infra are nil when they were not observed.
	Config, Infra Object
}

// MatchMember lists how a Machine differs from its KubeadmControlPlane. A Config or Infra that was not
// observed is not compared.
func MatchMember(controlPlane Object, m Member, now time.Time) (_ []Difference, err error) {
	defer recoverAsError(&err)
	kcp, err := decodeControlPlane(controlPlane)
	if err != nil {
		return nil, err
	}
	if err := (&admission.KubeadmControlPlane{}).Default(quietContext(), kcp); err != nil {
		return nil, fmt.Errorf("default: %w", err)
	}

	machine, err := decodeMachine(m.Machine)
	if err != nil {
		return nil, err
	}

	configs := map[string]*bootstrapv1.KubeadmConfig{}
	infras := map[string]*unstructured.Unstructured{}
	if m.Config != nil {
		if configs[machine.Name], err = decodeKubeadmConfig(m.Config); err != nil {
			return nil, err
		}
	}

	if m.Infra != nil {
		infras[machine.Name] = &unstructured.Unstructured{Object: m.Infra}
	}

	at := metav1.NewTime(now)
	upToDate, result, err := pkg.UpToDate(quietContext(), stubClient{}, &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: kcp.Namespace}}, machine, kcp, &at, infras, configs)
	if err != nil || upToDate {
		return nil, err
	}
	return memberDifferences(kcp, machine, result, now)
}

// memberDifferences names the fields that make a Machine outdated, which the controller's result has
// only as log messages.
func memberDifferences(kcp *controlplanev1.KubeadmControlPlane, machine *clusterv1.Machine, result *pkg.UpToDateResult, now time.Time) ([]Difference, error) {
	out := Differences("spec.version", machine.Spec.Version, kcp.Spec.Version)
	if infra := result.CurrentInfraMachine; infra != nil {
		const path = "spec.machineTemplate.spec.infrastructureRef"
		wanted := kcp.Spec.MachineTemplate.Spec.InfrastructureRef
		annotations := infra.GetAnnotations()
		kind := annotations[clusterv1.TemplateClonedFromGroupKindAnnotation]
		out = append(out, Differences(path+".name", annotations[clusterv1.TemplateClonedFromNameAnnotation], wanted.Name)...)
		out = append(out, Differences(path+".kind", kind, wanted.GroupKind().String())...)
	}

	if result.CurrentKubeadmConfig != nil {
		config, err := configDifferences(kcp, result.CurrentKubeadmConfig)
		if err != nil {
			return nil, err
		}
		out = append(out, config...)
	}

	out = append(out, rolloutAfterDifference(machine.CreationTimestamp, kcp.Spec.Rollout.After, now)...)
	if len(out) == 0 { // the certificates are the only other reason
		days := fmt.Sprint(kcp.Spec.Rollout.Before.CertificatesExpiryDays)
		out = []Difference{{Path: "spec.rollout.before.certificatesExpiryDays", To: days}}
	}
	return out, nil
}

// configDifferences compares a Machine's KubeadmConfig as the controller does: with the configuration
// for kubeadm init if it is the first Machine, and else with that for kubeadm join.
func configDifferences(kcp *controlplanev1.KubeadmControlPlane, current *bootstrapv1.KubeadmConfig) ([]Difference, error) {
	joinConfig := current.Spec.JoinConfiguration
	joined := joinConfig.ControlPlane != nil || len(joinConfig.NodeRegistration.KubeletExtraArgs) > 0
	wanted, err := desiredstate.ComputeDesiredKubeadmConfig(kcp, &clusterv1.Cluster{}, joined, current.Name, current)
	if err != nil {
		return nil, err
	}
	const convertInitToJoin = false
	wanted, current = pkg.PrepareKubeadmConfigsForDiff(wanted, current, convertInitToJoin)
	return typedDifferences("spec.kubeadmConfigSpec", &current.Spec, &wanted.Spec)
}
