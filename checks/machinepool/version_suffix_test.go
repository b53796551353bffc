package machinepool

import (
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestVersionParsedWithSuffix(t *testing.T) {
	const patch = `locals { patch = tonumber(split(".", var.kubernetes_version)[2]) }`
	testVariants(t, poolVersionSuffix(), model.Warning, variants{
		"a rejected suffix": requiring(`!strcontains(var.kubernetes_version, "+")`, adding(patch)...),
		"a number":          adding(patch),
		"a comparison":      adding(`locals { new = split(".", var.kubernetes_version)[2] > 3 }`),
		"a pattern":         adding(`locals { parts = regex("^v([0-9.]+)$", var.kubernetes_version) }`),
	}, variants{
		"the minor":         adding(`locals { minor = tonumber(split(".", var.kubernetes_version)[1]) }`),
		"a stripped suffix": adding(`locals { patch = tonumber(split(".", local.release)[2]) }`),
	})
}
