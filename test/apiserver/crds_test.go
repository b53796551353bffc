package apiserver

import (
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	_ "github.com/openshift/hypershift/api/util/ipnet" // keeps the module with the CRDs in go.mod
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"
)

type (
	definition = apiextensionsv1.CustomResourceDefinition
	props      = apiextensionsv1.JSONSchemaProps
)

const clusterAPI = "sigs.k8s.io/cluster-api"

func moduleDir(t *testing.T, module string) string {
	t.Helper()
	dir, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", module).Output()
	require.NoError(t, err)
	return strings.TrimSpace(string(dir))
}

func moduleFiles(t *testing.T, module, pattern string) []*definition {
	t.Helper()
	names, err := filepath.Glob(filepath.Join(moduleDir(t, module), pattern))
	require.NoError(t, err)
	require.NotEmpty(t, names, pattern)
	var out []*definition
	for _, name := range names {
		text, err := os.ReadFile(name)
		require.NoError(t, err)
		d := new(definition)
		require.NoError(t, yaml.Unmarshal(text, d))
		out = append(out, d)
	}
	return out
}

// upstreamCRDs are those of the kinds that describe machines.
func upstreamCRDs(t *testing.T) []*definition {
	t.Helper()
	out := slices.Concat(moduleFiles(t, clusterAPI, "core/config/crd/bases/cluster.*"), moduleFiles(t, clusterAPI, "*/kubeadm/config/crd/bases/*"))
	for _, plural := range []string{"hostedclusters", "nodepools"} {
		// The module has a variant for each feature gate, and the scale subresource apart.
		variants := moduleFiles(t, "github.com/openshift/hypershift/api", "hypershift/v1beta1/zz_generated.featuregated-crd-manifests/"+plural+".*/*")
		d := variants[0]
		for _, v := range variants[1:] {
			unite(d.Spec.Versions[0].Schema.OpenAPIV3Schema, v.Spec.Versions[0].Schema.OpenAPIV3Schema)
		}
		if plural == "nodepools" {
			d.Spec.Versions[0].Subresources.Scale = &apiextensionsv1.CustomResourceSubresourceScale{SpecReplicasPath: ".spec.replicas", StatusReplicasPath: ".status.replicas"}
		}
		d.Annotations = nil
		out = append(out, d)
	}
	return out
}

func unite(into, from *props) {
	for _, value := range from.Enum {
		if !slices.ContainsFunc(into.Enum, func(e apiextensionsv1.JSON) bool { return reflect.DeepEqual(e, value) }) {
			into.Enum = append(into.Enum, value)
		}
	}
	for name, field := range from.Properties {
		if known, ok := into.Properties[name]; ok {
			unite(&known, &field)
			field = known
		}
		if into.Properties == nil {
			into.Properties = map[string]props{}
		}
		into.Properties[name] = field
	}
}
