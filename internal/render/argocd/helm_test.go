package argocd_test

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

func withValues(template, options string) string {
	return application("helm: {"+options+"}") + pipelinetest.Chart("pools", template)
}

func TestLayersOfValues(t *testing.T) {
	layers := func(options string) string {
		return withValues(printsValues, options) + file("pools/a.yaml", "a: file") + file("pools/b.yaml", "a: later") + file("shared/a.yaml", "a: shared") + file("pools/u.yaml", "a: named")
	}
	const parameter = "parameters: [{name: a, value: parameter}]"
	broken := func(reason string) []string { return []string{"broken, any objects: " + reason + "..."} }
	pipelinetest.Run(t, pipelinetest.Options(), map[string]pipelinetest.Case{
		"a later file wins":                     {Files: layers("valueFiles: [a.yaml, b.yaml]"), Want: spec("a:later")},
		"a path starts at the chart":            {Files: layers("valueFiles: [../shared/a.yaml]"), Want: spec("a:shared")},
		"an absolute one starts at the root":    {Files: layers("valueFiles: [/shared/a.yaml]"), Want: spec("a:shared")},
		"it may have build variables":           {Files: layers("valueFiles: [$ARGOCD_APP_NAME.yaml]"), Want: spec("a:named")},
		"inline values win over files":          {Files: layers("valueFiles: [a.yaml], values: 'a: inline'"), Want: spec("a:inline")},
		"valuesObject replaces them":            {Files: layers("values: 'b: inline', valuesObject: {a: object}"), Want: spec("a:object")},
		"parameters win over those":             {Files: layers("valuesObject: {a: object}, " + parameter), Want: spec("a:parameter")},
		"string parameters win over the others": {Files: layers("parameters: [{name: a, value: forced, forceString: true}, {name: a, value: later}]"), Want: spec("a:forced")},
		"file parameters win over all":          {Files: layers("fileParameters: [{name: a, path: a.yaml}], " + parameter), Want: spec(`a:a: file\n`)},
		"a comma stays in its value":            {Files: layers("parameters: [{name: a, value: 'x,b=y'}]"), Want: spec("a:x,b=y")},
		"braces make a list":                    {Files: layers("parameters: [{name: a, value: '{p,q}'}]"), Want: spec("a:[p,q]")},
		"a closing brace alone does not":        {Files: layers("parameters: [{name: a, value: 'p,q}'}]"), Want: spec("a:p,q}")},
		"inline values must be a map":           {Files: layers("values: '[a]'"), Want: broken("the inline values are not valid YAML")},
		"a parameter must have a valid name":    {Files: layers("parameters: [{name: 'a[x]', value: b}]"), Want: broken("a Helm parameter does not fit")},
		"a file parameter must exist": {
			Files: layers("ignoreMissingValueFiles: true, fileParameters: [{name: a, path: absent}]"), Want: broken("the values file pools/absent does not exist"),
		},
	})
}

func TestOnlyForceStringKeepsANumberAText(t *testing.T) {
	files := withValues(strings.Replace(printsValues, "{{ toJson .Values }}", "{a: {{ kindOf .Values.a }}, b: {{ kindOf .Values.b }}}", 1),
		"parameters: [{name: a, value: '1'}, {name: b, value: '1', forceString: true}]")
	assert.Equal(t, spec("a:int64,b:string"), pipelinetest.Outline(t, pipelinetest.Options(), files))
}

func TestOptionsOfARelease(t *testing.T) {
	release := strings.Replace(printsValues, "{{ toJson .Values }}", "{release: {{ .Release.Namespace }}/{{ .Release.Name }}}", 1)
	schema := file("pools/values.schema.json", `{"required": ["size"]}`)
	pipelinetest.Run(t, pipelinetest.Options(), map[string]pipelinetest.Case{
		"it is named after the Application": {Files: withValues(release, ""), Want: spec("release:team/u")},
		"unless it has its own name":        {Files: withValues(release, "releaseName: own, namespace: other"), Want: spec("release:other/own")},
		"its values must fit the schema":    {Files: withValues(printsValues, "") + schema, Want: []string{"rejects values..."}},
		"unless that is skipped":            {Files: withValues(printsValues, "skipSchemaValidation: true") + schema, Want: spec("")},
	})
	crds := file("pools/crds/a.yaml", pipelinetest.Object(model.CRDKind, "name: widgets.example.com", ""))
	assert.Equal(t, []string{"widgets.example.com"}, delivered(unitOf(t, withValues("", "")+crds)))
	assert.Empty(t, delivered(unitOf(t, withValues("", "skipCrds: true")+crds)))
}

func TestValuesFilesThatCannotBeRead(t *testing.T) {
	const (
		hidden  = "latent, only fields: it uses Helm values that are encrypted or not in the repository"
		takes   = "latent, only fields: a field that can replace machines depends on encrypted values"
		standIn = "team/a {size:ENC[not known]} unknown: spec.size"
		url     = "'https://example.com/values.yaml'"
	)
	taking := func(options string) string {
		return withValues(printsSize, options) + file("pools/a.yaml", "size: a") + file("pools/whole.yaml", ciphertext) +
			file("pools/sops.yaml", "{size: '"+ciphertext+"', sops: {mac: a}}")
	}
	overridable := []string{"team/a {size:a} unknown: spec.size", hidden}
	pipelinetest.Run(t, pipelinetest.Options(), map[string]pipelinetest.Case{
		"a URL may override earlier files":           {Files: taking("valueFiles: [a.yaml, " + url + "]"), Want: overridable},
		"so may a file that is encrypted as a whole": {Files: taking("valueFiles: [a.yaml, whole.yaml]"), Want: overridable},
		"neither overrides later ones":               {Files: taking("valueFiles: [" + url + ", whole.yaml, a.yaml]"), Want: []string{"team/a {size:a}", hidden}},
		"a SOPS file hides only its values":          {Files: taking("valueFiles: [sops.yaml]"), Want: []string{standIn, takes}},
		"helm-secrets reads a file of the chart":     {Files: taking("valueFiles: ['secrets+age-import:///key.txt?a.yaml']"), Want: spec("size:a")},
		"an encrypted file parameter is one value":   {Files: taking("fileParameters: [{name: size, path: sops.yaml}]"), Want: []string{standIn, takes, hidden}},
		"it hides no other":                          {Files: taking("valueFiles: [a.yaml], fileParameters: [{name: zone, path: " + url + "}]"), Want: []string{"team/a {size:a}", hidden}},
	})
}

func TestValuesOfAPublishedChart(t *testing.T) {
	options := pipelinetest.Options()
	archive := pipelinetest.Archive(t, pipelinetest.Chart("pool", printsSize)+file("pool/envs/a.yaml", "size: a")+file("pool/envs/b.yaml", "size: b"))
	options.Remote = &render.Remote{Chart: func(context.Context, string, string, string) ([]byte, error) { return archive, nil }}
	taking := func(files string) string {
		return withSpec("sources: [{"+chartsURL+", chart: pool, targetRevision: 1.0.0, helm: {valueFiles: ["+files+"]}}, {"+fleetURL+", ref: fleet}, "+
			"{repoURL: 'https://git.example.com/other', ref: other}]") + file("envs/a.yaml", "size: fleet")
	}
	missing := func(name string) []string {
		return []string{"broken, any objects: the values file " + name + " does not exist"}
	}
	pipelinetest.Run(t, options, map[string]pipelinetest.Case{
		"a path is inside the chart": {Files: taking("envs/a.yaml"), Want: spec("size:a")},
		"so is a glob":               {Files: taking("'envs/*.yaml'"), Want: spec("size:b")},
		"a file must exist there":    {Files: taking("envs/c.yaml"), Want: missing("envs/c.yaml")},
		"a glob must match there":    {Files: taking("'other/*.yaml'"), Want: missing("other/*.yaml")},
		"a ref names another source": {Files: taking("$fleet/envs/a.yaml"), Want: spec("size:fleet")},
		"one that is not at hand may set any": {
			Files: taking("$other/values/a.yaml"),
			Want:  []string{"team/a {size:none} unknown: spec.size", "unavailable, any objects: its source git.example.com/other is not in this repository", "latent, only fields: it uses Helm values..."},
		},
	})
}
