package doctor

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"

	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/install"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Options say what to examine.
type Options struct {
	// Target is the gated Kustomization or Application, whose namespace may be empty.
	// The name of an Application may also be that of an ApplicationSet, or a pattern.
	// Without a name, all are examined, and so is what delivers machines without a gate.
	Target model.Reference
	// Namespace limits the search for Jobs.
	Namespace string
	// Jobs are manifests. Each stands in for a Job that the cluster does not have yet.
	Jobs []batchv1.Job
	// ApprovalsDir is relative to the root of the repository.
	ApprovalsDir string
}

// Examine checks the preflights of a cluster.
func Examine(ctx context.Context, cluster *inspect.Cluster, o Options) (*Report, error) {
	live, err := cluster.Kube.BatchV1().Jobs(o.Namespace).List(ctx, metav1.ListOptions{})
	if err != nil {
		return nil, fmt.Errorf("%w; name the Job's namespace with --namespace", err)
	}

	var members []*model.Object
	if o.Target.Name != "" && o.Target.GroupKind == manifest.Application {
		members, err = membersOf(ctx, cluster, o.Target)
	}
	// The check of a single Application needs no right to list them.
	if err != nil && (inspect.IsPattern(o.Target.Name) || slices.ContainsFunc(o.Jobs, install.IsShared)) {
		return nil, err
	}

	jobs := slices.Concat(live.Items, jobsFor(o.Jobs, members))
	shared := examination{
		Cluster: cluster, jobs: jobs, gates: gatesOf(jobs), covered: map[model.Reference]bool{}, approvalsDir: o.ApprovalsDir,
		deliveries: sync.OnceValues(func() (*hooks.Deliveries, error) { return hooks.ReadDeliveries(ctx, cluster.Objects) }),
		admission:  sync.OnceValues(func() (*admission, error) { return readAdmission(ctx, cluster) }),
		denied:     map[accountUse][]string{},
	}
	if o.Target.Name == "" {
		return &Report{Sections: shared.examineAll(ctx, o.Namespace)}, ctx.Err()
	}
	return &Report{Sections: shared.examineNamed(ctx, o.Target, members)}, ctx.Err()
}

func (e *examination) examineAll(ctx context.Context, namespace string) []Section {
	sections := e.examineGates(ctx, e.gates)
	switch {
	case namespace == "":
		rest := *e
		rest.section.Subject = "Cluster"
		rest.run(ctx, "coverage", rest.checkCoverage)
		return append(sections, rest.section)
	case len(sections) == 0:
		return []Section{missingJob("Namespace "+namespace, "it has no preflight Job", "run kubectl rollout-pin preflight init, or leave out --namespace")}
	}
	return sections
}

// examineNamed takes the live Applications that the target stands for, if there are any.
func (e *examination) examineNamed(ctx context.Context, target model.Reference, members []*model.Object) []Section {
	if len(members) == 0 && inspect.IsPattern(target.Name) {
		return []Section{missingJob(describe(target), "no Application matches this pattern", "correct the pattern or its namespace")}
	}
	// Namesakes in other namespaces need no gate.
	named := !slices.ContainsFunc(members, func(app *model.Object) bool { return app.Name != target.Name })
	if len(members) == 0 || named && e.hasGate(target) {
		return e.examineTarget(ctx, target, initCommand(target))
	}

	var sections []Section
	for _, app := range members {
		sections = append(sections, e.examineTarget(ctx, app.Reference(), initCommandFor(app))...)
	}
	return sections
}

func (e *examination) examineTarget(ctx context.Context, target model.Reference, init string) []Section {
	gates := lists.Filter(e.gates, func(g Gate) bool { return g.guards(target) })
	if len(gates) == 0 {
		return []Section{missingJob(describe(target), "no preflight Job checks it", init+". If Flux or Argo CD has not created the Job yet, pass its manifest with --filename")}
	}
	return e.examineGates(ctx, gates)
}

func missingJob(subject, message, fix string) Section {
	return Section{Subject: subject, Results: []Result{{Check: "job", Status: Problem, Message: message, Fix: fix}}}
}

func (e *examination) examineGates(ctx context.Context, gates []Gate) []Section {
	var sections []Section
	for _, gate := range gates {
		one := *e
		one.Gate = gate
		one.section.Subject = describe(gate.Target)
		one.examineGate(ctx)
		sections = append(sections, one.section)
	}
	return sections
}

func (e *examination) examineGate(ctx context.Context) {
	e.run(ctx, "job", e.checkJob)
	e.run(ctx, "rbac", e.checkRBAC)
	if e.Target.GroupKind == manifest.Application {
		e.examineArgoCD(ctx)
	} else {
		e.examineFlux(ctx)
	}
}

// checkCoverage finds the units that apply machines and that no preflight looks at.
func (e *examination) checkCoverage(ctx context.Context) error {
	if len(e.gates) == 0 {
		e.problem("no preflight Job was found", "run kubectl rollout-pin preflight init flux or argocd. "+
			"To check a Job that the cluster does not have yet, pass --kustomization or --application in the root of the repository")
	}
	deliveries, err := e.deliveries()
	if err != nil {
		return err
	}
	for _, resource := range []source.Resource{
		{Group: "kustomize.toolkit.fluxcd.io", Name: "kustomizations", Kind: "Kustomization"},
		{Group: "helm.toolkit.fluxcd.io", Name: "helmreleases", Kind: "HelmRelease"},
		{Group: "argoproj.io", Name: "applications", Kind: "Application"},
	} {
		units, err := e.List(ctx, resource)
		if err != nil {
			return err
		}
		for _, unit := range units {
			if ref := unit.Reference(); !e.covered[ref] && !e.hasGate(ref) && deliveries.ReachesMachines(unit) {
				e.problem(describe(ref)+" applies clusters or pools, and no preflight checks it", initCommandFor(unit))
			}
		}
	}
	return nil
}

func (e *examination) hasGate(ref model.Reference) bool {
	return slices.ContainsFunc(e.gates, func(g Gate) bool { return g.guards(ref) })
}

func initCommand(ref model.Reference) string {
	switch ref.GroupKind {
	case manifest.HelmRelease:
		return "gate the Kustomization that applies it"
	case manifest.Application:
		return "run kubectl rollout-pin preflight init argocd --application " + nameOf(ref)
	}
	return "run kubectl rollout-pin preflight init flux --kustomization " + nameOf(ref)
}

// gatesOf returns one gate for each gated object, from the first Job that names it.
func gatesOf(jobs []batchv1.Job) []Gate {
	all := lists.Pick(jobs, gateOf)
	gates := lists.Map(lists.Groups(all, func(g Gate) model.Reference { return g.Target }), func(same []Gate) Gate { return same[0] })
	slices.SortFunc(gates, func(a, b Gate) int { return cmp.Compare(describe(a.Target), describe(b.Target)) })
	return gates
}
