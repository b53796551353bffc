package source

import (
	"cmp"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/yamlscan"
)

// Memory makes a snapshot of objects that are already parsed, as in a KRM function. The trees must have
// the form that ParseDocuments returns. Objects without a namespace get the given one.
func Memory(trees []*yaml.Node, namespace string) *model.Snapshot {
	b := model.NewBuilder()
	for i, t := range trees {
		c := collector{namespace: namespace, origin: model.Origin{Document: i}}
		c.addDocument(yamlscan.Document{Value: model.NewValue(t)})
		c.out.addTo(b)
	}
	return b.Snapshot()
}

// DesiredLabel marks the ConfigMaps in which the snapshot command stores manifests for a hook. Reading
// such a ConfigMap yields those manifests.
const DesiredLabel = input.DesiredLabel

func isManifestConfigMap(o *model.Object) bool {
	value, _ := o.Label(DesiredLabel)
	return o.Kind == "ConfigMap" && o.Group() == "" && value == "true"
}

func (c *collector) addEmbeddedManifests(o *model.Object) {
	for key, v := range o.Get("data").Fields() {
		name := c.origin.File + ":" + key
		trees, err := yamlscan.Parse(name, []byte(v.Text()))
		if err != nil {
			c.err = cmp.Or(c.err, err)
			continue
		}
		for i, t := range trees {
			inner := collector{namespace: c.namespace, kinds: c.kinds, machineKinds: c.machineKinds, variables: c.variables, origin: model.Origin{File: name, Document: i}}
			inner.addDocument(t)
			c.out.objects = append(c.out.objects, inner.out.objects...)
		}
	}
}
