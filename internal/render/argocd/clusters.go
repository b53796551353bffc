package argocd

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/appset"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// findClusters collects the data for the clusters generator. Argo CD registers each cluster in a Secret,
// which git may hold directly, or as a SealedSecret or ExternalSecret. If such an object computes the labels,
// no selector can be evaluated for it. That cluster is left out, and an edit of the object needs a review.
func (set *applicationSet) findClusters() {
	var unreadableClusters []string
	for _, o := range set.Find(render.ClusterSecrets) {
		if kinds.MakesSecret(o.GroupKind()) && hasComputedMetadata(o.Object) {
			specWithoutIntervals := manifest.Canonical(o.Find("spec"), render.FluxSchedulingFields...) // such as refreshInterval
			unreadableClusters = append(unreadableClusters, o.Name, specWithoutIntervals)
			continue
		}
		set.clusters = append(set.clusters, clusterIn(o.Object))
		set.hasPlainSecrets = set.hasPlainSecrets || o.GroupKind() == manifest.Secret
	}

	if len(unreadableClusters) > 0 {
		// When this fingerprint changes, the set counts as changed, with an effect that its output does not show.
		fingerprint := manifest.Hash(unreadableClusters...)
		set.RecordInput(fingerprint)
		set.HiddenInput("an ExternalSecret computes the labels or annotations of an Argo CD cluster Secret that the ApplicationSet reads", fingerprint)
	}
}

// hasComputedMetadata reports whether labels or annotations come from a secret store.
func hasComputedMetadata(secretSource *model.Object) bool {
	template := manifest.SecretTemplate(secretSource)
	for _, from := range template.Find("templateFrom").Items() {
		if target := from.Find("target").Text(); target == "Labels" || target == "Annotations" {
			return true
		}
	}
	return template.Find("metadata").Exists() && strings.Contains(manifest.Canonical(template.Find("metadata")), "{{")
}

// clusterIn reads a cluster Secret, or a SealedSecret or ExternalSecret for one. The Secret's name
// replaces a field that cannot be read.
func clusterIn(o *model.Object) appset.Cluster {
	cluster := appset.Cluster{
		Name:        secretField(o, "name"),
		Server:      secretField(o, "server"),
		Project:     secretField(o, "project"),
		Labels:      map[string]string{},
		Annotations: map[string]string{},
	}

	metadata := manifest.SecretMetadata(o)
	for key, v := range metadata.Find("labels").Fields() {
		cluster.Labels[key] = v.Text()
	}
	for key, v := range metadata.Find("annotations").Fields() {
		cluster.Annotations[key] = v.Text()
	}
	return cluster
}

func secretField(o *model.Object, key string) string {
	fallback := kinds.SecretOf(o).Name
	if o.GroupKind() == manifest.Secret {
		value := manifest.DecodedData(o)[key]
		if render.IsHidden(value) {
			return fallback
		}
		return value
	}

	value := manifest.SecretTemplate(o).Find("data", key).Text()
	switch {
	case strings.Contains(value, "{{"):
		return fallback
	case value == "" && key != "project": // only the project is optional
		return fallback
	}
	return value
}

// MayNameAnotherCluster reports whether an edit of a SealedSecret or ExternalSecret may change the name or
// server of the cluster that it registers. Those values cannot be read, so their sources are compared,
// such as the ciphertext.
func MayNameAnotherCluster(old, current *model.Object) bool {
	if !kinds.MakesSecret(current.GroupKind()) || !render.IsClusterSecret(current) {
		return false
	}
	return valueSourceDigest(old, "name") != valueSourceDigest(current, "name") || valueSourceDigest(old, "server") != valueSourceDigest(current, "server")
}

// valueSourceDigest hashes the parts of a SealedSecret or ExternalSecret that may decide one key of its Secret.
// With `server: "https://{{ .host }}"` in the template, that includes the source of host. The digest is empty if
// the template has a literal value.
func valueSourceDigest(secretSource *model.Object, key string) string {
	spec := secretSource.Find("spec")
	template := manifest.SecretTemplate(secretSource)
	valueTemplate := template.Find("data", key).Text()
	if valueTemplate != "" && !strings.Contains(valueTemplate, "{{") {
		return ""
	}

	parts := []string{valueTemplate, manifest.Canonical(template.Find("templateFrom"))}
	mayFeedValue := func(name string) bool { return name == key || strings.Contains(valueTemplate, name) }
	for name, ciphertext := range spec.Find("encryptedData").Fields() {
		if mayFeedValue(name) {
			parts = append(parts, ciphertext.Text())
		}
	}
	for _, entry := range spec.Find("data").Items() {
		if mayFeedValue(entry.Find("secretKey").Text()) {
			parts = append(parts, manifest.Canonical(entry))
		}
	}
	parts = append(parts, manifest.Canonical(spec.Find("dataFrom")), manifest.Canonical(spec.Find("secretStoreRef")))
	return manifest.Hash(lists.SortedUnique(parts)...)
}
