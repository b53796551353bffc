package topology

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Class holds a ClusterClass's Kubernetes versions and worker classes.
type Class struct {
	*model.Object
	versionsField model.Value
	versions      []string
	// hasPlanExtension is true if a runtime extension decides the upgrade plan.
	hasPlanExtension bool
	workerClasses    map[entryKey]model.Value
}

func newClass(o *model.Object) *Class {
	c := &Class{Object: o, versionsField: o.Get("spec", "kubernetesVersions"), workerClasses: map[entryKey]model.Value{}}
	c.versions = lists.Map(c.versionsField.Items(), model.Value.Text)
	c.hasPlanExtension = o.Get("spec", "upgrade", "external", "generateUpgradePlanExtension").Text() != ""
	for _, kind := range workerKinds {
		for _, v := range o.Get("spec", "workers", kind.listField).Items() {
			c.workerClasses[entryKey{kind.Lane, v.Get("class").Text()}] = v
		}
	}
	return c
}

// allowsVersion reports whether kubernetesVersions is empty or contains exactly this text.
func (c *Class) allowsVersion(text string) bool {
	return len(c.versions) == 0 || slices.Contains(c.versions, text)
}

func (c *Class) parsedVersions() []version.Version {
	return lists.FilterMap(c.versions, func(text string) (version.Version, bool) {
		v, err := version.ParseTolerant(text)
		return v, err == nil
	})
}

// bootstrapKind is the kind of the bootstrap template of a worker class, empty
// when the class does not have it.
func (c *Class) bootstrapKind(kind plan.Lane, class string) string {
	worker := c.workerClasses[entryKey{kind, class}]
	if ref := worker.Get("bootstrap", "templateRef"); ref.Present() {
		return ref.Get("kind").Text()
	}
	return worker.Get("template", "bootstrap", "ref", "kind").Text()
}

// annotation returns an annotation that a worker class sets on its pools.
func (c *Class) annotation(kind plan.Lane, class, key string) string {
	worker := c.workerClasses[entryKey{kind, class}]
	if v := worker.Get("metadata", "annotations", key); v.Present() {
		return v.Text()
	}
	return worker.Get("template", "metadata", "annotations", key).Text()
}
