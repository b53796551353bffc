package rules

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var noImageForVersion = Rule{Meta: model.Meta{
	ID: provider.NoImageForVersion, Severity: model.Error, Assumes: model.AssumesTables, IfStanding: model.WarnsUnlessRolled,
	Title: "The selected operating system has no image for this Kubernetes version",
	Why: "EKS publishes no Amazon Linux 2 image for Kubernetes v1.33 and later, so the pool cannot create machines. Amazon Linux 2 is the default amiType of Cluster API's AWS provider. " +
		"For a launch template or an AWSMachineTemplate without ami.id, the provider also looks for Amazon Linux 2 by default, regardless of amiType. " +
		"The finding is an error if your change introduces the problem. It is a warning if the problem existed before, or if the state before the change is unknown. " +
		"It is also a warning if the input lacks the control plane, which may configure another image lookup.",
	Fix:    "Set ami.eksLookupType to AmazonLinux2023, and use a NodeadmConfig as the bootstrap configuration. If the pool has no launch template, create a new pool with an AL2023 amiType, because amiType is immutable.",
	Source: "pkg/cloud/services/ec2/ami.go and the EKS chapter of Cluster API's provider for AWS",
	Fails:  sample.Update(exampleNodeGroup("v1.33.0", "AL2_x86_64"), exampleNodeGroup("v1.32.0", "AL2_x86_64")),
	Passes: sample.Update(exampleNodeGroup("v1.33.0", "AL2023_x86_64_STANDARD"), exampleNodeGroup("v1.32.0", "AL2023_x86_64_STANDARD")),
}, Check: func(change *compare.Change, out *model.Sink) {
	imageOf := oncePerSpec(func(spec *compare.MachineSpec) missingImage { return findMissingImage(spec, spec.Version) })
	for p := range change.AffectedPools() {
		for step := range upgradeSteps(p) {
			spec := step.machine
			// A missing template looks like one that selects the default.
			classLacksTemplate := spec.IncompleteClass && !p.HasExternalPatches()
			if classLacksTemplate {
				continue
			}

			missing := imageOf(spec)
			if inherited := inheritedVersion(p, spec); !inherited.IsZero() {
				missing = findMissingImage(spec, inherited)
			}
			if missing.incompatibility != nil {
				out.Report(missingImageFinding(p, step, missing))
				break
			}
		}
	}
}}

// missingImage is the known incompatibility that leaves a machine without an image, if any.
type missingImage struct {
	incompatibility *provider.Incompatibility
	// certain is false if the control plane, which the input lacks, may select another image.
	certain bool
}

// findMissingImage looks a machine up in the providers' table of incompatibilities. For example, there
// is no image for amiType AL2_x86_64 at v1.33.0.
func findMissingImage(spec *compare.MachineSpec, kubernetesVersion version.Version) missingImage {
	infrastructure, managedControlPlane := spec.Infrastructure, spec.Cluster
	if !infrastructure.Known() {
		return missingImage{}
	}

	for _, row := range provider.Incompatibilities() {
		if row.Rule != provider.NoImageForVersion {
			continue
		}
		if !row.CoversKinds(spec.Bootstrap.Kind, infrastructure.Kind) || !row.CoversKubernetes(kubernetesVersion) {
			continue
		}

		// The row's condition fails with an error if it reads the control plane, and that is missing.
		matches, err := row.MatchesSpecs(specOf(infrastructure), specOf(managedControlPlane))
		needsControlPlane := err != nil && !managedControlPlane.Known()
		if matches || needsControlPlane {
			return missingImage{incompatibility: row, certain: matches}
		}
	}
	return missingImage{}
}

// specOf returns the spec of an object, or nil if the object is not known.
func specOf(part compare.Part) provider.Object {
	if !part.Known() {
		return nil
	}
	if spec, given := part.Field(strings.Split(provider.SpecOf(part.Kind), ".")...).(provider.Object); given {
		return spec
	}
	return provider.Object{}
}

// inheritedVersion returns the managed control plane's version for a new pool that has no version of
// its own. Such a pool does not follow later upgrades.
func inheritedVersion(p compare.Pool, spec *compare.MachineSpec) version.Version {
	newStandalonePool := !p.InTopology() && p.Old == nil
	if !newStandalonePool || p.VersionField().Exists() {
		return version.Version{}
	}
	text, _ := spec.Cluster.Field("spec", "version").(string)
	return version.ParseOrZero(text)
}

func missingImageFinding(p compare.Pool, step upgradeStep, missing missingImage) model.Finding {
	row := missing.incompatibility
	spec := step.machine
	machines := describeMachinesAt(p, step)
	if inherited := inheritedVersion(p, spec); !inherited.IsZero() {
		machines = "new machines of " + p.Title() + " at the control plane's version " + inherited.String()
	}

	selector := spec.Infrastructure.Kind
	var related []model.Related
	if o := spec.Infrastructure.Manifest; o != nil {
		selector += " " + o.Name
		at := o.Get(strings.Split(provider.SpecOf(o.Kind)+"."+row.Field, ".")...)
		related = []model.Related{{Subject: o.Kind + "/" + o.Name, Position: o.At(at), Message: "selects the image"}}
	}

	f := p.Finding(p.VersionField(), fmt.Sprintf("%s cannot be created: %s %s", machines, selector, row.Because))
	f.Related = related
	f.Fix = &model.Fix{Description: row.Remedy}
	if !missing.certain {
		f.Message += ", unless the cluster's control plane sets an imageLookup field"
	}
	if !missing.certain || !introducesMissingImage(p, row) {
		f.Severity = model.Warning
	}
	return f
}

// introducesMissingImage reports whether the change is certainly what leaves the pool without an image.
func introducesMissingImage(p compare.Pool, row *provider.Incompatibility) bool {
	before := p.Before()
	switch {
	case p.HasExternalPatches():
		return false // a runtime extension may select another image
	case p.IsCreated(), p.EndsUpgradeDeferral():
		return true
	case before.Version.IsZero():
		return false
	case !row.CoversKubernetes(before.Version):
		return true // the old version had an image
	case !before.Infrastructure.Known(), before.IncompleteClass:
		return false
	}
	return findMissingImage(before, before.Version).incompatibility == nil
}

// exampleNodeGroup returns a MachinePool on EKS, with its infrastructure.
func exampleNodeGroup(kubernetes, amiType string) []string {
	return []string{
		model.ExampleObject(wellknown.ClusterAPIV1Beta2, "MachinePool", "prod-mp-0", `spec:
  clusterName: prod
  replicas: 3
  template:
    spec:
      clusterName: prod
      version: `+kubernetes+`
      bootstrap:
        dataSecretName: ""
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AWSManagedMachinePool
        name: prod-mp-0
`),
		model.ExampleObject(wellknown.InfrastructureV1Beta2, "AWSManagedMachinePool", "prod-mp-0", "spec:\n  amiType: "+amiType+"\n"),
	}
}
