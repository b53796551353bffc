package topology

import (
	"cmp"
	"strings"
)

// bootstrapKind is the kind of template that Machines of a pool are made with,
// empty when neither the object nor the class tells.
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

// skips reports whether an annotation switches a preflight check off for the
// Machines of a pool.
func (c *Change) skips(p *Pool, check string) bool {
	if c.Gates.off(PreflightGate) {
		return true
	}
	for item := range strings.SplitSeq(c.skipped(p), ",") {
		if item = strings.TrimSpace(item); item == check || item == "All" {
			return true
		}
	}
	return false
}

// skipped joins the lists of skipped checks that reach the Machines of a pool. A deferred
// pool keeps those that it had.
func (c *Change) skipped(p *Pool) string {
	var observed string
	if p.worker != nil {
		observed, _ = p.worker.Annotation(skipPreflight)
	}
	entry, class := p.entry(), c.class
	if p.keptBack() {
		if p.worker != nil {
			return observed
		}
		entry, class = p.Old, cmp.Or(c.oldClass, c.class)
	}
	texts := observed + "," + entry.annotation(skipPreflight).Text()
	if class != nil {
		texts += "," + class.annotation(p.Lane, entry.class, skipPreflight)
	}
	return texts
}
