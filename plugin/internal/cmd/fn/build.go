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

// finishBuild does what kustomize does only after the last function: it adds hash suffixes, updates
// name references and drops local configuration. It runs kustomize on the items, whose annotations
// carry the state of the build. It fills c.builtItems, and returns the built items as YAML.
func (c *invocation) finishBuild(resourceList []byte) ([]byte, error) {
	if !slices.ContainsFunc(c.inputItems, needsFinishing) {
		for _, item := range c.inputItems {
			c.builtItems = append(c.builtItems, builtItem{item, item})
		}
		return resourceList, nil
	}
	// Reuse the name references and variables of the kustomizations on disk. If some cannot be read,
	// assume that the references of Cluster API and HyperShift objects follow a rename.
	config := readBuildConfig(".")
	if config.incomplete {
		c.guessedReferences = slices.ContainsFunc(c.inputItems, isRenamed)
		config.configurations = append(config.configurations, assumedReferenceConfig(c.inputItems))
	}
	built, err := runKustomize(c.outputNodes, config)
	if err != nil && len(config.vars) > 0 {
		// A variable that is unique in its own base may be ambiguous in the whole build.
		config.vars = nil
		built, err = runKustomize(c.outputNodes, config)
	}
	if err != nil {
		// Omit kustomize's message: it quotes whole objects, which may be Secrets.
		return nil, errors.New("kustomize cannot resolve the names of the items: build without the function to see why")
	}
	items := make([]*yaml.Node, 0, built.Size())
	for _, r := range built.Resources() {
		items = append(items, r.YNode())
	}
	resourceList, err = yaml.Marshal(map[string][]*yaml.Node{"items": items})
	if err != nil {
		return nil, fmt.Errorf("encode the built items: %w", err)
	}
	return resourceList, c.readBuilt(resourceList)
}

func isRenamed(item model.Value) bool {
	annotations := item.Get("metadata", "annotations")
	if annotations.Get(needsHashKey).Exists() {
		return true
	}
	original, _, _ := strings.Cut(annotations.Get(previousNamesKey).Text(), ",")
	return original != "" && original != item.Get("metadata", "name").Text()
}

// readBuilt fills c.builtItems, and pairs each object with its input item by the annotation indexKey.
func (c *invocation) readBuilt(resourceList []byte) error {
	docs, err := source.ParseDocuments("<stdin>", resourceList, source.Limits{})
	if err != nil {
		return err
	}
	for _, item := range docs[0].Get("items").Items() {
		index, err := strconv.Atoi(item.Get("metadata", "annotations", indexKey).Text())
		if err != nil || index >= len(c.inputItems) {
			return errors.New("<stdin>: an item of the ResourceList is a list of objects")
		}
		c.builtItems = append(c.builtItems, builtItem{item, c.inputItems[index]})
	}
	return nil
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
