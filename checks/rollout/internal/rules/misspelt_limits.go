package rules

import (
	"strings"

	"github.com/agext/levenshtein"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// reportMisspeltLimits reports each annotation that the change adds to a pool, and that was probably meant to be a
// limit of the cluster autoscaler.
func reportMisspeltLimits(_ *compare.Change, p compare.Pool, out *model.Sink) {
	annotations := annotationsOfPool(p, p.Object)
	for key, value := range annotations.Fields() {
		meant := intendedLimit(key)
		if meant == "" || annotations.Find(meant).Present() || annotationsOfPool(p, p.Old).Find(key).Present() {
			continue
		}
		message := "the cluster autoscaler ignores the annotation " + key + " of " + p.Title() + ", and scales a pool only if it has both limits"
		f := p.Finding(value, message)
		f.Subject = strings.TrimSpace(f.Subject + " " + key) // Both limits may be misspelt.
		out.Report(withAdvice(f, "write "+meant+" if you meant that"))
	}
}

// annotationsOfPool reads them from the pool's own object or from its Cluster, which may be nil.
func annotationsOfPool(p compare.Pool, o *model.Object) model.Value {
	switch {
	case o == nil:
		return model.Value{}
	case p.InTopology():
		return p.TopologyEntry(o).Find("metadata", "annotations")
	}
	return o.Find("metadata", "annotations")
}

// maxTyposInLimit allows for a missing word, as in cluster-autoscaler-node-group-min-size.
const maxTyposInLimit = 6

// intendedLimit returns the limit of the autoscaler that a key misspells, or "". A key of another API group
// may be right, because the autoscaler takes its group from the variable CAPI_GROUP.
func intendedLimit(key string) string {
	meant := wellknown.AutoscalerMaxSizeAnnotation
	if strings.Contains(strings.ToLower(key), "min") {
		meant = wellknown.AutoscalerMinSizeAnnotation
	}
	group, name, _ := strings.Cut(key, "/")
	meantGroup, meantName, _ := strings.Cut(meant, "/")
	if key == meant || group != meantGroup || levenshtein.Distance(strings.ToLower(name), meantName, nil) > maxTyposInLimit {
		return ""
	}
	return meant
}
