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
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/install"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Options say what to examine.
type Options struct {
	// Target selects the preflights by what they check. Its namespace may be empty, and its name is one of:
	//
	//	""        all preflights
	//	clusters  a Kustomization or an Application, or else the Applications of that ApplicationSet
	//	prod-*    the Applications that match
	Target model.Reference
	// Namespace limits the search for Jobs.
	Namespace string
	// Jobs are read from manifests, for preflights that the cluster does not have yet.
	Jobs []batchv1.Job
	// ApprovalsDir is relative to the root of the repository.
	ApprovalsDir string
	// Settings are those of the repository, or nil if they are unknown.
	Settings *config.Settings
}

// Examine checks the preflights of a cluster. A preflight is a Job that checks each sync of one
// Kustomization or Application, its target.
func Examine(ctx context.Context, cluster *inspect.Cluster, o Options) (*Report, error) {
	live, err := cluster.Kube.BatchV1().Jobs(o.Namespace).List(ctx, metav1.ListOptions{})
	if err != nil {
		return nil, fmt.Errorf("%w; name the Job's namespace with --namespace", err)
	}

	var matchingApps []*model.Object
	if o.Target.Name != "" && o.Target.GroupKind == manifest.Application {
		matchingApps, err = matchingApplications(ctx, cluster, o.Target)
		if err != nil && needsApplicationList(o, live.Items) {
			return nil, fmt.Errorf("%w; without that list, doctor can only check a single Application whose Job it finds, so name such an Application with --application", err)
		}
	}

	// A Job that several Applications share is checked once for each of them.
	jobs := slices.Concat(live.Items, expandSharedJobs(o.Jobs, matchingApps))
	root := checker{
		cluster: cluster, jobs: jobs, allPreflights: preflightsAmong(jobs), belowPreflight: map[model.Reference]bool{}, approvalsDir: o.ApprovalsDir,
		settings:          o.Settings,
		bypassFinder:      sync.OnceValues(func() (*hooks.BypassFinder, error) { return hooks.NewBypassFinder(ctx, cluster.Objects) }),
		admissionPolicies: sync.OnceValues(func() (*admissionPolicies, error) { return readAdmissionPolicies(ctx, cluster) }),
		deniedByAccount:   map[accountKey][]string{},
	}
	if o.Target.Name == "" {
		return &Report{Sections: root.examineAll(ctx, o.Namespace)}, ctx.Err()
	}
	return &Report{Sections: root.examineNamed(ctx, o.Target, matchingApps)}, ctx.Err()
}

// needsApplicationList reports whether the target may stand for several Applications. Only a name that
// a Job checks is known to be that of one Application. Any other may be an ApplicationSet or a pattern.
func needsApplicationList(o Options, liveJobs []batchv1.Job) bool {
	if slices.ContainsFunc(o.Jobs, install.IsShared) {
		return true
	}
	return !slices.ContainsFunc(preflightsAmong(slices.Concat(liveJobs, o.Jobs)), func(p preflightJob) bool { return p.checks(o.Target) })
}

// examineAll checks every preflight. Without a namespace, it adds a section about the Kustomizations,
// HelmReleases and Applications that have none.
func (c *checker) examineAll(ctx context.Context, namespace string) []Section {
	sections := c.examinePreflights(ctx, c.allPreflights)
	switch {
	case namespace == "":
		clusterChecker := c.forSection("Cluster")
		clusterChecker.run(ctx, "coverage", clusterChecker.checkCoverage)
		return append(sections, clusterChecker.section)
	case len(sections) == 0:
		return []Section{missingJobSection("Namespace "+namespace, "this namespace has no preflight Job", "run kubectl rollout-pin preflight init, or leave out --namespace")}
	}
	return sections
}

// examineNamed checks the preflights of the target. matchingApps are its live Applications, if any.
func (c *checker) examineNamed(ctx context.Context, target model.Reference, matchingApps []*model.Object) []Section {
	if len(matchingApps) == 0 && inspect.IsPattern(target.Name) {
		return []Section{missingJobSection(describe(target), "no Application matches this pattern", "correct the pattern or its namespace")}
	}
	// A name without a namespace may match an Application in each of several namespaces. If a preflight
	// checks that name, the user means that one, and the others are not reported as lacking one.
	allHaveTargetName := !slices.ContainsFunc(matchingApps, func(app *model.Object) bool { return app.Name != target.Name })
	namesCheckedApp := allHaveTargetName && c.hasPreflight(target)
	if len(matchingApps) == 0 || namesCheckedApp {
		return c.examineTarget(ctx, target, initAdviceFor(target))
	}

	var sections []Section
	for _, app := range matchingApps {
		sections = append(sections, c.examineTarget(ctx, app.Reference(), initAdviceForObject(app))...)
	}
	return sections
}

func (c *checker) examineTarget(ctx context.Context, target model.Reference, initAdvice string) []Section {
	preflights := lists.Filter(c.allPreflights, func(p preflightJob) bool { return p.checks(target) })
	if len(preflights) == 0 {
		return []Section{missingJobSection(describe(target), "no preflight Job checks this "+target.Kind, initAdvice+". If Flux or Argo CD has not created the Job yet, pass its manifest with --filename")}
	}
	return c.examinePreflights(ctx, preflights)
}

func missingJobSection(subject, message, fix string) Section {
	return Section{Subject: subject, Results: []Result{{Check: "job", Status: Problem, Message: message, Fix: fix}}}
}

func (c *checker) examinePreflights(ctx context.Context, preflights []preflightJob) []Section {
	var sections []Section
	for _, preflight := range preflights {
		sectionChecker := c.forSection(describe(preflight.Target))
		sectionChecker.preflight = preflight
		sectionChecker.examinePreflight(ctx)
		sections = append(sections, sectionChecker.section)
	}
	return sections
}

func (c *checker) examinePreflight(ctx context.Context) {
	c.run(ctx, "job", c.checkJob)
	c.run(ctx, "rbac", c.checkRBAC)
	c.checkPermissions(ctx)
	if c.preflight.Target.GroupKind == manifest.Application {
		c.checkArgoCDPreflight(ctx)
	} else {
		c.checkFluxPreflight(ctx)
	}
}

// checkCoverage reports the Kustomizations, HelmReleases and Applications that affect machines and have
// no preflight.
func (c *checker) checkCoverage(ctx context.Context) error {
	if len(c.allPreflights) == 0 {
		c.addProblem("no preflight Job was found", "run kubectl rollout-pin preflight init flux or argocd. "+
			"To check a Job that the cluster does not have yet, pass --kustomization or --application in the root of the repository")
	}
	bypassFinder, err := c.bypassFinder()
	if err != nil {
		return err
	}
	for _, resource := range []source.Resource{
		{Group: wellknown.FluxKustomizeGroup, Name: "kustomizations", Kind: "Kustomization"},
		{Group: wellknown.FluxHelmGroup, Name: "helmreleases", Kind: "HelmRelease"},
		{Group: wellknown.ArgoGroup, Name: "applications", Kind: "Application"},
	} {
		objects, err := c.cluster.List(ctx, resource)
		if err != nil {
			return err
		}
		for _, object := range objects {
			ref := object.Reference()
			hasOtherSection := c.belowPreflight[ref] || c.hasPreflight(ref)
			if !hasOtherSection && bypassFinder.AffectsMachines(object) {
				c.addProblem(describe(ref)+" applies clusters or pools, and no preflight checks it", initAdviceForObject(object))
			}
		}
	}
	return nil
}

func (c *checker) hasPreflight(ref model.Reference) bool {
	return slices.ContainsFunc(c.allPreflights, func(p preflightJob) bool { return p.checks(ref) })
}

func initAdviceFor(ref model.Reference) string {
	switch ref.GroupKind {
	case manifest.HelmRelease:
		return "install a preflight for the Kustomization that applies this HelmRelease"
	case manifest.Application:
		return shell.Command("run kubectl rollout-pin preflight init argocd --application %s", nameOf(ref))
	}
	return shell.Command("run kubectl rollout-pin preflight init flux --kustomization %s", nameOf(ref))
}

// preflightsAmong returns one preflight for each target, from the first Job that names it.
func preflightsAmong(jobs []batchv1.Job) []preflightJob {
	all := lists.FilterMap(jobs, asPreflight)
	preflights := lists.Map(lists.GroupBy(all, func(p preflightJob) model.Reference { return p.Target }), func(same []preflightJob) preflightJob { return same[0] })
	slices.SortFunc(preflights, func(a, b preflightJob) int { return cmp.Compare(describe(a.Target), describe(b.Target)) })
	return preflights
}
