package embedded

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

const config = "apiVersion: machineconfiguration.openshift.io/v1\nkind: MachineConfig\nmetadata: {name: a}\nspec: {fips: true}\n"

func TestInText(t *testing.T) {
	listItem := "- " + strings.ReplaceAll(strings.TrimSpace(config), "\n", "\n  ") + "\n"
	for name, c := range map[string]struct {
		text string
		want []string
	}{
		"a manifest":          {config, []string{"MachineConfig a"}},
		"JSON":                {`{"apiVersion": "example.com/v1", "kind": "Farm", "metadata": {"name": "a"}, "spec": {}}`, []string{"Farm a"}},
		"items of a template": {"{% if a %}\n" + listItem + listItem + "{% endif %}\n", []string{"MachineConfig a", "MachineConfig a"}},
		"Windows line ends":   {strings.ReplaceAll("cat <<EOF\n"+config+"EOF\n", "\n", "\r\n"), []string{"MachineConfig a"}},
		"a repeated key":      {config + "spec: {fips: false}\n", []string{"MachineConfig "}},
		"a reference":         {"apiVersion: karpenter.sh/v1\nkind: NodePool\nname: a\n", nil},
		"another kind":        {"apiVersion: s3.aws.upbound.io/v1\nkind: Bucket\nspec: {}\n", nil},
		"a kubelet's file":    {"apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\nspec: {}\n", nil},
		"a NodePool's config": {"apiVersion: v1\nkind: ConfigMap\ndata:\n  config: |\n    " + strings.ReplaceAll(config, "\n", "\n    "), nil},
	} {
		t.Run(name, func(t *testing.T) {
			found := InText(kinds.Set{kinds.ParseKind("Farm.example.com")}, c.text)
			assert.ElementsMatch(t, c.want, lists.Map(found, func(m Manifest) string { return m.Kind + " " + m.Name }))
		})
	}
}

func TestLinesThatSetAVariable(t *testing.T) {
	for name, c := range map[string]struct {
		// In script, VALUE is edited. The manifest has the reference.
		script, reference string
		counts            bool
	}{
		"an assignment":              {"export AMI=VALUE", "$AMI", true},
		"a default":                  {": ${AMI:=VALUE}", "${AMI}", true},
		"a loop":                     {"for zone in a VALUE; do", "$zone", true},
		"a function":                 {"find_ami() {\n  echo VALUE\n}", "$(find_ami)", true},
		"an argument":                {"apply VALUE", "$1", true},
		"a text of several lines":    {"DATA=\"a\nVALUE\"", "$DATA", true},
		"a sourced file":             {"source VALUE.env", "$AMI", true},
		"a variable of Terraform":    {"variable \"ami\" {\n  default = \"VALUE\"\n}\nlocals {\n  image = var.ami\n}", "${local.image}", true},
		"for_each":                   {"  for_each = toset([\"VALUE\"])", "${each.key}", true},
		"a matrix of a workflow":     {"ami:\n- VALUE", "${{ matrix.ami }}", true},
		"another variable":           {"AMI=a\nPORT=VALUE", "$AMI", false},
		"a comment":                  {"# AMI: VALUE\nAMI=a", "$AMI", false},
		"a command that uses it":     {"echo $AMI VALUE", "$AMI", false},
		"another module":             {"module \"vpc\" {\n  version = \"VALUE\"\n}", "${module.karpenter.role}", false},
		"another step of a workflow": {"- uses: actions/checkout@VALUE", "${{ env.AMI }}", false},
	} {
		t.Run(name, func(t *testing.T) {
			contentWith := func(value string) string {
				text := strings.ReplaceAll(c.script, "VALUE", value) + "\ncat <<EOF\n" + config + "image: " + c.reference + "\nEOF\n"
				found := InText(nil, text)
				require.Len(t, found, 1)
				return manifest.Canonical(found[0].Value)
			}
			assert.Equal(t, c.counts, contentWith("old") != contentWith("new"))
		})
	}
}
