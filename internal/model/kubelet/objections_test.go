package kubelet

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/manifests"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func object(t *testing.T, kind, fields string) *model.Object {
	t.Helper()
	s, err := manifests.Read("{apiVersion: cluster.x-k8s.io/v1beta2, kind: " + kind + ", " + fields + "}")
	require.NoError(t, err)
	return s.All()[0]
}

const (
	updating = `{type: UpToDate, status: "False", reason: Updating, message: Other words.}`
	outdated = `{type: UpToDate, status: "False", reason: NotUpToDate, message: Other words.}`
)

// machine asks for v1.35.3.
func machine(t *testing.T, annotations, kubelet, conditions string) *model.Object {
	t.Helper()
	return object(t, "Machine", "metadata: {name: m, annotations: {"+annotations+"}}, spec: {version: v1.35.3}, "+
		"status: {nodeInfo: {kubeletVersion: '"+kubelet+"'}, conditions: ["+conditions+"]}")
}

func TestObjectionsToMachine(t *testing.T) {
	for _, test := range []struct {
		name, annotations, kubelet, conditions string
		want                                   Objections
	}{
		{name: "up to date", kubelet: "v1.35.3-eks-1", conditions: `{type: UpToDate, status: "True"}`},
		{name: "a suffix", kubelet: "v1.35.3-eks-1", conditions: updating, want: Objections{Spelling: true}},
		{name: "an old kubelet", kubelet: "v1.34.3-eks-1", conditions: updating, want: Objections{WrongVersion: true}},
		{name: "another spec", kubelet: "v1.35.3-eks-1", conditions: outdated, want: Objections{Spec: true}},
		{name: "an equal kubelet", kubelet: "v1.35.3", conditions: updating, want: Objections{Spec: true}},
		{name: "no kubelet is shown", conditions: updating, want: Objections{Unrecognized: true}},
		{
			name: "an update in place", kubelet: "v1.35.3-eks-1", conditions: updating + `, {type: Updating, status: "True"}`,
			want: Objections{Spec: true},
		},
		{
			name: "an update in place begins", annotations: updateInProgressAnnotation + ": ''", kubelet: "v1.35.3-eks-1", conditions: updating,
			want: Objections{Spec: true},
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			assert.Equal(t, test.want, ObjectionsToMachine(machine(t, test.annotations, test.kubelet, test.conditions)))
		})
	}
}

func TestObjectionsToPool(t *testing.T) {
	const (
		suffix     = "* Node.status.nodeInfo.kubeletVersion v1.35.3-eks-1, v1.35.3 required"
		otherWords = "Other words."
	)
	withSuffix, withOldSpec := machine(t, "", "v1.35.3-eks-1", updating), machine(t, "", "v1.35.3-eks-1", outdated)

	for _, test := range []struct {
		name, message, versions string
		machines                []*model.Object
		want                    Objections
	}{
		{name: "all Machines", message: otherWords, machines: []*model.Object{withSuffix, withSuffix}, want: Objections{Spelling: true}},
		{name: "Machines win", message: suffix, machines: []*model.Object{withSuffix, withOldSpec}, want: Objections{Spelling: true, Spec: true}},
		{name: "some Machines", message: otherWords, machines: []*model.Object{withSuffix}, want: Objections{Spelling: true, Unrecognized: true}},
		{name: "the words of v1.14.2", message: `* Machines a, b, c, ... (2 more):\n  ` + suffix, want: Objections{Spelling: true}},
		{
			name: "the words of v1.15", message: `Rolling out 2 not up-to-date replicas:\n* Machine.status.version v1.35.3-eks-1, v1.35.3 required`,
			want: Objections{Spelling: true},
		},
		{
			name: "an old kubelet too", message: suffix + `\n* Machine.status.version v1.34.3-eks-1, v1.35.3 required`,
			want: Objections{Spelling: true, WrongVersion: true},
		},
		{name: "another difference too", message: suffix + `\n* AWSMachine is not up-to-date`, want: Objections{Spelling: true, Spec: true}},
		{name: "Machines are left out", message: suffix + `\nAnd 2 Machines with other issues`, want: Objections{Spelling: true, Unrecognized: true}},
		{name: "only a heading", message: "Rolling out 2 not up-to-date replicas", want: Objections{Unrecognized: true}},
		{name: "kubelets with a suffix", message: otherWords, versions: "{version: v1.35.3-eks-1}", want: Objections{Unrecognized: true}},
		{name: "kubelets without one", message: otherWords, versions: "{version: v1.35.3}", want: Objections{Spec: true}},
		{name: "an old kubelet", message: otherWords, versions: "{version: v1.35.3-eks-1}, {version: v1.34.3-eks-1}", want: Objections{Spec: true}},
	} {
		t.Run(test.name, func(t *testing.T) {
			pool := object(t, "MachineDeployment", "metadata: {name: p}, spec: {template: {spec: {version: v1.35.3}}}, status: {replicas: 2, "+
				"versions: ["+test.versions+`], conditions: [{type: MachinesUpToDate, status: "False", message: "`+test.message+`"}]}`)
			assert.Equal(t, test.want, ObjectionsToPool(pool, test.machines))
		})
	}
}
