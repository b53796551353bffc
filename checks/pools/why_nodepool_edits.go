package pools

import (
	"cmp"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// operatorReactionTime is how soon after an edit HyperShift's operator normally begins a rollout.
const operatorReactionTime = time.Minute

// slowOperatorReactionTime is the wider window, for an operator that reacted late.
const slowOperatorReactionTime = nodepool.Startup

// poolConfigWrites returns the last writes of a NodePool and of its ConfigMaps, as possible causes of
// its rollout.
func poolConfigWrites(p *nodepool.Pool, updatingConfig nodepool.Condition) []Cause {
	olderOperator := rollsOnAnyPayloadChange(p)
	if olderOperator && !showsUpdate(updatingConfig) {
		return nil // such an operator reports every edit of these objects in UpdatingConfig
	}
	var out []Cause
	if releaseExplainsWrite := olderOperator && changesRelease(p); !releaseExplainsWrite {
		out = lastWrites(p.Object, "spec.config", "spec.tuningConfig", "spec.osImageStream", "spec.release.image")
	}
	refs := slices.Concat(p.Object.Get("spec", "config").Items(), p.Object.Get("spec", "tuningConfig").Items())
	for _, ref := range refs {
		if o, ok := p.Snapshot.Get(nodepool.ConfigMapKind, p.Namespace, ref.Get("name").Text()); ok {
			out = append(out, lastWrites(o, "data")...)
		}
	}
	return out
}

// clusterConfigWrites returns the last writes of the HostedCluster's fields that can roll the pool.
func clusterConfigWrites(p *nodepool.Pool) []Cause {
	if p.HostedCluster == nil {
		return nil
	}
	paths := nodepool.PayloadFields()
	if rollsOnAnyPayloadChange(p) {
		paths = append(paths, "spec.release.image") // it holds the image of the nodes' API server proxy
	}
	return lastWrites(p.HostedCluster, paths...)
}

// lastWrites returns a cause that names o for each manager of the given fields, the latest write first.
func lastWrites(o *model.Object, paths ...string) []Cause {
	var out []Cause
	for _, path := range paths {
		by := lastEditor(o, path)
		if by == nil || slices.ContainsFunc(out, func(c Cause) bool { return *c.By == *by }) {
			continue
		}
		out = append(out, Cause{Cause: rollout.Cause{Path: o.Kind + " " + o.Name, Position: o.At(o.Get("metadata", "name"))}, By: by})
	}

	slices.SortStableFunc(out, func(a, b Cause) int { return cmp.Compare(b.By.At, a.By.At) })
	return out
}

// editsNear returns the edits that were made within the given duration of any of the times.
func editsNear(edits []Cause, times []time.Time, within time.Duration) []Cause {
	var out []Cause
	for _, edit := range edits {
		at := parseTime(edit.By.At)
		if slices.ContainsFunc(times, func(t time.Time) bool { return t.Sub(at).Abs() <= within }) {
			out = append(out, edit)
		}
	}
	return out
}

// changedClusterFields returns the fields of the HostedCluster that, by the pool's hashes, had another
// value at the last completed rollout.
func changedClusterFields(p *nodepool.Pool) []Cause {
	if p.HostedCluster == nil || !p.Versions.Completed.Set() {
		return nil
	}

	currentVariants := p.Formulas(p.Versions.Completed.Value)
	if len(currentVariants) == 0 {
		return nil
	}

	completed, found := completedInputs(p)
	if !found {
		return nil
	}

	var out []Cause
	now := currentVariants[0].Suffix
	if completed.PullSecret != now.PullSecret {
		out = append(out, clusterField(p, "spec.pullSecret.name", completed.PullSecret, now.PullSecret))
	}
	if completed.TrustBundle != now.TrustBundle {
		out = append(out, clusterField(p, "spec.additionalTrustBundle.name", completed.TrustBundle, now.TrustBundle))
	}
	if !slices.ContainsFunc(currentVariants, func(v payload.Variant) bool { return v.Suffix.GlobalConfig == completed.GlobalConfig }) {
		out = append(out, clusterField(p, "spec.configuration", "", ""))
	}
	return out
}

func clusterField(p *nodepool.Pool, path, from, to string) Cause {
	c := causeAt(p.HostedCluster, path)
	c.Path = "HostedCluster " + p.ClusterName + " " + path
	c.From = from
	c.To = to
	return c
}

// completedInputs finds the HostedCluster's values at the last completed rollout, such as the name that
// its pull secret had. The NodePool records two hashes of that rollout:
//
//	full             FNV(machine configuration + version + pull secret name + ...)
//	without version  FNV(machine configuration + pull secret name + ...)
//
// FNV can be run backwards, so a guess at the suffix can be stripped from both. Only the right guess
// leaves the same hash of the machine configuration. The guesses are the names in the pool's namespace.
func completedInputs(p *nodepool.Pool) (payload.Suffix, bool) {
	full, hasFull := payload.ParseHash(p.Hashes.Completed.Value)
	withoutVersion, hasWithoutVersion := payload.ParseHash(p.Hashes.CompletedConfig.Value)
	if !hasFull || !hasWithoutVersion {
		return payload.Suffix{}, false
	}

	variants, err := payload.Variants(payload.Inputs{
		Cluster:           payload.NewCluster(p.HostedCluster),
		Version:           p.Versions.Completed.Value,
		Stream:            p.Object.Find("spec", "osImageStream", "name").Text(),
		OtherPullSecrets:  namesWithKey(p, nodepool.SecretKind, ".dockerconfigjson"),
		OtherTrustBundles: namesWithKey(p, nodepool.ConfigMapKind, "ca-bundle.crt"),
	})
	if err != nil {
		return payload.Suffix{}, false
	}

	for _, v := range variants {
		if v.Suffix.Config(full) == v.Suffix.ConfigOfWithoutVersion(withoutVersion) {
			return v.Suffix, true
		}
	}
	return payload.Suffix{}, false
}

// namesWithKey returns a few names of objects in the pool's namespace that have the key, or were saved
// without data.
func namesWithKey(p *nodepool.Pool, kind model.GroupKind, key string) []string {
	const maxNames = 16

	var names []string
	for _, o := range p.Snapshot.List(kind, p.Namespace) {
		if data := o.Find("data"); !data.Exists() || data.Find(key).Present() {
			names = append(names, o.Name)
		}
		if len(names) == maxNames {
			break
		}
	}
	return names
}
