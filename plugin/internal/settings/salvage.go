package settings

import (
	"regexp"
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/docsize"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
)

// gateLine matches a setting that enables the gate, even in text that is not valid YAML.
var gateLine = regexp.MustCompile(`(?m)(?:^[ \t]*|[{,] *)(noRollout|requireApproval|requireComplete|maxMachines): *(\w+)`)

// salvageSettings returns the valid settings and list entries of an invalid settings file. From a file
// that does not parse, it takes only those that make `check` block rollouts (the gate).
func salvageSettings(data []byte, name string) *config.Loaded {
	builder := &settingsBuilder{file: name, loaded: new(config.Loaded)}
	var document yaml.Node
	if docsize.Check(data) == nil && yaml.Unmarshal(data, &document) == nil && len(document.Content) > 0 {
		root := model.NewValue(document.Content[0])
		builder.addFields(root.Find("spec"))
		builder.addFields(root)
	}
	for _, m := range gateLine.FindAllSubmatch(data, -1) {
		builder.tryAdd(string(m[1]), &yaml.Node{Kind: yaml.ScalarNode, Value: string(m[2])})
	}
	return builder.loaded
}

// settingsBuilder collects settings one by one, and skips those that would make the result invalid.
type settingsBuilder struct {
	file string
	// fields alternates keys and values, as in a YAML mapping node.
	fields []*yaml.Node
	loaded *config.Loaded
}

func (b *settingsBuilder) addFields(settings model.Value) {
	for key, value := range settings.Fields() {
		if key == "kind" || key == "spec" { // With these keys, the mapping would be parsed as a Kubernetes object.
			continue
		}
		if !b.tryAdd(key, value.Node()) && value.IsList() {
			b.tryAdd(key, b.validItems(key, value))
		}
	}
}

func (b *settingsBuilder) validItems(key string, list model.Value) *yaml.Node {
	valid := &yaml.Node{Kind: yaml.SequenceNode}
	for _, item := range list.Items() {
		longer := &yaml.Node{Kind: yaml.SequenceNode, Content: append(slices.Clip(valid.Content), item.Node())}
		scratch := *b
		if scratch.tryAdd(key, longer) {
			valid = longer
		}
	}
	return valid
}

// tryAdd adds a setting if the result is valid, and reports whether it did. A repeated key is invalid.
func (b *settingsBuilder) tryAdd(key string, value *yaml.Node) bool {
	fields := append(slices.Clip(b.fields), &yaml.Node{Kind: yaml.ScalarNode, Value: key}, value)
	loaded, err := config.FromNode(&yaml.Node{Kind: yaml.MappingNode, Content: fields}, b.file)
	if err != nil {
		return false
	}
	b.fields = fields
	b.loaded = loaded
	return true
}
