package rules

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var versionWithoutImage = Rule{Meta: model.Meta{
	ID: "rollout/version-without-image", Severity: model.Warning, NeedsBase: true,
	Title: "The Kubernetes version of a MachinePool changes, but its image does not",
	Why: "Cluster API's providers for Azure and AWS replace the instances of a MachinePool when the image changes. " +
		"If the pool's infrastructure object names a fixed image, a new Kubernetes version alone replaces no instances. The MachinePool then shows the new version, while its nodes still run the old version.",
	Fix:    "Change the image together with the version. Alternatively, if your nodes need no custom image, remove the image from the infrastructure object, so that the provider looks up an image for each version.",
	Source: "the controllers of Cluster API's providers for Azure and AWS",
	Fails:  sample.Update([]string{sample.ScaleSet("v1.32.4", "node:1.32.1")}, []string{sample.ScaleSet("v1.32.1", "node:1.32.1")}),
	Passes: sample.Update([]string{sample.ScaleSet("v1.32.4", "node:1.32.4")}, []string{sample.ScaleSet("v1.32.1", "node:1.32.1")}),
}, Check: eachPool(func(change *compare.Change, p compare.Pool, out *model.Sink) {
	if !keepsImage(p) {
		return
	}
	v := p.VersionField()
	f := p.Finding(v, fmt.Sprintf("%s changes to %s, but no instance would be replaced, because the image in %s stays the same", p.Title(), v.Text(), p.FixedImageField()))
	f.Fix = &model.Fix{Description: "change the image together with the version"}
	if old := p.Before().Version; isDowngrade(old, compare.ParseVersion(v)) {
		f.Fix.Description = "keep the version at " + old.String() + "; only if you intend the downgrade, " + f.Fix.Description
	}
	out.Report(f)
})}

// keepsImage reports whether a new version replaces nothing because the pool names its image.
func keepsImage(p compare.Pool) bool { return p.FixedImageField() != "" && len(p.Because) == 0 }
