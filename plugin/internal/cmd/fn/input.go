package fn

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
	"sigs.k8s.io/kustomize/kyaml/kio"
	kyaml "sigs.k8s.io/kustomize/kyaml/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// invocation is one call of the KRM function by kustomize or kpt.
type invocation struct {
	// settings come from the functionConfig and from --config.
	settings *config.Loaded
	// emit says whether the output repeats the items: emitItems or emitNone.
	emit string

	// inputItems are the items of the ResourceList as they were received.
	inputItems []model.Value
	// outputNodes are the same items with their comments and style, which rw writes back.
	outputNodes []*kyaml.RNode
	rw          *kio.ByteReadWriter

	// built has the items as kustomize will print them: renamed, and without local configuration.
	built finishedBuild
	// builtListYAML is the input of the checks: the built items without temporary annotations.
	builtListYAML []byte
	sourceFiles   sourceFiles

	// modules has the ConfigMaps in which lintModules found Terraform modules, by module name.
	modules map[string]*model.Object
	// infoResults are the informational results that explainPools adds.
	infoResults []infoResult
}

// maxInputBytes is the limit of any YAML document that is parsed in one piece, as a ResourceList is.
const maxInputBytes = 32 << 20

// readInvocation parses the input twice: with size limits for the rules, and with kyaml for the output,
// which keeps comments and style.
func (o *fnOptions) readInvocation() (*invocation, error) {
	data, err := o.readStdin()
	if err != nil {
		return nil, err
	}
	root, err := parseResourceList(data)
	if err != nil {
		return nil, err
	}

	functionConfig, err := functionSettings(root.Get("functionConfig"))
	if err != nil {
		return nil, err
	}
	if err := o.UseFunctionConfig(functionConfig); err != nil {
		return nil, err
	}

	call := &invocation{inputItems: root.Get("items").Items(), settings: o.Loaded}
	call.emit = cmp.Or(o.emit, call.settings.Emit, emitItems)
	if call.emit == emitNone && !o.force {
		if err := call.refuseItemsWithPaths(); err != nil {
			return nil, err
		}
	}

	call.rw = &kio.ByteReadWriter{Reader: bytes.NewReader(data), OmitReaderAnnotations: true, KeepReaderAnnotations: true}
	if call.outputNodes, err = call.rw.Read(); err != nil {
		return nil, errors.New("<stdin>: not a valid ResourceList")
	}
	if call.built, err = call.finishBuild(data); err != nil {
		return nil, err
	}
	call.sourceFiles = indexSourceFiles(call.built.items)
	call.builtListYAML, err = manifestList(call.built.listYAML)
	return call, err
}

func (o *fnOptions) readStdin() ([]byte, error) {
	data, err := inputfile.ReadAtMost(o.In, maxInputBytes)
	if len(data) > maxInputBytes {
		return nil, fmt.Errorf("standard input is larger than %d MiB, the limit for a ResourceList: split the build, or pipe its output to `check -f -`", maxInputBytes>>20)
	}
	if err != nil {
		return nil, fmt.Errorf("read standard input: %w", err)
	}
	return inputfile.Text("standard input", data)
}

func parseResourceList(data []byte) (model.Value, error) {
	docs, err := source.ParseDocuments("<stdin>", data)
	if err != nil {
		return model.Value{}, err
	}
	if len(docs) != 1 || docs[0].Get("kind").Text() != kio.ResourceListKind {
		return model.Value{}, fmt.Errorf("standard input is not a %s: functions are called by kustomize or kpt; for a plain stream use check -f -", kio.ResourceListKind)
	}
	return docs[0].Value, validateResourceList(docs[0].Value)
}

// orchestratorPrefixes start the temporary annotations of the orchestrator, kustomize or kpt.
var orchestratorPrefixes = []string{"config.kubernetes.io/", "internal.config.kubernetes.io/", "config.k8s.io/", "kustomize.config.k8s.io/"}

// manifestList turns a ResourceList into a List that the commands read like any other
// input. The document stays whole, so that aliases resolve and repeated keys remain.
func manifestList(resourceList []byte) ([]byte, error) {
	root, err := kyaml.Parse(string(resourceList))
	if err != nil {
		return nil, errors.New("<stdin>: not a valid ResourceList")
	}
	root.SetKind("List")
	root.SetApiVersion("v1")
	if items := root.Field("items"); items != nil {
		for _, item := range items.Value.Content() {
			dropOrchestratorAnnotations(kyaml.NewRNode(item))
		}
	}
	return yaml.Marshal(root.YNode())
}

func dropOrchestratorAnnotations(item *kyaml.RNode) {
	metadata := item.Field("metadata")
	if metadata == nil {
		return
	}
	annotations := metadata.Value.Field("annotations")
	if annotations == nil || annotations.Value.YNode().Kind != yaml.MappingNode {
		return
	}
	node := annotations.Value.YNode()
	var kept []*yaml.Node
	for pair := range slices.Chunk(node.Content, 2) {
		isFromOrchestrator := slices.ContainsFunc(orchestratorPrefixes, func(prefix string) bool { return strings.HasPrefix(pair[0].Value, prefix) })
		if !isFromOrchestrator {
			kept = append(kept, pair...)
		}
	}
	if len(kept) == 0 && len(node.Content) > 0 {
		_, _ = metadata.Value.Pipe(kyaml.Clear("annotations")) // This cannot fail on a mapping.
	}
	node.Content = kept
}

// hasBase reports whether the settings give the previous state.
func (c *invocation) hasBase() bool {
	base := c.settings.Base
	return base != nil && len(base.Objects)+len(base.Files) > 0
}

// baseInput returns the files of the base. For inline objects, it returns "-" and their YAML.
func (c *invocation) baseInput() (names []string, stdin []byte, err error) {
	if !c.hasBase() {
		return nil, nil, nil
	}
	base := c.settings.Base
	if len(base.Objects) == 0 {
		return lists.Map(base.Files, checkrun.BaseFileArgument), nil, nil
	}
	stdin, err = yaml.Marshal(map[string]any{"apiVersion": "v1", "kind": "List", "items": base.Objects})
	if err != nil {
		return nil, nil, fmt.Errorf("%s: base.objects: %w", c.originOf("base"), err)
	}
	return []string{"-"}, stdin, nil
}

// validateResourceList rejects ambiguous or malformed items, which might otherwise pass unchecked.
func validateResourceList(root model.Value) error {
	for _, d := range model.RepeatedKeys(root, model.Origin{File: "<stdin>"}) {
		if !strings.ContainsAny(d.Path, ".[") { // It is a top-level key.
			return fmt.Errorf("<stdin>:%d: key %s appears twice, first in line %d", d.Second.Line, d.Path, d.First.Line)
		}
	}
	items := root.Get("items")
	if !items.IsList() {
		return errors.New("<stdin>: the ResourceList has no list of items")
	}
	for i, item := range items.Items() {
		if !item.IsMap() {
			return fmt.Errorf("<stdin>:%d: item %d of the ResourceList is not an object", item.Line(), i)
		}
		// kyaml takes these for mappings, and panics on a list.
		for _, field := range []model.Value{item.Get("metadata"), item.Get("metadata", "annotations"), item.Get("metadata", "labels")} {
			if field.IsList() {
				return fmt.Errorf("<stdin>:%d: %s is a list: write it as a map of keys and values", field.Line(), field.Path())
			}
		}
	}
	return nil
}

// refuseItemsWithPaths guards "emit: none", with which kpt would delete the items' files.
func (c *invocation) refuseItemsWithPaths() error {
	for _, item := range c.inputItems {
		a := item.Get("metadata", "annotations")
		for _, key := range []string{"internal.config.kubernetes.io/path", "config.kubernetes.io/path"} {
			if path := a.Get(key).Text(); path != "" {
				return fmt.Errorf("emit none would make the tool that runs this function, such as kpt, delete %s: use emit items here, or --force if that tool writes no files back", display.Clean(path))
			}
		}
	}
	return nil
}
