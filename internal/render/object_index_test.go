package render_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func TestWhichValuesAUnitMeans(t *testing.T) {
	unit := func(name, spec string) string { return fluxUnit(name, "path: ./"+name+", "+spec) }
	installation := func(dir string, content ...string) string {
		return file(dir+"/sync.yaml", fluxUnit("flux-system", "path: ./"+dir)) + file(dir+"/a.yaml", content...)
	}
	loose, a, b := file("prod/probe.yaml", probe), file("a/a.yaml", variable("a")), file("b/a.yaml", variable("b"))
	const toEdge = "kubeConfig: {secretRef: {name: edge}}"
	for name, tc := range map[string]struct {
		files string
		want  []string
	}{
		"those in its own file first":           {file("prod/probe.yaml", probe, variable("own"), unit("a", "")) + a, []string{"own"}},
		"those of the nearer folder":            {loose + file("prod/values/a.yaml", variable("prod")) + a, []string{"prod"}},
		"all that are equally near":             {loose + a + b, []string{"a", "b"}},
		"equal ones once":                       {loose + a + file("b/a.yaml", variable("a")), []string{"a"}},
		"delivered ones before nearer files":    {loose + file("prod/a.yaml", variable("prod")) + file("u.yaml", unit("a", "")) + a, []string{"a"}},
		"those that go to its own cluster":      {loose + file("u.yaml", unit("a", toEdge), unit("b", "")) + a + b, []string{"b"}},
		"those below the same root":             {file("u.yaml", unit("a", ""), unit("b", "")) + a + b + file("b/probe.yaml", probe), []string{"b"}},
		"none that go to another namespace":     {loose + file("u.yaml", unit("a", "targetNamespace: other")) + a, nil},
		"those of its own Flux installation":    {installation("prod", probe, variable("prod")) + installation("test", variable("test")), []string{"prod"}},
		"none of another Flux installation":     {installation("prod", probe) + installation("test", variable("test")), nil},
		"those of a unit outside installations": {installation("prod", probe) + file("u.yaml", unit("a", "")) + a, []string{"a"}},
	} {
		t.Run(name, func(t *testing.T) {
			found := repository{files: tc.files}.recipe(t).Find(sizes)
			assert.ElementsMatch(t, tc.want, lists.Map(found, func(o *render.Object) string { return o.Find("data", "replicas").Text() }))
		})
	}
}

func TestUnderWhichKeyAnObjectIsFound(t *testing.T) {
	secret := func(name string) model.Reference {
		return model.Reference{GroupKind: manifest.Secret, Namespace: "default", Name: name}
	}
	labelled := func(kind, name, value string) string {
		return core(kind, "name: "+name+", labels: {argocd.argoproj.io/secret-type: "+value+"}", "")
	}
	external := pipelinetest.Object(model.GroupKind{Group: "external-secrets.io", Kind: "ExternalSecret"}, "name: a", "target: {name: made}")
	generator := func(spec string) string {
		return pipelinetest.Object(manifest.ArtifactGenerator, "name: a", "artifacts: [{name: made}], "+spec)
	}
	building := func(resources, source string) string {
		return file("sources/kustomization.yaml", "resources: ["+resources+"]") + file("sources/a.yaml", source) + file("sources/broken.yaml", anyPool, "[")
	}
	unbuilt := render.UnbuiltKey(model.Reference{GroupKind: gitRepository, Namespace: "any", Name: "a"})
	for name, tc := range map[string]struct {
		files string
		key   model.Reference
		want  []string
	}{
		"an ExternalSecret as its target":   {file("a.yaml", external), secret("made"), []string{"a"}},
		"not under its own name then":       {file("a.yaml", external), secret("a"), nil},
		"a SealedSecret under its own name": {file("a.yaml", pipelinetest.Object(sealedSecret, "name: a", "")), secret("a"), []string{"a"}},
		"a generator by its artifact":       {file("a.yaml", generator("")), render.GeneratorKey("default", "made"), []string{"a"}},
		"one with a pattern without a name": {file("a.yaml", generator("pathPattern: a")), render.GeneratorKey("default", ""), []string{"a"}},
		"cluster Secrets, however far away": {file("units/a.yaml", labelled("Secret", "a", "cluster")) + file("b.yaml", labelled("Secret", "b", "cluster")), render.ClusterSecrets, []string{"a", "b"}},
		"nothing else among those":          {file("a.yaml", labelled("Secret", "a", "repository"), labelled("ConfigMap", "b", "cluster")), render.ClusterSecrets, nil},
		"a source of a broken build, apart": {building("a.yaml, broken.yaml", gitSource("a", fleetURL)), unbuilt, []string{"a"}},
		"not if it has no URL":              {building("a.yaml, broken.yaml", pipelinetest.Object(gitRepository, "name: a", "")), unbuilt, nil},
		"not if the build works":            {building("a.yaml", gitSource("a", fleetURL)), unbuilt, nil},
	} {
		t.Run(name, func(t *testing.T) {
			found := repository{files: file("units/probe.yaml", probe) + tc.files}.recipe(t).Find(tc.key)
			assert.ElementsMatch(t, tc.want, lists.Map(found, func(o *render.Object) string { return o.Name }))
		})
	}
}
