package cases

import (
	"encoding/base64"
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
)

var hiddenCharts = flag.Int("charts", 40, "how many random charts TestHiddenInputsHideNoRollout edits")

// hiding is a way to keep values out of sight.
type hiding int

const (
	shown hiding = iota
	encryptedFile
	encryptedValues
	missingSecret
)

// randomRelease is a chart with everything that it is rendered with.
type randomRelease struct {
	// flavor is an expression, and guard the condition of a second pool.
	flavor, guard            string
	defaults, secret, inline map[string]any
	// found is the data of the ConfigMap that the chart may look up.
	found map[string]any
}

var (
	textKeys = []string{"a", "b", "c"}
	flagKeys = []string{"on", "big"}
)

func oneOf(r *rand.Rand, options ...string) string { return options[r.IntN(len(options))] }

func randomValues(r *rand.Rand, percent int) map[string]any {
	values := map[string]any{}
	for _, key := range textKeys {
		if r.IntN(100) < percent {
			values[key] = oneOf(r, "x", "y", "z")
		}
	}
	for _, key := range flagKeys {
		if r.IntN(100) < percent {
			values[key] = r.IntN(2) == 0
		}
	}
	if r.IntN(100) < percent {
		values["more"] = map[string]any{oneOf(r, "k", "l"): oneOf(r, "x", "y")}
	}
	return values
}

func randomText(r *rand.Rand) string {
	key := oneOf(r, textKeys...)
	return oneOf(r, ".Values."+key, ".Values."+key, `(index .Values "`+key+`")`, `(dig "data" "`+key+`" "none" $found)`, `"`+oneOf(r, "x", "y")+`"`)
}

func randomCondition(r *rand.Rand) string {
	return oneOf(r, ".Values."+oneOf(r, flagKeys...), "not .Values."+oneOf(r, flagKeys...), "eq "+randomText(r)+" "+randomText(r),
		`hasKey .Values.more "k"`, "and .Values.on (ne "+randomText(r)+` "x")`, `.Capabilities.APIVersions.Has "example.com/v1"`)
}

func randomFlavor(r *rand.Rand, depth int) string {
	if depth == 0 {
		return "{{ " + randomText(r) + oneOf(r, "", " | upper", " | sha256sum | trunc 4") + " }}"
	}
	a, b, when := randomFlavor(r, depth-1), randomFlavor(r, 0), randomCondition(r)
	return oneOf(r, a,
		"{{ if "+when+" }}"+a+"{{ else }}"+b+"{{ end }}",
		"{{ $v := "+randomText(r)+" }}{{ if "+when+" }}{{ $v = "+randomText(r)+" }}{{ end }}{{ $v }}",
		"{{ $m := dict }}{{ if "+when+` }}{{ $_ := set $m "v" `+randomText(r)+` }}{{ end }}{{ $m.v | default "d" }}`,
		`{{ range $k, $v := .Values.more }}{{ if eq $k "k" }}{{ $.Values.`+oneOf(r, textKeys...)+" }}{{ break }}{{ end }}{{ end }}",
		`{{ (mergeOverwrite (dict "k" `+randomText(r)+") .Values.more | toYaml | fromYaml).k }}",
		"{{ ternary "+randomText(r)+" "+randomText(r)+" ("+when+") }}")
}

// edit changes what a pull request can: the templates, and values that are visible or encrypted.
func (c randomRelease) edit(r *rand.Rand, how hiding) randomRelease {
	changed := func(values map[string]any) map[string]any {
		values = maps.Clone(values)
		maps.Copy(values, randomValues(r, 30))
		return values
	}
	switch n := r.IntN(7); {
	case n == 0:
		c.flavor = strings.Replace(c.flavor, ".Values."+oneOf(r, textKeys...), ".Values."+oneOf(r, textKeys...), 1)
	case n == 1:
		c.guard = randomCondition(r)
	case n == 2:
		c.defaults = changed(c.defaults)
	case n == 3 && how != missingSecret:
		c.secret = changed(c.secret)
	default:
		c.inline = changed(c.inline)
	}
	return c
}

func asJSON(v any) string {
	text, _ := json.Marshal(v) // the values are plain
	return string(text)
}

func encrypt(v any) any {
	values, isMap := v.(map[string]any)
	if !isMap {
		kind := map[bool]string{true: "bool", false: "str"}[v == true || v == false]
		return fmt.Sprintf("ENC[AES256_GCM,data:%s,iv:aXY=,tag:dGFn,type:%s]", base64.StdEncoding.EncodeToString([]byte(asJSON(v))), kind)
	}
	out := map[string]any{}
	for key, value := range values {
		out[key] = encrypt(value)
	}
	return out
}

const randomPool = `---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata: {name: %s}
spec:
  clusterName: shop
  replicas: 3
  selector: {matchLabels: {}}
  template:
    spec:
      clusterName: shop
      version: v1.33.2
      failureDomain: zone-%s
      bootstrap: {dataSecretName: join}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DockerMachineTemplate, name: workers}
`

func (c randomRelease) files(how hiding) map[string]string {
	template := fmt.Sprintf(randomPool, "web", c.flavor) + "{{ if " + c.guard + " }}\n" + fmt.Sprintf(randomPool, "jobs", "{{ .Values.c }}") + "{{ end }}\n"
	files := map[string]string{
		"chart/Chart.yaml":          "apiVersion: v2\nname: pools\nversion: 1.0.0\n",
		"chart/values.yaml":         asJSON(c.defaults),
		"chart/templates/pool.yaml": `{{ $found := lookup "v1" "ConfigMap" "fleet" "site" }}` + "\n" + template,
		"live/release.yaml": `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: shop, namespace: fleet}
spec:
  chart: {spec: {chart: ./chart, sourceRef: {kind: GitRepository, name: flux-system}}}
  valuesFrom: [{kind: Secret, name: values}]
  values: ` + asJSON(c.inline) + "\n",
	}
	text := asJSON(c.secret)
	switch how {
	case missingSecret:
		return files
	case encryptedFile:
		text = encrypt(text).(string)
	case encryptedValues:
		values := encrypt(c.secret).(map[string]any)
		values["sops"] = map[string]any{"mac": encrypt(text)}
		text = asJSON(values)
	}
	files["live/values.yaml"] = "apiVersion: v1\nkind: Secret\nmetadata: {name: values, namespace: fleet}\nstringData: {values.yaml: " + asJSON(text) + "}\n"
	return files
}

// Whenever a change rolls or deletes a pool with the real values, objects and APIs, it fails the
// gate without them.
func TestHiddenInputsHideNoRollout(t *testing.T) {
	var rolling, harmless, passed int
	for i := range uint64(sweep.Size(*hiddenCharts)) {
		r := rand.New(rand.NewPCG(*seed+i, 1))
		how := encryptedFile + hiding(r.IntN(3))
		before := randomRelease{
			flavor: randomFlavor(r, 2), guard: randomCondition(r),
			defaults: randomValues(r, 100), secret: randomValues(r, 50), inline: randomValues(r, 30),
			found: map[string]any{oneOf(r, textKeys...): oneOf(r, "x", "y")},
		}
		after := before.edit(r, how)
		dump := filepath.Join(t.TempDir(), "dump.json")
		site := map[string]any{"apiVersion": "v1", "kind": "ConfigMap", "metadata": map[string]any{"name": "site", "namespace": "fleet"}, "data": before.found}
		require.NoError(t, os.WriteFile(dump, []byte(asJSON(site)), 0o600))
		if maps.Equal(before.files(shown), after.files(shown)) {
			continue
		}

		actual := runGate(t, commitAndEdit(t, before.files(shown), after.files(shown)), "--lookup", dump, "--api-versions", oneOf(r, "example.com/v1", "example.com/v2"))
		blind := runGate(t, commitAndEdit(t, before.files(how), after.files(how)))
		require.False(t, slices.ContainsFunc(actual.errors(), func(f map[string]any) bool { return f["rule"] == "rollout/not-known" }), "seed %d: %v", *seed+i, actual.errors())
		if actual.code == 1 {
			rolling++
			require.Equal(t, 1, blind.code, "seed %d, hiding %d\nbefore %+v\nafter  %+v", *seed+i, how, before, after)
		} else if harmless++; blind.code == 0 {
			passed++
		}
	}
	t.Logf("%d changes roll, and all fail the gate; %d do not, of which %d pass", rolling, harmless, passed)
	if sweep.IsWhole() {
		require.Positive(t, rolling)
		require.Positive(t, passed, "a gate that always fails is sound too")
	}
}
