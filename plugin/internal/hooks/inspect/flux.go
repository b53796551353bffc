package inspect

import (
	"context"
	"net/url"
	"path"
	"slices"
	"strings"

	"github.com/fluxcd/pkg/sourceignore"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

const (
	// ArtifactPort is the usual port of source-controller's pods.
	ArtifactPort = 9090
	// ShardLabel is the usual label that assigns an object to a shard.
	ShardLabel = "sharding.fluxcd.io/key"
)

// Flux is an installation of Flux.
type Flux struct {
	// Servers publish artifacts: source-controller and source-watcher, of every shard.
	Servers []Server
	// controllers are the pods of kustomize-controller, of every shard.
	controllers []Pod
}

// ArtifactService returns the Service that publishes a source's artifact, if it has one.
func ArtifactService(source *model.Object) (types.NamespacedName, bool) {
	if source == nil {
		return types.NamespacedName{}, false
	}
	address, err := url.Parse(source.Get("status", "artifact", "url").Text())
	if err != nil {
		return types.NamespacedName{}, false
	}
	return ServiceOf(address)
}

// Flux describes the installation in a namespace. If source is not nil, the Service that publishes its
// artifact is included whatever its name.
func (c *Cluster) Flux(ctx context.Context, namespace string, source *model.Object) (*Flux, error) {
	flux := &Flux{}
	services, err := c.Kube.CoreV1().Services(namespace).List(ctx, metav1.ListOptions{})
	if err != nil {
		return flux, err
	}
	publisher, _ := ArtifactService(source)
	for i := range services.Items {
		service := &services.Items[i]
		if service.Name != publisher.Name && !publishesArtifacts(service.Name) {
			continue
		}
		if len(service.Spec.Selector) == 0 || len(service.Spec.Ports) == 0 {
			continue
		}
		server, err := c.resolveServer(ctx, service, service.Spec.Ports[0], ArtifactPort)
		if err != nil {
			return flux, err
		}
		flux.Servers = append(flux.Servers, server)
	}

	deployments, err := c.Kube.AppsV1().Deployments(namespace).List(ctx, metav1.ListOptions{})
	if err != nil {
		return flux, err
	}
	for _, deployment := range deployments.Items {
		if strings.Contains(deployment.Name, "kustomize-controller") {
			flux.controllers = append(flux.controllers, PodOf(namespace, deployment.Spec.Template))
		}
	}
	return flux, nil
}

func publishesArtifacts(service string) bool {
	return !strings.Contains(service, "metrics") && (strings.HasPrefix(service, "source-controller") || strings.HasPrefix(service, "source-watcher"))
}

// ShardLabels returns the labels of a Kustomization that decide which controller reconciles it.
func (f *Flux) ShardLabels(kustomization *model.Object) map[string]string {
	keys := []string{ShardLabel}
	for _, controller := range f.controllers {
		requirements, _ := labels.ParseToRequirements(controller.Flag("--watch-label-selector")) // The controller would not start with an invalid selector.
		for _, requirement := range requirements {
			keys = append(keys, requirement.Key())
		}
	}
	found := map[string]string{}
	for _, key := range keys {
		if value, set := kustomization.Label(key); set {
			found[key] = value
		}
	}
	return found
}

// ImpersonatedAccount returns the ServiceAccount that Flux impersonates for a Kustomization, if any.
func (f *Flux) ImpersonatedAccount(kustomization *model.Object) (types.NamespacedName, bool) {
	account := types.NamespacedName{Namespace: kustomization.Namespace, Name: kustomization.Get("spec", "serviceAccountName").Text()}
	for _, controller := range f.controllers {
		if account.Name == "" {
			account.Name = controller.Flag("--default-service-account")
		}
	}
	return account, account.Name != ""
}

// ExcludingSetting returns the name of the setting that excludes a file from a source's artifact, or ""
// if none does. ignoreFile is the content of the repository's .sourceignore.
func ExcludingSetting(source *model.Object, ignoreFile, file string) string {
	folders := manifest.StringItems(source.Get("spec", "sparseCheckout"))
	if len(folders) > 0 && !slices.ContainsFunc(folders, func(folder string) bool { return revision.Within(file, path.Clean(folder)) }) {
		return "spec.sparseCheckout"
	}
	ignores := func(patterns string) bool {
		return sourceignore.NewMatcher(sourceignore.ReadPatterns(strings.NewReader(patterns), nil)).Match(strings.Split(file, "/"), false)
	}
	switch specIgnore := source.Get("spec", "ignore").Text(); {
	case !ignores(ignoreFile + "\n" + specIgnore):
		return ""
	case ignores(specIgnore):
		return "spec.ignore"
	}
	return sourceignore.IgnoreFile
}
