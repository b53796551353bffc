package render_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// download is a chart with a digest. The empty one is not at hand.
type download string

func (download) Prefetch()                   {}
func (download) Files() []string             { return nil }
func (d download) Downloads() (string, bool) { return string(d), d != "" }

// release plans a unit whose chart gives an output.
func release(c render.Chart, output *render.Output) func(*render.Recipe) {
	return func(r *render.Recipe) {
		r.UseChart(c)
		r.AddStep(func(out *render.Output) { *out = *output })
	}
}

// recalled renders a unit, and returns it as the next run finds it.
func recalled(t *testing.T, first, next func(*render.Recipe)) *render.Unit {
	t.Helper()
	entries := map[string][]byte{}
	repo := repository{files: file("u.yaml", probe), plan: first, summaries: &render.Summaries{
		Load:  func(key string) []byte { return entries[key] },
		Store: func(key string, entry []byte) { entries[key] = entry },
	}}
	repo.rendered(t)
	repo.plan = next
	u := named(t, repo.graph(t).Units(), "probe")
	render.LoadSummaries([]*render.Unit{u})
	return u
}

func TestWhichReleasesAreAddOns(t *testing.T) {
	crd := func(name string) *render.Output {
		return outputOf(t, pipelinetest.Object(model.CRDKind, "name: "+name, ""))
	}
	for name, tc := range map[string]struct {
		output *render.Output
		want   bool
	}{
		"one with workloads and values":      {outputOf(t, pipelinetest.Object(deployment, "name: a", "")+variable("1")), true},
		"one with a SealedSecret":            {outputOf(t, pipelinetest.Object(sealedSecret, "name: a", "")), true},
		"one with an unrelated CRD":          {crd("widgets.example.com"), true},
		"one with a latent gap":              {&render.Output{Gaps: []render.Gap{{Cause: render.MattersIfChanged}}}, true},
		"none with a CRD of Cluster API":     {crd("machines.cluster.x-k8s.io"), false},
		"none with a pool":                   {outputOf(t, anyPool), false},
		"none with a unit":                   {outputOf(t, fluxUnit("child", "path: ./absent")), false},
		"none with a custom resource":        {outputOf(t, pipelinetest.Object(widget, "name: a", "")), false},
		"none with an approval":              {outputOf(t, core("ConfigMap", "name: a, labels: {"+manifest.ApprovalLabel+": 'true'}", "")), false},
		"none with a cluster Secret":         {outputOf(t, core("Secret", "name: a, labels: {argocd.argoproj.io/secret-type: cluster}", "")), false},
		"none with a node configuration":     {outputOf(t, core("ConfigMap", "name: a", "data: {config: 'apiVersion: machineconfiguration.openshift.io/v1'}")), false},
		"none that fails":                    {&render.Output{Gaps: []render.Gap{{Cause: render.Broken}}}, false},
		"none that other values give pools":  {&render.Output{Unbounded: true}, false},
		"none with an answer to its lookups": {&render.Output{Answered: "digest"}, false},
	} {
		t.Run(name, func(t *testing.T) {
			plan := release(download("a"), tc.output)
			assert.Equal(t, tc.want, recalled(t, plan, plan).IsAddOn())
		})
	}
}

func TestWhenASummaryHolds(t *testing.T) {
	addOn, missing := release(download("a"), new(render.Output)), release(download(""), new(render.Output))
	withInput := func(r *render.Recipe) {
		addOn(r)
		r.RecordInput("value")
	}
	withFile := func(r *render.Recipe) {
		addOn(r)
		r.WillDownload("file", func() {})
	}
	for name, tc := range map[string]struct {
		first, next func(*render.Recipe)
		want        bool
	}{
		"for the same chart and inputs":        {withInput, withInput, true},
		"not for other inputs":                 {addOn, withInput, false},
		"not if the chart is published again":  {addOn, release(download("b"), new(render.Output)), false},
		"not if the chart is not at hand":      {missing, missing, false},
		"not for a unit with other downloads":  {withFile, withFile, false},
		"not for a unit that renders no chart": {func(*render.Recipe) {}, func(*render.Recipe) {}, false},
	} {
		t.Run(name, func(t *testing.T) { assert.Equal(t, tc.want, recalled(t, tc.first, tc.next).IsAddOn()) })
	}
}

func TestWhatAnAddOnMayHold(t *testing.T) {
	another := func(name string, opaque ...render.Opaque) *render.Output {
		out := outputOf(t, core("Secret", "name: '"+name+"'", ""))
		out.Objects[0].Opaque = opaque
		return out
	}
	login := render.NamesOf([]model.Reference{{GroupKind: manifest.Secret, Namespace: "any", Name: "login"}})
	for name, tc := range map[string]struct {
		output *render.Output
		want   bool
	}{
		"an object that it renders":             {another("login"), true},
		"none of another name":                  {another("other"), false},
		"none of another kind":                  {outputOf(t, core("ConfigMap", "name: login", "")), false},
		"the Secret of a SealedSecret":          {outputOf(t, pipelinetest.Object(sealedSecret, "name: login", "")), true},
		"any name, if a variable gives it":      {another("${name}"), true},
		"any name, if a hidden value gives it":  {another("other", render.Opaque{Field: "metadata.name"}), true},
		"no other name for hidden data":         {another("other", render.Opaque{Field: "data.a"}), false},
		"no other name for a hidden condition":  {another("other", render.Opaque{Field: "spec", Guard: true}), false},
		"what a gap lists":                      {&render.Output{Gaps: []render.Gap{{Cause: render.MattersIfChanged, Bounds: render.Bounds{Listed: []kinds.Link{{Kind: "Secret"}}}}}}, true},
		"anything, if the release is no add-on": {outputOf(t, anyPool), true},
	} {
		t.Run(name, func(t *testing.T) {
			plan := release(download("a"), tc.output)
			assert.Equal(t, tc.want, recalled(t, plan, plan).MayHold(login))
		})
	}
}
