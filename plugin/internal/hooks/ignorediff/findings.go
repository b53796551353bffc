package ignorediff

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Examine finds the ignoreDifferences rules of an Argo CD Application that do not protect a pool's size
// as their author expects. It also returns an error for each rule that it could not evaluate.
//
// Suppose that git has replicas: 3 for a MachineDeployment, an autoscaler has raised that to 10, and a
// rule ignores /spec/replicas. Argo CD shows no difference, but its next sync of the object applies 3.
func Examine(ctx context.Context, spec model.Value, rules []Rule, pools []Pool) ([]Finding, []error) {
	syncOptions := manifest.StringItems(spec.Get("syncPolicy", "syncOptions"))

	var findings []Finding
	var failures []error
	for _, rule := range rules {
		found, err := rule.examine(ctx, syncOptions, pools)
		if err != nil {
			failures = append(failures, fmt.Errorf("%s: %w", rule.location, err))
		}
		findings = append(findings, found...)
	}
	return findings, failures
}

// The sync options of Argo CD that decide what a sync does to an ignored field.
const (
	respectOption       = "RespectIgnoreDifferences=true"
	outOfSyncOnlyOption = "ApplyOutOfSyncOnly=true"
	serverSideOption    = "ServerSideApply=true"
	replaceOption       = "Replace=true"
)

const (
	fieldAdvice = "add " + respectOption + " to spec.syncPolicy.syncOptions of the Application, or of its ApplicationSet's template"
	// Without the autoscaler's annotations, Cluster API sets a pool without replicas to one machine.
	listAdvice = "in one commit, remove replicas from git for each of these pools, and give the pool's list entry the annotations " +
		wellknown.AutoscalerMinSizeAnnotation + " and " + wellknown.AutoscalerMaxSizeAnnotation + ", with a range that includes the pool's live size. " +
		"For a pool that is scaled by hand, commit its live size instead. Then remove the ignoreDifferences rule. " +
		respectOption + " does not help here, because Argo CD would then ignore every edit of the list"
)

// Effect is what syncs do to a size that a rule covers.
type Effect int

const (
	harmless Effect = iota
	// ResetByAnyDrift means that each sync of the whole Application resets the size.
	ResetByAnyDrift
	// ResetByOwnDrift means that a sync resets the size only if the pool differs in another field.
	ResetByOwnDrift
	// FreezesList means that the size is kept, together with all other fields of its list.
	FreezesList
)

// Finding describes a rule that covers the size of one or more pools.
type Finding struct {
	Effect       Effect
	Message, Fix string
}

// outcome is what the pools of one finding have in common.
type outcome struct {
	effect   Effect
	coverage coverage
}

func compareOutcomes(a, b outcome) int {
	if a.effect != b.effect {
		return int(a.effect - b.effect)
	}
	return int(a.coverage - b.coverage)
}

func (r Rule) examine(ctx context.Context, syncOptions []string, pools []Pool) ([]Finding, error) {
	poolsByOutcome := map[outcome][]string{}
	for _, pool := range pools {
		if !r.Selects(pool.object.Reference()) {
			continue
		}
		for _, field := range pool.sizeFields() {
			coverage, err := r.coverageOf(ctx, pool, field)
			if err != nil {
				return nil, err
			}
			if effect := effectOf(coverage, syncOptions, pool, field); effect != harmless {
				key := outcome{effect: effect, coverage: coverage}
				poolsByOutcome[key] = append(poolsByOutcome[key], pool.description)
			}
		}
	}

	var findings []Finding
	for _, key := range slices.SortedFunc(maps.Keys(poolsByOutcome), compareOutcomes) {
		findings = append(findings, r.newFinding(key, lists.Distinct(poolsByOutcome[key])))
	}
	return findings, nil
}

// effectOf decides what syncs do to a size. coverage says whether the rule hides the field, and whether
// that is only a part of a list, such as the machineDeployments of a Cluster's topology.
func effectOf(coverage coverage, syncOptions []string, pool Pool, field sizeField) Effect {
	if coverage == notCovered {
		return harmless
	}

	isRespected := slices.Contains(syncOptions, respectOption)
	isOmitted := isOmittedFromGit(syncOptions, pool, field)
	switch {
	case isRespected && coverage == covered:
		return harmless
	case isRespected && !isOmitted:
		return FreezesList // To keep one field of a list, Argo CD keeps the whole live list.
	case isOmitted && field.listPath == nil:
		// A client-side apply leaves an omitted field alone. In a list it does not, because it
		// replaces the list.
		return harmless
	case slices.Contains(syncOptions, outOfSyncOnlyOption):
		return ResetByOwnDrift
	}
	return ResetByAnyDrift
}

// isOmittedFromGit reports whether the pool is applied client-side, from a manifest without the field.
// Other ways to apply keep no record of the manifest, so for them the answer is false.
func isOmittedFromGit(syncOptions []string, pool Pool, field sizeField) bool {
	ownOptions, _ := pool.object.Annotation(wellknown.ArgoSyncOptionsAnnotation)
	for _, option := range slices.Concat(syncOptions, strings.Split(ownOptions, ",")) {
		option = strings.TrimSpace(option)
		if option == serverSideOption || option == replaceOption {
			return false
		}
	}

	text, _ := pool.object.Annotation(model.LastApplied)
	var root yaml.Node
	if text == "" || yaml.Unmarshal([]byte(text), &root) != nil {
		return false
	}
	lastApplied := model.NewObject(&root, model.Origin{})
	return !field.isSetIn(lastApplied.Value)
}

func (r Rule) newFinding(key outcome, pools []string) Finding {
	message := r.location + " covers the size of " + lists.JoinAtMost(pools, 3)
	switch key.effect {
	case FreezesList:
		message += ", which is inside a list, so with " + respectOption + " Argo CD applies no edit of that list"
	case ResetByOwnDrift:
		message += ", but a sync still resets that size when another field of the same object changes"
	default:
		message += ", but a sync still resets that size, and with the preflight's mutating admission policy, drift in any object of the Application starts such a sync"
	}

	fix := fieldAdvice
	if key.coverage == coveredInsideList {
		fix = listAdvice
	}
	return Finding{Effect: key.effect, Message: message, Fix: fix}
}
