package livetest

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/phrase"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
)

// The documented pipes of `flux build` and `argocd app manifests`, with the role that ships.
func TestPipedBuildDeletesAPool(t *testing.T) {
	p := operator{plane: start(t), t: t}
	p.define("", "Kustomization.kustomize.toolkit.fluxcd.io/v1", "Application.argoproj.io/v1alpha1")
	config := user(t, p.plane, "check.yaml")
	const application = "{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: %[1]s, namespace: %[1]s}, spec: {syncPolicy: {automated: {prune: true}}}}"
	const kustomization = "{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: %[1]s, namespace: %[1]s}, spec: {prune: true}}"
	const fluxLabels = "labels: {kustomize.toolkit.fluxcd.io/name: UNIT, kustomize.toolkit.fluxcd.io/namespace: UNIT}"
	// An outcome is what check says of a pool that the input lacks.
	type outcome int
	const (
		pruned outcome = iota
		kept
		unchecked
	)
	for unit, c := range map[string]struct {
		definition, marks string
		want              outcome
	}{
		"piped-flux":       {kustomization, fluxLabels, pruned},
		"piped-no-pruning": {textedit.First(kustomization, "true", "false"), fluxLabels, kept},
		"piped-annotation": {application, "annotations: {argocd.argoproj.io/tracking-id: 'UNIT:cluster.x-k8s.io/MachineDeployment:UNIT/POOL'}", pruned},
		"piped-label":      {application, "labels: {app.kubernetes.io/instance: UNIT}", pruned},
		"piped-helm":       {application, "labels: {app.kubernetes.io/instance: no-application}", unchecked},
		"piped-unmarked":   {application, "labels: {team: a}", unchecked},
	} {
		t.Run(unit, func(t *testing.T) {
			pool := func(name string) string {
				marks := strings.NewReplacer("UNIT", unit, "POOL", name).Replace(c.marks)
				return textedit.First(fmt.Sprintf(lookupPool, name, unit, "v1.33.1"), "metadata: {", "metadata: {"+marks+", ")
			}
			check := func(input string, flags ...string) ran {
				var out, errOut bytes.Buffer
				args := []string{"kubectl-rollout_pin", "check", "-f", "-", "--base", "live", "--no-rollout", "--kubeconfig", config, "--cache-dir", t.TempDir()}
				code := plugin.Main(t.Context(), append(args, flags...), strings.NewReader(input), &out, &errOut)
				return ran{code, out.String(), errOut.String()}
			}
			expect := func(input string, missingMachines int) {
				got := check(input, "-o", "json")
				report := decodeReport(t, got.out)
				assert.Empty(t, report.deniedReads())
				if c.want == pruned {
					assert.Equal(t, 1, got.code, got)
					assert.Equal(t, missingMachines, report.deletedMachines(), got)
					return
				}
				assert.Zero(t, got.code, got)
				assert.Zero(t, report.deletedMachines(), got)
				if c.want == unchecked {
					assert.Contains(t, check(input).out, phrase.DeletionsUnchecked)
				}
			}
			require.NoError(t, p.apply(fmt.Sprintf(c.definition, unit)+"\n"+pool("web")+pool("batch")))
			got := check(pool("web") + pool("batch"))
			assert.Zero(t, got.code, got)

			expect(pool("web"), 3)

			// The last pools go, and only a kind that no rule reads is left to name the unit.
			marks := strings.NewReplacer("cluster.x-k8s.io/MachineDeployment", "/Service", "UNIT", unit, "POOL", "web").Replace(c.marks)
			expect(fmt.Sprintf("{apiVersion: v1, kind: Service, metadata: {name: web, namespace: %s, %s}}\n", unit, marks), 6)
		})
	}
}
