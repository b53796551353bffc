package settings

import (
	"regexp"
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/docsize"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
)

// gateLine matches a setting that switches the gate on, in a text that is no YAML.
var gateLine = regexp.MustCompile(`(?m)(?:^[ \t]*|[{,] *)(noRollout|requireApproval|requireComplete|maxMachines): *(\w+)`)

// validSettings reads what it can of invalid settings: each setting, and each entry of a list, that
// is valid. Of a file that does not parse, it takes only the settings that switch the gate on.
func validSettings(data []byte, name string) *config.Loaded {
	kept := &keptSettings{file: name, loaded: new(config.Loaded)}
	var document yaml.Node
	if docsize.Check(data) == nil && yaml.Unmarshal(data, &document) == nil && len(document.Content) > 0 {
		root := model.NewValue(document.Content[0])
		kept.addFields(root.Find("spec"))
		kept.addFields(root)
	}
	for _, m := range gateLine.FindAllSubmatch(data, -1) {
		kept.add(string(m[1]), &yaml.Node{Kind: yaml.ScalarNode, Value: string(m[2])})
	}
	return kept.loaded
}

// keptSettings collects settings while they stay valid together.
type keptSettings struct {
	file string
	// fields are the keys and values in turn.
	fields []*yaml.Node
	loaded *config.Loaded
}

func (k *keptSettings) addFields(settings model.Value) {
	for key, value := range settings.Fields() {
		if key == "kind" || key == "spec" { // they would make an envelope of the settings
			continue
		}
		if !k.add(key, value.Node()) && value.IsList() {
			k.add(key, k.validItems(key, value))
		}
	}
}

func (k *keptSettings) validItems(key string, list model.Value) *yaml.Node {
	valid := &yaml.Node{Kind: yaml.SequenceNode}
	for _, item := range list.Items() {
		longer := &yaml.Node{Kind: yaml.SequenceNode, Content: append(slices.Clip(valid.Content), item.Node())}
		if trial := *k; trial.add(key, longer) {
			valid = longer
		}
	}
	return valid
}

// add reports whether the setting is valid. A repeated one is not.
func (k *keptSettings) add(key string, value *yaml.Node) bool {
	fields := append(slices.Clip(k.fields), &yaml.Node{Kind: yaml.ScalarNode, Value: key}, value)
	loaded, err := config.FromNode(&yaml.Node{Kind: yaml.MappingNode, Content: fields}, k.file)
	if err != nil {
		return false
	}
	k.fields, k.loaded = fields, loaded
	return true
}
