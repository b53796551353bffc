package conditions

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
)

// DrainObstacle is what a drain waits for.
type DrainObstacle int

// The obstacles.
const (
	NoDrainObstacle DrainObstacle = iota
	// OverlappingBudgets select the same pod, which the API server then never evicts.
	OverlappingBudgets
	// BudgetRefuses is a PodDisruptionBudget that allows no disruption.
	BudgetRefuses
	// EvictionFails is any other error, such as that of an admission webhook.
	EvictionFails
	// PodsMustComplete means that the drain waits for pods to complete, instead of evicting them.
	PodsMustComplete
	// PodsTerminate have been evicted, but are still there.
	PodsTerminate
)

// drainPhrases recognize the obstacle in the message of a Machine or its owners. The first match wins,
// so the most lasting obstacle comes first.
var drainPhrases = []struct {
	obstacle DrainObstacle
	phrase   *regexp.Regexp
}{
	{OverlappingBudgets, regexp.MustCompile(`has more than one PodDisruptionBudget`)},
	{EvictionFails, regexp.MustCompile(`Cannot evict pod from terminating namespace`)},
	{BudgetRefuses, regexp.MustCompile(`[Cc]annot evict pod|due to PodDisruptionBudgets`)},
	{EvictionFails, regexp.MustCompile(`failed to evict Pod|Pod eviction errors|error when evicting pod`)},
	{PodsMustComplete, regexp.MustCompile(`: waiting for completion|Pods not completed yet`)},
	{PodsTerminate, regexp.MustCompile(`deletionTimestamp set|Pods not terminating`)},
}

var (
	drainStart   = regexp.MustCompile(`Drain not completed yet \(started at (\S+)\)`)
	drainedPod   = regexp.MustCompile(`^Pods? ([a-z0-9.-]+)/([a-z0-9.-]+)`)
	budgetStatus = regexp.MustCompile(`The disruption budget ([a-z0-9.-]+) (?:needs (\d+) healthy pods and has (\d+))?`)
)

// Drain is a parsed message of Cluster API about a drain. Fields that the message omits are zero.
type Drain struct {
	Started  time.Time
	Obstacle DrainObstacle
	// Namespace and Pod name the first pod that has the obstacle.
	Namespace string
	Pod       string

	// Budget names the PodDisruptionBudget that refuses the eviction.
	Budget string
	// Needed and Healthy are the budget's numbers of pods, if HasPodCounts.
	Needed       int
	Healthy      int
	HasPodCounts bool
}

// ParseDrainMessage parses a condition's message, with or without its line breaks.
func ParseDrainMessage(message string) Drain {
	var d Drain
	if match := drainStart.FindStringSubmatch(message); match != nil {
		d.Started, _ = time.Parse(time.RFC3339, match[1]) // an unreadable time stays zero
	}

	items := strings.Split(message, "* ")
	for _, known := range drainPhrases {
		if i := slices.IndexFunc(items, known.phrase.MatchString); i >= 0 {
			d.Obstacle = known.obstacle
			d.readItem(items[i])
			break
		}
	}
	return d
}

func (d *Drain) readItem(item string) {
	if match := drainedPod.FindStringSubmatch(item); match != nil {
		d.Namespace = match[1]
		d.Pod = match[2]
	}

	if match := budgetStatus.FindStringSubmatch(item); match != nil {
		d.Budget = match[1]
		_, err := fmt.Sscan(match[2]+" "+match[3], &d.Needed, &d.Healthy)
		d.HasPodCounts = err == nil
	}
}

// BudgetCannotCount reports whether a budget refuses although it has pods to spare. Its
// controller then cannot tell how many pods there should be.
func (d Drain) BudgetCannotCount() bool { return d.Healthy > d.Needed }

// BudgetLacksPods reports whether a budget is short of healthy pods even before an eviction.
func (d Drain) BudgetLacksPods() bool { return d.HasPodCounts && d.Healthy < max(d.Needed, 1) }

// EvictionRefused reports whether a drain was refused by a PodDisruptionBudget.
func (c Condition) EvictionRefused() bool {
	return ParseDrainMessage(c.Message).Obstacle == BudgetRefuses
}

// AllReasonsAreDrains reports whether every Machine that a summary condition quotes is being drained.
func AllReasonsAreDrains(c Condition) bool {
	for _, reason := range c.reasons() {
		if !slices.Contains([]string{"Draining", "DrainingFailed", "DrainingNode"}, reason) {
			return false
		}
	}
	return true
}
