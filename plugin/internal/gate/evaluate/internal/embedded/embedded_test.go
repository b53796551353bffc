package embedded

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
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
