package rules

import (
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

var invalidPatch = Rule{Meta: model.Meta{
	ID: "rollout/invalid-patch", Severity: model.Warning,
	Title: "The bootstrap configuration contains a patch that is not valid YAML",
	Why: "The API server does not parse patches that are embedded as text, so it accepts invalid YAML. The bootstrap provider or the new machine then fails, and the rollout waits forever. " +
		"The rule reads the files in kubeadm's patch directory, Talos patches, the drop-in files of RKE2 and k3s, and additional Ignition and cloud-init configurations. " +
		"The rule skips a patch whose lines depend on a variable or a template.",
	Fix:    "Correct the YAML of the patch. Wrong indentation is the usual cause.",
	Source: "cmd/kubeadm/app/util/patches of Kubernetes; pkg/machinery/config/configpatcher of Talos",
	Fails:  sample.Update(exampleWithKubeletPatch("maxPods: 200\n  podPidsLimit: 4096\n"), exampleWithKubeletPatch("maxPods: 200\n")),
	Passes: sample.Update(exampleWithKubeletPatch("maxPods: 200\npodPidsLimit: 4096\n"), exampleWithKubeletPatch("maxPods: 200\n")),
}, Check: func(change *compare.Change, out *model.Sink) {
	invalidIn := oncePerSpec(func(spec *compare.MachineSpec) []provider.InvalidText {
		return provider.InvalidTexts(spec.Bootstrap.Kind, spec.Bootstrap.Field)
	})

	for p := range change.AffectedPools() {
		var reported []provider.InvalidText
		for step := range upgradeSteps(p) {
			for _, text := range invalidIn(step.machine) {
				untouched := p.Rolls == compare.No && slices.Contains(invalidIn(p.Before()), text) // an old fault, and no rollout
				if untouched || slices.Contains(reported, text) {
					continue
				}
				reported = append(reported, text)
				out.Report(invalidPatchFinding(p, step, text))
			}
		}
	}
}}

func invalidPatchFinding(p compare.Pool, step upgradeStep, text provider.InvalidText) model.Finding {
	spec := step.machine
	outcome := "new machines of " + p.Title() + " may not start"
	if text.OnlyForInit && !p.IsCreated() {
		outcome = initFailsMessage(p, spec)
	}

	config := spec.Bootstrap.Manifest
	configTitle := "the generated " + spec.Bootstrap.Kind
	if config != nil {
		configTitle = config.Kind + " " + config.Name
	}

	f := p.Finding(p.VersionField(), outcome+": "+text.Field+" of "+configTitle+" "+text.Problem)
	f.Subject = strings.TrimSpace(f.Subject + " " + text.Field)
	f.Fix = &model.Fix{Description: "correct the YAML in " + text.Field + "; wrong indentation is the usual cause"}
	if config == nil {
		return f
	}

	at := config.Follow(provider.SpecOf(config.Kind) + "." + text.Field)
	if config == p.Object {
		f.Field = at.Path()
		f.Position = config.At(at)
	} else {
		f.Related = []model.Related{{Subject: config.Kind + "/" + config.Name, Position: config.At(at), Message: "the invalid text"}}
	}
	return f
}

func exampleWithKubeletPatch(patch string) []string {
	config := "{joinConfiguration: {patches: {directory: /patches}}, files: [{path: /patches/kubeletconfiguration.yaml, content: " + strconv.Quote(patch) + "}]}"
	return []string{sample.ControlPlane{Config: config}.YAML()}
}
