package health_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
)

// everyFourMinutes has the ages of new Machines, in minutes.
var everyFourMinutes = []int{21, 17, 13, 9, 5, 1}

var refusedDrain = machine{age: month, old: true, deleted: 1, conditions: []fields{cond(1, "Deleting True DrainingNode Drain not completed yet:\n"+
	"* Pod payments/ledger-0: cannot evict pod as it would violate the pod's disruption budget. The disruption budget ledger needs 3 healthy pods and has 3 currently")}}

// midRollout returns the objects of a rolling pool, from its first new Machine to its MachineDeployment.
func midRollout(newAges []int, outdated int, more ...machine) (objects []fields, deployment fields) {
	var machines []machine
	for _, age := range newAges {
		machines = append(machines, machine{age: age})
	}
	machines = slices.Concat(machines, slices.Repeat([]machine{{age: month, old: true}}, outdated), more)
	objects = scene{rolling: slices.Max(newAges), machines: machines}.objects()
	deployment = objects[len(objects)-1]
	deployment["spec"].(fields)["replicas"] = len(machines) - 1
	return objects, deployment
}

func minutesLeft(r *health.Report) int {
	if estimate := health.EstimateTimeLeft(r); estimate.HoldsAt(now) {
		return int(estimate.Left / time.Minute)
	}
	return 0
}

func TestTimeLeftFollowsThePace(t *testing.T) {
	threeAtATime := fields{"maxSurge": 2, "maxUnavailable": 1}
	for _, test := range []struct {
		name          string
		newAges       []int
		outdated      int
		rollingUpdate fields
		wantMinutes   int // 0 for no estimate
	}{
		{name: "72 minutes are rounded to five", newAges: everyFourMinutes, outdated: 18, wantMinutes: 70},
		{name: "8 minutes are rounded to one", newAges: everyFourMinutes, outdated: 2, wantMinutes: 8},
		{name: "the last machine", newAges: everyFourMinutes, outdated: 1},
		{name: "four cycles", newAges: everyFourMinutes[1:], outdated: 18},
		{name: "cycles of zero", newAges: []int{0, 0, 0, 0, 0, 0, 9}, outdated: 18},
		{name: "a cycle is three times another", newAges: []int{21, 15, 13, 9, 5, 1}, outdated: 10, wantMinutes: 40},
		{name: "a cycle is longer than that", newAges: []int{22, 15, 13, 9, 5, 1}, outdated: 10},
		{name: "a hang before the last five cycles", newAges: []int{90, 21, 17, 13, 9, 5, 1}, outdated: 10, wantMinutes: 40},
		{name: "the newest is two cycles old", newAges: []int{28, 24, 20, 16, 12, 8}, outdated: 10, wantMinutes: 40},
		{name: "the newest is older", newAges: []int{29, 25, 21, 17, 13, 9}, outdated: 10},
		{name: "three at a time", newAges: []int{13, 13, 7, 7, 7, 1, 1, 1}, outdated: 15, rollingUpdate: threeAtATime, wantMinutes: 30},
		{name: "a percentage", newAges: []int{13, 13, 7, 7, 7, 1, 1, 1}, outdated: 15, rollingUpdate: fields{"maxSurge": "10%"}, wantMinutes: 30},
		{name: "the last three", newAges: []int{13, 13, 7, 7, 7, 1, 1, 1}, outdated: 3, rollingUpdate: threeAtATime},
		{name: "the third newest is too old", newAges: []int{14, 13, 12, 11, 10, 9, 8, 7}, outdated: 15, rollingUpdate: threeAtATime},
		{name: "five at a time with five cycles", newAges: []int{10, 9, 8, 7, 6, 5, 4, 3, 2, 1}, outdated: 15, rollingUpdate: fields{"maxSurge": 5}},
		{name: "five at a time with six cycles", newAges: []int{11, 10, 9, 8, 7, 6, 5, 4, 3, 2, 1}, outdated: 15, rollingUpdate: fields{"maxSurge": 5}, wantMinutes: 15},
	} {
		t.Run(test.name, func(t *testing.T) {
			objects, deployment := midRollout(test.newAges, test.outdated)
			deployment["spec"].(fields)["rollout"] = fields{"strategy": fields{"rollingUpdate": test.rollingUpdate}}
			r, _ := explainPool(t, health.Clock{}, objects...)
			require.Equal(t, health.Progressing, r.Assessment.Health)
			assert.Equal(t, test.wantMinutes, minutesLeft(r))
		})
	}
}

// Each row changes one fact of a report that has an estimate, so that no other condition can hide it.
func TestTimeLeftIsWithheldIfInDoubt(t *testing.T) {
	for name, change := range map[string]func(*health.Report){
		"not Progressing":           func(r *health.Report) { r.Assessment.Health = health.Stuck },
		"a blocker":                 func(r *health.Report) { r.Blockers = []health.Blocker{{}} },
		"a hold":                    func(r *health.Report) { r.Holds = []health.Hold{{}} },
		"the operator has stopped":  func(r *health.Report) { r.Assessment.Underway = &health.Link{} },
		"an unobserved edit":        func(r *health.Report) { r.Assessment.Unseen = true },
		"an edit is not passed on":  func(r *health.Report) { r.Owed = &health.Fault{} },
		"an edit of a ConfigMap":    func(r *health.Report) { r.InputEdited = now },
		"a MachinePool":             func(r *health.Report) { r.Manager = health.Provider },
		"in place":                  func(r *health.Report) { r.Strategy = health.InPlace },
		"on deletion":               func(r *health.Report) { r.Strategy = health.OnDelete },
		"a Machine is missing":      func(r *health.Report) { r.Assessment.Counts.Total = new(17) },
		"the size is unknown":       func(r *health.Report) { r.Assessment.Counts.Desired = nil },
		"Machines are not compared": func(r *health.Report) { health.SetComparedMachines(r, nil) },
	} {
		t.Run(name, func(t *testing.T) {
			objects, _ := midRollout(everyFourMinutes, 10)
			r, _ := explainPool(t, health.Clock{}, objects...)
			require.Equal(t, 40, minutesLeft(r))
			change(r)
			assert.Zero(t, minutesLeft(r))
		})
	}
}

func TestTimeLeftNeedsEveryCreationTime(t *testing.T) {
	objects, _ := midRollout(append([]int{25}, everyFourMinutes...), 10)
	delete(objects[0]["metadata"].(fields), "creationTimestamp")
	r, _ := explainPool(t, health.Clock{}, objects...)
	assert.Zero(t, minutesLeft(r))
}

func TestTimeLeftOfANodePool(t *testing.T) {
	objects, _ := midRollout(everyFourMinutes, 10)
	r, _ := explainPool(t, health.Clock{}, append(objects, nodePool("aaaaaaaa", fields{"replicas": 15}, 15))...)
	assert.Equal(t, 40, minutesLeft(r))

	edited := fields{"replicas": 15, "release": fields{"image": "example.com/ocp-release:4.19.2-multi"}}
	r, _ = explainPool(t, health.Clock{}, append(objects, nodePool("aaaaaaaa", edited, 15))...)
	assert.Zero(t, minutesLeft(r))
}

func TestARefusedEvictionIsTheObstacleBesideAnOlderWait(t *testing.T) {
	booting := machine{age: 3, noNode: true}
	objects, _ := midRollout(everyFourMinutes, 2, booting)
	r, _ := explainPool(t, health.Clock{}, objects...)
	assert.Nil(t, r.Assessment.Obstacle)

	objects, _ = midRollout(everyFourMinutes, 2, booting, refusedDrain)
	r, _ = explainPool(t, health.Clock{}, objects...)
	assert.Equal(t, &health.Obstacle{
		Object:   "Machine/m9",
		Sentence: "PodDisruptionBudget payments/ledger blocks the drain of m9: the budget needs 3 healthy pods and has 3",
		Brief:    "budget payments/ledger blocks a drain",
	}, r.Assessment.Obstacle)
	assert.Zero(t, minutesLeft(r))
}
