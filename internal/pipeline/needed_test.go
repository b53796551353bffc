package pipeline_test

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

const (
	infrastructure = "infrastructure.cluster.x-k8s.io"
	toTemplate     = "{apiGroup: " + infrastructure + ", kind: DockerMachineTemplate, name: small}"
)

var (
	template     = pipelinetest.Object(model.GroupKind{Group: infrastructure, Kind: "DockerMachineTemplate"}, "name: small", "image: one")
	cluster      = pipelinetest.Object(model.ClusterKind, "name: prod", "")
	workers      = pool("workers", "clusterName: prod, replicas: 1, infrastructureRef: "+toTemplate)
	class        = pipelinetest.Object(model.ClusterClassKind, "name: general", "workers: {templateRef: "+toTemplate+"}")
	classCluster = pipelinetest.Object(model.ClusterKind, "name: prod", "topology: {classRef: {name: general}, version: v1.33.0, workers: {machineDeployments: [{replicas: 1}]}}")

	addReplica = [2]string{"replicas: 1", "replicas: 2"}
	editBanner = [2]string{"text: hello", "text: welcome"}
)

func configMap(name string) string {
	return "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: " + name + "}\ndata: {text: hello}\n"
}

func source(kind, name, url string) string {
	return pipelinetest.Object(model.GroupKind{Group: wellknown.FluxSourceGroup, Kind: kind}, "name: "+name, "url: '"+url+"'")
}

func release(name, chart, spec string) string {
	return pipelinetest.Object(manifest.HelmRelease, "name: "+name, "chart: {spec: {chart: "+chart+", version: 1.0.0, sourceRef: {kind: HelmRepository, name: charts}}}, "+spec)
}

// fleet is a Flux repository that delivers the objects, and the release "other" of the published chart "other".
func fleet(objects string) string {
	return "-- README.md --\nour fleet\n-- fleet/sync.yaml --\n" +
		pipelinetest.Object(manifest.Kustomization, "name: flux-system", "path: ./fleet, sourceRef: {kind: GitRepository, name: flux-system}") +
		source("GitRepository", "flux-system", "https://git.example.com/fleet") + source("HelmRepository", "charts", "https://charts.example.com") +
		release("other", "other", "") + "-- fleet/objects.yaml --\n" + objects
}

// rendersOther compares a repository with its edit as --changed-only does, and reports whether the release "other" is rendered.
func rendersOther(t *testing.T, options pipeline.Options, base, head *revision.Tree) bool {
	t.Helper()
	revisions, err := pipeline.RevisionsOf(t.Context(), options, head, base)
	require.NoError(t, err)
	change, err := revisions.Compare(pipeline.Mode{ChangedOnly: true})
	require.NoError(t, err)
	for _, u := range change.Units.Head {
		if u.Name == "other" {
			return !u.Pending
		}
	}
	require.Fail(t, "the release is not found")
	return false
}

func edited(t *testing.T, files string, edit [2]string) (base, head *revision.Tree) {
	t.Helper()
	require.Contains(t, files, edit[0])
	return pipelinetest.Tree(files), pipelinetest.Tree(strings.Replace(files, edit[0], edit[1], 1))
}

func TestWhenAnUnchangedChartIsNeeded(t *testing.T) {
	pools, addOn := fleet(workers+template+cluster), configMap("settings")
	nodePool := pipelinetest.Object(model.NodePoolKind, "name: workers", "clusterName: prod, replicas: 1, config: [{name: chrony}]")
	ownRelease := func(spec string) string {
		return fleet(template + cluster + release("own", "pool", "values: {replicas: 1}, "+spec))
	}
	byArgoCD := func(helm string) string {
		app := pipelinetest.Object(manifest.Application, "name: other", "source: {repoURL: 'https://charts.example.com', chart: other, targetRevision: 1.0.0, helm: {"+helm+"}}")
		return replaced(t, pools, [2]string{release("other", "other", ""), app})
	}
	otherWith := func(spec string) string {
		return replaced(t, pools, [2]string{release("other", "other", ""), release("other", "other", spec)})
	}
	for name, tc := range map[string]struct {
		// holds is the template of the chart.
		files, holds string
		edit         [2]string
		needed       bool
	}{
		"not for documentation":             {pools, workers, [2]string{"our fleet", "the fleet"}, false},
		"not for a pool":                    {pools, addOn, addReplica, false},
		"not for a template":                {pools, addOn, editImage, false},
		"not for the workers of a topology": {fleet(classCluster + class + template), addOn, addReplica, false},
		"not for a pool of another chart":   {ownRelease(""), addOn, addReplica, false},
		"not under Argo CD":                 {byArgoCD(""), addOn, addReplica, false},
		"not with values of its own":        {otherWith("values: {size: small}"), addOn, addReplica, false},

		"it holds a pool":                  {pools, workers, addReplica, true},
		"it holds a controller":            {pools, controller, addReplica, true},
		"it holds a CRD of Cluster API":    {pools, pipelinetest.Object(model.CRDKind, "name: machinedeployments.cluster.x-k8s.io", ""), addReplica, true},
		"it holds a unit":                  {pools, release("child", "pool", ""), addReplica, true},
		"its values hold a pool":           {otherWith("values: {extra: {apiVersion: cluster.x-k8s.io/v1beta2, kind: MachinePool}}"), addOn, addReplica, true},
		"so do those of an Application":    {byArgoCD("valuesObject: {group: cluster.x-k8s.io, kind: MachinePool}"), addOn, addReplica, true},
		"its values hold a unit":           {otherWith("values: {extra: {apiVersion: argoproj.io/v1alpha1, kind: Application}}"), addOn, addReplica, true},
		"its values read its files":        {otherWith("values: {extra: '{{ .Files.Get .Values.name }}'}"), addOn, addReplica, true},
		"its values are encrypted":         {otherWith("values: {extra: '" + manifest.CiphertextPrefix + "data:a,type:str]'}"), addOn, addReplica, true},
		"its values are elsewhere":         {otherWith("valuesFrom: [{kind: ConfigMap, name: absent}]"), addOn, addReplica, true},
		"it may configure a NodePool":      {fleet(nodePool), addOn, addReplica, true},
		"it may use an edited ConfigMap":   {fleet(configMap("banner")), addOn, editBanner, true},
		"it may bear on a deleted pool":    {pools, addOn, [2]string{workers, ""}, true},
		"it may hold the values of a pool": {ownRelease("valuesFrom: [{kind: ConfigMap, name: absent}]"), addOn, addReplica, true},
	} {
		t.Run(name, func(t *testing.T) {
			options := pipelinetest.Options()
			options.Remote = pipelinetest.Published(t, map[string]string{
				"other": tc.holds,
				"pool":  pool("'{{ .Release.Name }}'", "clusterName: prod, infrastructureRef: "+toTemplate+", replicas: {{ .Values.replicas | default 0 }} "),
			})
			base, head := edited(t, tc.files, tc.edit)
			assert.Equal(t, tc.needed, rendersOther(t, options, base, head))
		})
	}
}

// memory is a cache of summaries.
type memory struct{ entries sync.Map }

func (m *memory) options(t *testing.T, setup, otherTemplate string) pipeline.Options {
	options := pipelinetest.Options()
	options.Remote = pipelinetest.Published(t, map[string]string{"other": otherTemplate, "pool": workers})
	options.Summaries = &render.Summaries{
		Setup: setup,
		Store: func(key string, entry []byte) { m.entries.Store(key, entry) },
		Load: func(key string) []byte {
			stored, _ := m.entries.Load(key)
			entry, _ := stored.([]byte)
			return entry
		},
	}
	return options
}

func TestWhatAWarmCacheLeavesOut(t *testing.T) {
	const lookup = `{{ $found := lookup "v1" "ConfigMap" "default" "cluster-facts" }}` + "\n"
	labeled := func(kind, label string) string {
		return "{apiVersion: v1, kind: " + kind + ", metadata: {name: a, labels: {" + label + "}}}"
	}
	for name, tc := range map[string]struct {
		// holds is the template of the chart, and objects are in the repository beside the edited ConfigMap.
		holds, objects string
		needed         bool
	}{
		"another ConfigMap":        {holds: configMap("settings")},
		"a Deployment":             {holds: pipelinetest.Object(model.GroupKind{Group: "apps", Kind: "Deployment"}, "name: web", "")},
		"a CRD of its own":         {holds: pipelinetest.Object(model.CRDKind, "name: widgets.example.com", "")},
		"a lookup for a ConfigMap": {holds: lookup + "{{ if $found }}\n" + configMap("settings") + "{{ end }}"},

		"a pool":                      {holds: workers, needed: true},
		"a unit":                      {holds: release("child", "pool", ""), needed: true},
		"a pool behind a lookup":      {holds: lookup + "{{ if $found }}\n" + workers + "{{ end }}", needed: true},
		"a pool inside a ConfigMap":   {holds: fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {pool: %q}}", workers), needed: true},
		"a CRD of Cluster API":        {holds: pipelinetest.Object(model.CRDKind, "name: dockerclusters."+infrastructure, ""), needed: true},
		"a kind of machineKinds":      {holds: pipelinetest.Object(model.GroupKind{Group: "example.com", Kind: "Widget"}, "name: a", ""), needed: true},
		"an approval":                 {holds: labeled("ConfigMap", manifest.ApprovalLabel+": a"), needed: true},
		"a cluster Secret of Argo CD": {holds: labeled("Secret", "argocd.argoproj.io/secret-type: cluster"), needed: true},
		"an error":                    {holds: `{{ fail "no" }}`, needed: true},
		"the edited ConfigMap":        {holds: configMap("banner"), needed: true},
		"a ConfigMap of unknown name": {holds: lookup + configMap(`'{{ dig "data" "name" "none" $found }}'`), needed: true},
		"the values of another unit": {
			holds: configMap("settings"), objects: release("own", "pool", "valuesFrom: [{kind: ConfigMap, name: settings}]"), needed: true,
		},
		"the configuration of a NodePool": {
			holds: configMap("chrony"), objects: pipelinetest.Object(model.NodePoolKind, "name: a", "config: [{name: chrony}]"), needed: true,
		},
	} {
		t.Run(name, func(t *testing.T) {
			cache := new(memory)
			base, head := edited(t, fleet(configMap("banner")+tc.objects), editBanner)
			require.True(t, rendersOther(t, cache.options(t, "v1", tc.holds), base, head), "with a cold cache")
			assert.Equal(t, tc.needed, rendersOther(t, cache.options(t, "v1", tc.holds), base, head))
		})
	}
}

func TestWhatOutdatesASummary(t *testing.T) {
	files, addOn := fleet(configMap("banner")), configMap("settings")
	for name, tc := range map[string]struct{ setup, holds, files string }{
		"another version of this program":      {"v2", addOn, files},
		"another chart under the same version": {"v1", workers, files},
		"other values":                         {"v1", addOn, strings.Replace(files, "name: charts}}}, ", "name: charts}}}, values: {a: b}", 1)},
	} {
		t.Run(name, func(t *testing.T) {
			cache := new(memory)
			base, head := edited(t, files, editBanner)
			rendersOther(t, cache.options(t, "v1", addOn), base, head)
			base, head = edited(t, tc.files, editBanner)
			assert.True(t, rendersOther(t, cache.options(t, tc.setup, tc.holds), base, head))
		})
	}
}

func TestASummaryHasNoValueAndNoPlainName(t *testing.T) {
	cache := new(memory)
	base, head := edited(t, fleet(configMap("banner")), editBanner)
	rendersOther(t, cache.options(t, "v1", "{apiVersion: v1, kind: Secret, metadata: {name: hunter1}, stringData: {password: hunter2}}"), base, head)
	var stored string
	for key, entry := range cache.entries.Range {
		stored += fmt.Sprintf("%s %s", key, entry)
	}
	assert.Contains(t, stored, "Secret")
	assert.NotContains(t, stored, "hunter")
}

func TestAChartWithDependencies(t *testing.T) {
	const umbrella = "-- umbrella/Chart.yaml --\n{apiVersion: v2, name: umbrella, version: 1.0.0, dependencies: [{name: other, version: 1.0.0, repository: 'https://charts.example.com'}]}\n"
	files := strings.Replace(fleet(configMap("banner")), "chart: other, version: 1.0.0, sourceRef: {kind: HelmRepository, name: charts}", "chart: ./umbrella", 1) + umbrella
	base, head := edited(t, files, editBanner)

	t.Run("it is an add-on for as long as its downloads stay the same", func(t *testing.T) {
		cache := new(memory)
		require.True(t, rendersOther(t, cache.options(t, "v1", configMap("settings")), base, head))
		assert.False(t, rendersOther(t, cache.options(t, "v1", configMap("settings")), base, head))
		assert.True(t, rendersOther(t, cache.options(t, "v1", workers), base, head))
	})

	for holds, needed := range map[string]bool{configMap("settings"): false, release("child", "pool", ""): true} {
		t.Run(fmt.Sprint("a vendored one is rendered at once if it may define units: ", needed), func(t *testing.T) {
			vendored := func(text *revision.Tree) *revision.Tree {
				all := map[string][]byte{"umbrella/charts/other-1.0.0.tgz": pipelinetest.Archive(t, pipelinetest.Chart("other", holds))}
				for _, name := range text.Files(".") {
					all[name], _ = text.ReadFile(name)
				}
				return revision.FromFiles(all)
			}
			base, head := edited(t, files, [2]string{"our fleet", "the fleet"})
			assert.Equal(t, needed, rendersOther(t, pipelinetest.Options(), vendored(base), vendored(head)))
		})
	}
}

// controller installs a release of Cluster API.
var controller = pipelinetest.Object(model.GroupKind{Group: "operator.cluster.x-k8s.io", Kind: "CoreProvider"}, "name: cluster-api", "version: v1.33.0")

// renderedUnits leaves out plain files, which are read in any case.
func renderedUnits(change *pipeline.Change) []string {
	return lists.FilterMap(change.Units.Head, func(u *target.Unit) (string, bool) { return u.Name, !u.Pending && u.Kind != string(discover.Manifests) })
}

func TestWhichUnchangedUnitsAChangeNeeds(t *testing.T) {
	const (
		nothing   = ""
		noCluster = "template values workload"
		all       = "template cluster values workload"
	)
	delivered := func(name, objects string) string {
		return file(name+".yaml", fluxKustomization(name, "path: ./"+name)) + file(name+"/objects.yaml", objects)
	}
	unchanged := delivered("template", strings.Replace(template, "small", "large", 1)) + delivered("cluster", pipelinetest.Object(model.ClusterKind, "name: test", "")) +
		delivered("values", configMap("settings")) + delivered("workload", strings.Replace(web, "web", "api", 1))
	of := func(group, kind string) string {
		return pipelinetest.Object(model.GroupKind{Group: group, Kind: kind}, "name: a", "replicas: 1")
	}
	embedded := fmt.Sprintf("{pool: %q}", workers)
	wrapper := pipelinetest.Object(model.GroupKind{Group: "example.com", Kind: "Bundle"}, "name: a", "manifests: "+embedded)
	deployed := strings.Replace(web, "name: web", "name: capi-controller-manager, labels: {cluster.x-k8s.io/provider: cluster-api}", 1)
	deployed = strings.Replace(deployed, "replicas: 1", "template: {spec: {containers: [{name: manager, image: 'registry.k8s.io/cluster-api/cluster-api-controller:v1.33.0'}]}}", 1)
	for name, tc := range map[string]struct {
		objects string
		edit    [2]string
		want    string
	}{
		"a workload needs nothing":                   {web, addReplica, nothing},
		"a comment needs nothing":                    {workers + "# our fleet", editReadme, nothing},
		"so does a new controller":                   {web, [2]string{web, deployed}, all},
		"an updated Cluster needs no other Cluster":  {classCluster, addReplica, noCluster},
		"unless that one has the same name":          {strings.Replace(classCluster, "prod", "test", 1), addReplica, all},
		"a new minor needs any controller":           {classCluster, editVersion, all},
		"a ConfigMap takes the full run":             {configMap("banner"), editBanner, all},
		"a new Cluster needs the other Clusters":     {web, [2]string{web, classCluster}, all},
		"so does a Cluster beside a NodePool":        {classCluster + of(wellknown.HyperShiftGroup, "NodePool"), addReplica, all},
		"so does a Cluster with several homes":       {classCluster + kustomized("staging", pipelinetest.Object(model.ClusterKind, "name: staging", "")), addReplica, all + " staging"},
		"so does a pool":                             {workers, addReplica, all},
		"so does a Namespace":                        {of("", "Namespace"), addReplica, all},
		"so does a CRD":                              {of(model.CRDKind.Group, model.CRDKind.Kind), [2]string{"name: a}", "name: b}"}, all},
		"so does a host":                             {of("metal3.io", "BareMetalHost"), addReplica, all},
		"so does a kind in the group of a product":   {of("k0rdent.mirantis.com", "Credential"), addReplica, all},
		"so does a ConfigMap that embeds a pool":     {strings.Replace(configMap("a"), "{text: hello}", embedded, 1), addReplica, all},
		"so does a new object that embeds a pool":    {web, [2]string{web, wrapper}, all},
		"so does the removal of such an object":      {wrapper, [2]string{wrapper, web}, all},
		"so does an updated controller":              {deployed, editVersion, all},
		"a ClusterClass needs every unit":            {class, [2]string{"name: small", "name: large"}, all},
		"a pin needs any unit that has a controller": {strings.Replace(classCluster, "replicas: 1", "replicas: 1, version: v1.32.0", 1), addReplica, all},
		"so does a custom kind":                      {of("example.com", "Widget"), addReplica, all},
		"so does a ConfigMap beside a pin":           {configMap("banner") + strings.Replace(classCluster, "replicas: 1", "version: v1.32.0", 1), editBanner, all},
		"so does an upgrade that may hang":           {classCluster, [2]string{"v1.33.0", "v1.33.12"}, all},
	} {
		t.Run(name, func(t *testing.T) {
			before := delivered("edited", tc.objects)
			change := compared(t, unchanged+before, unchanged+replaced(t, before, tc.edit), pipeline.Mode{ChangedOnly: true})
			assert.ElementsMatch(t, strings.Fields("edited "+tc.want), renderedUnits(change))
		})
	}
}

func TestWhatIsRenderedOutsideOfTheSelection(t *testing.T) {
	changedOnly := pipeline.Mode{ChangedOnly: true}
	for name, tc := range map[string]struct {
		objects  string
		edit     [2]string
		mode     pipeline.Mode
		rendered bool
	}{
		"a changed template":                   {template, editImage, changedOnly, true},
		"not a changed workload":               {web, addReplica, changedOnly, false},
		"not an unchanged template":            {template, editReadme, changedOnly, false},
		"in a full run, an unchanged template": {template, editReadme, pipeline.Mode{}, true},
		"in a full run, no workload":           {web, editReadme, pipeline.Mode{}, false},
	} {
		t.Run(name, func(t *testing.T) {
			before := file("README.md", "our fleet") + kustomized("outside", tc.objects) + file("team/a.yaml", configMap("settings"))
			change := comparedBelow(t, "team", before, replaced(t, before, tc.edit), tc.mode)
			assert.Equal(t, tc.rendered, slices.Contains(renderedUnits(change), "outside"))
		})
	}
}

func TestWhenAUnitCountsAsTouched(t *testing.T) {
	definition := func(spec string) *render.Object {
		return &render.Object{Object: dump(t, fluxKustomization("a", spec)).Plain.All()[0]}
	}
	pair := func() *target.Unit {
		u := &target.Unit{Unit: &render.Unit{Definition: definition("prune: true")}}
		u.OtherSide = &target.Unit{Unit: &render.Unit{Definition: definition("prune: true")}, OtherSide: u}
		return u
	}
	for name, tc := range map[string]struct {
		change func(u *target.Unit)
		want   bool
	}{
		"it is new":                          {func(u *target.Unit) { u.OtherSide = nil }, true},
		"its inputs change":                  {func(u *target.Unit) { u.ChangeDigest = "other" }, true},
		"a file beside its inputs changes":   {func(u *target.Unit) { u.PossibleInputsDigest = "other" }, true},
		"it moves to another home":           {func(u *target.Unit) { u.ManagementClusterPath = "other" }, true},
		"its objects may be deleted":         {func(u *target.Unit) { u.DeletionRisk = wording.Unstored("its parent is removed") }, true},
		"its definition changes":             {func(u *target.Unit) { u.Definition = definition("prune: false") }, true},
		"its parent's definition changes":    {func(u *target.Unit) { u.ParentUnit.Definition = definition("prune: false") }, true},
		"it gets another parent":             {func(u *target.Unit) { u.ParentUnit = pair() }, true},
		"it gets a new parent":               {func(u *target.Unit) { u.ParentUnit.OtherSide, u.OtherSide.ParentUnit = nil, nil }, true},
		"not if all stays":                   {func(*target.Unit) {}, false},
		"not for another file of its parent": {func(u *target.Unit) { u.ParentUnit.ChangeDigest = "other" }, false},
		"not if it has no definition":        {func(u *target.Unit) { u.Definition, u.OtherSide.Definition = nil, nil }, false},
	} {
		t.Run(name, func(t *testing.T) {
			u, parent := pair(), pair()
			u.ParentUnit, u.OtherSide.ParentUnit = parent, parent.OtherSide
			tc.change(u)
			assert.Equal(t, tc.want, pipeline.Touched(u))
		})
	}
}
