package check

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

const (
	alertAddress  = "{apiVersion: v1, kind: Secret, metadata: {name: alerts, namespace: flux-system}, stringData: {address: host-SIZE}}\n"
	machineValues = "{apiVersion: v1, kind: ConfigMap, metadata: {name: site, namespace: fleet}, data: {INSTANCE_TYPE: m-SIZE}}\n"
)

var (
	advisedUnrelated = regexp.MustCompile(`--unrelated ('[^']+'|[^\s;]*[^\s;.])`)
	advisedSource    = regexp.MustCompile(`--source (\S+)=PATH`)
)

func unitOfOtherRepository(namespace, name, url string) string {
	return fmt.Sprintf(`---
{apiVersion: source.toolkit.fluxcd.io/v1, kind: GitRepository, metadata: {name: %[2]s, namespace: %[1]s}, spec: {url: %[3]q}}
---
{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: %[2]s, namespace: %[1]s}, spec: {path: ./deploy, sourceRef: {kind: GitRepository, name: %[2]s}}}
`, namespace, name, url)
}

func releaseOfRemoteChart(name, values string) string {
	return fmt.Sprintf(`---
{apiVersion: source.toolkit.fluxcd.io/v1, kind: HelmRepository, metadata: {name: %[1]s, namespace: tools}, spec: {url: "https://charts.example.com/%[1]s"}}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: %[1]s, namespace: tools}
spec: {values: {%[2]s}, chart: {spec: {chart: %[1]s, version: 1.0.0, sourceRef: {kind: HelmRepository, name: %[1]s}}}}
`, name, values)
}

// blockedByHiddenReaders edits SIZE in a new repository, and returns the report of the gate on one line.
func blockedByHiddenReaders(t *testing.T, files edits) string {
	t.Helper()
	t.Setenv("ROLLOUT_PIN_CACHE", t.TempDir())
	enterHistory(t, plainFleet.and(files).sized("1"))
	files.sized("2").write(t)
	got := program.Run(t, gateOnHead...)
	require.Equal(t, program.ExitFindings, got.Code, got)
	return onOneLine(got)
}

func advisedValues(pattern *regexp.Regexp, report string) (values []string) {
	for _, match := range pattern.FindAllStringSubmatch(report, -1) {
		values = append(values, strings.Trim(match[1], "'"))
	}
	return values
}

func gateWithUnrelated(t *testing.T, names []string) program.Result {
	t.Helper()
	args := slices.Clone(gateOnHead)
	for _, name := range names {
		args = append(args, "--unrelated", name)
	}
	return program.Run(t, args...)
}

func TestTheAdvisedNamesExcuseAllHiddenReaders(t *testing.T) {
	store := unitOfOtherRepository("flux-system", "store", "https://git.example.com/team/store.git")
	blog := unitOfOtherRepository("flux-system", "blog", "https://deploy:hunter2@git.example.com/team/blog.git")
	drivers := unitOfOtherRepository("devices", "drivers", "https://git.example.com/vendor/averyveryverylongname")
	for name, tc := range map[string]struct {
		files          edits
		wantNames      []string
		wantMentioning string
	}{
		"only the namespace of a Secret counts": {
			edits{"site.yaml": alertAddress, "units.yaml": store + blog + drivers},
			[]string{"Kustomization/flux-system/store", "Kustomization/flux-system/blog"},
			"--source https://git.example.com/team/blog.git=PATH",
		},
		"an add-on counts for the values of machines": {
			edits{"site.yaml": machineValues, "units.yaml": drivers + releaseOfRemoteChart("dns", "")},
			[]string{"Kustomization/devices/drivers", "HelmRelease/tools/dns"},
			"git.example.com/vendor/averyveryverylongname",
		},
		"a remote base": {
			edits{"site.yaml": machineValues, "tools/kustomization.yaml": listing(`"https://deploy:hunter2@git.example.com/team/tools.git//base?ref=v1"`)},
			[]string{"git.example.com/team/tools"},
			"git.example.com/team/tools",
		},
		"a remote file": {
			edits{"site.yaml": machineValues, "tools/kustomization.yaml": listing(`"https://deploy:hunter2@files.example.com/v1/all.yaml?key=hunter2"`)},
			[]string{"files.example.com/v1/all.yaml"},
			"files.example.com/v1/all.yaml",
		},
	} {
		t.Run(name, func(t *testing.T) {
			report := blockedByHiddenReaders(t, tc.files)
			assert.Contains(t, report, tc.wantMentioning)
			assert.NotContains(t, report, "hunter2")
			names := advisedValues(advisedUnrelated, report)
			require.ElementsMatch(t, tc.wantNames, names, report)

			passed := gateWithUnrelated(t, names)
			assert.Equal(t, program.ExitOK, passed.Code, passed)
			assert.Equal(t, program.ExitFindings, gateWithUnrelated(t, names[1:]).Code, "each name is needed")
		})
	}
}

func TestTheAdvisedLocalCopiesSupplyAllHiddenReaders(t *testing.T) {
	clone := t.TempDir()
	fixture.Unpack(t, clone, "-- deploy/account.yaml --\n"+account)
	report := blockedByHiddenReaders(t, edits{
		"site.yaml":  alertAddress,
		"units.yaml": unitOfOtherRepository("flux-system", "store", "https://git.example.com/store") + unitOfOtherRepository("flux-system", "blog", "ssh://git@git.example.com/blog.git"),
	})

	args := slices.Clone(gateOnHead)
	for _, url := range advisedValues(advisedSource, report) {
		args = append(args, "--source", url+"="+clone)
	}
	got := program.Run(t, args...)
	assert.Equal(t, program.ExitOK, got.Code, got)
}

func TestAHiddenReaderWithMachinesIsNotCalledUnrelated(t *testing.T) {
	report := blockedByHiddenReaders(t, edits{"site.yaml": machineValues, "units.yaml": releaseOfRemoteChart("edge", "machineDeployments: {web: {instanceType: large}}")})

	assert.Contains(t, report, "--source https://charts.example.com/edge=PATH")
	assert.NotContains(t, report, "--unrelated")
}

func TestManyHiddenReadersAreNamedInTurns(t *testing.T) {
	var units strings.Builder
	for i := range 22 {
		units.WriteString(unitOfOtherRepository("flux-system", fmt.Sprint("app-", i), fmt.Sprint("https://git.example.com/app-", i)))
	}
	report := blockedByHiddenReaders(t, edits{"site.yaml": alertAddress, "units.yaml": units.String()})
	assert.Contains(t, report, "2 further sources")

	names := advisedValues(advisedUnrelated, report)
	names = append(names, advisedValues(advisedUnrelated, onOneLine(gateWithUnrelated(t, names)))...)
	assert.Equal(t, program.ExitOK, gateWithUnrelated(t, names).Code)
}

func TestInitCountsTheCommitsThatAHiddenReaderBlocks(t *testing.T) {
	t.Setenv("ROLLOUT_PIN_CACHE", t.TempDir())
	secret := edits{"site.yaml": alertAddress}
	units := unitOfOtherRepository("flux-system", "store", "https://git.example.com/store") + unitOfOtherRepository("flux-system", "blog", "https://git.example.com/blog") +
		unitOfOtherRepository("devices", "drivers", "https://git.example.com/drivers")
	enterHistory(t, plainFleet.and(edits{"units.yaml": units}).and(secret.sized("1")), secret.sized("2"), secret.sized("3"))

	var report struct {
		ProposedUnrelated []struct {
			Glob           string `json:"glob"`
			BlockedCommits int    `json:"blockedCommits"`
		} `json:"proposedUnrelated"`
	}
	require.NoError(t, json.Unmarshal([]byte(program.Run(t, "init", "-o", "json").Stdout), &report))
	blocked := map[string]int{}
	for _, p := range report.ProposedUnrelated {
		blocked[p.Glob] = p.BlockedCommits
	}
	assert.Equal(t, map[string]int{"Kustomization/flux-system/store": 2, "Kustomization/flux-system/blog": 2, "Kustomization/devices/drivers": 0}, blocked)

	var flags []string
	for _, name := range advisedValues(advisedUnrelated, runInit(t)) {
		flags = append(flags, "--unrelated", name)
	}
	assert.Contains(t, runInit(t, flags...), "blocked 0 and passed 2")
}
