package source

import (
	"cmp"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/yamlscan"
)

// Memory makes a snapshot of objects that are in memory already, as they are in
// a KRM function. The trees must be prepared (see ParseDocuments); they belong
// to no file. Objects without a namespace get the given one; the
// variables, if there are any, fill placeholders in.
func Memory(trees []*yaml.Node, namespace string, variables *Variables) *model.Snapshot {
	variables = variables.forStream()
	s := inMemory(trees, namespace, variables)
	if !variables.assume(s) {
		return s
	}
	return inMemory(trees, namespace, variables)
}

func inMemory(trees []*yaml.Node, namespace string, variables *Variables) *model.Snapshot {
	b := model.NewBuilder()
	for i, t := range trees {
		c := collector{namespace: namespace, variables: variables, origin: model.Origin{Document: i}}
		c.document(yamlscan.Document{Value: model.NewValue(t)})
		c.out.add(b)
	}
	return b.Snapshot()
}

// DesiredLabel marks ConfigMaps whose data are manifests: the desired state that
// the snapshot command packs for a hook. They are read as what they carry.
const DesiredLabel = input.DesiredLabel

func desiredState(o *model.Object) bool {
	value, _ := o.Label(DesiredLabel)
	return o.Kind == "ConfigMap" && o.Group() == "" && value == "true"
}

// desired takes the manifests in a ConfigMap.
func (c *collector) desired(o *model.Object) {
	for key, v := range o.Get("data").Fields() {
		name := c.origin.File + ":" + key
		trees, err := yamlscan.Parse(name, []byte(v.Text()), Limits{})
		if err != nil {
			c.err = cmp.Or(c.err, err)
			continue
		}
		for i, t := range trees {
			inner := collector{namespace: c.namespace, kinds: c.kinds, variables: c.variables, origin: model.Origin{File: name, Document: i}}
			inner.document(t)
			c.out.objects = append(c.out.objects, inner.out.objects...)
		}
	}
}
