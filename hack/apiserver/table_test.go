package apiserver

import (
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

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/crd"
)

var update = flag.Bool("update", false, "rewrite the built-in table")

// TestTable holds the built-in table equal to the CRDs in the Go modules.
func TestTable(t *testing.T) {
	const file = "../../internal/model/crd/table.txt"
	var table strings.Builder
	table.WriteString("# Generated in hack/apiserver by `go test -run TestTable -update`. Do not edit.\n")
	for _, d := range upstreamCRDs(t) {
		for _, v := range d.Spec.Versions {
			fmt.Fprintf(&table, "\n%s/%s %s\n", d.Spec.Group, v.Name, d.Spec.Names.Kind)
			walk("spec", v.Schema.OpenAPIV3Schema.Properties["spec"], false, func(path string, s props, required bool) {
				if v.Subresources != nil && v.Subresources.Scale != nil && v.Subresources.Scale.SpecReplicasPath == "."+path {
					s.Minimum = new(0.0)
				}
				kept := constraint(d.Spec.Names.Kind, path, s, required)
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
	if kind == "HostedCluster" {
		return c
	}
	if kind == "NodePool" {
		c.Type, c.Permanent = s.Type, required && s.Default == nil && !strings.Contains(path, "[]")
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
