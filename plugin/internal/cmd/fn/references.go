package fn

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/konfig"
	"sigs.k8s.io/kustomize/api/types"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// buildConfig is what the kustomizations of a build declare about name references. Kustomize does not
// pass it to a function, so it is read from the working directory.
type buildConfig struct {
	// configurations and crds are the contents of the files that those fields name.
	configurations, crds [][]byte
	vars                 []types.Var
	// incomplete is true if a kustomization cannot be read, as when it is remote.
	incomplete bool
}

func readBuildConfig(dir string) buildConfig {
	var config buildConfig
	config.read(dir, map[string]bool{})
	return config
}

func (c *buildConfig) read(dir string, visited map[string]bool) {
	resolved, err := filepath.EvalSymlinks(dir)
	if err != nil {
		c.incomplete = true
		return
	}
	if visited[resolved] {
		return
	}
	visited[resolved] = true
	k, ok := readKustomization(resolved)
	if !ok {
		c.incomplete = true
		return
	}
	for _, entry := range slices.Concat(k.Resources, k.Components) {
		name := filepath.Join(resolved, entry)
		info, err := os.Stat(name)
		switch {
		case err == nil && info.IsDir():
			c.read(name, visited)
		case err != nil && !slices.Contains([]string{".yaml", ".yml", ".json"}, filepath.Ext(entry)):
			c.incomplete = true // The entry is a remote base.
		}
	}
	c.configurations = append(c.configurations, c.readFiles(resolved, k.Configurations)...)
	c.crds = append(c.crds, c.readFiles(resolved, k.Crds)...)
	c.vars = append(c.vars, k.Vars...) //nolint:staticcheck // deprecated, and still applied by kustomize
}

func (c *buildConfig) readFiles(dir string, names []string) [][]byte {
	var contents [][]byte
	for _, name := range names {
		content, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			c.incomplete = true
			continue
		}
		contents = append(contents, content)
	}
	return contents
}

func readKustomization(dir string) (k types.Kustomization, ok bool) {
	for _, name := range konfig.RecognizedKustomizationFileNames() {
		content, err := os.ReadFile(filepath.Join(dir, name))
		if err == nil && k.Unmarshal(content) == nil {
			k.FixKustomization()
			return k, true
		}
	}
	return k, false
}

// untypedReferences maps the path suffix of a reference that has no kind field to its kind.
var untypedReferences = []struct{ suffix, kind string }{
	{"/clusterName", "Cluster"},
	{"/clusterName", "HostedCluster"},
	{"/topology/class", "ClusterClass"},
	{"/classRef/name", "ClusterClass"},
	{"/dataSecretName", "Secret"},
	{"/secret/name", "Secret"},
	{"/secretRef/name", "Secret"},
	{"/pullSecret/name", "Secret"},
	{"/sshKey/name", "Secret"},
	{"spec/config/name", "ConfigMap"},
	{"/tuningConfig/name", "ConfigMap"},
	{"/additionalTrustBundle/name", "ConfigMap"},
}

// nameReference is an entry of a kustomize configuration.
type nameReference struct {
	Kind       string            `json:"kind"`
	FieldSpecs []types.FieldSpec `json:"fieldSpecs"`
}

// assumedReferenceConfig returns a kustomize configuration that declares every reference in the Cluster
// API and HyperShift items, so that references follow renamed objects.
func assumedReferenceConfig(items []model.Value) []byte {
	var references []nameReference
	for _, item := range items {
		group := model.GroupOf(item.Get("apiVersion").Text())
		if !strings.HasSuffix(group, wellknown.ClusterAPIGroup) && group != wellknown.HyperShiftGroup {
			continue
		}
		for _, r := range referencesIn(item.Get("spec"), "spec") {
			r.FieldSpecs[0].Group, r.FieldSpecs[0].Kind = group, item.Get("kind").Text()
			isDeclared := slices.ContainsFunc(references, func(other nameReference) bool {
				return other.Kind == r.Kind && other.FieldSpecs[0] == r.FieldSpecs[0]
			})
			if !isDeclared {
				references = append(references, r)
			}
		}
	}
	text, _ := json.Marshal(map[string][]nameReference{"nameReference": references}) // Strings always encode.
	return text
}

func referencesIn(v model.Value, path string) []nameReference {
	var out []nameReference
	if kind := v.Get("kind").Text(); kind != "" && v.Get("name").IsScalar() {
		out = append(out, nameReference{kind, []types.FieldSpec{{Path: path + "/name"}}})
	}
	for _, r := range untypedReferences {
		if v.IsScalar() && strings.HasSuffix(path, r.suffix) {
			out = append(out, nameReference{r.kind, []types.FieldSpec{{Path: path}}})
		}
	}
	for _, item := range v.Items() {
		out = append(out, referencesIn(item, path)...)
	}
	for name, field := range v.Fields() {
		out = append(out, referencesIn(field, path+"/"+strings.ReplaceAll(name, "/", `\/`))...)
	}
	return out
}
