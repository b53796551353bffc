package rules

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/project"
)

var versionLowered = Rule{Meta: model.Meta{
	ID: "rollout/version-lowered", Severity: model.Warning, NeedsBase: true,
	Title: "The Kubernetes version is downgraded",
	Why: "For a Cluster without a ClusterClass, Cluster API's webhooks accept an older Kubernetes version, and so do those of most other control plane providers. " +
		"Kubernetes does not support downgrades, because etcd and the stored API objects keep the format of the newer version.",
	Fix: "Keep a control plane's version if an API server has run it; to go back after that, restore a backup that was taken on the older version. " +
		"Before you revert a failed upgrade, make sure that etcd has no member on the failed Machine, because the revert deletes that Machine.",
	Source: "the webhooks of Cluster API " + compare.ClusterAPI + ", run on the object; Kubernetes version skew policy",
	Fails:  sample.Update([]string{sample.ControlPlane{Version: "v1.32.1"}.YAML()}, []string{sample.ControlPlane{Version: "v1.32.4"}.YAML()}),
	Passes: sample.Update([]string{sample.ControlPlane{Version: "v1.32.4"}.YAML()}, []string{sample.ControlPlane{Version: "v1.32.1"}.YAML()}),
}, Check: eachStandalonePool(func(change *compare.Change, p compare.Pool, out *model.Sink) {
	if p.Old == nil {
		return
	}

	from := compare.VersionOf(p.Old)
	to := compare.VersionOf(p.Object)
	if !to.Exists() || !runsOlderVersion(change, p, compare.ParseVersion(from), compare.ParseVersion(to)) {
		return
	}

	advice := "keep the version at " + from.Text() + ", unless you intend to roll the pool back"
	if p.IsControlPlane() {
		advice = "keep the version at " + from.Text() + " if an API server has run it, because Kubernetes does not support downgrading a control plane; " +
			"if none has, going back is safe only while etcd has no member on a failed Machine (" + project.FileURL("docs/guides/recover.md") + "#a-control-plane)"
	}
	out.Report(model.Finding{
		Message: p.Kind + " " + p.Name + " would be downgraded from " + from.Text() + " to " + to.Text(),
		Object:  p.Object.Ref(), Field: to.Path(), Position: p.Object.At(to),
		Fix: &model.Fix{Description: advice},
	})
})}

// runsOlderVersion reports whether an edit of the version takes effect as a downgrade. A control plane that runs in
// pods or in a cloud rolls no machine for it. Its provider may add a suffix or choose the patch release, so
// v1.34.6 to v1.34.6-k0s.0 is no downgrade, and neither is v1.34.6 to v1.34.
func runsOlderVersion(change *compare.Change, p compare.Pool, from, to version.Version) bool {
	if p.Rolls == compare.Yes {
		return version.Older(to, from, version.BuildTags)
	}
	if !p.IsControlPlane() || p.Rolls == compare.Refused || !change.ChangesVersion(p.Object) {
		return false
	}
	omitsPatch := strings.TrimPrefix(to.String(), "v") == strings.TrimPrefix(from.MinorString(), "v")
	return isDowngrade(from, to) && from.Core() != to.Core() && !omitsPatch
}

// isDowngrade is false if either version is unknown.
func isDowngrade(from, to version.Version) bool {
	return !from.IsZero() && !to.IsZero() && version.Older(to, from, version.BuildTags)
}

// lowersVersion reports whether the change downgrades a control plane or pool that has a manifest of its own.
func lowersVersion(change *compare.Change, o *model.Object) bool {
	return isDowngrade(versionBefore(change, o), compare.ParseVersion(compare.VersionOf(o)))
}

// versionBefore returns the zero version for an object that the change creates.
func versionBefore(change *compare.Change, o *model.Object) version.Version {
	old := change.Before.Find(o.GroupKind(), o.Namespace, o.Name)
	if old == nil {
		return version.Version{}
	}
	return compare.ParseVersion(compare.VersionOf(old))
}
