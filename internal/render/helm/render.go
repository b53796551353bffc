package helm

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	chart "helm.sh/helm/v4/pkg/chart/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// Render renders a release as `helm template` does. Its error is a fault of the chart, or that of ctx.
//
// It also finds the output that may differ in the real release:
//
//   - If an input is unknown, such as an encrypted value, the evaluator of package partial replaces
//     Helm's engine. It runs the templates with a made-up stand-in, and traces what depends on it.
//   - If a template uses randAlpha, now or the like, it runs a second time with other results for them.
func (c *Chart) Render(ctx context.Context, release Release) (*Output, error) {
	run, err := c.runEngineOrEvaluator(ctx, release)
	if untraced, ok := errors.AsType[*UntracedError](err); ok {
		return nil, &UntracedError{WithStandIns: c.withoutSecrets(untraced.WithStandIns, release), Limit: untraced.Limit}
	}
	if fault, ok := AsFault(err); ok {
		return nil, c.withoutSecrets(fault, release)
	} else if err != nil {
		return nil, err
	}

	variant, variantLimit := c.runWithOtherRandomValues(ctx, release, run)
	if err := ctx.Err(); err != nil {
		return nil, err
	}

	manifests := c.manifests(release, run.result, variant)
	return &Output{
		Manifests:        manifests,
		Empty:            c.emptyTemplates(manifests),
		Credentials:      mask.Credentials([]any{release.Values, release.Defaults, c.root.Values}),
		Unanswered:       run.result.unanswered,
		Undetermined:     run.evaluationFailure,
		Failures:         ExtraRunFailures{WithOtherRandomValues: variantLimit},
		MayDifferInHelm3: c.mayDifferInHelm3(release, run.result),
	}, nil
}

// chosenRun is the run whose output Render returns.
type chosenRun struct {
	result      *rendering
	byEvaluator bool
	// evaluationFailure is set if the evaluator was needed, but only the engine succeeded.
	evaluationFailure string
}

// runEngineOrEvaluator takes the result of Helm's engine, unless unknown inputs may change it. It then takes
// the evaluator's, and falls back to the engine's if the evaluator fails.
func (c *Chart) runEngineOrEvaluator(ctx context.Context, release Release) (chosenRun, error) {
	evaluate := sync.OnceValues(func() (*rendering, error) { return c.evaluate(ctx, release, runOptions{}) })

	// To save time, the engine only validates the values if the evaluator is sure to be needed. Should the
	// evaluator then fail, the engine runs in full after all.
	byEngine, engineErr := c.runEngine(ctx, release, runOptions{maySkipEngine: shortcut.Allowed()})
	if byEngine.skippedEngine {
		if _, err := evaluate(); err != nil {
			byEngine, engineErr = c.runEngine(ctx, release, runOptions{})
		}
	}
	if !byEngine.needsEvaluation(release, engineErr) {
		return chosenRun{result: byEngine}, engineErr
	}

	evaluated, evaluatorErr := evaluate()
	fault, isFault := AsFault(evaluatorErr)
	engineFault, isEngineFault := AsFault(engineErr)
	switch {
	case evaluatorErr == nil:
		return chosenRun{result: evaluated, byEvaluator: true}, nil
	case !isFault: // the context has ended
		return chosenRun{}, evaluatorErr
	case engineErr == nil:
		return chosenRun{result: byEngine, evaluationFailure: c.withoutSecrets(fault, release).Error()}, nil
	case errors.Is(fault, ErrLimit) && isEngineFault:
		return chosenRun{}, &UntracedError{WithStandIns: engineFault, Limit: fault}
	case hasSamePosition(fault, engineErr): // Helm's message is the better one
		return chosenRun{}, engineErr
	}
	return chosenRun{}, fault // the engine failed elsewhere, so a stand-in caused its error
}

// runWithOtherRandomValues repeats a run. It returns the same result if no template uses a random
// value, the clock or .Release.Revision, and nil if the second run fails. limit is set if a limit ended that run.
func (c *Chart) runWithOtherRandomValues(ctx context.Context, release Release, first chosenRun) (variant *rendering, limit string) {
	mayVary := len(first.result.randomCalls) > 0 || release.Upgrade && first.result.mentions(".Revision")
	if !mayVary || release.TextOnly {
		return first.result, ""
	}

	run := c.runEngine
	if first.byEvaluator {
		run = c.evaluate
	}
	release.SkipSchema = true // the first run has validated the values
	variant, err := run(ctx, release, runOptions{otherRandom: true})
	switch {
	case err == nil:
		return variant, ""
	case errors.Is(err, ErrLimit):
		return nil, err.Error()
	}
	return nil, ""
}

// runOptions vary one run of the templates.
type runOptions struct {
	// otherRandom picks the second set of random values, times and revision numbers.
	otherRandom bool
	// maySkipEngine ends a run after the validation of the values, if the evaluator can replace it.
	maySkipEngine bool
	// skipsValueChecks lets the engine go on after `required` and `fail`.
	skipsValueChecks bool
}

// rendering is the result of one run of the templates, by Helm's engine or by the evaluator.
type rendering struct {
	// chart is a copy, from which Helm has removed the disabled subcharts.
	chart *chart.Chart
	// templates and their output, texts, are keyed by Helm's name for the template.
	templates map[string]*sourceFile
	texts     map[string]string
	// randomCalls counts the calls of functions such as randAlpha and now, by the template's path.
	randomCalls map[string]int

	// Only the engine sets these.

	// failedToExecute is true if the templates parse, and one of them fails.
	failedToExecute bool
	// skippedEngine is true if the values are valid, and no template has been run.
	skippedEngine bool
	// lacksLookups has the paths of the templates in which a `lookup` had no complete answer.
	lacksLookups map[string]bool

	// Only the evaluator sets these.

	// documents are like texts, but say what each field depends on.
	documents map[string][]partial.Document
	// unanswered are the calls of `lookup` whose result is unknown.
	unanswered []partial.Call
	// mayEnableMoreSubcharts is true if unreadable values may enable further charts.
	mayEnableMoreSubcharts bool
}

func (c *Chart) newRendering() *rendering {
	return &rendering{chart: cloneChart(c.root), templates: map[string]*sourceFile{}, randomCalls: map[string]int{}, lacksLookups: map[string]bool{}}
}

func (c *Chart) withoutSecrets(e *manifest.Error, release Release) *manifest.Error {
	if !errors.Is(e, ErrLimit) {
		secrets := mask.SecretTexts([]any{release.Values, release.Defaults, c.root.Values})
		e.Problem = redactActions(redact(e.Problem, secrets), slices.Concat(secrets, release.Sensitive))
	}
	return e
}

func hasSamePosition(a *manifest.Error, other error) bool {
	b, ok := AsFault(other)
	return ok && a.File == b.File && a.Line == b.Line
}

// needsEvaluation reports whether unknown inputs may change the engine's result or avert its error.
func (r *rendering) needsEvaluation(release Release, err error) bool {
	if err != nil && !r.failedToExecute {
		return false // as for a syntax error
	}
	if len(r.lacksLookups) > 0 || release.hidesValues() {
		return true
	}
	mayServeUnlistedAPIs := release.OtherAPIs != NotServed
	capabilitiesAreUnknown := release.UnknownKubeVersion || mayServeUnlistedAPIs
	return capabilitiesAreUnknown && r.mayReadCapabilities(release)
}

// mayReadCapabilities searches the templates, and also the values if `tpl` may run those as templates.
func (r *rendering) mayReadCapabilities(release Release) bool {
	if r.mentions("Capabilities") {
		return true
	}
	return r.mentions("tpl") && strings.Contains(fmt.Sprint(release.Values, r.chart.Values), ".Capabilities")
}

// evaluatorReplacesEngine reports whether a successful evaluation makes a run of the engine needless.
// The engine is still needed to record `lookup` calls, and to reject an undefined function in a branch
// that is not taken.
func (r *rendering) evaluatorReplacesEngine(release Release) bool {
	recordsLookups := release.Lookup != nil && !release.TextOnly
	if recordsLookups || !r.needsEvaluation(release, nil) {
		return false
	}
	for _, file := range r.templates {
		if parsed, err := file.parsed(); err != nil || parsed.CallsUnknownFunction() {
			return false
		}
	}
	return true
}

func (r *rendering) mentions(text string) bool {
	for _, file := range r.templates {
		if strings.Contains(file.text, text) {
			return true
		}
	}
	return false
}
