package layout

import (
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Other programs import these rules, and compile all that they depend on.
func TestNodePoolRulesStayLight(t *testing.T) {
	const mostPackages = 420

	out, err := exec.Command("go", "list", "-deps", module+"/checks/nodepool").Output()
	require.NoError(t, err)

	dependencies := strings.Fields(string(out))
	assert.LessOrEqual(t, len(dependencies), mostPackages)
	for _, name := range dependencies {
		heavy := within(name, module+"/internal/model/drain", "sigs.k8s.io/controller-runtime", "k8s.io/client-go")
		require.False(t, heavy, "checks/nodepool depends on %s: let the caller pass in what needs it", name)
	}
}
