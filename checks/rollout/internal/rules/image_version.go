package rules

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

var imageVersion = Rule{Meta: model.Meta{
	ID: "rollout/image-version", Severity: model.Warning,
	Title: "The machine image contains another Kubernetes version than the pool asks for",
	Why: "With kubeadm and on EKS, the kubelet is part of the machine image. If you change the Kubernetes version but keep the old image, the new machines run the old kubelet or fail to join. " +
		"The rule reports an image whose name contains another Kubernetes version, and an image that stays the same while the minor version changes. " +
		"It does not check machines that install Kubernetes when they boot, such as those of Talos, RKE2, k3s and k0s, or those whose bootstrap commands install a kubelet.",
	Fix:    "Change the image together with the version. If the machines install their kubelet when they boot, suppress this rule.",
	Source: "cluster-api-provider-vsphere issues 635 and 1366",
	Fails:  sample.Update(sample.OnImage("v1.32.4", "v1.32.1"), sample.OnImage("v1.32.1", "v1.32.1")),
	Passes: sample.Update(sample.OnImage("v1.32.4", "v1.32.4"), sample.OnImage("v1.32.1", "v1.32.1")),
}, Check: func(change *compare.Change, out *model.Sink) {
	imageOf := oncePerSpec(readImage)
	for p := range change.AffectedPools() {
		// If a fixed image keeps the new version from replacing any machine, rollout/version-without-image reports it.
		if keepsImage(p) {
			continue
		}

		// An upgrade across several minors has a step for each version at which the pool gets machines.
		for step := range upgradeSteps(p) {
			spec := step.machine
			image := imageOf(spec)
			if image.wrongVersion != "" && !installsKubeletAtBoot(spec) {
				out.Report(misnamedImageFinding(p, step, image))
				break
			}

			newMinorOnOldImage := changesMinorAt(p, spec) && image.fixed == imageOf(p.Before()).fixed
			if newMinorOnOldImage && imageHasOldKubelet(p, spec, image.fixed) {
				out.Report(sameImageFinding(p, step, image.fixed))
				break
			}
		}
	}
}}

// machineImage is what a machine's infrastructure template says about its image.
type machineImage struct {
	// fixed is the image that the template names, as with ami.id. It is zero if the image is looked up by version.
	fixed provider.Image
	// wrongVersion is the Kubernetes version in the image's name, if that is not the machine's version.
	wrongVersion string
	// nameField is the path of that name.
	nameField string
}

func readImage(spec *compare.MachineSpec) machineImage {
	infrastructure := spec.Infrastructure
	image := machineImage{fixed: provider.FixedImageOf(infrastructure.Kind, infrastructure.Field)}
	image.nameField, image.wrongVersion = provider.OtherImageVersion(infrastructure.Kind, infrastructure.Field, spec.Version)
	return image
}

func installsKubeletAtBoot(spec *compare.MachineSpec) bool {
	return toProviderMachine(spec).KubeletSource() == provider.KubeletInstalled
}

func changesMinorAt(p compare.Pool, spec *compare.MachineSpec) bool {
	before := p.Before().Version
	bothKnown := !before.IsZero() && !spec.Version.IsZero()
	return bothKnown && before.Minor() != spec.Version.Minor()
}

// imageHasOldKubelet reports whether an image that the change keeps still has the kubelet of the old version.
func imageHasOldKubelet(p compare.Pool, spec *compare.MachineSpec, image provider.Image) bool {
	// If the ClusterClass lacks a template or has external patches, the real image may be another.
	imageKnown := image.Field != "" && !spec.IncompleteClass
	if !imageKnown || hasUnsetVariable(spec.Infrastructure.Manifest, image.Field) {
		return false
	}

	// If the name has another version than the old one, an earlier change already selected the new image.
	_, otherVersion := provider.OtherImageVersion(spec.Infrastructure.Kind, spec.Infrastructure.Field, p.Before().Version)
	alreadyHasNewImage := otherVersion != ""
	return !alreadyHasNewImage && toProviderMachine(spec).KubeletSource() == provider.KubeletInImage
}

// hasUnsetVariable reports whether a field holds the placeholder of an unresolved variable. o may be nil.
func hasUnsetVariable(o *model.Object, field string) bool {
	return o != nil && slices.ContainsFunc(o.Placeholders, func(v model.Placeholder) bool {
		return v.Use == model.ReplacedByName && strings.HasPrefix(v.Field, field)
	})
}

func misnamedImageFinding(p compare.Pool, step upgradeStep, image machineImage) model.Finding {
	return imageFinding(p, step, image.nameField, "an image whose name contains the version "+image.wrongVersion)
}

func sameImageFinding(p compare.Pool, step upgradeStep, image provider.Image) model.Finding {
	return imageFinding(p, step, image.Field, "the same image as at "+p.Before().Version.String()+", so they would still get kubelet "+p.Before().Version.String())
}

// imageFinding does not quote the image: it may be a URL with credentials.
func imageFinding(p compare.Pool, step upgradeStep, field, image string) model.Finding {
	spec := step.machine
	f := p.Finding(p.VersionField(), fmt.Sprintf("%s would boot %s (see %s in the %s)", describeMachinesAt(p, step), image, field, spec.Infrastructure.Kind))
	f.Fix = &model.Fix{Description: "use an image with Kubernetes " + spec.Version.String()}
	if keepsMachineTemplate(p, spec) {
		f.Fix.Description += " in a copy of the template with a new name, and refer to the copy" // Most templates are immutable.
	}
	if isDowngrade(p.Before().Version, spec.Version) { // An older image would complete a downgrade that may be an accident.
		f.Fix.Description = "keep the version at " + p.Before().Version.String() + "; only if you intend the downgrade, " + f.Fix.Description
	}
	if o := spec.Infrastructure.Manifest; o != nil {
		f.Related = []model.Related{{Subject: o.Kind + "/" + o.Name, Position: o.At(o.Follow(field)), Message: "the image"}}
	}
	return f
}

func keepsMachineTemplate(p compare.Pool, spec *compare.MachineSpec) bool {
	template, old := spec.Infrastructure.Manifest, p.Before().Infrastructure.Manifest
	return template != nil && old != nil && template.Name == old.Name && strings.HasSuffix(template.Kind, "Template")
}
