package kubelet

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestCompare(t *testing.T) {
	for name, test := range map[string]struct {
		running, requested string
		want               Skew
	}{
		"a suffix":                      {"v1.33.4+k0s", "v1.33.4+k0s.0", AsRequested},
		"no request":                    {"v1.33.4", "", AsRequested},
		"a request for a minor version": {"v1.33.4", "v1.33", AsRequested},
		"a version of OpenShift":        {"v1.33.4", "v4.20.1", AsRequested},
		"an older patch on EKS":         {"v1.33.4-eks-1", "v1.33.5", AsRequested},
		"an older minor version on EKS": {"v1.32.9-eks-1", "v1.33.0", Older},
		"an older patch":                {"v1.33.4-gke.1", "v1.33.5", Older},
		"a newer patch":                 {"v1.33.10", "v1.33.5", Newer},
	} {
		t.Run(name, func(t *testing.T) { assert.Equal(t, test.want, Compare(test.running, test.requested)) })
	}
}
