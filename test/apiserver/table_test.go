package apiserver

import (
	"cmp"
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/utils/ptr"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/crd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var update = flag.Bool("update", false, "rewrite the built-in table")

// TestTable holds the built-in table equal to the CRDs in the Go modules.
func TestTable(t *testing.T) {
	const file = "../../internal/model/crd/table.txt"
	var table strings.Builder
	table.WriteString("# Generated in test/apiserver by `go test -run TestTable -update`. Do not edit.\n")
	for _, d := range upstreamCRDs(t) {
		for _, v := range d.Spec.Versions {
			fmt.Fprintf(&table, "\n%s/%s %s\n", d.Spec.Group, v.Name, d.Spec.Names.Kind)
			walk("spec", v.Schema.OpenAPIV3Schema.Properties["spec"], false, func(path string, s props, required bool) {
				if v.Subresources != nil && v.Subresources.Scale != nil && v.Subresources.Scale.SpecReplicasPath == "."+path {
					s.Minimum = new(0.0)
				}
				kept := constraint(d.Spec.Names.Kind, path, s, required)
				if v.Name == "v1beta2" {
					kept = withSizeLimits(kept, s)
				}
				if crd.HasMutatingWebhook(model.GroupKind{Group: d.Spec.Group, Kind: d.Spec.Names.Kind}) {
					kept.ZeroFilled = lists.Filter(kept.Required, func(name string) bool { return isZeroFilled(v.Name, s.Properties[name]) })
				}
				for _, rule := range kept.Rules {
					_, err := rule.Compile()
					require.NoError(t, err, path)
				}
				row, err := json.Marshal(kept)
				require.NoError(t, err)
				// A test of package predict needs every field of the NodePool.
				if string(row) != "{}" || d.Spec.Names.Kind == "NodePool" {
					fmt.Fprintf(&table, "  %s %s\n", path, row)
				}
			})
		}
	}
	if *update {
		require.NoError(t, os.WriteFile(file, []byte(table.String()), 0o644))
	}
	got, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, table.String(), string(got))
}

func walk(path string, s props, required bool, visit func(string, props, bool)) {
	visit(path, s, required)
	for _, name := range slices.Sorted(maps.Keys(s.Properties)) {
		walk(path+"."+name, s.Properties[name], slices.Contains(s.Required, name), visit)
	}
	if s.Items != nil {
		walk(path+"[]", *s.Items.Schema, false, visit)
	}
	if s.AdditionalProperties != nil && s.AdditionalProperties.Schema != nil {
		walk(path+".*", *s.AdditionalProperties.Schema, false, visit)
	}
}

var (
	immutableRule = regexp.MustCompile(`^(oldSelf == "" \|\| )?self == oldSelf$`)
	patternRule   = regexp.MustCompile(`^self\.matches\('([^']*)'\)$`)
)

// constraint selects what the table keeps of a field. The values that a HostedCluster takes
// grow with every release, and Cluster API's Go types check types.
func constraint(kind, path string, s props, required bool) crd.Constraint {
	var c crd.Constraint
	if s.Default != nil {
		c.Default = s.Default
	}
	for _, r := range s.XValidations {
		switch m := patternRule.FindStringSubmatch(r.Rule); {
		case immutableRule.MatchString(r.Rule):
			c.Immutable = true
		case m != nil:
			s.Pattern = strings.ReplaceAll(m[1], `\\`, `\`)
		case kind != "HostedCluster" && kind != "NodePool": // Package crd has newer rules for these than the module.
			c.Rules = append(c.Rules, crd.Rule{Rule: r.Rule, Message: r.Message})
		}
	}
	c.Required = lists.Filter(s.Required, func(name string) bool { return s.Properties[name].Default == nil })
	if kind == "HostedCluster" {
		c.Type = s.Type
		return c
	}
	if kind == "NodePool" {
		c.Type, c.Permanent = s.Type, required && s.Default == nil && !strings.Contains(path, "[]")
		c.NotEmpty = excludesEmptyString(s)
	}
	for _, value := range s.Enum {
		if text, err := strconv.Unquote(string(value.Raw)); err == nil {
			c.Enum = append(c.Enum, text)
		}
	}
	if c.Pattern = s.Pattern; s.MaxLength != nil && c.Pattern != "" {
		c.MaxLength = int(*s.MaxLength)
	}
	if s.Minimum != nil {
		c.Minimum = new(int(*s.Minimum))
	}
	if s.Maximum != nil {
		c.Maximum = new(int(*s.Maximum))
	}
	return c
}

// withSizeLimits adds the limits on lengths, lists and empty values. Only v1beta2 has had them from its first
// release. Cluster API's v1beta1 and HyperShift gained theirs later, and older releases accept more.
func withSizeLimits(c crd.Constraint, s props) crd.Constraint {
	c.NotEmpty = ptr.Deref(cmp.Or(s.MinLength, s.MinItems, s.MinProperties), 0) > 0 || excludesEmptyString(s)
	c.MaxLength, c.MaxItems = int(ptr.Deref(s.MaxLength, 0)), int(ptr.Deref(s.MaxItems, 0))
	c.Unique, c.Keys = ptr.Deref(s.XListType, "atomic") != "atomic", s.XListMapKeys
	return c
}

// isZeroFilled reports whether a required field has a valid zero value that its Go type encodes. In v1beta2,
// only the strings in types of Kubernetes itself do, such as the effect of a taint.
func isZeroFilled(version string, s props) bool {
	if s.Type == "string" {
		return s.MinLength == nil && s.Format == "" && !excludesEmptyString(s)
	}
	hasValidZero := s.Type != "array" && s.MinProperties == nil && ptr.Deref(s.Minimum, 0) <= 0 &&
		!slices.ContainsFunc(s.Required, func(name string) bool { return !isZeroFilled(version, s.Properties[name]) })
	return version == "v1beta1" && hasValidZero
}

// excludesEmptyString reports whether the enum or the pattern of a field refuses "".
func excludesEmptyString(s props) bool {
	if len(s.Enum) > 0 {
		return !slices.ContainsFunc(s.Enum, func(value apiextensionsv1.JSON) bool { return string(value.Raw) == `""` })
	}
	return !regexp.MustCompile(s.Pattern).MatchString("")
}
