package fn

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/api/resmap"
	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/kustomize/kyaml/filesys"
	kyaml "sigs.k8s.io/kustomize/kyaml/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// The annotations in which kustomize keeps its state while functions run.
const (
	previousNamesKey = "internal.config.kubernetes.io/previousNames"
	needsHashKey     = "internal.config.kubernetes.io/needsHashSuffix"
	kustomizeIDKey   = "kustomize.config.k8s.io/id"
	localConfigKey   = "config.kubernetes.io/local-config"
)

// indexKey is the annotation that carries an item's index through the rest of the build.
const indexKey = "config.k8s.io/rollout-pin-index"

// builtItem is an object as the kustomize build will print it, and the input item that it comes from.
type builtItem struct {
	model.Value
	original model.Value
}

// needsFinishing reports whether kustomize will still rename or drop an item.
func needsFinishing(item model.Value) bool {
	annotations := item.Get("metadata", "annotations")
	if annotations.Get(previousNamesKey).Exists() || annotations.Get(needsHashKey).Exists() {
		return true
	}
	return annotations.Get(kustomizeIDKey).Exists() && annotations.Get(localConfigKey).Exists()
}

// finishedBuild is what `kustomize build` will print.
type finishedBuild struct {
	items []builtItem
	// listYAML has the same objects under the key "items".
	listYAML []byte
	// guessedReferences is true if objects are renamed, and it is only assumed that references follow.
	guessedReferences bool
}

// finishBuild predicts what kustomize prints. kustomize calls a function before its last steps, which
// add hash suffixes, update name references and drop local configuration. With a namePrefix, for
// example, the function gets a renamed template, but a MachineDeployment that still refers to the old
// name. Checked as they are, those items would have a broken reference.
//
// The items' annotations carry the state of the build, so running kustomize on them finishes it.
func (c *invocation) finishBuild(resourceList []byte) (finishedBuild, error) {
	if !slices.ContainsFunc(c.inputItems, needsFinishing) {
		unchanged := lists.Map(c.inputItems, func(item model.Value) builtItem { return builtItem{Value: item, original: item} })
		return finishedBuild{items: unchanged, listYAML: resourceList}, nil
	}

	// Reuse the name references and variables of the kustomizations on disk. If some cannot be read,
	// assume that the references of Cluster API and HyperShift objects follow a rename.
	config := readBuildConfig(".")
	if config.incomplete {
		config.configurations = append(config.configurations, assumedReferenceConfig(c.inputItems))
	}
	listYAML, err := buildList(c.outputNodes, config)
	if err != nil {
		return finishedBuild{}, err
	}
	items, err := pairWithInput(listYAML, c.inputItems)
	return finishedBuild{items: items, listYAML: listYAML, guessedReferences: config.incomplete && slices.ContainsFunc(c.inputItems, isRenamed)}, err
}

// buildList runs kustomize on the items, and returns its output under the key "items".
func buildList(items []*kyaml.RNode, config buildConfig) ([]byte, error) {
	built, err := runKustomize(items, config)
	if err != nil && len(config.vars) > 0 {
		// A variable that is unique in its own base may be ambiguous in the whole build.
		config.vars = nil
		built, err = runKustomize(items, config)
	}
	if err != nil {
		// Omit kustomize's message: it quotes whole objects, which may be Secrets.
		return nil, errors.New("kustomize cannot resolve the names of the items: build without the function to see why")
	}
	nodes := make([]*yaml.Node, 0, built.Size())
	for _, r := range built.Resources() {
		nodes = append(nodes, r.YNode())
	}
	listYAML, err := yaml.Marshal(map[string][]*yaml.Node{"items": nodes})
	if err != nil {
		return nil, fmt.Errorf("encode the built items: %w", err)
	}
	return listYAML, nil
}

func isRenamed(item model.Value) bool {
	annotations := item.Get("metadata", "annotations")
	if annotations.Get(needsHashKey).Exists() {
		return true
	}
	original, _, _ := strings.Cut(annotations.Get(previousNamesKey).Text(), ",")
	return original != "" && original != item.Get("metadata", "name").Text()
}

// pairWithInput finds the input item of each built object, by the annotation indexKey.
func pairWithInput(listYAML []byte, input []model.Value) ([]builtItem, error) {
	docs, err := source.ParseDocuments("<stdin>", listYAML)
	if err != nil {
		return nil, err
	}
	var items []builtItem
	for _, item := range docs[0].Get("items").Items() {
		index, err := strconv.Atoi(item.Get("metadata", "annotations", indexKey).Text())
		if err != nil || index >= len(input) {
			// kustomize unpacks a List, whose members did not get the annotation.
			return nil, errors.New("<stdin>: an item of the ResourceList is a list of objects")
		}
		items = append(items, builtItem{Value: item, original: input[index]})
	}
	return items, nil
}

// runKustomize builds a kustomization in memory that has the items as its resources.
func runKustomize(items []*kyaml.RNode, config buildConfig) (resmap.ResMap, error) {
	var stream []byte
	for index, item := range items {
		item = item.Copy()
		if err := item.PipeE(kyaml.SetAnnotation(indexKey, strconv.Itoa(index))); err != nil {
			return nil, err
		}
		text, err := item.String()
		if err != nil {
			return nil, err
		}
		stream = append(stream, "---\n"+text...)
	}
	files := map[string][]byte{"items.yaml": stream}
	kustomization := types.Kustomization{Resources: []string{"items.yaml"}, Vars: config.vars} //nolint:staticcheck // kustomizations with vars still build
	for n, content := range config.configurations {
		name := fmt.Sprintf("configuration-%d.yaml", n)
		files[name] = content
		kustomization.Configurations = append(kustomization.Configurations, name)
	}
	for n, content := range config.crds {
		name := fmt.Sprintf("crd-%d.json", n)
		files[name] = content
		kustomization.Crds = append(kustomization.Crds, name)
	}
	text, err := json.Marshal(kustomization)
	if err != nil {
		return nil, err
	}
	files["kustomization.yaml"] = text
	memory := filesys.MakeFsInMemory()
	for name, content := range files {
		if err := memory.WriteFile("/"+name, content); err != nil {
			return nil, err
		}
	}
	return krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(memory, "/")
}
