package rules

import (
	"bytes"
	"regexp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
)

const missingSecretRule = "rollout/missing-secret"

// downgradeUncertainSecrets lowers the error for a missing Secret or key to a warning if it may exist after all.
func downgradeUncertainSecrets(mgmt management.Cluster, findings []model.Finding) []model.Finding {
	for i, f := range findings {
		if f.Rule != missingSecretRule {
			continue
		}

		o := mgmt.Scope.Outcome(f.Object.Reference())
		if o == nil || !slices.Contains(kinds.SecretAndConfigMapKinds, o.GroupKind) {
			continue
		}
		mayStillExist := mayStay(o, mgmt.Change.Live) || mayHideKeys(o)
		if mayStillExist || mayBeRegenerated(o, mgmt.Change.Files) {
			findings[i].Severity = model.Warning
		}
	}
	return findings
}

// mayStay reports whether an object that the change removes may survive the sync. If the base is a live
// cluster, only the name of a Secret is read, and not the annotations that may protect it from pruning.
func mayStay(o *apply.Outcome, baseIsLive bool) bool {
	if o.Action == apply.MayDelete {
		return true
	}
	deleted := len(o.Desired) == 0 && len(o.Old) > 0
	if !deleted {
		return false
	}
	wasReadInFull := ownership.IsFromCluster(o.Old[0])
	return baseIsLive && !wasReadInFull
}

// mayHideKeys reports whether an object may have keys that cannot be seen. Encrypted values do not
// count, since SOPS leaves the keys readable.
func mayHideKeys(o *apply.Outcome) bool {
	mayChangeInvisibly := !o.WhyMayChange.IsZero()
	if !mayChangeInvisibly || len(o.RenderedInHead) == 0 {
		return false
	}
	unreadableFields := o.RenderedInHead[0].Opaque
	return slices.ContainsFunc(unreadableFields, func(field render.Opaque) bool { return !field.Encrypted })
}

// secretGeneratorKind matches the kinds with which other operators make Secrets. The parser skips those.
var secretGeneratorKind = regexp.MustCompile(`kind["']?:\s*["']?(\w+Secret|Secret\w|Certificate|OnePasswordItem|Bundle)`)

// mayBeRegenerated reports whether a changed file may replace a deleted Secret with an object that generates it.
func mayBeRegenerated(o *apply.Outcome, files map[string]pipeline.ChangedFile) bool {
	if len(o.Desired) > 0 { // The change keeps it.
		return false
	}

	name := kinds.SecretOf(o.Old[0]).Name
	for _, file := range files {
		if _, text := file.Texts(); bytes.Contains(text, []byte(name)) && secretGeneratorKind.Match(text) {
			return true
		}
	}
	return false
}

// removedPullSecrets warns of each HostedCluster that still names a deleted pull secret. The HyperShift
// operator reads that Secret before anything else, so it cannot even scale the cluster's pools.
func removedPullSecrets(mgmt management.Cluster, deleted []*model.Object) (out model.Result) {
	for _, removed := range deleted {
		secret := kinds.SecretOf(removed)
		if secret.GroupKind != manifest.Secret || kinds.SecretOutlives(removed) {
			continue
		}
		for _, cluster := range remainingHostedClusters(mgmt, secret.Namespace) {
			name := cluster.Get("spec", "pullSecret", "name")
			if name.Text() != secret.Name || !mgmt.ShouldReport(cluster) && !mgmt.ShouldReport(removed) || suppliesSecret(mgmt.Desired, secret) {
				continue
			}
			out.Findings = append(out.Findings, model.Finding{
				Rule: missingSecretRule, Severity: model.Warning, Object: cluster.Ref(), Field: name.Path(), Position: cluster.At(name),
				Message: "the change removes Secret " + secret.Name + ", the pull secret of HostedCluster " + cluster.Name + ", without which the HyperShift operator neither scales nor updates its NodePools",
				Fix:     &model.Fix{Description: "keep the Secret, or let a SealedSecret or ExternalSecret create it under the same name"},
			})
		}
	}
	return out
}

// remainingHostedClusters includes those that only a cluster or a dump has.
func remainingHostedClusters(mgmt management.Cluster, namespace string) []*model.Object {
	clusters := slices.Clone(mgmt.Desired.List(manifest.HostedCluster, namespace))
	for _, o := range mgmt.Base.List(manifest.HostedCluster, namespace) {
		if mgmt.Desired.Find(o.Reference()) == nil && !mgmt.Scope.Outcome(o.Reference()).MayBeDeleted() {
			clusters = append(clusters, o)
		}
	}
	return clusters
}

func suppliesSecret(state *model.Snapshot, secret model.Reference) bool {
	return slices.ContainsFunc(kinds.SecretAndConfigMapKinds, func(gk model.GroupKind) bool {
		return slices.ContainsFunc(state.List(gk, secret.Namespace), func(o *model.Object) bool { return kinds.SecretOf(o) == secret })
	})
}
