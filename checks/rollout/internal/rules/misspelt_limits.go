package rules

import (
	"path"
	"strconv"
	"strings"

	"github.com/agext/levenshtein"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// reportMisspeltLimits reports the annotations of a pool that were probably meant to be limits of the cluster
// autoscaler. An old one is reported only if the change removes replicas, and so begins to rely on the limits.
func reportMisspeltLimits(_ *compare.Change, p compare.Pool, out *model.Sink) {
	if p.IsControlPlane() { // The autoscaler never scales it.
		return
	}
	now, before := p.DefinitionIn(p.Object), p.DefinitionIn(p.Old)
	removesReplicas := poolspec.SizeIn(before).Replicas.Present() && !poolspec.SizeIn(now).Replicas.Present()
	annotations := now.Find("metadata", "annotations")
	for key, value := range annotations.Fields() {
		if _, err := strconv.Atoi(value.Text()); err != nil { // A look-alike such as ...-node-group-name has no number.
			continue
		}
		meant := intendedLimit(key, annotations)
		if meant == "" || before.Find("metadata", "annotations", key).Present() && !removesReplicas {
			continue
		}
		message := "the cluster autoscaler ignores the annotation " + key + " of " + p.Title() + ", and scales a pool only if it has both limits"
		f := p.Finding(value, message)
		f.Subject = strings.TrimSpace(f.Subject + " " + key) // Both limits may be misspelt.
		out.Report(withAdvice(f, "write "+meant+" if you meant that"))
	}
}

const (
	// maxTyposInName allows for a missing word, as in cluster-autoscaler-node-group-min-size.
	maxTyposInName = 6
	// maxTyposInGroup is low, since the autoscaler takes another group, such as cluster.k8s.io, from the variable CAPI_GROUP.
	maxTyposInGroup = 1
)

// intendedLimit returns the limit of the autoscaler that a key misspells and that the annotations lack, or "".
func intendedLimit(key string, annotations model.Value) string {
	minSize, maxSize := wellknown.AutoscalerMinSizeAnnotation, wellknown.AutoscalerMaxSizeAnnotation
	group, _ := path.Split(key)
	groupOfLimits, _ := path.Split(minSize)
	if group != "" && levenshtein.Distance(group, groupOfLimits, nil) > maxTyposInGroup {
		return ""
	}

	toMin, toMax := typosInName(key, minSize), typosInName(key, maxSize)
	meant := maxSize
	if toMin < toMax || toMin == toMax && !annotations.Find(minSize).Present() {
		meant = minSize
	}
	if min(toMin, toMax) > maxTyposInName || annotations.Find(meant).Present() {
		return ""
	}
	return meant
}

func typosInName(key, limit string) int {
	return levenshtein.Distance(strings.ToLower(path.Base(key)), path.Base(limit), nil)
}
