package cases

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// editedFile is a file of a case, with pairs of a text and its replacement.
func editedFile(t *testing.T, file string, edits []string) []byte {
	t.Helper()
	data, err := os.ReadFile(filepath.Join(root, file))
	require.NoError(t, err)
	text := string(data)
	for pair := range slices.Chunk(edits, 2) {
		require.Contains(t, text, pair[0])
		text = strings.ReplaceAll(text, pair[0], pair[1])
	}
	return []byte(text)
}

// inFlightChange edits the base and the manifests of a case. errors are all rules that block it.
type inFlightChange struct {
	name       string
	base, head []string
	errors     []string
	warning    string
}

func (c inFlightChange) check(t *testing.T, baseFile, headFile string) {
	t.Helper()
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "base.yaml"), editedFile(t, baseFile, c.base), 0o600))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "head.yaml"), editedFile(t, headFile, c.head), 0o600))
	a, err := pool.run(request{dir, []string{"check", "-f", "head.yaml", "--base", "base.yaml", "--require-approval", "-o", "json"}, nil})
	require.NoError(t, err)

	var report struct {
		Findings []struct{ Rule, Severity string }
	}
	require.NoError(t, decoder(a.Stdout).Decode(&report), "%s", a.Stderr)
	rules := map[string][]string{}
	for _, f := range report.Findings {
		rules[f.Severity] = append(rules[f.Severity], f.Rule)
	}
	require.ElementsMatch(t, c.errors, slices.Compact(slices.Sorted(slices.Values(rules["error"]))))
	if c.warning != "" {
		require.Contains(t, rules["warning"], c.warning)
	}
}

// CI compares with manifests, and a preflight with the cluster. Both begin at release 4.19.5.
func TestInFlightNodePoolGetsOneAnswer(t *testing.T) {
	const (
		folder     = "check-nodepool/raised-together-a/"
		notAllowed = "rollout/not-allowed"
		refused    = "pin/nodepool-release-refused"
		above      = "pin/nodepool-above-cluster"
		skew       = "pin/nodepool-skew"
		noProgress = "pin/nodepool-rolling-update"
	)
	releases := func(cluster, nodePool string, more ...string) []string {
		return append(more, "4.19.5-multi'}\n  pullSecret", cluster+"-multi'}\n  pullSecret", "4.19.5-multi'}\n  management", nodePool+"-multi'}\n  management")
	}
	scale := []string{"replicas: 3", "replicas: 4"}
	otherHosts := []string{"role: a", "role: b"}
	noSurge := []string{"upgradeType: Replace", "upgradeType: Replace, replace: {strategy: RollingUpdate, rollingUpdate: {maxSurge: 0}}"}

	for _, c := range []inFlightChange{
		{name: "a patch for both", head: releases("4.19.7", "4.19.7"), errors: []string{notAllowed}, warning: above},
		{name: "a minor for both", head: releases("4.20.1", "4.20.1"), errors: []string{notAllowed}, warning: refused},
		{name: "the pool follows", base: releases("4.20.1", "4.19.5"), head: releases("4.20.1", "4.20.1"), errors: []string{notAllowed}},
		{name: "scaled during the upgrade", base: releases("4.20.1", "4.20.1"), head: releases("4.20.1", "4.20.1", scale...)},
		{name: "a refused pool is scaled", base: releases("4.19.5", "4.20.1"), head: releases("4.19.5", "4.20.1", scale...), warning: refused},
		{name: "a refused pool is edited", base: releases("4.19.5", "4.20.1"), head: releases("4.19.5", "4.20.1", otherHosts...), errors: []string{notAllowed}},
		{name: "a refused pool is raised", base: releases("4.19.5", "4.20.1"), head: releases("4.19.5", "4.21.0"), errors: []string{refused}},
		{name: "the refusal ends", base: releases("4.19.5", "4.20.1"), head: releases("4.20.1", "4.20.1"), errors: []string{"rollout/not-known"}},
		{name: "a lead narrows", base: releases("4.19.5", "4.19.9"), head: releases("4.19.7", "4.19.9"), warning: above},
		{name: "a lead widens", base: releases("4.19.5", "4.19.7"), head: releases("4.19.5", "4.19.9"), errors: []string{above, notAllowed}},
		{name: "a lag stays", base: releases("4.23.1", "4.19.5"), head: releases("4.23.2", "4.19.5"), warning: skew},
		{name: "a lag becomes too long", base: releases("4.22.1", "4.19.5"), head: releases("4.23.1", "4.19.5"), errors: []string{skew}},
		{name: "a pool that cannot roll is scaled", base: noSurge, head: slices.Concat(noSurge, scale), warning: noProgress},
		{name: "a pool that cannot roll is edited", base: noSurge, head: slices.Concat(noSurge, otherHosts), errors: []string{noProgress, notAllowed}},
	} {
		for _, base := range []string{"old.yaml", "dump.yaml"} {
			t.Run(c.name+"/"+base, func(t *testing.T) { c.check(t, folder+base, folder+"old.yaml") })
		}
	}
}

// The workers wait for an upgrade that the Cluster already asks for.
func TestInFlightUpgradeIsReleased(t *testing.T) {
	const folder = "check-topology/pause-upgrade-a/"
	blocked := []string{"rollout/not-allowed"}
	withoutPause := []string{"  paused: true", ""}
	deferred := []string{"name: db, replicas: 2", "name: db, replicas: 2, metadata: {annotations: {topology.cluster.x-k8s.io/defer-upgrade: ''}}"}
	onDelete := []string{"name: db, replicas: 2", "name: db, replicas: 2, rollout: {strategy: {type: OnDelete}}"}
	hook := []string{"name: mill, namespace: plant", "name: mill, namespace: plant, annotations: {before-upgrade.hook.cluster.cluster.x-k8s.io/backup: ''}"}

	for _, c := range []inFlightChange{
		{name: "nothing changes", head: withoutPause},
		{name: "a deferral begins", head: deferred},
		{name: "a deferral ends", base: deferred, head: withoutPause, errors: blocked},
		{name: "OnDelete ends", base: onDelete, head: []string{"name: db, replicas: 2", "name: db, replicas: 2, rollout: {strategy: {type: RollingUpdate}}"}, errors: blocked},
		{
			name: "a pause ends", base: []string{"\nspec:\n  topology:", "\nspec:\n  paused: true\n  topology:"}, head: []string{"paused: true", "paused: false"},
			errors: []string{"rollout/not-allowed", "rollout/not-known"},
		},
	} {
		t.Run(c.name, func(t *testing.T) { c.check(t, folder+"upgrading.yaml", folder+"paused.yaml") })
	}
	t.Run("a hook is removed", func(t *testing.T) {
		inFlightChange{base: hook, errors: []string{"rollout/not-known"}}.check(t, folder+"paused.yaml", folder+"paused.yaml")
	})
}
