package argocd_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestKustomizeOptions(t *testing.T) {
	files := file("pools/kustomization.yaml", "{resources: [a.yaml], namespace: old}") + file("pools/a.yaml", "{apiVersion: apps/v1, kind: Deployment, metadata: {name: a}, ",
		"spec: {selector: {matchLabels: {app: web}}, template: {spec: {containers: [{name: web, image: 'web:1'}]}}}}")
	const (
		labels, annotations = "commonLabels: {a: $ARGOCD_APP_NAME}", "commonAnnotations: {a: $ARGOCD_APP_NAME}"
		image               = "spec.template.spec.containers[0].image"
	)
	for name, tc := range map[string]struct{ options, field, want string }{
		"the namespace replaces that of the file": {"namespace: new", "metadata.namespace", "new"},
		"labels take build variables":             {labels, "metadata.labels.a", "u"},
		"they enter selectors":                    {labels, "spec.selector.matchLabels.a", "u"},
		"unless that is switched off":             {labels + ", labelWithoutSelector: true", "spec.selector.matchLabels.a", ""},
		"the object has them even then":           {labels + ", labelWithoutSelector: true", "metadata.labels.a", "u"},
		"its template only on request":            {labels + ", labelWithoutSelector: true, labelIncludeTemplates: true", "spec.template.metadata.labels.a", "u"},
		"annotations take no variables":           {annotations, "metadata.annotations.a", "$ARGOCD_APP_NAME"},
		"unless that is switched on":              {annotations + ", commonAnnotationsEnvsubst: true", "metadata.annotations.a", "u"},
		"another tag of an image":                 {"images: ['web:2']", image, "web:2"},
		"another image":                           {"images: ['web=example.com:5000/shop:2']", image, "example.com:5000/shop:2"},
		"a digest":                                {"images: ['web@sha256:ab']", image, "web@sha256:ab"},
	} {
		t.Run(name, func(t *testing.T) {
			u := unitOf(t, application("kustomize: {"+tc.options+"}")+files)
			require.Len(t, u.Objects, 1, "%v", u.Gaps)
			assert.Equal(t, tc.want, u.Objects[0].Follow(tc.field).Text())
		})
	}
}
