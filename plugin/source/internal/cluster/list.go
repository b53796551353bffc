package cluster

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path"
	"strconv"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/rest"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/jsonscan"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/trim"
)

// pageSize is how many objects one request asks for, as kubectl does.
const pageSize = 500

const metadataList = "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1"

// listInto adds the objects of one list to out. If the list is complete, it records that too, so that a
// rule can tell an object that does not exist from one that was not read.
func (c *Cluster) listInto(ctx context.Context, r Resource, namespace string, out *Reading) (err error) {
	for _, r.fields = range fieldSelectorsOf(r) {
		var list []*model.Object
		if c.cache != nil {
			list, err = c.cache.list(ctx, r, namespace)
		} else {
			list, _, err = c.listFromServer(ctx, r, namespace)
		}
		if err != nil {
			return err
		}
		out.objects = append(out.objects, list...)
	}
	if r.listsCompletely() {
		out.complete = append(out.complete, scope{r.GroupKind(), namespace})
	}
	return nil
}

// fieldSelectorsOf returns the field selector of each request that a list takes. Events are too many to read
// them all, and those that can explain a problem take two requests, because a selector has no "or".
func fieldSelectorsOf(r Resource) []string {
	switch {
	case r.GroupKind() == health.EventKind:
		return []string{"type=Warning", "type!=Warning,reason=" + health.MarkedUnhealthy}
	case r.Suffices != "":
		return []string{"metadata.name=" + r.Suffices}
	}
	return []string{""}
}

// listsCompletely reports whether no selector hides objects from the caller. One by cluster name hides
// none, because the caller then looks only at those clusters.
func (r Resource) listsCompletely() bool {
	selectsOneName := r.Suffices != ""
	selectsByOtherLabels := r.Labels != "" && !r.ofClusters
	return !selectsOneName && !selectsByOtherLabels
}

// listFromServer returns a list and its resource version. If the continue token expires, it reads the
// list again in one request, to get a consistent result.
func (c *Cluster) listFromServer(ctx context.Context, r Resource, namespace string) ([]*model.Object, string, error) {
	list, version, err := c.listPages(ctx, r, namespace, pageSize)
	if apierrors.IsResourceExpired(err) || apierrors.IsGone(err) {
		return c.listPages(ctx, r, namespace, 0)
	}
	return list, version, err
}

func (c *Cluster) listPages(ctx context.Context, r Resource, namespace string, limit int) ([]*model.Object, string, error) {
	var out []*model.Object
	shapes := new(tree.Shapes)
	for next := ""; ; {
		req := withSelectors(c.request(r, namespace), r)
		if limit > 0 {
			req.Param("limit", strconv.Itoa(limit))
		}
		if next != "" {
			req.Param("continue", next)
		}
		page, err := c.read(ctx, r, req)
		if err != nil {
			return nil, "", err
		}
		if !isList(page) { // if taken for an empty list, it would make every pool look new
			return nil, "", errors.New("the answer is not a list: check for a proxy between this machine and the API server")
		}
		items := page.Get("items").Items()
		for _, item := range items {
			out = append(out, c.newObject(r, item, shapes))
		}
		if c.Read != nil {
			c.Read(len(items))
		}
		if next = page.Get("metadata", "continue").Text(); next == "" {
			// Clone the version, which would otherwise keep the whole page in memory.
			return out, strings.Clone(page.Get("metadata", "resourceVersion").Text()), nil
		}
	}
}

// isList accepts an empty list whose items are null, as in a list of metadata, or left out.
func isList(page model.Value) bool {
	return page.Get("items").Present() || strings.HasSuffix(page.Get("kind").Text(), "List")
}

// withSelectors limits a list or a watch by fields and labels.
func withSelectors(req *rest.Request, r Resource) *rest.Request {
	if r.fields != "" {
		req.Param("fieldSelector", r.fields)
	}
	if r.Labels != "" {
		req.Param("labelSelector", r.Labels)
	}
	return req
}

// request returns a GET request for a list, or for the named object.
func (c *Cluster) request(r Resource, namespace string, name ...string) *rest.Request {
	accept := "application/json"
	if r.Metadata {
		accept = metadataList
	}
	return c.client.Get().AbsPath(resourcePath(r, namespace, name...)).SetHeader("Accept", accept)
}

func resourcePath(r Resource, namespace string, name ...string) string {
	root := []string{"/apis", r.Group, r.Version}
	if r.Group == "" {
		root = []string{"/api", r.Version}
	}
	if namespace != "" {
		root = append(root, "namespaces", namespace)
	}
	return path.Join(append(append(root, r.Name), name...)...)
}

// read runs a request and parses the response. It streams the body, because at high verbosity the
// client logs bodies that it reads itself, and they may hold secrets.
func (c *Cluster) read(ctx context.Context, r Resource, req *rest.Request) (v model.Value, err error) {
	body, err := req.Stream(ctx)
	if err != nil {
		return v, err
	}
	defer func() { err = errors.Join(err, body.Close()) }()
	data, err := io.ReadAll(body)
	if err != nil {
		return v, fmt.Errorf("read the answer: %w", err)
	}
	return parseResponse(r, data)
}

func parseResponse(r Resource, data []byte) (v model.Value, err error) {
	if !trim.KeepsManagedFields(r.Kind) {
		data = jsonscan.WithoutManagedFields(data)
	}
	reader := jsonscan.NewReader(data, jsonscan.Options{File: "answer of the cluster", Line: 1, Rendered: true, Depth: tree.DefaultBounds.Depth})
	t, err := reader.Next()
	if err != nil {
		return v, err
	}
	return model.ValueOf(t), nil
}

// Get reads one full object. ok is false if it does not exist or is forbidden.
func (c *Cluster) Get(ctx context.Context, r Resource, namespace, name string) (o *model.Object, ok bool, err error) {
	o, err = c.get(ctx, r, namespace, name)
	if apierrors.IsForbidden(err) {
		err = nil
	}
	return o, o != nil, err
}

// get returns nil if the object does not exist.
func (c *Cluster) get(ctx context.Context, r Resource, namespace, name string) (*model.Object, error) {
	if c.cache != nil {
		return c.cache.get(ctx, r, namespace, name)
	}
	return c.fetch(ctx, r, namespace, name)
}

func (c *Cluster) fetch(ctx context.Context, r Resource, namespace, name string) (*model.Object, error) {
	r.Metadata = false
	v, err := c.read(ctx, r, c.request(r, namespace, name))
	if apierrors.IsNotFound(err) {
		return nil, nil //nolint:nilnil // nothing is there, and nothing went wrong
	}
	if err != nil {
		return nil, fmt.Errorf("get %s %s/%s: %w", r, namespace, name, err)
	}
	return c.newObject(r, v, nil), nil
}
