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
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/install"
)

// fluxGate is the examination of a gated Kustomization.
type fluxGate struct {
	*examination
	target, source *model.Object
	// runner is the Kustomization that runs the Job.
	runner model.Reference
}

func (e *examination) examineFlux(ctx context.Context) {
	f := &fluxGate{examination: e}
	f.runner = hooks.KustomizationRef(splitName(cmp.Or(e.pod.Flag("--preflight"), hooks.RunnerName(e.Target.Name)), e.Target.Namespace))
	e.run(ctx, "kustomization", f.checkKustomizations)
	if f.source == nil {
		return
	}
	e.run(ctx, "secrets", f.checkSecrets)
	e.run(ctx, "network", f.checkSources)
	e.run(ctx, "bypasses", f.checkBypasses)
}

func (f *fluxGate) checkKustomizations(ctx context.Context) (err error) {
	if f.target, err = f.Read(ctx, f.Target); err != nil {
		return err
	} else if f.target == nil {
		f.problem(describe(f.Target)+" does not exist", "create it, or delete "+describe(f.runner))
		return nil
	}
	sourceRef := hooks.SourceOf(f.target)
	if f.source, err = f.Read(ctx, sourceRef); err != nil {
		return err
	} else if f.source == nil {
		f.problem("its source "+describe(sourceRef)+" does not exist", "create it, or correct spec.sourceRef")
		return nil
	}
	if f.target.Get("spec", "kubeConfig").Exists() {
		f.problem("it applies to another cluster (spec.kubeConfig), so the Job blocks every revision", "remove the preflight, and run check in CI")
	}
	if !f.isRecreated() {
		f.problem("the Job lacks its selector or its force annotation, so Flux reuses an old result for new revisions", f.regenerate())
	}
	runner, err := f.Read(ctx, f.runner)
	if err != nil {
		return err
	} else if runner == nil {
		f.problem(describe(f.runner)+", which runs the Job, does not exist", "run kubectl apply -k on the folder that preflight init wrote")
		return nil
	}
	f.checkRunner(runner)
	return f.checkController(ctx, runner)
}

// isRecreated reports whether applying the Job again is an immutable change that Flux forces.
func (f *fluxGate) isRecreated() bool {
	const force = "kustomize.toolkit.fluxcd.io/force"
	selector := f.Job.Spec.Selector
	if selector == nil || selector.MatchLabels[batchv1.JobNameLabel] == "" {
		return false
	}
	return cmp.Or(f.Job.Annotations[force], f.Job.Labels[force]) == "enabled"
}

func (f *fluxGate) checkRunner(runner *model.Object) {
	name, spec := describe(f.runner), runner.Get("spec")
	if own := hooks.SourceOf(runner); own != f.source.Reference() {
		f.problem(name+" uses "+describe(own)+", so dependsOn does not compare revisions", "set its sourceRef to "+describe(f.source.Reference()))
	}
	waitsForJob := slices.ContainsFunc(spec.Get("healthChecks").Items(), func(check model.Value) bool {
		return check.Get("kind").Text() == "Job" && check.Get("name").Text() == f.Job.Name
	})
	if !manifest.True(spec.Get("wait")) && !waitsForJob {
		f.problem(name+" does not wait for the Job, so every revision passes", "set its spec.wait to true")
	}
	if manifest.True(spec.Get("suspend")) {
		f.problem(name+" is suspended, so no new revision passes", fmt.Sprintf("run flux resume kustomization -n %s %s", f.runner.Namespace, f.runner.Name))
	}
	for _, file := range install.NeededFiles(spec.Get("path").Text(), f.approvalsDir) {
		if setting := inspect.LeftOut(f.source, "", file); setting != "" {
			f.problem(fmt.Sprintf("%s of %s leaves %s out of the artifact", setting, describe(f.source.Reference()), path.Dir(file)), "include that folder")
		}
	}
	for _, condition := range runner.Get("status", "conditions").Items() {
		failed := condition.Get("type").Text() == "Ready" && condition.Get("status").Text() == "False"
		// A failed health check is the Job's verdict, and not a fault.
		if reason := condition.Get("reason").Text(); failed && slices.Contains([]string{"ArtifactFailed", "BuildFailed", "ReconciliationFailed", "AccessDenied"}, reason) {
			f.problem(name+" cannot apply the Job ("+reason+")",
				fmt.Sprintf("see kubectl describe kustomization -n %s %s, and check that the artifact holds %s", f.runner.Namespace, f.runner.Name, spec.Get("path").Text()))
		}
	}
}

func (f *fluxGate) installation(ctx context.Context) (*inspect.Flux, error) {
	publisher, _ := inspect.ArtifactService(f.source)
	return f.Flux(ctx, cmp.Or(publisher.Namespace, install.FluxNamespace), f.source)
}

func (f *fluxGate) checkController(ctx context.Context, runner *model.Object) error {
	flux, err := f.installation(ctx)
	if err != nil {
		return err
	}
	if want := flux.ShardLabels(f.target); !maps.Equal(want, flux.ShardLabels(runner)) {
		f.problem(fmt.Sprintf("%s is not in the shard of the gated Kustomization (%s)", describe(f.runner), cmp.Or(labels.Set(want).String(), "no label")), f.regenerate())
	}
	if account, impersonated := flux.Account(runner); impersonated {
		return f.checkApplier(ctx, account, []string{f.Job.Name}, "grant it create, get, patch and delete on jobs there, or "+f.regenerate("--service-account NAME"))
	}
	return nil
}

func (f *fluxGate) checkSecrets(ctx context.Context) error {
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
			f.problem("the Job may not get "+describe(secret)+", which holds variables or values", f.regenerate("--secret "+nameOf(secret)))
		}
	}
	return f.checkChartCredentials(ctx)
}

func (f *fluxGate) checkChartCredentials(ctx context.Context) error {
	var files []mount
	for _, env := range f.pod.Spec.Containers[0].Env {
		if env.Name != "HELM_REGISTRY_CONFIG" && env.Name != "HELM_REPOSITORY_CONFIG" {
			continue
		}
		file, err := f.mounted(ctx, env.Value)
		if err != nil || len(file.content) > 0 {
			return err
		}
		files = append(files, file)
	}
	if len(files) > 0 {
		keys := lists.Map(files, func(m mount) string { return m.key })
		f.problem(fmt.Sprintf("%s %s/%s, for chart credentials, is missing or has none of the keys %v", files[0].kind, files[0].namespace, files[0].name, keys),
			"create it from Helm's registry configuration or repositories.yaml")
	}
	return nil
}

// checkSources checks the way to the servers of the artifacts that the Job downloads.
func (f *fluxGate) checkSources(ctx context.Context) error {
	flux, err := f.installation(ctx)
	if err != nil {
		return err
	}
	sources, err := f.sources(ctx)
	if err != nil {
		return err
	}
	used := map[string]bool{}
	var ports []int32
	for _, source := range sources {
		if publisher, found := inspect.ArtifactService(source); found {
			used[publisher.String()] = true
		}
		if address, err := url.Parse(source.Get("spec", "url").Text()); err == nil && f.enabled("--fetch", false) && source.Kind != "GitRepository" {
			ports = append(ports, portOf(address))
		}
	}
	servers := lists.Filter(flux.Servers, func(s inspect.Server) bool { return used[s.String()] })
	if err := f.checkNetwork(ctx, servers, lists.Set(ports)...); err != nil || len(servers) > 0 {
		return err
	}
	return fmt.Errorf("%s has no artifact on a Service of this cluster", describe(f.source.Reference()))
}

// sources returns the sources and HelmCharts of the gated Kustomization and its nested units.
func (f *fluxGate) sources(ctx context.Context) ([]*model.Object, error) {
	units, err := hooks.UnitsOf(ctx, f.Read, f.target)
	if err != nil {
		return nil, err
	}
	refs := lists.Map(units, hooks.SourceOf)
	for _, unit := range units {
		if chart := unit.Get("status", "helmChart").Text(); chart != "" {
			namespace, name := splitName(chart, unit.Namespace)
			refs = append(refs, model.Reference{GroupKind: model.GroupKind{Group: manifest.FluxSource, Kind: "HelmChart"}, Namespace: namespace, Name: name})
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

func (f *fluxGate) checkBypasses(ctx context.Context) error {
	units, err := hooks.UnitsOf(ctx, f.Read, f.target)
	if err != nil {
		return err
	}
	for _, unit := range units {
		f.covered[unit.Reference()] = true
	}
	deliveries, err := f.deliveries()
	if err != nil {
		return err
	}
	bypasses, err := deliveries.FluxBypasses(ctx, units, f.runner)
	for _, bypass := range bypasses {
		f.problem(bypass.Problem, bypass.Fix)
	}
	return err
}
