package chart

import (
	"cmp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
)

// typed writes the type of a document. A question mark ends a text that is computed.
func typed(apiVersion, kind string) partial.Types {
	scalars := func(text string) []partial.Scalar {
		if text == "" {
			return nil
		}
		probable, computed := strings.CutSuffix(text, "?")
		return []partial.Scalar{{Text: probable, Computed: computed}}
	}
	return partial.Types{APIVersions: scalars(apiVersion), Kinds: scalars(kind)}
}

const clusterAPI = "cluster.x-k8s.io/v1beta2"

func TestWhatADocumentCanReach(t *testing.T) {
	pools := typed(clusterAPI, "MachinePool")
	for name, tc := range map[string]struct {
		types, items partial.Types
		want         impact
	}{
		"a pool":                             {types: pools, want: impactOnMachines},
		"a machine template":                 {types: typed("infrastructure."+clusterAPI, "AWSMachineTemplate"), want: impactIfEdited},
		"a unit":                             {types: typed("helm.toolkit.fluxcd.io/v2", "HelmRelease"), want: impactIfEdited},
		"an add-on of Cluster API":           {types: typed("addons."+clusterAPI, "ClusterResourceSet"), want: noImpact},
		"a ConfigMap":                        {types: typed("v1", "ConfigMap"), want: impactIfReferenced},
		"a Namespace":                        {types: typed("v1", "Namespace"), want: impactIfReferenced},
		"a custom resource":                  {types: typed("example.com/v1", "Widget"), want: impactIfReferenced},
		"a workload":                         {types: typed("apps/v1", "Deployment"), want: noImpact},
		"no kind":                            {types: typed("v1", ""), want: impactUnknownType},
		"no API":                             {types: typed("", "Service"), want: impactUnknownType},
		"any kind of an unrelated API":       {types: typed("apps/v1", "Deployment?"), want: impactIfReferenced},
		"any kind of Cluster API":            {types: typed("infrastructure."+clusterAPI, "AWSMachineTemplate?"), want: impactOnMachines},
		"any kind of Flux":                   {types: typed("helm.toolkit.fluxcd.io/v2", "?"), want: impactOnMachines},
		"any kind of any API":                {types: typed("?", "?"), want: impactUnknownType},
		"a configuration of any API":         {types: typed("?", "TalosConfig"), want: impactUnknownType},
		"a pool of any API":                  {types: typed("?", "MachinePool"), want: impactOnMachines},
		"a unit of any API":                  {types: typed("?", "HelmRelease"), want: impactOnMachines},
		"a built-in kind of any API":         {types: typed("?", "Ingress"), want: noImpact},
		"a list of pools":                    {types: typed("v1", "List"), items: pools, want: impactOnMachines},
		"pools in what may be a list":        {types: typed("v1", "?"), items: pools, want: impactOnMachines},
		"items of an object that is no list": {types: typed("v1", "Service"), items: pools, want: noImpact},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, tc.want, impactOf(partial.Document{Types: tc.types, Items: tc.items}))
		})
	}
}

func TestWhichObjectsADocumentMayGive(t *testing.T) {
	a := partial.Scalar{Text: "a"}
	type links = []kinds.Link
	for name, tc := range map[string]struct {
		document partial.Document
		want     links
	}{
		"the one that it names":                {partial.Document{Types: typed("v1", "ConfigMap"), Name: a}, links{{Kind: "ConfigMap", Name: "a"}}},
		"any name, if that is computed":        {partial.Document{Types: typed("v1", "ConfigMap"), Name: partial.Scalar{Text: "a", Computed: true}}, links{{Kind: "ConfigMap"}}},
		"any Secret, for a SealedSecret":       {partial.Document{Types: typed("bitnami.com/v1", "SealedSecret"), Name: a}, links{{Kind: "Secret"}}},
		"values, for any kind of the core API": {partial.Document{Types: typed("v1", "?"), Name: a}, links{{Kind: "ConfigMap", Name: "a"}, {Kind: "Secret", Name: "a"}}},
		"any kind of another API":              {partial.Document{Types: typed("example.com/v1", "?"), Name: a}, links{{Group: "example.com", Name: "a"}}},
		"a custom kind in any group":           {partial.Document{Types: typed("example.com/v1?", "Widget")}, links{{Group: "example.com", Kind: "Widget"}, {Kind: "Widget"}}},
		"a built-in kind only in its group":    {partial.Document{Types: typed("apps/v1?", "Deployment")}, links{{Group: "apps", Kind: "Deployment"}}},
		"none by name for any type":            {partial.Document{Types: typed("?", "?")}, nil},
		"items of any name": {
			partial.Document{Types: typed("v1", "List"), Name: a, Items: typed("v1", "ConfigMap")}, links{{Kind: "List", Name: "a"}, {Kind: "ConfigMap"}},
		},
	} {
		t.Run(name, func(t *testing.T) { assert.ElementsMatch(t, tc.want, linksOf(tc.document)) })
	}
}

func TestWhichFieldsDecideTheTypeOfADocument(t *testing.T) {
	for field, want := range map[string]bool{
		"": true, "apiVersion": true, "kind": true, "items": true, "items 0": true, "items 0 kind": true,
		"spec": false, "spec ref kind": false, "items 0 spec": false,
	} {
		t.Run(cmp.Or(field, "the whole document"), func(t *testing.T) {
			d := partial.Document{Fields: []partial.Field{{Path: strings.Fields(field), Causes: partial.Causes{Sources: partial.Lookup}}}}
			assert.Equal(t, want, typeCauses(d).Has(partial.Lookup))
		})
	}
}
