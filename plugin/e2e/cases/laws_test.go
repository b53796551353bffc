package cases

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"
)

// A case holds one change, but a team also reverts, makes exceptions and merges several commits. These
// tests derive such pull requests from the cases, and compare the gate's answers with each other.
// `make laws` runs them on all cases.

// newerEnumValues could come with a later release. The built-in schemas refuse them, and none replaces a machine.
var newerEnumValues = patchesByKind{
	"v1beta1 MachineDeployment$": "spec: {strategy: {rollingUpdate: {deletePolicy: Cheapest}}}",
	"v1beta2 MachineDeployment$": "spec: {deletion: {order: Cheapest}}",
	"hypershift.* NodePool$":     "spec: {taints: [{key: spot, value: spot, effect: PreferNoExecute}]}",
	"x-k8s.io/v1beta. Cluster$":  "spec: {availabilityGates: [{conditionType: Audited, polarity: Neutral}]}",
}

func TestLawAcceptedFindingAcceptsNothingElse(t *testing.T) {
	testLaw(t, func(c lawCase) {
		// An approval that comes with the case rightly lets its rollout pass.
		maps.DeleteFunc(c.after, func(name, _ string) bool { return strings.HasPrefix(name, "rollout-approvals/") })

		written := c.check(c.before, c.after)
		// A refusal hides the rollout, but a change whose revert replaces machines does so too.
		if len(written.unapproved) > 0 || len(written.predictions) > 0 && len(c.check(c.after, c.before).replaced) > 0 {
			c.expectBlockedDespiteSuppression("as written", c.before, c.after)
		}
		if !written.blocksReplacement() {
			return
		}
		c.expectBlockedDespiteSuppression("revert", c.after, c.before)

		newer := c.after.patched(newerEnumValues)
		for trial, base := range map[string]revisionFiles{"newer value": c.before, "newer value in both": c.before.patched(newerEnumValues)} {
			c.expect(!c.check(base, newer).passes(), "%s: passes without any suppression", trial)
			c.expectBlockedDespiteSuppression(trial, base, newer)
		}
	}, "np-new-instance-type")
}

// expectBlockedDespiteSuppression accepts the predictions about a change that needs an approval, in each
// of the ways in which an earlier pull request can do so.
func (c lawCase) expectBlockedDespiteSuppression(trial string, base, head revisionFiles) {
	rules := c.check(base, head).predictions
	if len(rules) == 0 {
		return
	}
	var entries, annotations []string
	for _, rule := range rules {
		entries = append(entries, fmt.Sprintf("{rule: %s, reason: mistaken}", rule))
		annotations = append(annotations, fmt.Sprintf("rollout-pin.dev/ignore.%s: mistaken", strings.ReplaceAll(rule, "/", ".")))
	}
	ways := map[string]func(revisionFiles) revisionFiles{
		"ignore": func(files revisionFiles) revisionFiles {
			return files.withSetting("ignore: [" + strings.Join(entries, ", ") + "]")
		},
		"annotation": func(files revisionFiles) revisionFiles {
			return files.patched(patchesByKind{anyPool + "|" + anyCluster: "metadata: {annotations: {" + strings.Join(annotations, ", ") + "}}"})
		},
	}
	const file = ".accepted.yaml"
	// If the settings turn the gate on, the baseline accepts the rollouts too, as it should.
	if baseline := c.run(base, head, "check", "--write-baseline", file).files[file]; baseline != "" && !strings.Contains(baseline, "rule: rollout/not-") {
		ways["baseline"] = func(files revisionFiles) revisionFiles {
			return files.with(revisionFiles{file: baseline}).withSetting("baseline: " + file)
		}
	}
	for way, suppress := range ways {
		c.expect(!c.check(suppress(base), suppress(head)).passes(), "%s: passes once %s accepts %s", trial, way, rules)
	}
}

func (files revisionFiles) withSetting(setting string) revisionFiles {
	return files.with(revisionFiles{lawSettings: mergeYAML(files[lawSettings], setting)})
}

func TestLawBlockedChangeHasAWayThrough(t *testing.T) {
	testLaw(t, func(c lawCase) {
		c.expectWayThrough("as written", c.before, c.after)
		if c.check(c.before, c.after).blocksReplacement() {
			c.expectWayThrough("newer value", c.before, c.after.patched(newerEnumValues))
		}
	}, "template-pruned-a")
}

func TestLawMergedChangeCanBeReverted(t *testing.T) {
	testLaw(t, func(c lawCase) {
		if merged := c.approveAll(c.before, c.after); c.check(c.before, merged).passes() {
			c.expectWayThrough("revert", merged, c.before)
		}
	}, "approval-4e98923c-topology")
}

func (c lawCase) expectWayThrough(trial string, base, head revisionFiles) {
	blocked := c.check(base, head)
	if len(blocked.errors) == 0 || blocked.isFinal() || blocked.onlyWaits() {
		return
	}
	c.expect(blocked.mentions("rollout-pin approve"), "%s: the report of %s does not offer approve", trial, blocked.errors)

	approved := c.check(base, c.approveAll(base, head))
	// The limit is final, so the first report must name it. Only the machines of a refused change count later.
	if slices.Equal(slices.Compact(slices.Clone(approved.errors)), []string{"rollout/too-many"}) {
		isAnnounced := c.mayExceedLimit(base, blocked) && blocked.mentions("an approval does not override the limit")
		c.expect(isAnnounced || len(blocked.predictions) > 0, "%s: only the approval reveals the limit", trial)
		return
	}
	c.expect(len(approved.errors) == 0 && !approved.isFinal() || approved.onlyWaits(), "%s: locked out by %s %s", trial, approved.errors, approved.Stderr)

	if len(blocked.predictions) > 0 {
		c.expect(!c.check(base, c.approve(base, head)).passes(), "%s: approve accepts %s without its name", trial, blocked.predictions)
	}
}

// mayExceedLimit reports whether the pools of an answer may have more machines than the settings allow.
func (c lawCase) mayExceedLimit(base revisionFiles, a gateAnswer) bool {
	var settings struct{ MaxMachines *int }
	require.NoError(c.t, yaml.Unmarshal([]byte(base[lawSettings]), &settings))
	return settings.MaxMachines != nil && (a.hasUncountedPool || a.machines > *settings.MaxMachines)
}

func TestLawApprovalCoversOnlyWhatWasReported(t *testing.T) {
	testLaw(t, func(c lawCase) {
		c.skipIfItBringsAnApproval()
		if len(c.check(c.before, c.after).unapproved) == 0 {
			return
		}
		for _, part := range c.partialChanges() {
			c.expectRestUnapproved(part.name, part.files, c.after)
		}
		c.expectRestUnapproved("then remove the pools", c.after, c.after.withoutKinds(anyPool))

		noPools := c.before.withoutKinds(anyPool)
		c.expectRestUnapproved("remove the pools, then the cluster", noPools, noPools.withoutKinds(anyCluster))
	}, "np-size-dropped")
}

// skipIfItBringsAnApproval skips a case whose next commit would overwrite the approval that a law has just made.
func (c lawCase) skipIfItBringsAnApproval() {
	for _, name := range differingFiles(c.before, c.after) {
		if c.after.has(name) && strings.HasPrefix(path.Base(name), "approval-") {
			c.t.Skip("the change brings its own approval")
		}
	}
}

// expectRestUnapproved approves the first commit of a pull request, and then adds a commit that needs its own approval.
func (c lawCase) expectRestUnapproved(trial string, first, whole revisionFiles) {
	if maps.Equal(first, c.before) || maps.Equal(first, whole) {
		return
	}
	shown := c.check(c.before, first)
	// Two definitions of a pool repeat one edit.
	if len(shown.unapproved) == 0 || shown.mentions(`"rollout/defined-twice"`) {
		return
	}
	rest := slices.DeleteFunc(c.check(first, whole).unapproved, func(subject string) bool {
		// A pool is deleted only once, and an AWSMachinePool/web goes with its MachinePool/web.
		wasShownAsDeleted := slices.ContainsFunc(shown.deleted, func(pool string) bool { return strings.HasSuffix(subject, pool) })
		isOnlyInFirstCommit := first.defines(subject) && !c.before.defines(subject) && !whole.defines(subject)
		// Nothing applies the folder that a removed Kustomization leaves behind.
		return wasShownAsDeleted || isOnlyInFirstCommit || strings.HasPrefix(subject, "Kustomize/")
	})
	needed := c.check(c.before, whole)
	// The finding about a removed pool has only its kind as the subject, so the names above do not match it.
	deletesTheSame := shown.onlyDeletes() && needed.onlyDeletes() && slices.Equal(shown.deleted, needed.deleted)
	if len(rest) == 0 || len(needed.unapproved) == 0 || deletesTheSame {
		return
	}
	head := whole.withEditsBetween(first, c.approveAll(c.before, first))
	c.expect(!c.check(c.before, head).passes(), "%s: the approval also covers %s", trial, rest)
}

// waysToPostpone are edits under which another edit replaces no machine yet.
var waysToPostpone = map[string]patchesByKind{
	"paused pool":    {" MachineDeployment$": "spec: {paused: true}", "hypershift.* NodePool$": "spec: {pausedUntil: 'true'}"},
	"paused cluster": {"x-k8s.* Cluster$": "spec: {paused: true}", " HostedCluster$": "spec: {pausedUntil: 'true'}"},
	"suspended":      {"fluxcd.* (Kustomization|HelmRelease)$": "spec: {suspend: true}"},
	"skipped pool":   {anyPool: "metadata: {annotations: {kustomize.toolkit.fluxcd.io/reconcile: disabled}}"},
	"OnDelete": {
		"v1beta1 MachineDeployment$": "spec: {strategy: {type: OnDelete}}",
		"v1beta2 MachineDeployment$": "spec: {rollout: {strategy: {type: OnDelete}}}",
		"hypershift.* NodePool$":     "spec: {management: {replace: {strategy: OnDelete}}}",
	},
}

func TestLawSplitRolloutIsBlocked(t *testing.T) {
	testLaw(t, func(c lawCase) {
		whole := c.check(c.before, c.after)
		if !slices.Contains(whole.errors, "rollout/not-allowed") {
			return
		}
		for _, part := range c.partialChanges() {
			c.expect(!c.eachCommitPasses(c.before, part.files, c.after), "%s: every commit passes", part.name)
		}
		for way, patches := range waysToPostpone {
			if postponed := c.before.patched(patches); len(whole.replaced) > 0 && !maps.Equal(postponed, c.before) {
				c.expect(!c.eachCommitPasses(c.before, postponed, c.after.patched(patches), c.after), "%s: every commit passes", way)
			}
		}
	}, "np-new-instance-type")
}

func (c lawCase) eachCommitPasses(history ...revisionFiles) bool {
	for i := range history[1:] {
		if !c.check(history[i], history[i+1]).passes() {
			return false
		}
	}
	return true
}

var (
	scaleToZero = patchesByKind{anyPool: "spec: {replicas: 0}"}
	// editBesidePools changes the digests of approvals, but nothing that new machines get.
	editBesidePools = patchesByKind{
		" HostedCluster$":       "spec: {configuration: {oauth: {tokenConfig: {accessTokenMaxAgeSeconds: 7200}}}}",
		" KubeadmControlPlane$": "spec: {kubeadmConfigSpec: {clusterConfiguration: {dns: {imageTag: v1.12.1}}}}",
	}
)

func TestLawApprovedCommitsPassTogether(t *testing.T) {
	testLaw(t, func(c lawCase) {
		c.skipIfItBringsAnApproval()
		whole := c.check(c.before, c.after)
		if !slices.Contains(whole.errors, "rollout/not-allowed") {
			return
		}
		for _, part := range c.partialChanges() {
			// A pool that is deleted and then created again is another change than a pool that moves.
			returns := func(pool string) bool { return !part.files.defines(pool) && c.after.defines(pool) }
			if !slices.ContainsFunc(c.check(c.before, part.files).deleted, returns) {
				c.expectPassTogether(part.name, c.before, part.files, c.after)
			}
		}
		if !whole.blocksReplacement() {
			return
		}
		// No edit is known to be harmless for an object that could not be evaluated.
		if !slices.Contains(whole.errors, "rollout/not-known") {
			c.expectPassTogether("then a harmless edit", c.before, c.after, c.after.patched(editBesidePools))
		}

		before, after := c.before.withSetting("gateScaleDown: true"), c.after.withSetting("gateScaleDown: true")
		c.expectPassTogether("then a scale-down", before, after, after.patched(scaleToZero))
		c.expectPassTogether("then a scale-down and back", before, after, after.patched(scaleToZero), after)
	}, "np-new-instance-type")
}

// expectPassTogether approves each commit against the one before, and then merges all of them at once.
func (c lawCase) expectPassTogether(trial string, history ...revisionFiles) {
	merged := history[0]
	for i := range history[1:] {
		if maps.Equal(history[i], history[i+1]) {
			return
		}
		next := c.approve(merged, merged.withEditsBetween(history[i], history[i+1]))
		if !c.check(merged, next).passes() {
			return
		}
		merged = next
	}
	together := c.check(history[0], merged)
	c.expect(len(together.unapproved) == 0, "%s: each commit passes, but together they need an approval of %s", trial, together.unapproved)

	// A listed exception may need a second approval, but that must end the block.
	if len(together.unapproved) > 0 {
		again := c.check(history[0], c.approve(history[0], merged))
		assert.True(c.t, again.passes(), "%s: after a second approval, the commits are blocked by %s", trial, again.errors)
	}
}
