package evaluate_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// approve does what the command does, and returns the entries.
func approve(t *testing.T, compare comparison, change sides) []approval.Entry {
	t.Helper()
	result, err := evaluate.Run(compare(t, change), gateOptions())
	require.NoError(t, err)
	require.NotEmpty(t, result.Gate.Pending, outline(result))
	var entries []approval.Entry
	for _, subject := range result.Gate.Pending {
		entry := subject.Entry()
		entry.Reason, entry.Generation = "planned", 1
		entries = append(entries, entry)
	}
	return entries
}

func approvalManifest(t *testing.T, entries []approval.Entry) string {
	t.Helper()
	text, err := approval.Encode(approval.NewManifest("fleet", "approvals"), entries)
	require.NoError(t, err)
	return "---\n" + string(text)
}

func recorded(t *testing.T, entries []approval.Entry) option {
	t.Helper()
	var document yaml.Node
	require.NoError(t, yaml.Unmarshal([]byte(approvalManifest(t, entries)), &document))
	ledger := approval.NewLedger()
	require.NoError(t, ledger.Add([]*model.Object{model.NewObject(document.Content[0], model.Origin{File: "approvals.yaml"})}))
	return func(o *evaluate.Options) { o.Approvals.Ledger = ledger }
}

// sequel is an approved change, and a further edit of its head.
type sequel struct {
	approved sides
	// edit has pairs of an old and a new text. Without any, the approved change is checked again.
	edit    []string
	blocked string
}

func testSequels(t *testing.T, compare comparison, sequels map[string]sequel) {
	t.Helper()
	for name, s := range sequels {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			ledger := recorded(t, approve(t, compare, s.approved))
			result, err := evaluate.Run(compare(t, sides{s.approved.before, with(s.approved.after, s.edit...)}), gateOptions(ledger))
			require.NoError(t, err)
			scenario{blocked: s.blocked}.check(t, result)
			assert.Equal(t, s.blocked == "", result.Gate.Unapproved == 0)
		})
	}
}

func TestWhatAnApprovalCovers(t *testing.T) {
	pool := replacing(synced(web, ""), "image-1", "image-2")
	unit := replacing(reconciled(remoteRelease("vendor", "values: {size: small}"), ""), "small", "large")
	product := object("apps.cozystack.io/v1alpha1", "Kubernetes", "shop", "  annotations: {}\nspec: {size: small}")
	unaccounted := replacing(synced(product, ""), "small", "large")
	class := func(units string) sides { return replacing(reconciled(clusterClass+units, ""), "plane-1", "plane-2") }
	red, blue := remoteRelease("red", ""), remoteRelease("blue", "")
	testSequels(t, wholeFolders, map[string]sequel{
		"a pool, also if it is scaled":                 {pool, []string{"replicas: 3", "replicas: 4"}, ""},
		"not another rollout of it":                    {pool, []string{"image-2", "image-3"}, "changed after the approval"},
		"a NodePool":                                   {replacing(synced(web+nodePool, ""), "4.19.1", "4.19.2"), nil, ""},
		"an unrendered unit":                           {unit, nil, ""},
		"not another edit of it":                       {unit, []string{"large", "huge"}, notKnown},
		"the removal of one":                           {removing(reconciled(service, ""), red), nil, ""},
		"an unaccounted object, also with a new label": {unaccounted, []string{"annotations: {}", "labels: {team: red}"}, ""},
		"not with an annotation for its controller":    {unaccounted, []string{"annotations: {}", "annotations: {cozystack.io/rotate: now}"}, notKnown},
		"not another edit of its spec":                 {unaccounted, []string{"large", "huge"}, notKnown},
		"not its deletion":                             {unaccounted, []string{with(product, "small", "large"), service}, notKnown},
		"a class edit beside a unit":                   {class(red), nil, ""},
		"not another edit of that class":               {class(red), []string{"plane-2", "plane-3"}, notKnown},
		"a class edit beside several units":            {class(red + blue), nil, ""},
		"not another edit beside them":                 {class(red + blue), []string{"plane-2", "plane-3"}, notKnown},
	})
}

func TestTheApprovalOfAPoolWithHiddenBranches(t *testing.T) {
	template := with(web, "image-1", `{{ if eq .Values.token "a" }}spare-1{{ else }}image-1{{ end }}`)
	release := released(template, "values: {token: '"+ciphertext+"', note: one}"+sops)
	branch := replacing(release, "spare-1", "spare-2")
	testSequels(t, revisions, map[string]sequel{
		"covers the approved change":           {branch, nil, ""},
		"ends with another edit of the branch": {branch, []string{"spare-2", "spare-3"}, notKnown},
		"ends with any edit of the release":    {branch, []string{"note: one", "note: two"}, notKnown},
	})
}

func TestWhereApprovalsComeFrom(t *testing.T) {
	change := replacing(synced(web, ""), "image-1", "image-2")
	manifest := approvalManifest(t, approve(t, wholeFolders, change))
	testScenarios(t, wholeFolders, map[string]scenario{
		"the input":                      {change: sides{change.before, change.after + manifest}, says: "approvals needed: 0"},
		"not if only the ledger counts":  {change: sides{change.before, change.after + manifest}, option: func(o *evaluate.Options) { o.Approvals.OnlyLedger = true }, blocked: notAllowed},
		"not if the base has used it":    {change: sides{change.before + manifest, change.after + manifest}, blocked: "for an earlier change"},
		"an unreadable one ends the run": {change: sides{change.before, change.after + with(manifest, "reason:", "raeson:")}, fault: "raeson"},
		"without a gate, it is not read": {change: sides{change.before, change.after + with(manifest, "reason:", "raeson:")}, option: limits(gate.Limits{})},
	})
}

func TestWhatNeedsAnApproval(t *testing.T) {
	const allowed = gate.AllowAnnotation + ": planned"
	rolls := func(annotations string) sides {
		return replacing(synced(workers("MachineDeployment", annotations, "3", "Docker"), ""), "image-1", "image-2")
	}
	product := replacing(synced(object("apps.cozystack.io/v1alpha1", "Kubernetes", "shop", "  annotations: {"+allowed+"}\nspec: {size: small}"), ""), "small", "large")
	required, counted := limits(gate.Limits{RequireApproval: true}), limits(gate.Limits{MaxMachines: new(3)})
	const none, one = "approvals needed: 0", "approvals needed: 1"
	testScenarios(t, wholeFolders, map[string]scenario{
		"a rollout":                                 {change: rolls(""), blocked: notAllowed, says: one},
		"not with the annotation":                   {change: rolls(allowed), says: none},
		"even then with --require-approval":         {change: rolls(allowed), option: required, blocked: notAllowed, says: one},
		"not within --max-machines":                 {change: rolls(""), option: counted, says: none},
		"one of unknown size, under --max-machines": {change: rolls(minSize + ", " + maxSize), option: counted, blocked: notKnown, says: one},
		"no unaccounted object with the annotation": {change: product, says: none},
		"but that too with --require-approval":      {change: product, option: required, blocked: notKnown, says: one},
		"a count lists no subjects":                 {change: rolls(""), option: func(o *evaluate.Options) { o.Approvals.CountOnly = true }, blocked: notAllowed, says: one, omits: "the approval of"},
	})
}

func TestAnApprovedVerdictStatesItsReason(t *testing.T) {
	change := replacing(reconciled(web+nodePool+remoteRelease("vendor", ""), ""), "image-1", "image-2", "4.19.1", "4.19.2", "1.0.0", "2.0.0")
	result, err := evaluate.Run(wholeFolders(t, change), gateOptions(recorded(t, approve(t, wholeFolders, change))))
	require.NoError(t, err)
	require.Len(t, result.Rollouts, 1)
	require.Len(t, result.NodePools, 1)
	assert.Equal(t, "planned", result.Rollouts[0].Allowed)
	assert.Equal(t, "planned", result.NodePools[0].Allowed)
	assert.Equal(t, []string{"HelmRelease vendor (planned)"}, result.Gate.ApprovedUnits)
}

func TestMaintenanceWindows(t *testing.T) {
	// days is a window from one day to another, counted from today.
	type days [2]int
	rolled := func(files string) sides { return replacing(files, "image-1", "image-2", "4.19.1", "4.19.2") }
	together := rolled(reconciled(web+nodePool, ""))
	const disjoint = "warning rollout/disjoint-windows"
	for name, c := range map[string]struct {
		windows [2]days
		hook    bool
		waiting int
		want    scenario
	}{
		"check passes before they open": {[2]days{{1, 3}, {2, 4}}, false, 2, scenario{change: together, omits: disjoint}},
		"a hook blocks until then":      {[2]days{{1, 3}, {2, 4}}, true, 2, scenario{change: together, blocked: "window opens at", says: "approvals needed: 0"}},
		"a hook passes within them":     {[2]days{{-1, 1}, {-1, 1}}, true, 0, scenario{change: together}},
		"check blocks after them":       {[2]days{{-2, -1}, {-1, 1}}, false, 0, scenario{change: together, blocked: "expired", omits: disjoint}},
		"those of one sync must meet":   {[2]days{{1, 2}, {3, 4}}, false, 2, scenario{change: together, says: disjoint}},
		"a deletion is a part of its sync": {
			[2]days{{1, 2}, {3, 4}}, false, 2, scenario{change: sides{together.before, reconciled(with(web, "image-1", "image-2"), "")}, says: disjoint},
		},
		"so is an unrendered unit": {
			[2]days{{1, 2}, {3, 4}},
			false, 2,
			scenario{change: replacing(reconciled(web+remoteRelease("vendor", ""), ""), "image-1", "image-2", "1.0.0", "2.0.0"), says: disjoint},
		},
		"so are the pools of a HelmRelease": {
			[2]days{{1, 2}, {3, 4}}, false, 2, scenario{change: rolled(pipelinetest.Chart("shop", web) + reconciled(nodePool+localRelease(""), "")), says: disjoint},
		},
		"those of two syncs need not meet": {
			[2]days{{1, 2}, {3, 4}},
			false, 2,
			scenario{change: rolled(reconciled(web, "") + file("flux/nodes.yaml", kustomization("nodes", "nodes", "")) + file("nodes/all.yaml", nodePool)), omits: disjoint},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			entries := approve(t, wholeFolders, c.want.change)
			require.Len(t, entries, len(c.windows))
			for i, window := range c.windows {
				day := func(n int) time.Time { return today.AddDate(0, 0, n) }
				entries[i].NotBefore, entries[i].Until = day(window[0]), day(window[1])
			}
			options := gateOptions(recorded(t, entries))
			options.Approvals.InPreflight = c.hook
			result, err := evaluate.Run(wholeFolders(t, c.want.change), options)
			require.NoError(t, err)
			c.want.check(t, result)
			assert.Len(t, result.Gate.Windows, c.waiting)
		})
	}
}
