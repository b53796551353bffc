package advisory

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

const operatorImage = "example.com/hypershift-operator:v0.1.80"

func inJSON(t *testing.T, words ...string) string {
	t.Helper()
	text, err := json.Marshal(words)
	require.NoError(t, err)
	return string(text)
}

func installJob(name, container string) string {
	return "---\n{apiVersion: batch/v1, kind: Job, metadata: {name: " + name + ", namespace: hypershift}, " +
		"spec: {template: {spec: {containers: [{name: install, image: '" + operatorImage + "', " + container + "}]}}}}\n"
}

func scriptJob(t *testing.T, script string) string {
	t.Helper()
	return installJob("install", "command: "+inJSON(t, "sh", "-c", script))
}

func addOnConfigMap(name, data string) string {
	return "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: " + name + ", namespace: local-cluster}, data: {" + data + "}}\n"
}

func flagsConfigMap(flags string) string {
	return addOnConfigMap("hypershift-operator-install-flags", "installFlagsToAdd: '"+flags+"'")
}

func operatorDeployment(container string) string {
	return textedit.First(hypershift(":v0.1.80", container), "namespace: default", "namespace: hypershift")
}

// installerForms returns, by name, each way of passing flags to `hypershift install`.
func installerForms(t *testing.T, flags ...string) map[string]string {
	t.Helper()
	line := strings.Join(flags, " ")
	all := append([]string{"--hypershift-image", operatorImage}, flags...)
	command := "hypershift install --hypershift-image=" + operatorImage
	return map[string]string{
		"command":         installJob("install", "command: "+inJSON(t, append([]string{"/usr/bin/hypershift", "install"}, all...)...)),
		"args":            installJob("install", "command: [hypershift, install], args: "+inJSON(t, all...)),
		"entrypoint":      installJob("install", "args: "+inJSON(t, append([]string{"install"}, all...)...)),
		"script":          scriptJob(t, "set -e\n"+command+" \\\n  "+strings.Join(flags, " \\\n  ")+"\necho done\n"),
		"quoted script":   scriptJob(t, command+` "`+strings.Join(flags, `" "`)+`" | tee log`),
		"script variable": scriptJob(t, `FLAGS="`+line+`"`+"\n"+command+" $FLAGS"),
		"script array":    scriptJob(t, "flags=(\n  "+line+"\n)\n"+command+` "${flags[@]}"`),
		"env":             installJob("install", "env: [{name: FLAGS, value: '"+line+"'}], command: "+inJSON(t, "sh", "-c", command+" ${FLAGS}")),
		"ConfigMap":       flagsConfigMap(line),
	}
}

// outcomeOf summarizes the verdicts of a change for two kinds of pool, and without any pool.
func outcomeOf(t *testing.T, from, to string) string {
	t.Helper()
	desired := snapshot(t, to).All()
	changes := Changes(snapshot(t, from).All(), desired)

	var parts []string
	for _, pools := range []string{hostedPool(sharedIngress, ""), hostedPool("type: AWS", "")} {
		verdicts := Assess(Input{Changes: changes, Existing: snapshot(t, pools)}).Verdicts()
		parts = append(parts, fmt.Sprint(lists.Map(verdicts, func(r rollout.Rollout) string { return string(r.Rolls) + " " + r.Because[0].Via[0] })))
	}
	withoutPools := Assess(Input{Changes: changes, Existing: snapshot(t, to)})
	return strings.Join(append(parts, withoutPools.WhyVerdictNeeded(desired[0].Reference())), "; ")
}

const passes = "[]; []; "

func TestEveryFormOfASettingGetsTheVerdictOfTheDeployment(t *testing.T) {
	type spelling struct {
		flags     []string
		container string
	}
	const haproxy = "IMAGE_SHARED_INGRESS_HAPROXY"
	values := map[string][]spelling{
		"--registry-overrides": {
			{flags: []string{"--registry-overrides", "a=b,c=d"}, container: "args: ['--registry-overrides=a=b,c=d']"},
			{flags: []string{"--registry-overrides=a=b,c=e"}, container: "args: [--registry-overrides, 'c=e,a=b']"},
		},
		haproxy: {
			{flags: []string{"--additional-operator-env-vars", haproxy + "=a:1"}, container: "env: [{name: " + haproxy + ", value: 'a:1'}]"},
			{flags: []string{"--additional-operator-env-vars=A=b," + haproxy + "=a:2"}, container: "env: [{name: " + haproxy + ", value: 'a:2'}]"},
		},
		install.FeatureSet: {
			{flags: []string{"--tech-preview-no-upgrade"}, container: preview},
			{flags: []string{"--additional-operator-env-vars", install.FeatureSet + "=Other"}, container: "env: [{name: HYPERSHIFT_FEATURESET, value: Other}]"},
		},
	}
	unset := spelling{flags: []string{"--tech-preview-no-upgrade=false"}, container: "args: [run]"}

	for _, setting := range provider.ControllerLabelled(install.HyperShift).AdvisorySettings() {
		require.NotEmpty(t, values[setting], "add values of %s", setting)
		states := append([]spelling{unset}, values[setting]...)
		for i, from := range states {
			for j, to := range states {
				running := operatorDeployment(from.container)
				want := outcomeOf(t, running, operatorDeployment(to.container))
				require.Equal(t, i == j, want == passes, want)

				before := installerForms(t, from.flags...)
				for form, after := range installerForms(t, to.flags...) {
					t.Run(fmt.Sprintf("%s/%d to %d/%s", setting, i, j, form), func(t *testing.T) {
						assert.Equal(t, want, outcomeOf(t, before[form], after))
						if form == "script array" && j == 0 && i != 0 {
							// The array may hold the setting, as far as a search of the text can tell.
							assert.Len(t, Uncompared(snapshot(t, running).All(), snapshot(t, after).All()), 1)
							return
						}
						assert.Equal(t, want, outcomeOf(t, running, after), "against the Deployment")
					})
				}
			}
		}
	}
}

func TestInstallers(t *testing.T) {
	const (
		command   = "hypershift install --hypershift-image " + operatorImage
		overrides = "--registry-overrides a=b"
		pinned    = "--additional-operator-env-vars IMAGE_SHARED_INGRESS_HAPROXY=a"

		changesOverrides = "hypershift restarts with a change of --registry-overrides"
	)
	images := func(tag string) string {
		return addOnConfigMap("hypershift-override-images", "hypershift-operator: 'example.com/operator:"+tag+"'")
	}
	fromSecret := func(key string) string {
		return installJob("install", "env: [{name: A, valueFrom: {secretKeyRef: {name: s, key: "+key+"}}}], args: [install, --registry-overrides, $(A)]")
	}
	renamed := func(job string) string { return textedit.First(job, "name: install,", "name: install-2,") }
	subscription := object("operators.coreos.com/v1alpha1", "Subscription", "mce", "spec: {name: multicluster-engine}")
	running := operatorDeployment("args: [--registry-overrides=a=b]")

	for _, test := range []struct {
		name, from, to string
		wantChange     string
		wantBlocked    bool
	}{
		{name: "another flag", from: scriptJob(t, command), to: scriptJob(t, command+" --metrics-set SRE"), wantChange: "hypershift restarts with changed arguments"},
		{name: "a comment", from: scriptJob(t, command), to: scriptJob(t, "# "+overrides+"\n"+command+" # "+pinned)},
		{name: "a message", from: scriptJob(t, command), to: scriptJob(t, "echo \"without; "+overrides+"\" && "+command)},
		{name: "an empty value", from: scriptJob(t, command), to: scriptJob(t, command+" --registry-overrides \"\"\nsleep 1")},
		{name: "a Job that only mentions the command", from: running, to: scriptJob(t, "echo waiting for hypershift install")},
		{name: "a Job for the CRDs", from: running, to: scriptJob(t, command+" --install-scope=crds")},
		{name: "a value that is computed", from: running, to: scriptJob(t, command+` --registry-overrides "$(cat /etc/overrides)"`)},
		{name: "arguments from a variable", from: running, to: scriptJob(t, command+" $EXTRA")},
		{name: "a renamed Job", from: scriptJob(t, command+" "+overrides), to: renamed(scriptJob(t, command+" "+overrides))},
		{name: "a first Job", from: hostedPool("type: AWS", ""), to: scriptJob(t, command+" "+overrides)},
		{name: "a first installation of the multicluster engine", from: hostedPool("type: AWS", ""), to: flagsConfigMap(overrides) + subscription},
		{
			name: "a second Job beside the first", from: scriptJob(t, command), to: scriptJob(t, command) + renamed(scriptJob(t, command+" "+overrides)),
			wantChange: changesOverrides, wantBlocked: true,
		},
		{
			name:       "a branch of the script",
			from:       scriptJob(t, "if test -f a; then O=a=b; else O=c=d; fi\n"+command+" --registry-overrides $O"),
			to:         scriptJob(t, "if test -f a; then O=a=x; else O=c=d; fi\n"+command+" --registry-overrides $O"),
			wantChange: changesOverrides, wantBlocked: true,
		},
		{
			name: "a folded value", from: scriptJob(t, command+` --registry-overrides "a=b, c=d"`), to: scriptJob(t, command+` --registry-overrides "a=b, c=e"`),
			wantChange: changesOverrides, wantBlocked: true,
		},
		{name: "another key of a Secret", from: fromSecret("a"), to: fromSecret("b"), wantChange: changesOverrides, wantBlocked: true},
		{name: "a new ConfigMap", from: subscription, to: flagsConfigMap(overrides) + subscription, wantChange: changesOverrides, wantBlocked: true},
		{name: "a new image", from: images("v0.1.80"), to: images("v0.1.81"), wantChange: "hypershift goes from v0.1.80 to v0.1.81", wantBlocked: true},
		{
			name: "a new image with a fixed HAProxy", from: images("v0.1.80") + flagsConfigMap(pinned), to: images("v0.1.81") + flagsConfigMap(pinned),
			wantChange: "hypershift goes from v0.1.80 to v0.1.81",
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			changes := Changes(snapshot(t, test.from).All(), snapshot(t, test.to).All())
			assert.Equal(t, test.wantChange, strings.Join(lists.Map(changes, Change.String), "; "))
			assert.Equal(t, test.wantBlocked, !strings.HasPrefix(outcomeOf(t, test.from, test.to), "[]; []"))
		})
	}
}

func settingsConfigMap(name, data string) string {
	return "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: " + name + ", namespace: hypershift}, data: {" + data + "}}\n"
}

// Each manifest is compared with itself, and with a copy that has another text in the place of VALUE.
func TestSettingIsFoundWhereverItIsWritten(t *testing.T) {
	const (
		haproxy   = "IMAGE_SHARED_INGRESS_HAPROXY"
		command   = "hypershift install --registry-overrides "
		fromKey   = "valueFrom: {configMapKeyRef: {name: settings, key: A}}"
		fromAll   = "envFrom: [{configMapRef: {name: settings}}]"
		arguments = ", args: [install, --registry-overrides, $(A)]"
	)
	settings := settingsConfigMap("settings", "A: a=VALUE, "+haproxy+": VALUE")
	mirrored := installJob("install", "args: [install, --hypershift-image, a, --registry-overrides, a=VALUE]")

	for name, manifest := range map[string]string{
		"a key of a ConfigMap":      installJob("install", "env: [{name: A, "+fromKey+"}]"+arguments) + settings,
		"a whole ConfigMap":         installJob("install", fromAll+arguments) + settings,
		"a renamed ConfigMap":       installJob("install", "envFrom: [{configMapRef: {name: s-VALUE}}]"+arguments) + settingsConfigMap("s-VALUE", "A: a=VALUE"),
		"a Deployment's key":        operatorDeployment("env: [{name: "+haproxy+", "+fromKey+"}]") + settings,
		"a Deployment's ConfigMap":  operatorDeployment(fromAll) + settings,
		"after a quoted #":          scriptJob(t, `echo "step #1"; `+command+"a=VALUE"),
		"a list of several lines":   scriptJob(t, "O=\"a=b,\nc=VALUE\"\n"+command+"$O"),
		"declare":                   scriptJob(t, "declare -r O=a=VALUE\n"+command+"$O"),
		"a second assignment":       scriptJob(t, "export A=1 O=a=VALUE\n"+command+"$O"),
		"an appended value":         scriptJob(t, "O=a=b\nO+=,c=VALUE\n"+command+"$O"),
		"a command substitution":    scriptJob(t, "O=$(cat /etc/VALUE)\n"+command+"$O"),
		"a very long value":         scriptJob(t, "O=a=VALUE"+strings.Repeat("x", 20000)+"\n"+command+"$O"),
		"after a value with spaces": scriptJob(t, `hypershift install --additional-operator-env-vars "A=b c;d,`+haproxy+`=VALUE"`),
		"a variable as the program": scriptJob(t, `"$HYPERSHIFT_BIN" install --registry-overrides a=VALUE`),
		"an image of another name":  textedit.First(mirrored, operatorImage, "example.com/mirror:1"),
		"beside a Deployment":       scriptJob(t, command+"a=VALUE") + operatorDeployment("args: [--registry-overrides=a=two]"),
	} {
		t.Run(name, func(t *testing.T) {
			with := func(value string) string { return strings.ReplaceAll(manifest, "VALUE", value) }
			assert.Equal(t, passes, outcomeOf(t, with("one"), with("one")))
			assert.Contains(t, outcomeOf(t, with("one"), with("two")), "unknown advisory")

			base := snapshot(t, with("one")).All()
			approved := Changes(base, snapshot(t, with("two")).All())
			other := Changes(base, snapshot(t, with("three")).All())
			require.Len(t, approved, 1)
			require.Len(t, other, 1)
			assert.NotEqual(t, approved[0].identity(), other[0].identity())
		})
	}
}

func TestConfigMapThatOneSideLacksIsNoChange(t *testing.T) {
	deployment := operatorDeployment("envFrom: [{configMapRef: {name: settings}}]")
	settings := settingsConfigMap("settings", "IMAGE_SHARED_INGRESS_HAPROXY: a")
	assert.Empty(t, Changes(snapshot(t, deployment).All(), snapshot(t, deployment+settings).All()))
}

func TestRenamedJobsAreComparedByWhatTheyInstall(t *testing.T) {
	jobs := func(suffix string) string {
		return installJob("a"+suffix, "args: [install, --namespace, a, --registry-overrides, a=a]") +
			installJob("b"+suffix, "args: [install, --namespace, b, --registry-overrides, b=b]")
	}
	assert.Empty(t, Changes(snapshot(t, jobs("1")).All(), snapshot(t, jobs("2")).All()))
}

func TestDeletedConfigMapRestoresTheDefaults(t *testing.T) {
	base := snapshot(t, flagsConfigMap("--registry-overrides a=b")).All()
	assert.Empty(t, Changes(base, nil), "the input may be only a part of the manifests")

	assessment := Assess(Input{Changes: Changes(base, nil, base...), Existing: snapshot(t, hostedPool("type: AWS", ""))})
	assert.Len(t, assessment.Verdicts(), 1)
}

func TestReleaseOfK0rdent(t *testing.T) {
	management := func(release, template string) string {
		return object("k0rdent.mirantis.com/v1beta1", "Management", "kcm",
			"spec: {release: "+release+", providers: [{name: cluster-api-provider-aws, template: '"+template+"'}]}")
	}
	affected := machinePool("AWSMachinePool", "v1.30.1", "spec: {awsLaunchTemplate: {sshKeyName: ''}}")

	for _, test := range []struct {
		name, from, to string
		wantVerdicts   int
	}{
		{name: "an affected provider", from: management("kcm-1-3-1", ""), to: management("kcm-1-4-0", ""), wantVerdicts: 1},
		{name: "a provider with its own template", from: management("kcm-1-3-1", "own"), to: management("kcm-1-4-0", "own")},
		{name: "another template", from: management("kcm-1-4-0", ""), to: management("kcm-1-4-0", "own")},
		{name: "a release without advisories", from: management("kcm-1-4-0", ""), to: management("kcm-1-5-0", "")},
		{name: "an unknown release", from: management("kcm-1-3-1", ""), to: management("own", "")},
	} {
		t.Run(test.name, func(t *testing.T) {
			desired := snapshot(t, test.to)
			changes := Changes(snapshot(t, test.from).All(), desired.All())
			assessment := Assess(Input{Changes: changes, Existing: snapshot(t, affected)})
			assert.Len(t, assessment.Verdicts(), test.wantVerdicts)
			assert.Equal(t, []string{"k0rdent"}, Changed(assessment.Result().Findings))
			assert.Empty(t, Assess(Input{Changes: changes, Existing: desired}).WhyVerdictNeeded(desired.All()[0].Reference()))
		})
	}
}

func TestPatchReleaseOfK0rdentBringsK0smotron(t *testing.T) {
	management := func(release string) []*model.Object {
		return snapshot(t, object("k0rdent.mirantis.com/v1beta1", "Management", "kcm",
			"spec: {release: "+release+", providers: [{name: cluster-api-provider-k0sproject-k0smotron}]}")).All()
	}
	controlPlane := snapshot(t, plane("K0s", "k0sConfigSpec: {k0s: {spec: {api: {port: 7443}}}}"))

	for to, wantVerdicts := range map[string]int{"kcm-1-13-3": 0, "kcm-1-13-4": 1} {
		assessment := Assess(Input{Changes: Changes(management("kcm-1-13-2"), management(to)), Existing: controlPlane})
		assert.Len(t, assessment.Verdicts(), wantVerdicts, to)
	}
}
