package main

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
)

const templateEachArchive = `for chart in charts/*.tgz; do
  "$0" template addon "$chart" || exit 2
done`

// checksWork is the version bump of an add-on under --checks render, which reads the input three times.
func (s suite) checksWork() work {
	dir := filepath.Join(s.dir, "addon-checks")
	repository := filepath.Join(dir, "repository")
	prepare := func() error {
		if err := ensure(dir, writeAddOnBump); err != nil {
			return err
		}
		return git(repository, "switch bump")
	}
	ours := s.plugin("check", "-f", ".", "--base-ref", "main", "--no-rollout", "--changed-only", "--checks", "render", "--source", chartsURL+"=../charts")
	ours.dir, ours.exits, ours.prepare = repository, []int{0}, prepare
	return work{
		id: "addons/checks", name: "next version of an add-on with a values Secret, `--checks render`; `helm template` of both versions", ratio: 2.5,
		ours: ours, peer: command{dir: dir, args: []string{"sh", "-c", templateEachArchive, s.helm}, exits: []int{0}, prepare: prepare},
	}
}

// writeAddOnBump writes a Flux repository with one pool and one add-on, and a slow chart in two versions.
func writeAddOnBump(dir string) error {
	if err := os.MkdirAll(filepath.Join(dir, "charts"), 0o755); err != nil {
		return err
	}
	const components = 30
	chart := chartOfComponents(components, rand.New(rand.NewPCG(1, 0)))
	chart["templates/monitor.yaml"] = optionalMonitor
	chart["templates/checksums.yaml"] = checksumsOfSettings
	for _, version := range []string{"1.0.0", "1.1.0"} {
		chart["Chart.yaml"] = chartFile("addon", version)
		if err := packChart(filepath.Join(dir, "charts", "addon-"+version+".tgz"), "addon", chart); err != nil {
			return err
		}
	}

	files := map[string]string{
		"management/flux-system/sync.yaml": addOnSync,
		"management/pool.yaml":             addOnPool,
		"management/addon.yaml":            fmt.Sprintf(addOnRelease, "addon") + "  valuesFrom: [{kind: Secret, name: credentials}]\n",
	}
	return commitBranches(filepath.Join(dir, "repository"), files, []pullRequest{{"bump", "management/addon.yaml", "1.0.0", "1.1.0"}})
}

// checksumsOfSettings encodes all values once for each component, as the helpers of slow charts do.
const checksumsOfSettings = `apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-checksums
data:
{{- range keys .Values.components | sortAlpha }}
  {{ . }}: {{ toYaml $.Values.components | fromYaml | toYaml | sha256sum | quote }}
{{- end }}
`
