package approval

import (
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var workers = rollout.Rollout{Kind: "MachineDeployment", Namespace: "default", Cluster: "c1", Pool: "md-0", Rolls: rollout.Yes}

func parse(t *testing.T, text string) []*model.Object {
	t.Helper()
	var out []*model.Object
	for doc := range strings.SplitSeq(text, "\n---\n") {
		var node yaml.Node
		require.NoError(t, yaml.Unmarshal([]byte(doc), &node))
		out = append(out, model.NewObject(&node, model.Origin{File: "in.yaml"}))
	}
	return out
}

// manifests are a Cluster, then its class and templates, after pairs of replacements.
func manifests(t *testing.T, edits ...string) []*model.Object {
	t.Helper()
	data, err := os.ReadFile("../../../../testdata/cases/check-topology/c01-variable-in-worker-patch/base/all.yaml")
	require.NoError(t, err)
	for i := 0; i < len(edits); i += 2 {
		require.Contains(t, string(data), edits[i])
	}
	return parse(t, strings.NewReplacer(edits...).Replace(string(data)))
}

// live are those objects with what an API server adds.
func live(t *testing.T) []*model.Object {
	t.Helper()
	return manifests(t, "\nspec:\n", "\n  resourceVersion: '1'\nspec:\n  defaulted: true\n")
}

func matcher(desired, base []*model.Object, entries ...Entry) *Matcher {
	empty := model.NewBuilder().Snapshot()
	m := &Matcher{
		Ledger: NewLedger(), Change: &gate.Input{New: empty.With(desired...), Base: empty.With(base...)},
		Mask: func(text string) string { return text }, Live: base != nil,
	}
	for _, e := range entries {
		e.Reason = "agreed"
		m.Ledger.current.add(e)
	}
	return m
}

func approve(desired []*model.Object) Entry {
	return matcher(desired, nil).PoolSubject(workers).Entry()
}

func approved(m *Matcher) bool { return m.Pool(workers).Reason != "" }

func TestWhichEditsKeepAnApproval(t *testing.T) {
	entry := approve(manifests(t))
	assert.Equal(t, "dbd94232d023987bb68025b7326f0532", entry.Digest, "recorded approvals must keep matching")
	for name, c := range map[string]struct {
		from, to string
		keeps    bool
	}{
		"scaling":                  {"replicas: 2", "replicas: 20", true},
		"autoscaling":              {"replicas: 2", "metadata: {annotations: {cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: '9'}}", true},
		"quotes and comments":      {"value: base", "value: 'base' # note", true},
		"a label":                  {"name: c1", "name: c1\n  labels: {team: a}", true},
		"a new pool before it":     {"      - class: default-worker", "      - {class: gpu-worker, name: new}\n      - class: default-worker", true},
		"another pool's template":  {"gpu:1", "gpu:2", true},
		"the version":              {"v1.31.4", "v1.31.5", false},
		"a variable":               {"value: base", "value: next", false},
		"a default of the class":   {"docker.io", "example.com", false},
		"a patch":                  {"/node:", "/node2:", false},
		"a bootstrap command":      {"echo one", "echo two", false},
		"an empty map":             {"spec: {}", "spec: {spotMarketOptions: {}}", false},
		"a field that nobody knew": {"replicas: 2", "future: true", false},
		"deleting the pool":        {"name: md-0", "name: md-1", false},
	} {
		assert.Equal(t, c.keeps, approved(matcher(manifests(t, c.from, c.to), nil, entry)), name)
	}
}

func TestApprovalToDeleteCoversARollOfTheSameState(t *testing.T) {
	moving := matcher(manifests(t), nil)
	moving.MayDelete = func(rollout.Rollout) bool { return true }
	toDelete := moving.PoolSubject(workers).Entry()
	require.Equal(t, Delete, toDelete.Action)
	assert.True(t, approved(matcher(manifests(t), live(t), toDelete)), "the hook of its new unit")
	assert.False(t, approved(matcher(manifests(t, "v1.31.4", "v1.31.5"), live(t), toDelete)), "another version")

	removal := approve(manifests(t, "name: md-0", "name: md-1"))
	require.Equal(t, Delete, removal.Action)
	assert.False(t, approved(matcher(manifests(t), live(t), removal)), "a pool that was to leave the repository")

	moving.Ledger = matcher(nil, nil, approve(manifests(t))).Ledger
	assert.Equal(t, "the recorded approval covers only a rollout, but the change also has an edit that may delete or shrink the pool", moving.Pool(workers).Problem)
}

func TestScalingInvalidatesWhereAPatchReadsReplicas(t *testing.T) {
	const from, to = ".image", ".builtin.machineDeployment.replicas"
	entry := approve(manifests(t, from, to))
	assert.False(t, approved(matcher(manifests(t, from, to, "replicas: 2", "replicas: 5"), nil, entry)))
}

func TestHookThatSeesSomeManifests(t *testing.T) {
	entry := approve(manifests(t))
	assert.True(t, approved(matcher(manifests(t)[:1], live(t), entry)), "the Cluster")
	assert.True(t, approved(matcher(manifests(t)[1:], live(t), entry)), "the class")
	assert.False(t, approved(matcher(manifests(t, "echo one", "echo two")[1:], live(t), entry)), "an edited template")
	assert.False(t, approved(matcher(nil, live(t), entry)), "nothing to compare")
}

func TestValuesByReference(t *testing.T) {
	substituted := func(variable, value string, use model.Use, secret bool) []*model.Object {
		objects := manifests(t, "value: base", "value: "+value)
		objects[0].Placeholders = []model.Placeholder{{Name: variable, Text: "${" + variable + "}", Field: "spec.topology.variables[0].value", Use: use, Secret: secret}}
		return objects
	}
	entry := approve(substituted("A", "${A}", model.Unsubstituted, false))
	assert.Equal(t, entry, approve(substituted("A", "hunter2", model.ValueGiven, true)), "nothing stored depends on a secret")
	assert.True(t, approved(matcher(substituted("A", "x", model.ValueGiven, false), live(t), entry)), "a hook resolves it")
	assert.False(t, approved(matcher(substituted("A", "x", model.ValueGiven, false), nil, entry)), "git gained a value")
	assert.False(t, approved(matcher(substituted("B", "x", model.ValueGiven, true), live(t), entry)), "another variable")
	assert.False(t, approved(matcher(manifests(t), live(t), entry)), "a literal")

	entry = approve(manifests(t, "value: base", "value: ENC[one]"))
	assert.True(t, approved(matcher(manifests(t), live(t), entry)), "decrypted")
	assert.False(t, approved(matcher(manifests(t, "value: base", "value: ENC[two]"), live(t), entry)), "other ciphertext")
}

func TestDigestIsOfWhatIsWritten(t *testing.T) {
	cluster := manifests(t, "value: base", "value: ${A}")[0]
	const field = "spec.topology.variables[0].value"
	cluster.Placeholders = []model.Placeholder{{Name: "A", Text: "${A}", Field: field, Use: model.Unsubstituted}}
	digest := func(stored []*model.Object, ciphertext string) string {
		m := matcher(stored[:1], nil)
		m.WrittenManifest = func(model.Reference) Written {
			return Written{Object: cluster, Tokens: map[string]string{field: ciphertext}}
		}
		return m.PoolSubject(workers).Entry().Digest
	}
	assert.Equal(t, digest(manifests(t), "one"), digest(live(t), "one"))
	assert.NotEqual(t, digest(manifests(t), "one"), digest(manifests(t), "two"))
}

func TestWindow(t *testing.T) {
	entry := approve(manifests(t))
	entry.NotBefore = time.Date(2030, 3, 2, 22, 0, 0, 0, time.UTC)
	entry.Until = entry.NotBefore.Add(time.Hour)
	for offset, want := range map[time.Duration][2]bool{-time.Second: {true, false}, 0: {true, true}, time.Hour: {false, false}} {
		m := matcher(manifests(t), nil, entry)
		m.Now = entry.NotBefore.Add(offset)
		inPullRequest := approved(m)
		m.EnforceWindows = true
		assert.Equal(t, want, [2]bool{inPullRequest, approved(m)}, offset)
	}
}

func TestApprovalOfAnotherTarget(t *testing.T) {
	entry := approve(manifests(t))
	entry.Target = "staging"
	m := matcher(manifests(t), nil, entry)
	m.Change.Target = "production"
	assert.False(t, approved(m))
}

func TestUnitCoversItsOwnChanges(t *testing.T) {
	entry := UnitSubject(gate.Unit{Kind: "HelmRelease", Namespace: "default", Name: "c1", Digest: "inputs"}).Entry()
	covers := func(digest, cause string, edits ...string) bool {
		desired, r := manifests(t, edits...), workers
		desired[0].Origin.Unit, r.Because = entry.Subject, []rollout.Cause{{Path: cause}}
		m := matcher(desired, live(t), entry)
		m.Change.UnitDigest = func(string) string { return digest }
		return m.Pool(r).Reason != ""
	}
	assert.True(t, covers("inputs", "spec.topology.version", "v1.31.4", "v1.31.5"))
	assert.False(t, covers("other inputs", "spec.topology.version", "v1.31.4", "v1.31.5"))
	assert.False(t, covers("inputs", "spec.patches[0]", "/node:", "/node2:"))
}

func TestOrderOfEntries(t *testing.T) {
	entry := func(digest string, generation int) Entry {
		return Entry{Subject: "MachineDeployment/a/b", Digest: strings.Repeat(digest, 32), Generation: generation, Reason: "agreed"}
	}
	stored := func(entries []Entry) []*model.Object {
		if entries == nil {
			return nil
		}
		data, err := Encode(NewManifest("a", "b"), entries)
		require.NoError(t, err)
		return parse(t, string(data))
	}
	for name, c := range map[string]struct {
		base, removed []Entry
		entry         Entry
		spent         bool
	}{
		"the first":                          {entry: entry("a", 1)},
		"merged":                             {base: []Entry{entry("a", 1)}, entry: entry("a", 1), spent: true},
		"the next":                           {base: []Entry{entry("a", 1)}, entry: entry("b", 2)},
		"several later":                      {base: []Entry{entry("a", 1)}, entry: entry("d", 4)},
		"reverted to":                        {base: []Entry{entry("b", 2)}, entry: entry("a", 1), spent: true},
		"an approved rollback":               {base: []Entry{entry("b", 2)}, entry: entry("a", 3)},
		"made in parallel":                   {base: []Entry{entry("b", 2)}, entry: entry("c", 2), spent: true},
		"restored after its removal":         {removed: []Entry{entry("a", 1)}, entry: entry("a", 1), spent: true},
		"after a removed one":                {removed: []Entry{entry("a", 1)}, entry: entry("a", 2)},
		"without a number, merged":           {base: []Entry{entry("a", 0)}, entry: entry("a", 0), spent: true},
		"without a number, after a renewal":  {base: []Entry{entry("b", 1)}, entry: entry("a", 0)},
		"without a number, in the history":   {removed: []Entry{entry("a", 0)}, entry: entry("a", 0)},
		"renewed as earlier releases did it": {base: []Entry{entry("a", 0)}, entry: entry("a", 1)},
	} {
		l := NewLedger()
		l.AddBase(stored(c.base))
		l.History = historyOf([][]Entry{c.removed})
		assert.Equal(t, c.spent, l.IsUsedUp(c.entry), name)
		assert.False(t, l.IsUsedUp(l.Renew(c.entry, nil)), name)
	}
}

func TestApprovalOfOneControllerUpgrade(t *testing.T) {
	upgraded := func(to string) rollout.Rollout {
		r := workers
		r.Upgrade = "kubeadm-bootstrap v1.10.8 -> " + to
		return r
	}
	covers := func(e Entry, r rollout.Rollout, base []*model.Object) bool {
		return matcher(manifests(t), base, e).Pool(r).Reason != ""
	}
	entry := matcher(manifests(t), nil).PoolSubject(upgraded("v1.11.3")).Entry()
	entry.Generation = 1
	assert.True(t, covers(entry, upgraded("v1.11.3"), nil))
	assert.False(t, covers(entry, upgraded("v1.12.0"), nil))

	without := approve(manifests(t))
	assert.True(t, covers(without, upgraded("v1.11.3"), nil), "an earlier release wrote it for this change")
	assert.False(t, covers(without, upgraded("v1.11.3"), live(t)), "a hook cannot tell that")
	without.Generation = 1
	assert.False(t, covers(without, upgraded("v1.11.3"), nil))
}

func TestApplicationSetCoversItsApplications(t *testing.T) {
	set := UnitSubject(gate.Unit{Kind: "ApplicationSet", Namespace: "argocd", Name: "all", Digest: "inputs"}).Entry()
	covers := func(application, digest string) bool {
		desired := manifests(t)
		for _, o := range desired {
			o.Origin.Unit = application
		}
		m := matcher(desired, nil, set)
		m.Change.UnitDigest = func(string) string { return digest }
		m.GeneratingSet = func(unit string) string { return map[string]string{"Application/argocd/c1": set.Subject}[unit] }
		return approved(m)
	}
	assert.True(t, covers("Application/argocd/c1", "inputs"))
	assert.False(t, covers("Application/argocd/other", "inputs"))
	assert.False(t, covers("Application/argocd/c1", "edited"))
}

func TestManifest(t *testing.T) {
	entry := approve(manifests(t))
	entry.Reason = "${A} {{ .b }} \\${C} \"ü\"\n---\nkind: Secret"
	data, err := Encode(NewManifest("default", "a"), []Entry{entry})
	require.NoError(t, err)
	assert.NotContains(t, string(data), "{")
	entries, err := Decode(parse(t, string(data))[0])
	require.NoError(t, err)
	entry.Position = entries[0].Position
	assert.Equal(t, []Entry{entry}, entries)

	for want, edit := range map[string][2]string{
		"upgrade rollout-pin": {"approval: v1", "approval: v2"},
		"field expires":       {"action:", "expires:"},
		"hexadecimal":         {entry.Digest, "abc"},
	} {
		_, err := Decode(parse(t, strings.Replace(string(data), edit[0], edit[1], 1))[0])
		assert.ErrorContains(t, err, want)
	}
}

func TestMarker(t *testing.T) {
	entry := approve(manifests(t))
	assert.True(t, approved(matcher(manifests(t), nil, entry.WithoutMarker())))
	assert.True(t, approved(matcher(manifests(t), nil, entry.WithoutMarker()).Unmarked()))
	assert.False(t, approved(matcher(manifests(t), nil, entry).Unmarked()))

	fromDigest := NewLedger().Renew(Entry{Subject: entry.Subject, Digest: entry.Digest}, nil)
	assert.True(t, fromDigest.HasMarker())
	assert.False(t, fromDigest.HasInputs())
}

func TestLedgerAddsEachManifestOnce(t *testing.T) {
	in := func(target string) Entry {
		return Entry{Subject: "NodePool/a/b", Target: target, Digest: hash(), Reason: "agreed"}
	}
	data, err := Encode(NewManifest("a", "b"), []Entry{in("east"), in("west"), in("")})
	require.NoError(t, err)
	objects, l := parse(t, string(data)), NewLedger()
	require.NoError(t, l.Add(objects))
	require.NoError(t, l.Add(objects))
	assert.Len(t, l.Entries("NodePool/a/b", ""), 3)
	assert.Len(t, l.Entries("NodePool/a/b", "east"), 2)
}
