package pipeline_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/capacity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

const (
	toConfig     = "{apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: join}"
	mirrorFile   = "{path: /etc/mirror, contentFrom: {secret: {name: mirror, key: hosts}}}"
	extraObjects = "{{ range .Values.extraObjects }}\n---\n{{ tpl (toYaml .) $ }}\n{{ end }}"
)

var (
	readsMirror = pipelinetest.Object(model.GroupKind{Group: "bootstrap.cluster.x-k8s.io", Kind: "KubeadmConfigTemplate"}, "name: join", "template: {spec: {files: ["+mirrorFile+"]}}")
	bareHost    = pipelinetest.Object(capacity.BareMetalHostKind, "name: rack-1", "online: true")
)

func poolBootedBy(bootstrap string) string {
	return pool("workers", "clusterName: prod, replicas: 1, template: {spec: {bootstrap: {"+bootstrap+"}, infrastructureRef: "+toTemplate+"}}")
}

func secretWithKey(name, key string) string {
	return "---\napiVersion: v1\nkind: Secret\nmetadata: {name: " + name + "}\nstringData: {" + key + ": text}\n"
}

func onProvider(name, objects string) string {
	return strings.ReplaceAll(objects, "DockerMachineTemplate", name+"MachineTemplate")
}

// renderedReleases compares as --changed-only does, and names the release of each rendered unit of both sides.
func renderedReleases(t *testing.T, options pipeline.Options, files string, edit [2]string) []string {
	t.Helper()
	base, head := edited(t, files, edit)
	revisions, err := pipeline.RevisionsOf(t.Context(), options, head, base)
	require.NoError(t, err)
	change, err := revisions.Compare(pipeline.Mode{ChangedOnly: true})
	require.NoError(t, err)

	var rendered []string
	for _, u := range slices.Concat(change.Units.Head, change.Units.Base) {
		if u.Kind == manifest.HelmRelease.Kind && !u.Pending {
			rendered = append(rendered, u.Name)
		}
	}
	return rendered
}

// These are the pull requests of the rows addons/ in hack/bench. A check that needs more input has
// to say which, in prerequisites.go, instead of rendering every add-on.
func TestHowManyAddOnsAPullRequestRenders(t *testing.T) {
	const releases = 5
	addOn := configMap("'{{ .Release.Name }}'") + strings.Replace(web, "replicas: 1", "imagePullSecrets: []", 1) + extraObjects
	var others string
	for i := 1; i < releases; i++ {
		others += release(fmt.Sprint("addon-", i), "other", "")
	}
	bump := [2]string{"version: 1.0.0", "version: 1.1.0"}
	withData := poolBootedBy("dataSecretName: boot") + template + cluster

	for name, tc := range map[string]struct {
		objects string
		edit    [2]string
		// cold and warm count the rendered units of both sides, without and with summaries.
		cold, warm int
	}{
		"documentation":                {withData, editReadme, 0, 0},
		"one more replica":             {withData, addReplica, 0, 0},
		"a ConfigMap":                  {withData, editBanner, 2 * releases, 0},
		"the next version of a chart":  {withData, bump, 2, 2},
		"the next minor":               {strings.Replace(withData, "bootstrap:", "version: v1.33.0, bootstrap:", 1), editVersion, 0, 0},
		"a template":                   {withData, editImage, 0, 0},
		"a pool that reads a Secret":   {poolBootedBy("configRef: "+toConfig) + readsMirror + template + cluster, addReplica, 0, 0},
		"a pool that takes hosts":      {onProvider("Metal3", withData), addReplica, 0, 0},
		"a pool that takes addresses":  {onProvider("VSphere", withData), addReplica, 0, 0},
		"the workers of a topology":    {classCluster + class + template, addReplica, 0, 0},
		"a pool without its templates": {poolBootedBy("configRef: "+toConfig) + cluster, addReplica, 0, 0},
	} {
		t.Run(name, func(t *testing.T) {
			files := fleet(tc.objects+configMap("banner")+others) + file("fleet/hosts.yaml", bareHost)
			cache := new(memory)
			renderedReleases(t, cache.options(t, "v1", addOn), files, editBanner) // fills it

			assert.Len(t, renderedReleases(t, new(memory).options(t, "v1", addOn), files, tc.edit), tc.cold, "with a cold cache")
			assert.Len(t, renderedReleases(t, cache.options(t, "v1", addOn), files, tc.edit), tc.warm, "with a warm cache")
		})
	}
}

func TestWhichChartsMaySupplyAPool(t *testing.T) {
	reading := poolBootedBy("configRef: "+toConfig) + readsMirror + template + cluster
	onMetal := onProvider("Metal3", workers+template+cluster)
	patching := strings.Replace(class, "workers:", "patches: [{definitions: [{jsonPatches: [{op: add, value: "+mirrorFile+"}]}]}], workers:", 1)
	withVariable := strings.Replace(classCluster, "workers:", "variables: [{name: files, value: ["+mirrorFile+"]}], workers:", 1)
	ownGroup := strings.NewReplacer(infrastructure, "infrastructure.example.com")
	lacksKey := secretWithKey("mirror", "config")
	sealed := pipelinetest.Object(model.GroupKind{Group: "bitnami.com", Kind: "SealedSecret"}, "name: mirror", "encryptedData: {config: a}")

	for name, tc := range map[string]struct {
		// holds is the template of the chart.
		objects, holds string
		edit           [2]string
		// cold and warm say whether the chart is rendered, without and with its summary.
		cold, warm bool
	}{
		"the Secret of a scaled pool":          {reading, lacksKey, addReplica, true, true},
		"that of a pool whose template rolls":  {reading, lacksKey, editImage, true, true},
		"that of a pool whose Cluster changes": {reading, lacksKey, [2]string{"name: prod}", "name: prod, labels: {a: b}}"}, true, true},
		"that of a template which it takes up": {poolBootedBy("dataSecretName: boot") + readsMirror + template, lacksKey, [2]string{"dataSecretName: boot", "configRef: " + toConfig}, true, true},
		"that of a class's template":           {classCluster + textedit.First(class, toTemplate, toConfig) + readsMirror, lacksKey, addReplica, true, true},
		"one that a patch may name":            {classCluster + patching + template, lacksKey, addReplica, true, true},
		"one that a variable may name":         {withVariable + class + template, lacksKey, addReplica, true, true},
		"one in a text with escapes":           {reading, `{{ print "apiVersion: v1\nkind:\tSecret\nmetadata: {name: mirror}" }}`, addReplica, true, true},
		"what makes the Secret":                {reading, sealed, addReplica, true, true},
		"a rival of one that lacks the key":    {reading + lacksKey, secretWithKey("mirror", "hosts"), addReplica, true, true},
		"a Secret of another name":             {reading, secretWithKey("other", "config"), addReplica, true, false},
		"hosts":                                {onMetal, bareHost, addReplica, true, true},
		"hosts for a topology":                 {onProvider("Metal3", classCluster+class+template), bareHost, addReplica, true, true},
		"hosts of Tinkerbell":                  {onProvider("Tinkerbell", workers+template), pipelinetest.Object(capacity.HardwareKind, "name: rack-1", ""), addReplica, true, true},
		"the controller, for a new minor":      {strings.Replace(reading, "bootstrap:", "version: v1.33.0, bootstrap:", 1), controller, editVersion, true, true},
		"a template of another API group":      {ownGroup.Replace(poolBootedBy("")), ownGroup.Replace(template), addReplica, true, true},
		"addresses":                            {onMetal, pipelinetest.Object(capacity.Metal3PoolKind, "name: nodes", ""), addReplica, true, true},

		"not if the key is found":       {reading + secretWithKey("mirror", "hosts"), lacksKey, addReplica, false, false},
		"not if any key will do":        {poolBootedBy("dataSecretName: mirror"), lacksKey, addReplica, false, false},
		"not for the pool of another":   {pool("second", "clusterName: test, replicas: 1") + reading, lacksKey, addReplica, false, false},
		"not for a plain topology":      {classCluster + class + template, lacksKey, addReplica, false, false},
		"no hosts for virtual machines": {workers + template, bareHost, addReplica, false, false},
	} {
		t.Run(name, func(t *testing.T) {
			files := fleet(tc.objects + configMap("banner"))
			cache := new(memory)
			isRendered := func(cache *memory, edit [2]string) bool {
				return len(renderedReleases(t, cache.options(t, "v1", tc.holds), files, edit)) > 0
			}

			assert.Equal(t, tc.cold, isRendered(new(memory), tc.edit), "with a cold cache")
			assert.Equal(t, tc.cold, !leavesOtherPending(t, argoFleet(tc.objects, pipelinetest.Chart("other", tc.holds), ""), tc.edit), "as a local chart")

			shortcut.Without(func() { require.True(t, isRendered(cache, tc.edit), "the slow way") })
			assert.Equal(t, tc.warm, isRendered(cache, tc.edit), "with a warm cache")
		})
	}
}

func TestValuesMaySupplyAPool(t *testing.T) {
	const values = "{extraObjects: [{apiVersion: metal3.io/v1alpha1, kind: BareMetalHost, metadata: {name: rack-1}}]}"
	onMetal := onProvider("Metal3", workers+template)
	chart := pipelinetest.Chart("other", extraObjects)

	assert.True(t, leavesOtherPending(t, argoFleet(onMetal, chart, ""), addReplica))
	assert.False(t, leavesOtherPending(t, argoFleet(onMetal, chart, "helm: {valuesObject: "+values+"}"), addReplica))
	assert.False(t, leavesOtherPending(t, argoFleet(onMetal, chart+file("values/other.yaml", values), "helm: {valueFiles: [/values/other.yaml]}"), addReplica))

	files := replaced(t, fleet(onMetal), [2]string{release("other", "other", ""), release("other", "other", "values: "+values)})
	assert.NotEmpty(t, renderedReleases(t, new(memory).options(t, "v1", extraObjects), files, addReplica))
}

func TestWhenOtherClustersCompeteWithAPool(t *testing.T) {
	addresses := pipelinetest.Object(capacity.InClusterIPPoolKind, "name: nodes", "")
	delivered := func(name, objects string) string {
		return file(name+".yaml", fluxKustomization(name, "path: ./"+name)) + file(name+"/objects.yaml", objects)
	}
	for name, tc := range map[string]struct {
		shared   string
		rendered bool
	}{
		"for hosts":              {onProvider("Metal3", class+template), true},
		"for addresses":          {onProvider("VSphere", class+template) + addresses, true},
		"not without an IP pool": {onProvider("VSphere", class+template), false},
		"not for containers":     {class + template + addresses, false},
	} {
		t.Run(name, func(t *testing.T) {
			before := delivered("prod", classCluster) + delivered("shared", tc.shared) + delivered("test", strings.Replace(classCluster, "prod", "test", 1))
			change := compared(t, before, replaced(t, before, addReplica), pipeline.Mode{ChangedOnly: true})
			isRendered := slices.ContainsFunc(change.Units.Head, func(u *target.Unit) bool { return u.Name == "test" && !u.Pending })
			assert.Equal(t, tc.rendered, isRendered)
		})
	}
}
