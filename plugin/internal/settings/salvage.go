package settings

import (
	"bytes"
	"maps"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/docsize"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
)

// salvageSettings returns the valid settings, list items and map entries of an invalid settings file.
// It also returns the keys whose values it could not take as they are written.
//
// The file is that of a pull request's base. Rejecting it would block its own repair, and ignoring it
// would let every rollout pass. So a setting that blocks rollouts gets its strictest value when in doubt:
//
//	written                                                    used
//	noRollout: [true]                                          noRollout: true
//	maxMachines: -1                                            maxMachines: 0
//	featureGates: {ClusterTopology: true, MachinePool: maybe}  featureGates: {ClusterTopology: true}
func salvageSettings(data []byte, name string) (usable *config.Loaded, invalidKeys []string) {
	// The builder keeps the first valid value of each key, so the steps are in the order of precedence.
	builder := &settingsBuilder{file: name, loaded: new(config.Loaded)}
	blockingValues := blockingValuesIn(data)
	blockingKeys := slices.Sorted(maps.Keys(blockingValues))

	// 1. Settle contradicting values, as in a merge conflict, whatever their order in the file.
	for _, key := range blockingKeys {
		if len(blockingValues[key]) > 1 {
			builder.addStrictest(key)
		}
	}

	// 2. Take all that parses.
	if root, isYAML := parseYAML(data); isYAML {
		builder.addFields(root.Find("spec")) // The file may have the form of a Kubernetes object.
		builder.addFields(root)
	} else {
		builder.addSections(data)
	}

	// 3. Add the blocking settings that only the search of the text found.
	for _, key := range blockingKeys {
		if !builder.tryAdd(key, scalar(blockingValues[key][0])) {
			builder.addStrictest(key)
		}
	}

	// 4. That search misses an invalid value that begins on the line after its key.
	for _, key := range slices.Clone(builder.invalidKeys) {
		builder.addStrictest(key)
	}
	return builder.loaded, builder.invalidKeys
}

var (
	// blockingLine matches a setting that blocks rollouts, even in text that is not valid YAML. The blanks
	// include the no-break space and the byte order mark.
	blockingLine = regexp.MustCompile(`(?m)(?:^|[{,])[\t\p{Zs}\x{feff}]*["']?(noRollout|requireApproval|requireComplete|maxMachines|gateScaleDown)["']?` +
		`[\t\p{Zs}]*:[\t\p{Zs}]*["']?([^\s"',}#]+)`)
	// mergeConflict matches both sides of a conflict that git has marked.
	mergeConflict = regexp.MustCompile(`(?ms)^<{7}.*?^>{7}`)
	// topLevelKey matches the start of a setting in such text.
	topLevelKey = regexp.MustCompile(`(?m)^\w+:`)
)

// strictestValues replace an invalid value of a setting that makes `check` block rollouts.
var strictestValues = map[string]string{"noRollout": "true", "requireApproval": "true", "gateScaleDown": "true", "maxMachines": "0"}

// lenientSettings let changes pass or allow downloads, even if the pull request no longer has them. They
// are too risky to guess from broken YAML.
var lenientSettings = []string{"fetch", "fetchAllow", "lookup", "unrelated"}

// blockingValuesIn returns the distinct values that a text has for each blocking setting.
func blockingValuesIn(data []byte) map[string][]string {
	values := map[string][]string{}
	for _, match := range blockingLine.FindAllStringSubmatch(string(data), -1) {
		key := match[1]
		value := asYAML12(match[2])
		if !slices.Contains(values[key], value) {
			values[key] = append(values[key], value)
		}
	}
	return values
}

func parseYAML(data []byte) (root model.Value, ok bool) {
	var document yaml.Node
	if docsize.Check(data) != nil || yaml.Unmarshal(data, &document) != nil || len(document.Content) == 0 {
		return root, false
	}
	return model.NewValue(document.Content[0]), true
}

func scalar(text string) *yaml.Node { return &yaml.Node{Kind: yaml.ScalarNode, Value: text} }

// asYAML12 translates the booleans that only YAML 1.1 has.
func asYAML12(word string) string {
	switch strings.ToLower(word) {
	case "yes", "on":
		return "true"
	case "no", "off":
		return "false"
	}
	return word
}

// settingsBuilder collects settings one by one, and skips those that would make the result invalid.
type settingsBuilder struct {
	file string
	// fields alternates keys and values, as in a YAML mapping node.
	fields []*yaml.Node
	loaded *config.Loaded
	// invalidKeys are the settings whose value was skipped or replaced, in whole or in part.
	invalidKeys []string
}

// addStrictest gives a blocking setting its strictest value, unless it already has a value.
func (b *settingsBuilder) addStrictest(key string) {
	strictest, found := strictestValues[key]
	if found && b.tryAdd(key, scalar(strictest)) {
		b.invalidKeys = append(b.invalidKeys, key)
	}
}

// addSections parses the text of each top-level key separately, for a file that is no YAML as a whole.
func (b *settingsBuilder) addSections(data []byte) {
	for _, part := range sectionsOf(data) {
		if part.isInConflict { // Nobody has decided yet which side is meant.
			b.invalidKeys = append(b.invalidKeys, part.key)
			continue
		}

		// The empty lines keep the line numbers.
		linesBefore := bytes.Repeat([]byte("\n"), bytes.Count(data[:part.start], []byte("\n")))
		section, isYAML := parseYAML(append(linesBefore, data[part.start:part.end]...))
		if !isYAML {
			b.invalidKeys = append(b.invalidKeys, part.key)
			continue
		}

		for key, value := range section.Fields() {
			disablesFailures := key == "failOn" && value.Text() == "never"
			if !disablesFailures && !slices.Contains(lenientSettings, key) {
				b.addField(key, value)
			}
		}
	}
}

// textSection is the range of bytes from one top-level key to the next.
type textSection struct {
	key          string
	start, end   int
	isInConflict bool
}

func sectionsOf(data []byte) []textSection {
	conflicts := mergeConflict.FindAllIndex(data, maxSections)
	keys := topLevelKey.FindAllIndex(data, maxSections)

	var sections []textSection
	for i, match := range keys {
		start, colon, end := match[0], match[1]-len(":"), len(data)
		if i+1 < len(keys) {
			end = keys[i+1][0]
		}
		isInConflict := slices.ContainsFunc(conflicts, func(c []int) bool { return c[0] < start && start < c[1] })
		sections = append(sections, textSection{key: string(data[start:colon]), start: start, end: end, isInConflict: isInConflict})
	}
	return sections
}

// maxSections bounds the work for a file that is not meant as settings.
const maxSections = 200

func (b *settingsBuilder) addFields(settings model.Value) {
	for key, value := range settings.Fields() {
		b.addField(key, value)
	}
}

// addField adds a setting or, if it is invalid, its valid items or entries.
func (b *settingsBuilder) addField(key string, value model.Value) {
	if key == "kind" || key == "spec" { // With these keys, the mapping would be parsed as a Kubernetes object.
		return
	}

	node := value.Node()
	if b.tryAdd(key, node) {
		return
	}

	b.invalidKeys = append(b.invalidKeys, key)
	switch {
	case value.IsList():
		b.tryAdd(key, b.validParts(key, node, 1))
	case value.IsMap():
		b.tryAdd(key, b.validParts(key, node, 2))
	}
}

// validParts returns a list or mapping without its invalid parts. A part is one node of a list, or two
// nodes of a mapping: a key and its value.
func (b *settingsBuilder) validParts(key string, collection *yaml.Node, nodesPerPart int) *yaml.Node {
	valid := &yaml.Node{Kind: collection.Kind}
	for part := range slices.Chunk(collection.Content, nodesPerPart) {
		longer := &yaml.Node{Kind: collection.Kind, Content: slices.Concat(valid.Content, part)}
		scratch := *b
		if scratch.tryAdd(key, longer) {
			valid = longer
		}
	}
	return valid
}

// tryAdd adds a setting if the result is valid, and reports whether it did. A repeated key is invalid.
func (b *settingsBuilder) tryAdd(key string, value *yaml.Node) bool {
	fields := append(slices.Clip(b.fields), scalar(key), value)
	loaded, err := config.FromNode(&yaml.Node{Kind: yaml.MappingNode, Content: fields}, b.file)
	if err != nil {
		return false
	}
	b.fields = fields
	b.loaded = loaded
	return true
}
