package rules

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var cannotJoin = Rule{Meta: model.Meta{
	ID: provider.CannotJoin, Severity: model.Error, Assumes: model.AssumesTables, IfStanding: model.WarnsUnlessRolled,
	Title: "A setting keeps new machines from joining the cluster",
	Why: "The API server accepts some settings with which new machines do not become nodes, so a rollout waits forever for its first machine. " +
		"Some settings always fail, for example an EKSConfig on Amazon Linux 2023, a CIS profile that RKE2 no longer has, or two flags that exclude each other. " +
		"Such a setting is an error if your change introduces it, and otherwise a warning. " +
		"Other settings normally fail, and work only with a custom image, a script or a particular release of a provider. Examples are Flatcar without Ignition, JSON patches for Talos v1.12, and a file that is not mounted into kube-apiserver. " +
		"The rule warns about a setting that normally fails, unless the pool already had that setting before your change. " +
		"It also warns about a setting that does harm only when machines are replaced, such as an OpenStack control plane without a load balancer.",
	Fix:    "Remove the setting, or replace it with one that the image and the bootstrap provider support. If your image or scripts make the setting work, suppress the finding.",
	Source: "docs/providers.md lists each setting with its source",
	Fails:  sample.Update(exampleOnAmazonLinux2023("EKSConfigTemplate"), exampleOnAmazonLinux2023("NodeadmConfigTemplate")),
	Passes: sample.Update(exampleOnAmazonLinux2023("NodeadmConfigTemplate"), exampleOnAmazonLinux2023("EKSConfigTemplate")),
}, Check: checkJoinObstacles}

// checkJoinObstacles compares each pool's new machines with the providers' table of obstacles: settings
// that are known to keep a machine from joining, such as an EKSConfig on Amazon Linux 2023.
func checkJoinObstacles(change *compare.Change, out *model.Sink) {
	obstaclesOf := oncePerSpec(func(spec *compare.MachineSpec) []provider.Match {
		if spec.IncompleteClass {
			return nil // a missing template looks like an empty one, and an extension may change any setting
		}
		return toProviderMachine(spec).Obstacles()
	})
	describe := oncePerSpec(toProviderMachine)

	for p := range change.AffectedPools() {
		reported := map[*provider.Obstacle]bool{}
		for step := range upgradeSteps(p) {
			for _, match := range obstaclesOf(step.machine) {
				if reported[match.Obstacle] {
					continue // an earlier step of the upgrade has it
				}
				reported[match.Obstacle] = true

				if severity, report := obstacleSeverity(p, match, describe(p.Before())); report {
					out.Report(obstacleFinding(p, step, severity, match))
				}
			}
		}
	}
}

// obstacleSeverity decides whether and how to report an obstacle, given old, a machine from before the
// change. It is an error only if it is certain and the change introduces it.
func obstacleSeverity(p compare.Pool, match provider.Match, old *provider.NewMachine) (_ model.Severity, report bool) {
	if !match.MatchesOldMachine(old) {
		return "", false // some obstacles apply only to a change from certain old settings
	}

	if match.OnReplacement {
		return model.Warning, p.Rolls == compare.Yes && p.How == compare.Replace
	}

	before := match.LikelihoodFor(old)
	if match.Likelihood == provider.Likely {
		// If existing machines run with the setting, something compensates for it.
		hadSetting := before == provider.Likely || before == provider.Certain
		return model.Warning, !hadSetting
	}

	oldIsKnown := knowsBootstrap(p.Before()) && len(old.Arguments.Unreadable) == 0
	introduced := oldIsKnown && before == provider.Absent
	if p.IsCreated() || introduced {
		return model.Error, true
	}
	return model.Warning, true
}

func obstacleFinding(p compare.Pool, step upgradeStep, severity model.Severity, match provider.Match) model.Finding {
	f := p.Finding(p.VersionField(), obstacleOutcome(p, step, match)+": "+match.FillInFlag(match.Because))
	f.Severity = severity
	f.Subject = strings.TrimSpace(f.Subject + " " + match.Setting)
	f.Fix = &model.Fix{Description: match.FillInFlag(match.Remedy)}

	config := step.machine.Bootstrap.Manifest
	if config == nil {
		return f
	}

	at := config.Follow(strings.TrimSuffix(provider.SpecOf(config.Kind)+"."+match.SettingField, "."))
	switch {
	case config != p.Object:
		f.Related = []model.Related{{Subject: config.Kind + "/" + config.Name, Position: config.At(at), Message: "the bootstrap configuration"}}
	case match.SettingField != "":
		f.Field = at.Path()
		f.Position = config.At(at)
	}
	return f
}

// obstacleOutcome returns the start of the message, which says what fails.
func obstacleOutcome(p compare.Pool, step upgradeStep, match provider.Match) string {
	spec := step.machine
	if match.OnReplacement {
		return "replacing the machines of " + p.Title() + " may break the cluster"
	}
	if match.FailingStage == provider.Init { // the setting breaks kubeadm init instead of joining
		return "a new cluster with " + p.Title() + " at " + spec.Version.String() + " may not come up"
	}

	pool := describePoolAt(p, step)
	if spec.Version.IsZero() {
		pool = p.Title()
	}

	machines := newReplicasNoun(spec) + " of " + pool

	verb := "join"
	if runsAsPods(spec) {
		verb = "start"
	}

	if match.Likelihood == provider.Certain {
		return machines + " would not " + verb
	}
	return machines + " may not " + verb
}

// exampleOnAmazonLinux2023 returns a MachineDeployment on EKS that uses the given kind of bootstrap template.
func exampleOnAmazonLinux2023(bootstrapKind string) []string {
	kinds := strings.NewReplacer("KubeadmConfigTemplate", bootstrapKind, "DockerMachineTemplate", "AWSMachineTemplate")
	return []string{
		model.ExampleObject(wellknown.ClusterAPIV1Beta2, "Cluster", "prod",
			"spec:\n  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: AWSManagedControlPlane, name: prod}\n"),
		model.ExampleObject(wellknown.ControlPlaneV1Beta2, "AWSManagedControlPlane", "prod", "spec:\n  version: v1.32.1\n"),
		kinds.Replace(sample.Workers{}.YAML()),
		model.ExampleObject("bootstrap.cluster.x-k8s.io/v1beta2", bootstrapKind, "prod-md-0", "spec:\n  template: {}\n"),
		model.ExampleObject(wellknown.InfrastructureV1Beta2, "AWSMachineTemplate", "prod-md-0",
			"spec:\n  template:\n    spec:\n      instanceType: m5.large\n      ami: {eksLookupType: AmazonLinux2023}\n"),
	}
}
