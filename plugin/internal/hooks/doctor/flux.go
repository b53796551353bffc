package doctor

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"net/url"
	"path"
	"slices"
	"strconv"

	authorizationv1 "k8s.io/api/authorization/v1"
	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/install"
)

// fluxChecker checks the preflight of a Flux Kustomization (the target). The target dependsOn a second
// Kustomization (the runner), which applies the preflight Job, and is Ready only if that Job passes.
type fluxChecker struct {
	*checker
	// target is the gated Kustomization, and source its source. checkKustomizations sets both.
	target, source *model.Object
	runner         model.Reference
}

func (c *checker) checkFluxGate(ctx context.Context) {
	f := &fluxChecker{checker: c}
	f.runner = hooks.KustomizationRef(splitName(cmp.Or(c.pod.Flag("--preflight"), hooks.RunnerName(c.Target.Name)), c.Target.Namespace))
	c.run(ctx, "kustomization", f.checkKustomizations)
	if f.source == nil {
		return
	}
	c.run(ctx, "secrets", f.checkSecrets)
	c.run(ctx, "network", f.checkSourcesReachable)
	c.run(ctx, "bypasses", f.checkBypasses)
}

func (f *fluxChecker) checkKustomizations(ctx context.Context) (err error) {
	if f.target, err = f.Read(ctx, f.Target); err != nil {
		return err
	} else if f.target == nil {
		f.addProblem(describe(f.Target)+" does not exist", "create it, or delete "+describe(f.runner))
		return nil
	}

	sourceRef := hooks.SourceOf(f.target)
	if f.source, err = f.Read(ctx, sourceRef); err != nil {
		return err
	} else if f.source == nil {
		f.addProblem("the Kustomization's source "+describe(sourceRef)+" does not exist", "create the source, or correct spec.sourceRef")
		return nil
	}

	if f.target.Get("spec", "kubeConfig").Exists() {
		f.addProblem("the Kustomization applies to another cluster (spec.kubeConfig), so the Job blocks every revision", "remove the preflight, and run check in CI")
	}
	if !f.jobIsRecreated() {
		f.addProblem("the Job lacks its selector or its force annotation, so Flux reuses an old result for new revisions", f.regenerateAdvice())
	}

	runner, err := f.Read(ctx, f.runner)
	if err != nil {
		return err
	} else if runner == nil {
		f.addProblem(describe(f.runner)+", which runs the Job, does not exist", "run kubectl apply -k on the folder that preflight init wrote")
		return nil
	}
	f.checkRunner(runner)
	return f.checkController(ctx, runner)
}

// jobIsRecreated reports whether Flux recreates the Job on each reconciliation. Its explicit selector
// makes each apply an immutable change, and the force annotation makes Flux replace it.
func (f *fluxChecker) jobIsRecreated() bool {
	selector := f.Job.Spec.Selector
	if selector == nil || selector.MatchLabels[batchv1.JobNameLabel] == "" {
		return false
	}
	return cmp.Or(f.Job.Annotations[wellknown.FluxForceAnnotation], f.Job.Labels[wellknown.FluxForceAnnotation]) == "enabled"
}

func (f *fluxChecker) checkRunner(runner *model.Object) {
	name := describe(f.runner)
	spec := runner.Get("spec")
	if runnerSource := hooks.SourceOf(runner); runnerSource != f.source.Reference() {
		f.addProblem(name+" uses "+describe(runnerSource)+", which is not the source of the checked Kustomization, so dependsOn does not make Flux wait for the same revision", "set its sourceRef to "+describe(f.source.Reference()))
	}

	waitsForJob := slices.ContainsFunc(spec.Get("healthChecks").Items(), func(check model.Value) bool {
		return check.Get("kind").Text() == "Job" && check.Get("name").Text() == f.Job.Name
	})
	if !manifest.IsTrue(spec.Get("wait")) && !waitsForJob {
		f.addProblem(name+" does not wait for the Job, so every revision passes", "set its spec.wait to true")
	}
	if manifest.IsTrue(spec.Get("suspend")) {
		f.addProblem(name+" is suspended, so no new revision passes", fmt.Sprintf("run flux resume kustomization -n %s %s", f.runner.Namespace, f.runner.Name))
	}

	for _, file := range install.NeededFiles(spec.Get("path").Text(), f.approvalsDir) {
		if setting := inspect.ExcludingSetting(f.source, "", file); setting != "" {
			f.addProblem(fmt.Sprintf("%s of %s leaves %s out of the artifact", setting, describe(f.source.Reference()), path.Dir(file)), "change that setting so that the artifact includes the folder")
		}
	}

	for _, condition := range runner.Get("status", "conditions").Items() {
		failed := condition.Get("type").Text() == "Ready" && condition.Get("status").Text() == "False"
		reason := condition.Get("reason").Text()
		// HealthCheckFailed is not listed: Flux has then applied the Job, which either blocked the
		// revision or never started. Only the Job and its pod show which, and checkJobStarts reads them.
		if failed && slices.Contains([]string{"ArtifactFailed", "BuildFailed", "ReconciliationFailed", "AccessDenied"}, reason) {
			f.addProblem(name+" cannot apply the Job ("+reason+")",
				fmt.Sprintf("see kubectl describe kustomization -n %s %s, and check that the artifact holds %s", f.runner.Namespace, f.runner.Name, spec.Get("path").Text()))
		}
	}
}

func (f *fluxChecker) readFluxInstallation(ctx context.Context) (*inspect.Flux, error) {
	publisher, _ := inspect.ArtifactService(f.source)
	return f.Flux(ctx, cmp.Or(publisher.Namespace, install.FluxNamespace), f.source)
}

// checkController checks that the runner is in the target's shard, and that the account that Flux
// impersonates may run the Job.
func (f *fluxChecker) checkController(ctx context.Context, runner *model.Object) error {
	flux, err := f.readFluxInstallation(ctx)
	if err != nil {
		return err
	}
	if want := flux.ShardLabels(f.target); !maps.Equal(want, flux.ShardLabels(runner)) {
		f.addProblem(fmt.Sprintf("%s is not in the same Flux shard as the Kustomization that it checks (%s)", describe(f.runner), cmp.Or(labels.Set(want).String(), "no label")), f.regenerateAdvice())
	}
	if account, impersonated := flux.ImpersonatedAccount(runner); impersonated {
		return f.checkCanCreateJobs(ctx, account, []string{f.Job.Name}, "allow the ServiceAccount to create, get, patch and delete Jobs in that namespace, or "+f.regenerateAdvice("--service-account NAME"))
	}
	return nil
}

// checkSecrets checks that the Job may read the Secrets that rendering needs.
func (f *fluxChecker) checkSecrets(ctx context.Context) error {
	secrets, err := hooks.SecretsOf(ctx, f.Read, f.target)
	if err != nil {
		return err
	}
	for _, secret := range secrets {
		allowed, err := f.Can(ctx, f.account(), authorizationv1.ResourceAttributes{Verb: "get", Resource: "secrets", Namespace: secret.Namespace, Name: secret.Name})
		if err != nil {
			return err
		}
		if !allowed {
			f.addProblem("the Job may not get "+describe(secret)+", which holds variables or values", f.regenerateAdvice("--secret "+nameOf(secret)))
		}
	}
	return f.checkChartCredentials(ctx)
}

// checkChartCredentials checks that at least one of the Job's Helm credential files exists, if any is
// configured.
func (f *fluxChecker) checkChartCredentials(ctx context.Context) error {
	var missing []mountedFile
	for _, env := range f.pod.Spec.Containers[0].Env {
		if env.Name != "HELM_REGISTRY_CONFIG" && env.Name != "HELM_REPOSITORY_CONFIG" {
			continue
		}
		file, err := f.readMountedFile(ctx, env.Value)
		if err != nil || len(file.content) > 0 {
			return err
		}
		missing = append(missing, file)
	}
	if len(missing) > 0 {
		keys := lists.Map(missing, func(m mountedFile) string { return m.key })
		f.addProblem(fmt.Sprintf("%s %s/%s, for chart credentials, is missing or has none of the keys %v", missing[0].kind, missing[0].namespace, missing[0].name, keys),
			"create it from Helm's registry configuration or repositories.yaml")
	}
	return nil
}

// checkSourcesReachable checks that NetworkPolicies let the Job download artifacts and, with --fetch, charts.
func (f *fluxChecker) checkSourcesReachable(ctx context.Context) error {
	flux, err := f.readFluxInstallation(ctx)
	if err != nil {
		return err
	}
	sources, err := f.readSources(ctx)
	if err != nil {
		return err
	}

	artifactServices := map[string]bool{}
	var ports []int32
	for _, source := range sources {
		if publisher, found := inspect.ArtifactService(source); found {
			artifactServices[publisher.String()] = true
		}
		address, err := url.Parse(source.Get("spec", "url").Text())
		if err == nil && f.boolFlag("--fetch", false) && source.Kind != "GitRepository" {
			ports = append(ports, portOf(address))
		}
	}

	servers := lists.Filter(flux.Servers, func(s inspect.Server) bool { return artifactServices[s.String()] })
	if err := f.checkNetwork(ctx, servers, lists.SortedUnique(ports)...); err != nil || len(servers) > 0 {
		return err
	}
	return fmt.Errorf("%s has no artifact on a Service of this cluster", describe(f.source.Reference()))
}

// readSources returns the sources and HelmCharts of the gated Kustomization and of the Kustomizations
// and HelmReleases that it applies.
func (f *fluxChecker) readSources(ctx context.Context) ([]*model.Object, error) {
	units, err := hooks.UnitsOf(ctx, f.Read, f.target)
	if err != nil {
		return nil, err
	}
	refs := lists.Map(units, hooks.SourceOf)
	for _, unit := range units {
		if chart := unit.Get("status", "helmChart").Text(); chart != "" {
			namespace, name := splitName(chart, unit.Namespace)
			refs = append(refs, model.Reference{GroupKind: model.GroupKind{Group: wellknown.FluxSourceGroup, Kind: "HelmChart"}, Namespace: namespace, Name: name})
		}
	}
	var sources []*model.Object
	for _, ref := range lists.Distinct(refs) {
		source, err := f.Read(ctx, ref)
		if err != nil {
			return nil, err
		}
		if source != nil {
			sources = append(sources, source)
		}
	}
	return sources, nil
}

func portOf(address *url.URL) int32 {
	if port, err := strconv.ParseUint(address.Port(), 10, 16); err == nil {
		return int32(port)
	}
	if address.Scheme == "http" {
		return 80
	}
	return 443
}

// checkBypasses reports how the target, or what it applies, can change machines without waiting for the
// Job.
func (f *fluxChecker) checkBypasses(ctx context.Context) error {
	units, err := hooks.UnitsOf(ctx, f.Read, f.target)
	if err != nil {
		return err
	}
	for _, unit := range units {
		f.seenByGate[unit.Reference()] = true
	}
	machineUnits, err := f.machineUnits()
	if err != nil {
		return err
	}
	bypasses, err := machineUnits.FluxBypasses(ctx, units, f.runner)
	for _, bypass := range bypasses {
		f.addProblem(bypass.Problem, bypass.Fix)
	}
	return err
}
