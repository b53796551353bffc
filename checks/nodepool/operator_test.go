package nodepool

import (
	"fmt"
	"hash/fnv"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// operator imitates the passes of one operator over one pool, as far as
// rollouts are concerned. It knows everything, also what no object records.
type operator struct {
	r          *rand.Rand
	generation Generation
	clock      time.Time

	// What is asked for: user configuration, management content, release.
	config, management, release int
	specGeneration              int
	// cluster is the generation of the HostedCluster, clusterSeen the one that
	// its conditions speak of, clusterEdit when its pull secret was edited.
	cluster, clusterSeen int
	clusterEdit          time.Time
	// paused and broken keep passes from their end: by spec.pausedUntil, or
	// because a ConfigMap that the pool names is no machine configuration.
	paused, broken bool

	// What the NodePool records.
	s, c, cc, crc, ip string
	completed         bool
	conditions        map[string]simCondition
	// What the workload records.
	exists, done            bool
	reference, deployed, wt string
	secrets                 map[string]*simSecret
	// unsettled: something happened that no object shows before the next pass,
	// such as new management content or another operator.
	unsettled bool
}

type simCondition struct {
	status     bool
	message    string
	generation int
	changed    time.Time
}

type simSecret struct {
	created time.Time
	marked  bool
}

func newOperator(seed uint64) *operator {
	r := rand.New(rand.NewPCG(seed, 7))
	return &operator{
		r: r, generation: []Generation{GenerationA, GenerationC, GenerationC, GenerationC}[r.IntN(4)],
		clock:      time.Date(2026, 9, 1, 0, 0, 0, 0, time.UTC),
		conditions: map[string]simCondition{}, secrets: map[string]*simSecret{}, specGeneration: 1, cluster: 1, clusterSeen: 1, unsettled: true,
	}
}

func digest(parts ...any) string {
	f := fnv.New32a()
	fmt.Fprintln(f, parts...)
	return fmt.Sprintf("%08x", f.Sum32())
}

func (o *operator) version() string { return fmt.Sprintf("4.18.%d", o.release) }
func (o *operator) h() string       { return digest("h", o.config, o.management, o.release) }
func (o *operator) hw() string      { return digest("h", o.config, o.management) }
func (o *operator) rollout() string { return digest("r", o.config, o.release) }
func (o *operator) rw() string      { return digest("r", o.config) }

// world is the truth.
func (o *operator) world() World {
	return World{
		Generation: o.generation, CurrentHash: o.h(), DeployedHash: referenceHash(o.reference), CompletedHash: o.c, RequestedVersion: o.version(), DeployedVersion: o.deployed, CompletedVersion: o.s,
		RolloutHash: o.rollout(), Target: o.wt, InProgress: o.ip, RequestedConfigHash: o.rw(), Baseline: o.crc,
		CompletedKey: o.completed, Workload: o.exists, Janitor: true, machines: machines{Moving: o.exists && !o.done},
	}
}

// step lets something happen.
func (o *operator) step() {
	o.clock = o.clock.Add(time.Duration(1+o.r.IntN(40)) * time.Minute)
	switch o.r.IntN(20) {
	case 0:
		o.config = o.r.IntN(2)
		o.specGeneration++
	case 1:
		o.release = o.r.IntN(2)
		o.specGeneration++
	case 2:
		o.management = o.r.IntN(3)
		o.unsettled = true
	case 3:
		o.config, o.clusterEdit = o.r.IntN(2), o.clock
		o.cluster++
		if o.r.IntN(2) == 0 { // the cluster's own pass was first
			o.clusterSeen = o.cluster
		}
	case 14:
		o.paused = !o.paused && o.r.IntN(2) == 0
		o.specGeneration++
	case 15:
		o.broken = !o.broken && o.r.IntN(2) == 0
		o.specGeneration++
	case 4:
		if o.generation == GenerationA && o.completed && o.r.IntN(3) == 0 {
			o.generation = GenerationC
			o.unsettled = true
		}
	case 5, 6, 7:
		o.done = o.exists
	case 8:
		o.janitor()
	default:
		o.pass()
	}
}

// upgradeDuringPausedRollout leads to AdoptedRollout, which lasts for only one pass and so is rare by chance.
func (o *operator) upgradeDuringPausedRollout() {
	o.generation = GenerationA
	for !o.completed {
		o.pass()
		o.done = o.exists
	}

	o.clock = o.clock.Add(time.Hour)
	o.release++
	o.specGeneration++
	for o.deployed != o.version() {
		o.pass()
	}

	o.paused, o.generation = true, GenerationC
	o.specGeneration++
	o.management++
	o.pass()
}

// janitor handles an event of every secret.
func (o *operator) janitor() {
	w := o.world()
	for name, s := range o.secrets {
		hash := referenceHash("x-" + name)
		ok := hash == w.CurrentHash || (o.generation != GenerationA && (hash == w.CompletedHash || hash == w.DeployedHash))
		switch {
		case ok:
		case strings.HasPrefix(name, "token-"):
			s.marked = true
		default:
			delete(o.secrets, name)
		}
		if s.marked && o.r.IntN(3) == 0 {
			delete(o.secrets, name)
		}
	}
}

func (o *operator) pass() {
	o.clusterSeen = o.cluster
	o.set("ValidMachineConfig", !o.broken, "")
	if o.broken {
		return
	}
	o.report()
	if o.paused {
		o.unsettled = false
		return
	}
	w := o.world()
	outdated := w.isOutdated()
	if outdated && o.c != "" && (o.generation == GenerationA || o.crc != "" || o.c != w.DeployedHash) {
		if t := o.secrets[SecretName(TokenSecret, "workers", o.c)]; t != nil {
			t.marked = true
		}
		delete(o.secrets, SecretName(UserDataSecret, "workers", o.c))
	}
	effective := decide(&w, outdated).Effective
	o.maintain(effective)
	switch {
	case o.r.IntN(12) == 0: // the pass ends early
	case o.generation == GenerationA:
		o.workSingle(effective)
	default:
		o.seed()
		o.workDual(effective)
	}
	// A completion that no condition announced shows in the next pass only.
	o.unsettled = o.c != w.CompletedHash && !o.conditions[UpdatingConfig].status && !o.conditions[UpdatingVersion].status
}

func (o *operator) set(typ string, status bool, message string) {
	changed := o.clock
	if c, ok := o.conditions[typ]; ok && c.status == status {
		changed = c.changed
	}
	o.conditions[typ] = simCondition{status, message, o.specGeneration, changed}
}

// report writes the conditions, which is the first thing that a pass does.
func (o *operator) report() {
	o.set(UpdatingVersion, o.version() != o.s, "Target version: "+o.version())
	if o.generation == GenerationA {
		o.set(UpdatingConfig, o.hw() != o.cc, "Target config: "+o.hw())
		token := SecretName(TokenSecret, "workers", o.h())
		o.set(ValidPayload, o.secrets[token] != nil, fmt.Sprintf("secrets %q not found", token))
		return
	}
	config := o.crc != "" && o.rw() != o.crc
	o.set(UpdatingConfig, config, "Target config: "+o.rw())
	o.set(configUpdatePending, !config && o.version() == o.s && o.c != "" && o.c != o.h(), "drift")
}

func (o *operator) maintain(hash string) {
	for _, role := range []SecretRole{TokenSecret, UserDataSecret} {
		name := SecretName(role, "workers", hash)
		if o.secrets[name] == nil {
			o.secrets[name] = &simSecret{created: o.clock}
		}
		o.secrets[name].marked = false
	}
}

// seed migrates a pool of an older operator, and restores a lost marker.
func (o *operator) seed() {
	w := o.world()
	legacy := o.crc == ""
	if legacy {
		o.crc = o.rw()
	}
	inFlight := o.exists && (w.DeployedHash != o.c || o.s != o.deployed)
	if !inFlight {
		return
	}
	switch {
	case o.wt != "":
		o.ip = o.wt
	case legacy && o.completed && o.ip == "" && o.deployed == o.version():
		o.ip, o.wt = o.rollout(), o.rollout()
	}
}

func (o *operator) workSingle(effective string) {
	target := SecretName(UserDataSecret, "workers", effective)
	if o.reference != target {
		o.exists, o.done, o.reference, o.deployed = true, false, target, o.version()
		return
	}
	if o.done {
		o.s, o.c, o.cc, o.completed = o.version(), o.h(), o.hw(), true
	}
}

func (o *operator) workDual(effective string) {
	w := o.world()
	request := w.recordedRequest()
	gate := w.RequestedVersion != w.DeployedVersion || w.RequestedConfigHash != w.Baseline || (request != "" && request != w.RolloutHash)
	if gate && o.r.IntN(8) == 0 {
		return // the write failed: nothing of it is kept
	}
	target := SecretName(UserDataSecret, "workers", effective)
	changed := !o.exists || w.RequestedVersion != w.DeployedVersion || o.reference != target
	if gate {
		o.wt = w.RolloutHash
		if o.r.IntN(10) > 0 { // else the NodePool's patch is lost
			o.ip = w.RolloutHash
		}
	}
	if gate && changed {
		o.exists, o.done, o.reference, o.deployed = true, false, target, w.RequestedVersion
		return
	}
	if o.done {
		o.s, o.c, o.cc, o.crc, o.ip, o.completed = w.RequestedVersion, w.DeployedHash, o.hw(), w.RequestedConfigHash, "", true
	}
}

// returned reports whether the last pass went back to a payload that had been
// given up before it completed, while a newer token still lives: the age of
// secrets misleads then, in generation A unless the workload was written.
func (o *operator) returned() bool {
	effective := Decide(o.world()).Effective
	if o.generation == GenerationA && effective == referenceHash(o.reference) {
		return false
	}
	selected := func(hash string) time.Time {
		t, u := o.secrets[SecretName(TokenSecret, "workers", hash)], o.secrets[SecretName(UserDataSecret, "workers", hash)]
		switch {
		case t == nil || t.marked:
			return time.Time{}
		case u != nil && u.created.After(t.created):
			return u.created
		}
		return t.created
	}
	for name := range o.secrets {
		if hash, ok := strings.CutPrefix(name, "token-workers-"); ok && hash != effective && selected(hash).After(selected(effective)) {
			return true
		}
	}
	return false
}

// driftedAgain reports whether a further management-side change has ended CompletedDrift. Its three signs remain,
// so the report names that state, and mentions this possibility.
func (o *operator) driftedAgain() bool {
	w := o.world()
	completedToken := o.secrets[SecretName(TokenSecret, "workers", w.CompletedHash)]
	return Decide(w).State == ManagementDrift && w.DeployedHash != w.CompletedHash && completedToken != nil && !completedToken.marked
}

// dump writes the objects, leaving out what hide says.
func (o *operator) dump(hide map[string]bool) string {
	var b strings.Builder
	image := "quay.io/x/release:" + o.version() + "-x86_64"
	if hide["version"] {
		image = "quay.io/x/release@sha256:" + digest("image", o.release)
	}
	fmt.Fprintf(&b, "{apiVersion: hypershift.openshift.io/v1beta1, kind: HostedCluster, metadata: {name: demo, namespace: clusters, resourceVersion: '1', generation: %d, managedFields: [{time: '%s', fieldsV1: {'f:spec': {'f:pullSecret': {}}}}]}, spec: {platform: {type: Azure}}, status: {conditions: [{type: Available, observedGeneration: %d}]}}\n",
		o.cluster, o.clusterEdit.Format(time.RFC3339), o.clusterSeen)
	fmt.Fprintf(&b, "---\napiVersion: hypershift.openshift.io/v1beta1\nkind: NodePool\nmetadata:\n  name: workers\n  namespace: clusters\n  resourceVersion: '5'\n  generation: %d\n  annotations:\n    x: y\n", o.specGeneration)
	annotate := func(key, value string) {
		if value != "" {
			fmt.Fprintf(&b, "    %s: %q\n", key, value)
		}
	}
	annotate(AnnotationCompleted, o.c)
	annotate(AnnotationCompletedConfig, o.cc)
	annotate(AnnotationBaseline, o.crc)
	annotate(AnnotationInProgress, o.ip)
	fmt.Fprintf(&b, "spec: {clusterName: demo, replicas: 2, pausedUntil: '%t', release: {image: '%s'}, management: {upgradeType: Replace}, platform: {type: Azure}}\nstatus:\n  version: '%s'\n", o.paused, image, o.s)
	if !hide["conditions"] {
		fmt.Fprintf(&b, "  conditions:\n")
		for _, typ := range []string{"ValidMachineConfig", UpdatingConfig, UpdatingVersion, configUpdatePending, ValidPayload} {
			if c, ok := o.conditions[typ]; ok && !hide[typ] {
				status := map[bool]string{true: "True", false: "False"}[c.status]
				fmt.Fprintf(&b, "  - {type: %s, status: '%s', message: '%s', observedGeneration: %d, lastTransitionTime: '%s'}\n", typ, status, c.message, c.generation, c.changed.Format(time.RFC3339))
			}
		}
	}
	if o.exists && !hide["workload"] {
		fmt.Fprintf(&b, "---\napiVersion: cluster.x-k8s.io/v1beta2\nkind: MachineDeployment\nmetadata:\n  name: workers\n  namespace: clusters-demo\n  annotations:\n    %s: clusters/workers\n", wellknown.NodePoolAnnotation)
		annotate(AnnotationTarget, o.wt)
		fmt.Fprintf(&b, "spec: {replicas: 2, template: {spec: {version: '%s', bootstrap: {dataSecretName: %s}}}}\nstatus: {replicas: 2, availableReplicas: 2, upToDateReplicas: %d}\n", o.deployed, o.reference, map[bool]int{true: 2, false: 1}[o.done])
	}
	for name, s := range o.secrets {
		if hide["secrets"] || (hide["some secrets"] && o.r.IntN(2) == 0) {
			continue
		}
		fmt.Fprintf(&b, "---\napiVersion: v1\nkind: Secret\nmetadata:\n  name: %s\n  namespace: clusters-demo\n  creationTimestamp: '%s'\n  annotations:\n    %s: clusters/workers\n", name, s.created.Format(time.RFC3339), wellknown.NodePoolAnnotation)
		if s.marked {
			annotate(AnnotationExpiry, "2026-12-01T00:00:00Z")
		}
	}
	return b.String()
}

// snapshot parses a dump; kinds that are not hidden are complete.
func snapshot(t *testing.T, text string, complete ...model.GroupKind) *model.Snapshot {
	t.Helper()
	b := model.NewBuilder()
	for i, doc := range strings.Split(text, "\n---\n") {
		var node yaml.Node
		require.NoError(t, yaml.Unmarshal([]byte(doc), &node), doc)
		b.Add(model.NewObject(&node, model.Origin{File: "dump.yaml", Document: i}))
	}
	for _, gk := range complete {
		b.MarkComplete(gk, "clusters-demo")
	}
	return b.Snapshot()
}

func explained(t *testing.T, s *model.Snapshot, params Parameters) *Pool {
	t.Helper()
	fleet := NewFleet(s, params).Pools()
	require.Len(t, fleet, 1)
	fleet[0].Explain()
	return fleet[0]
}

func (o *operator) assumptions() []Assumption {
	return []Assumption{
		{"", KeyHash, o.h()}, {"", KeyRollout, o.rollout()}, {"", KeyRolloutWithout, o.rw()}, {"", KeyVersion, o.version()},
	}
}

// TestLessEvidenceNeverMeansWrongCertainty runs 250 random fleets of imitated
// operators. With all evidence the answer is the operator's own next decision;
// with any part of it taken away the candidates still hold that state, and
// whatever is called certain is true.
func TestLessEvidenceNeverMeansWrongCertainty(t *testing.T) { WithLessEvidence(t, requireSound) }

// Comparison checks a pool that was explained with part of the evidence against the same with all.
type Comparison func(t *testing.T, full, less *Pool, what string)

// WithLessEvidence applies a comparison to random pools in every state.
func WithLessEvidence(t *testing.T, compare Comparison) {
	t.Helper()
	states := map[State]int{}
	for seed := range uint64(250) {
		o := newOperator(seed)
		if seed%10 == 0 {
			o.upgradeDuringPausedRollout()
			states[checkSnapshot(t, seed, o, compare)]++
		}
		for range 6 {
			for range 2 + o.r.IntN(8) {
				o.step()
			}
			if !o.unsettled && !o.returned() && !o.driftedAgain() {
				states[checkSnapshot(t, seed, o, compare)]++
			}
		}
	}
	for _, s := range []State{Steady, ManagementDrift, CompletedDrift, NewRollout, ContinuedRollout, SupersededRollout, AdoptedRollout, Settled, Rolling, WillRoll} {
		require.Positive(t, states[s], "the fleets never reach %s: %v", s, states)
	}
}

func checkSnapshot(t *testing.T, seed uint64, o *operator, compare Comparison) State {
	t.Helper()
	now := o.clock
	all := Parameters{Now: now, Generation: o.generation, Assume: o.assumptions()}
	full := explained(t, snapshot(t, o.dump(nil), model.MachineDeploymentKind, SecretKind), all)
	truth := Decide(o.world())
	require.Equal(t, truth.State, full.State, "seed %d", seed)
	require.Equal(t, truth.Effective, full.EffectiveHash, "seed %d", seed)
	for range 2 {
		hide := map[string]bool{}
		for _, what := range []string{"version", "conditions", "workload", "secrets", "some secrets"} {
			hide[what] = o.r.IntN(3) == 0
		}
		hide[UpdatingVersion] = seed%3 == 0
		part := Parameters{Now: now}
		if o.r.IntN(2) == 0 {
			part.Generation = o.generation
		}
		for _, a := range o.assumptions() {
			if o.r.IntN(4) == 0 {
				part.Assume = append(part.Assume, a)
			}
		}
		var complete []model.GroupKind
		if !hide["workload"] {
			complete = append(complete, model.MachineDeploymentKind)
		}
		if !hide["secrets"] && !hide["some secrets"] {
			complete = append(complete, SecretKind)
		}
		text := o.dump(hide)
		less := explained(t, snapshot(t, text, complete...), part)
		compare(t, full, less, fmt.Sprintf("seed %d, hidden %v, assumed %v, %+v\n%s", seed, hide, part.Assume, o.world(), text))
	}
	return truth.State
}

// requireSound demands that nothing that less says for certain contradicts full.
func requireSound(t *testing.T, full, less *Pool, what string) {
	t.Helper()
	require.Contains(t, less.Operator.possibleGenerations(), full.Operator.Value, what)
	require.Contains(t, less.Candidates, full.State, what)
	if less.EffectiveHash != "" {
		require.Equal(t, full.EffectiveHash, less.EffectiveHash, what)
	}
	for _, pair := range [][2]Answer{
		{full.Outdated, less.Outdated},
		{full.Gates.Version, less.Gates.Version},
		{full.Gates.Config, less.Gates.Config},
		{full.Gates.Revert, less.Gates.Revert},
	} {
		if pair[1] != Unknown {
			require.Equal(t, pair[0], pair[1], what)
		}
	}
	for _, v := range less.Verdicts {
		i := slices.IndexFunc(full.Verdicts, func(f Verdict) bool { return f.Name == v.Name })
		if v.Observed && v.Fate != UnknownFate {
			require.Equal(t, full.Verdicts[i].Fate, v.Fate, "%s: %s", v.Name, what)
		}
	}
	for _, pair := range [][2]Fact{
		{full.Hashes.Current, less.Hashes.Current},
		{full.Hashes.Rollout, less.Hashes.Rollout},
		{full.Hashes.RolloutWithoutVersion, less.Hashes.RolloutWithoutVersion},
		{full.Versions.Requested, less.Versions.Requested},
	} {
		if pair[1].Known && full.Operator.Value != GenerationA {
			require.Equal(t, pair[0].Value, pair[1].Value, what)
		}
	}
}
