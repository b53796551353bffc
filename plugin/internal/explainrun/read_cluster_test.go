package explainrun

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/cli-runtime/pkg/genericclioptions"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func liveRequest(t *testing.T, server *fakekube.Server, selection Selection) Request {
	t.Helper()
	flags := genericclioptions.NewConfigFlags(true)
	flags.KubeConfig = new(server.Kubeconfig(t, "default", "here"))
	flags.Namespace = &selection.Namespace
	return Request{Config: flags, Selection: selection, Now: time.Date(2026, 9, 20, 12, 30, 0, 0, time.UTC)}
}

func TestAChainOfCausesIsReadOnce(t *testing.T) {
	server := fakekube.New(t)
	server.Kinds = append(server.Kinds,
		fakekube.Kind{Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta1", Resource: "metal3machines", Kind: "Metal3Machine"},
		fakekube.Kind{Group: "metal3.io", Version: "v1alpha1", Resource: "baremetalhosts", Kind: "BareMetalHost"})
	server.Add(t, fmt.Sprintf(restingPool, "east", "", "")+slowMachine)
	server.Add(t, fmt.Sprintf(host, 1, "no disk"))

	answer, err := Run(t.Context(), liveRequest(t, server, Selection{}))
	require.NoError(t, err)

	require.Len(t, answer.Report.ClusterPools, 1)
	cause, _ := answer.Report.ClusterPools[0].Health().Assessment.Cause()
	assert.Contains(t, cause.Message, "no disk")
	assert.Equal(t, lists.Distinct(server.Requests()), server.Requests())
}

func TestTheFullNameOfALiveNodeIsSuggested(t *testing.T) {
	server := fakekube.New(t)
	server.Add(t, `
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata: {name: web-a, namespace: default}
status: {nodeRef: {name: ip-10-0-5-28.ec2.internal}}
`)

	_, err := Run(t.Context(), liveRequest(t, server, Selection{Args: []string{"node/ip-10-0-5-28"}}))
	assert.ErrorContains(t, err, "did you mean node/ip-10-0-5-28.ec2.internal?")
}

func TestANamedSecretIsMissing(t *testing.T) {
	tests := []struct {
		name          string
		selection     Selection
		secretsStatus int
		wantError     string
	}{
		{
			name:          "Secrets may not be listed",
			selection:     Selection{Namespace: "clusters-demo"},
			secretsStatus: http.StatusForbidden,
			wantError:     `^secret "token" cannot be read: .*refuses to list secrets`,
		},
		{
			name:      "the namespace was given",
			selection: Selection{Namespace: "clusters-demo"},
			wantError: `not found in namespace clusters-demo of the cluster: search all namespaces with -A$`,
		},
		{
			name:      "all namespaces were searched",
			selection: Selection{AllNamespaces: true},
			wantError: `not found in the cluster$`,
		},
		{
			name:      "no namespace was given",
			wantError: `give its namespace with -n`,
		},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			server := fakekube.New(t)
			server.Fail = func(resource, _ string, _ *http.Request) int {
				if resource == "secrets" {
					return test.secretsStatus
				}
				return 0
			}
			test.selection.Args = []string{"secret/token"}

			_, err := Run(t.Context(), liveRequest(t, server, test.selection))
			require.Error(t, err)
			assert.Regexp(t, test.wantError, err.Error())
		})
	}
}
