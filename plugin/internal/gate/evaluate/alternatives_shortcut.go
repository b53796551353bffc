package evaluate

import (
	"slices"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// If 300 sites each edit their ConfigMap tuning, every alternative would judge the NodePools of all sites. So after
// one alternative has been evaluated in full, the next judges only one pool of each group of similar ones. If those
// keep their verdicts, so do the others. That is safe only under these conditions, and otherwise all pools are judged:
//
//   - Both alternatives only edit the same ConfigMaps, and neither has an error.
//   - An omitted pool and its HostedCluster are unchanged manifests, and the HostedCluster reads none of the ConfigMaps.
//   - Similar pools had the same verdict for the same reasons, and agree in fieldsThatMeetConfig and in whether their
//     HostedCluster tunes nodes.

// fieldsThatMeetConfig are the fields of a NodePool that decide which ConfigMaps it reads, whether it accepts their
// content, and what that content does to its nodes.
var fieldsThatMeetConfig = []string{
	"metadata.namespace", "spec.config", "spec.tuningConfig", "spec.osImageStream", "spec.release", "spec.management", "spec.platform.type",
}

// alternativeEvaluator evaluates the alternatives of one management cluster in turn.
type alternativeEvaluator struct {
	evaluateScope func(*pipeline.Scope) (mgmtResult, error)
	// precedent is nil unless the last full evaluation can save work.
	precedent *precedent
}

// precedent is an alternative that was evaluated in full.
type precedent struct {
	pipeline.Alternative
	// judged are the pools that a later alternative must judge again, and similar are the others.
	judged, similar []verdict.Pool
	// omitted has the objects of the similar pools, and the HostedClusters that only they use.
	omitted map[model.Reference]bool
}

// evaluate returns the result of an alternative, and the verdicts of all its pools. The result may lack some of those.
func (e *alternativeEvaluator) evaluate(alternative pipeline.Alternative) (mgmtResult, []verdict.Pool, error) {
	if earlier := e.precedent; earlier != nil && earlier.appliesTo(alternative) {
		result, err := e.evaluateScope(alternative.Without(earlier.omitted))
		if err != nil {
			return mgmtResult{}, nil, err
		}
		pools := result.Pools(result.mgmt.Desired, result.mgmt.Base)
		if !hasErrorFinding(result) && slices.Equal(lists.Map(pools, verdictDigest), lists.Map(earlier.judged, verdictDigest)) {
			pools = append(pools, earlier.similar...)
			verdict.Sort(pools)
			return result, pools, nil
		}
	}

	result, err := e.evaluateScope(alternative.Scope)
	if err != nil {
		return mgmtResult{}, nil, err
	}
	pools := result.Pools(result.mgmt.Desired, result.mgmt.Base)
	e.precedent = newPrecedent(alternative, result, pools)
	return result, pools, nil
}

// newPrecedent returns nil if no pool can be omitted.
func newPrecedent(alternative pipeline.Alternative, result mgmtResult, pools []verdict.Pool) *precedent {
	isNoNodePool := func(p verdict.Pool) bool { return !p.IsNodePool() }
	if !shortcut.Allowed() || !onlyEditsConfigMaps(alternative) || hasErrorFinding(result) || slices.ContainsFunc(pools, isNoNodePool) {
		return nil
	}

	out := &precedent{Alternative: alternative, omitted: map[model.Reference]bool{}}
	isRepresented := map[string]bool{}
	for _, p := range pools {
		group, hasGroup := groupOf(p, result.mgmt, alternative.Definitions)
		if hasGroup && isRepresented[group] {
			out.similar = append(out.similar, p)
			out.omitted[verdict.DefinitionOf(p.Rollout)], out.omitted[verdict.ClusterOf(p.Rollout)] = true, true
		} else {
			out.judged = append(out.judged, p)
			isRepresented[group] = true
		}
	}
	if len(out.similar) == 0 {
		return nil
	}
	out.keepClustersOfRemainingPools()
	return out
}

// keepClustersOfRemainingPools takes a HostedCluster out of omitted if any of its NodePools stays, because the rules
// need the cluster to judge that pool.
func (p *precedent) keepClustersOfRemainingPools() {
	for _, pool := range slices.Concat(p.Desired.List(model.NodePoolKind, ""), p.Base.List(model.NodePoolKind, "")) {
		if !p.omitted[pool.Reference()] {
			delete(p.omitted, model.Reference{GroupKind: manifest.HostedCluster, Namespace: pool.Namespace, Name: pool.Find("spec", "clusterName").Text()})
		}
	}
}

// groupOf returns a key that similar NodePools share. A pool without a group is always judged.
func groupOf(p verdict.Pool, mgmt management.Cluster, definitions []*apply.Outcome) (key string, hasGroup bool) {
	isUnchangedManifest := func(ref model.Reference) bool {
		o, old := mgmt.Scope.Outcome(ref), mgmt.Base.Find(ref)
		return o != nil && !o.Changes() && len(o.Desired) == 1 && old != nil && old.Rendered()
	}
	poolName, clusterName := verdict.DefinitionOf(p.Rollout), verdict.ClusterOf(p.Rollout)
	cluster := mgmt.Latest(clusterName)
	isReadByCluster := func(o *apply.Outcome) bool { return slices.Contains(kinds.NodeContent(cluster), o.Reference) }
	if !isUnchangedManifest(poolName) || cluster != nil && (!isUnchangedManifest(clusterName) || slices.ContainsFunc(definitions, isReadByCluster)) {
		return "", false
	}

	pool := mgmt.Latest(poolName)
	parts := lists.Map(fieldsThatMeetConfig, func(path string) string { return manifest.Canonical(pool.Follow(path)) })
	return manifest.Hash(append(parts, strconv.FormatBool(reconcile.TunesNodes(cluster)), verdictDigest(p))...), true
}

// verdictDigest covers a pool's verdict and its reasons, but not the pool's name or size.
func verdictDigest(p verdict.Pool) string {
	parts := []string{p.Kind, string(p.Rolls), p.How}
	if p.IsNodePool() {
		parts = append(parts, p.NodePool().Reasons...)
	}
	return manifest.Hash(parts...)
}

// appliesTo reports whether another alternative edits the same ConfigMaps, and has the same omitted objects.
func (p *precedent) appliesTo(other pipeline.Alternative) bool {
	for ref := range p.omitted {
		if p.Outcome(ref) != other.Outcome(ref) {
			return false
		}
	}
	editedObjects := func(a pipeline.Alternative) []*apply.Outcome {
		return lists.Distinct(lists.Map(a.Definitions, (*apply.Outcome).Whole))
	}
	return onlyEditsConfigMaps(other) && slices.Equal(editedObjects(p.Alternative), editedObjects(other))
}

// onlyEditsConfigMaps reports whether each definition is a visible edit of a ConfigMap, which reaches all pools that
// read it in the same way.
func onlyEditsConfigMaps(a pipeline.Alternative) bool {
	return !slices.ContainsFunc(a.Definitions, func(o *apply.Outcome) bool {
		isEdit := o.GroupKind == manifest.ConfigMap && o.Action == apply.Update
		// The manifests do not show such a change, so they do not show that similar pools get the same.
		mayChangeInvisibly := !o.WhyMayChange.IsZero()
		// Such a definition counts only for the pools whose reference is edited, and groupOf does not compare that.
		isForSomePools := o.Role == target.ReferenceTarget
		return !isEdit || mayChangeInvisibly || isForSomePools
	})
}

func hasErrorFinding(result mgmtResult) bool {
	return slices.ContainsFunc(result.Findings, func(f model.Finding) bool { return f.Severity == model.Error })
}
