package argocd

import (
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// buildsExactly reports whether every Application with this source gets the objects that were rendered here.
func (p possibleSource) buildsExactly(examined sourceBounds) bool {
	return p.helmChart() == nil && len(examined.gaps) == 0 && !p.hasUnknownOption
}

// items returns one item for each object of a folder that may matter to pools, so that the edit of a
// ConfigMap can be told from that of the pool beside it. spec is the text of the ApplicationSet's spec.
func (p possibleSource) items(examined sourceBounds, spec string) []render.GapItem {
	source := manifest.Hash(p.folder, p.application, spec)
	if !p.buildsExactly(examined) {
		used := sync.OnceValue(p.namesUsedByPools)
		mayUse := func(o *render.Object) bool { return used().mayInclude(o) }
		return []render.GapItem{{Digest: manifest.Hash(source, examined.digest), Folder: p.folder, MayUse: mayUse}}
	}

	var items []render.GapItem
	// Argo CD applies the last definition of an object, so the order of namesakes counts.
	namesakes := map[kinds.Link]int{}
	for _, o := range p.job.Render().Objects {
		if objectMayMakeMachines(o) || mayBeUsedByPool(o) {
			namesakes[o.Link()]++
			digest := manifest.Hash(source, strconv.Itoa(namesakes[o.Link()]), comparedText(o))
			isSafeToAdd := manifest.IsNamespace(o.GroupKind()) && len(syncAnnotations(o)) == 0
			items = append(items, render.GapItem{Digest: digest, Folder: p.folder, Object: o, IsSafeToAdd: isSafeToAdd})
		}
	}
	return items
}

// comparedText returns the part of an object that can affect machines. A Namespace does that only by being
// deleted, which a hook or a sync option can cause too.
func comparedText(o *render.Object) string {
	if !manifest.IsNamespace(o.GroupKind()) {
		return manifest.Canonical(o.Value)
	}
	return strings.Join(append(syncAnnotations(o), o.Kind, o.Name), "\n")
}

// syncAnnotations lists the annotations that decide whether Argo CD deletes an object, as key=value.
func syncAnnotations(o *render.Object) []string {
	var syncSettings []string
	for key, value := range o.Find("metadata", "annotations").Fields() {
		isReadByArgoCD := strings.HasPrefix(key, "argocd.argoproj.io/") || strings.HasPrefix(key, "helm.sh/")
		if isReadByArgoCD && key != wellknown.ArgoSyncWaveAnnotation {
			syncSettings = append(syncSettings, key+"="+value.Text())
		}
	}
	slices.Sort(syncSettings)
	return syncSettings
}
