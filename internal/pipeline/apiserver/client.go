package apiserver

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"net/http"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/jsonmergepatch"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
	"k8s.io/klog/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/crd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// Client sends dry-run requests. Its transport refuses every other write.
type Client struct {
	dynamic dynamic.Interface
	mapper  meta.RESTMapper
}

// NewClient prepares dry runs against a cluster.
func NewClient(config *rest.Config, mapper meta.RESTMapper) (*Client, error) {
	config = rest.CopyConfig(config)
	config.QPS = -1 // no client-side rate limit
	config.WarningHandlerWithContext = rest.NoWarnings{}
	config.Wrap(func(next http.RoundTripper) http.RoundTripper { return dryRunOnly{next} })
	client, err := dynamic.NewForConfig(config)
	return &Client{client, mapper}, err
}

type dryRunOnly struct{ next http.RoundTripper }

func (t dryRunOnly) RoundTrip(req *http.Request) (*http.Response, error) {
	if req.Method != http.MethodGet && req.URL.Query().Get("dryRun") != metav1.DryRunAll {
		return nil, errors.New("refusing to send a write that is not a dry run")
	}
	return t.next.RoundTrip(req)
}

// apply sends a manifest the way its stored object was applied, so that the server removes
// the same omitted fields.
func (c *Client) apply(ctx context.Context, manifest, stored *model.Object) (*unstructured.Unstructured, error) {
	ctx = klog.NewContext(ctx, klog.Logger{}) // a verbose client logs bodies, which may hold secrets
	mapping, err := c.mapper.RESTMapping(schema.GroupKind(manifest.GroupKind()), manifest.Version())
	if err != nil {
		return nil, err
	}
	namespace := manifest.Namespace
	if mapping.Scope.Name() == meta.RESTScopeNameRoot {
		namespace = ""
	}
	resource := c.dynamic.Resource(mapping.Resource).Namespace(namespace)
	body, err := requestBody(manifest, namespace)
	if err != nil {
		return nil, err
	}

	var manager, lastApplied string
	if stored != nil {
		manager = ownership.ServerSideManager(stored)
		lastApplied, _ = stored.Annotation(model.LastApplied)
	}
	options := metav1.PatchOptions{DryRun: []string{metav1.DryRunAll}, FieldManager: cmp.Or(manager, "rollout-pin"), FieldValidation: metav1.FieldValidationStrict}
	if stored == nil || manager != "" {
		options.Force = new(true)
		return resource.Patch(ctx, manifest.Name, types.ApplyPatchType, body, options)
	}

	// Emulate client-side apply. Read the object again, as the base may have another API version.
	live, err := resource.Get(ctx, manifest.Name, metav1.GetOptions{})
	if err != nil {
		return nil, err
	}
	current, err := live.MarshalJSON()
	if err != nil {
		return nil, err
	}
	original := []byte(lastApplied)
	if lastApplied == "" {
		if original, err = ownedSpec(manifest, stored); err != nil {
			return nil, err
		}
	}
	patch, err := jsonmergepatch.CreateThreeWayJSONMergePatch(original, body, current)
	if err != nil {
		return nil, errors.New("cannot compute a patch: annotation " + model.LastApplied + " is damaged")
	}
	return resource.Patch(ctx, manifest.Name, types.MergePatchType, patch, options)
}

// ownedSpec reconstructs the previous manifest from the fields that the applier owns, for tools such as
// Helm that write no last-applied annotation. It is nil if the applier is unknown.
func ownedSpec(manifest, stored *model.Object) ([]byte, error) {
	owned := ownership.Of(stored, nil)
	if !owned.Certain() || !mergeable(manifest, stored) {
		return nil, nil
	}
	var unowned []model.Value
	for _, f := range owned.Get("spec").Unowned(stored.Find("spec"), manifest.Find("spec")) {
		unowned = append(unowned, f.Value)
	}
	spec, err := poolspec.Decode(stored.Trim(unowned, nil, nil).Find("spec"))
	if err != nil {
		return nil, err
	}
	return json.Marshal(map[string]any{"spec": spec})
}

// requestBody drops the metadata that an exported object carries and only the server sets.
func requestBody(manifest *model.Object, namespace string) ([]byte, error) {
	data, ok := crd.Unstructured(manifest)
	if !ok {
		return nil, errors.New("the manifest cannot be converted to JSON")
	}
	for _, field := range []string{"resourceVersion", "uid", "generation", "creationTimestamp", "managedFields"} {
		unstructured.RemoveNestedField(data, "metadata", field)
	}
	u := unstructured.Unstructured{Object: data}
	u.SetNamespace(namespace)
	if _, ok, _ := unstructured.NestedFieldNoCopy(data, "metadata", "annotations"); !ok {
		u.SetAnnotations(map[string]string{}) // as kubectl does; otherwise the patch removes other writers' annotations
	}
	return u.MarshalJSON()
}
