package topology

import (
	"cmp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// bootstrapKind returns the kind of a pool's bootstrap template, from its object or its class, or "".
func (c *Change) bootstrapKind(p *Pool) string {
	if p.worker != nil {
		if kind := p.worker.Get("spec", "template", "spec", "bootstrap", "configRef", "kind").Text(); kind != "" {
			return kind
		}
	}
	if c.class == nil {
		return ""
	}
	return c.class.bootstrapKind(p.Lane, p.entry().class)
}

// isPreflightSkipped reports whether a MachineSet preflight check is off for a pool, by feature gate or
// annotation.
func (c *Change) isPreflightSkipped(p *Pool, check string) bool {
	if c.Gates.isOff(PreflightGate) {
		return true
	}
	for item := range strings.SplitSeq(c.skippedPreflightChecks(p), ",") {
		item = strings.TrimSpace(item)
		if item == check || item == "All" {
			return true
		}
	}
	return false
}

// skippedPreflightChecks joins, with commas, the skip-preflight-checks annotations of a pool's object,
// entry and class. The controller does not update a deferred pool, so only its old annotations count.
func (c *Change) skippedPreflightChecks(p *Pool) string {
	var observed string
	if p.worker != nil {
		observed, _ = p.worker.Annotation(wellknown.SkipPreflightChecksAnnotation)
	}

	entry := p.entry()
	class := c.class
	if p.isHeldByAnnotation() {
		if p.worker != nil {
			return observed
		}
		entry = p.Old
		class = cmp.Or(c.oldClass, c.class)
	}
	texts := observed + "," + entry.annotation(wellknown.SkipPreflightChecksAnnotation).Text()
	if class != nil {
		texts += "," + class.annotation(p.Lane, entry.class, wellknown.SkipPreflightChecksAnnotation)
	}
	return texts
}
