package rules

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

var cannotJoin = Rule{Meta: model.Meta{
	ID: provider.CannotJoin, Severity: model.Error,
	Title: "New machines have settings with which they do not become nodes",
	Why: "Admission accepts these settings, and the rollout then waits forever for its first machine. " +
		"Some are certain, such as an EKSConfig on Amazon Linux 2023, a CIS profile that RKE2 has dropped, or flags that exclude each other. " +
		"Those are an error if the change introduces them, and otherwise a warning. " +
		"A custom image, a script or the release of a provider may make up for the others, such as Flatcar without Ignition, JSON patches for Talos v1.12, or a file that is not mounted into kube-apiserver. " +
		"Those are warnings, and are not reported if the base has them too.",
	Fix:    "Make the edit that the finding names. If your image or scripts make up for the setting, suppress the finding.",
	Source: "docs/providers.md lists each setting with its source",
	Fails:  sample.Update(onAmazonLinux2023("EKSConfigTemplate"), onAmazonLinux2023("NodeadmConfigTemplate")),
	Passes: sample.Update(onAmazonLinux2023("NodeadmConfigTemplate"), onAmazonLinux2023("EKSConfigTemplate")),
}, Check: func(change *compare.Change, out *model.Sink) {
	obstaclesOf := oncePerSpec(func(spec *compare.MachineSpec) []provider.Match {
		if spec.Partial {
			return nil // a missing template looks like an empty one, and an extension may change any setting
		}
		return newMachine(spec).Obstacles()
	})
	oldMachine := oncePerSpec(newMachine)

	for p := range change.AffectedPools() {
		reported := map[*provider.Obstacle]bool{}
		for step, spec := range p.Steps() {
			for _, found := range obstaclesOf(spec) {
				if reported[found.Obstacle] {
					continue // an earlier step of the upgrade has it
				}
				reported[found.Obstacle] = true

				if severity, wanted := obstacleSeverity(p, found, oldMachine(p.Before())); wanted {
					out.Report(obstacleFinding(p, step, severity, found))
				}
			}
		}
	}
}}

func newMachine(spec *compare.MachineSpec) *provider.NewMachine {
	return &provider.NewMachine{
		Version:        spec.Version,
		Owner:          spec.Owner.Kind,
		Bootstrap:      machinePart(spec.Bootstrap),
		Infrastructure: machinePart(spec.Infrastructure),
		Cluster:        machinePart(spec.Cluster),
		Arguments:      spec.Arguments(),
	}
}

func machinePart(part compare.Part) provider.MachinePart {
	out := provider.MachinePart{Kind: part.Kind}
	if part.Known() {
		out.Read = part.Field
	}
	if part.Written != nil {
		out.Name = part.Written.Name
	}
	return out
}

// obstacleSeverity compares the obstacle after the change with that before it.
func obstacleSeverity(p compare.Pool, found provider.Match, old *provider.NewMachine) (_ model.Severity, wanted bool) {
	if !found.HeldBefore(old) {
		return "", false
	}

	before := found.ChanceOf(old)
	if found.Chance == provider.Likely {
		// Machines that run with it show that something makes up for it.
		return model.Warning, before < provider.Likely
	}

	oldIsKnown := knowsBootstrap(p.Before()) && len(old.Arguments.Unread) == 0
	introduced := oldIsKnown && before == provider.Absent
	if p.Created() || introduced {
		return model.Error, true
	}
	return model.Warning, true
}

func obstacleFinding(p compare.Pool, step int, severity model.Severity, found provider.Match) model.Finding {
	f := p.Finding(p.VersionField(), obstacleOutcome(p, step, found)+": "+found.Text(found.Because))
	f.Severity = severity
	f.Subject = strings.TrimSpace(f.Subject + " " + found.Setting)
	f.Fix = &model.Fix{Description: found.Text(found.Remedy)}

	config := p.Steps()[step].Bootstrap.Written
	if config == nil {
		return f
	}

	at := config.Follow(strings.TrimSuffix(provider.SpecOf(config.Kind)+"."+found.At, "."))
	switch {
	case config != p.Object:
		f.Related = []model.Related{{Subject: config.Kind + "/" + config.Name, Position: config.At(at), Message: "the bootstrap configuration"}}
	case found.At != "":
		f.Field = at.Path()
		f.Position = config.At(at)
	}
	return f
}

// obstacleOutcome says what fails.
func obstacleOutcome(p compare.Pool, step int, found provider.Match) string {
	spec := p.Steps()[step]
	if found.Stops == provider.Init {
		return "a new cluster with " + p.Title() + " at " + spec.Version.String() + " may not come up"
	}

	pool := poolAt(p, step)
	if spec.Version.IsZero() {
		pool = p.Title()
	}

	machines := newReplicas(spec) + " of " + pool

	verb := "join"
	if runsAsPods(spec) {
		verb = "start"
	}

	if found.Chance == provider.Certain {
		return machines + " do not " + verb
	}
	return machines + " may not " + verb
}

// onAmazonLinux2023 is a MachineDeployment on EKS with a kind of bootstrap template.
func onAmazonLinux2023(bootstrapKind string) []string {
	kinds := strings.NewReplacer("KubeadmConfigTemplate", bootstrapKind, "DockerMachineTemplate", "AWSMachineTemplate")
	return []string{
		model.ExampleObject("cluster.x-k8s.io/v1beta2", "Cluster", "prod",
			"spec:\n  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: AWSManagedControlPlane, name: prod}\n"),
		model.ExampleObject("controlplane.cluster.x-k8s.io/v1beta2", "AWSManagedControlPlane", "prod", "spec:\n  version: v1.32.1\n"),
		kinds.Replace(sample.Workers{}.YAML()),
		model.ExampleObject("bootstrap.cluster.x-k8s.io/v1beta2", bootstrapKind, "prod-md-0", "spec:\n  template: {}\n"),
		model.ExampleObject("infrastructure.cluster.x-k8s.io/v1beta2", "AWSMachineTemplate", "prod-md-0",
			"spec:\n  template:\n    spec:\n      instanceType: m5.large\n      ami: {eksLookupType: AmazonLinux2023}\n"),
	}
}
