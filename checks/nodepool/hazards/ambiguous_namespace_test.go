package hazards

import "testing"

func TestAmbiguousNamespace(t *testing.T) {
	second := "apiVersion: hypershift.openshift.io/v1beta1\nkind: HostedCluster\nmetadata: {name: NAME, namespace: NS}\n---\n"
	testRule(t, ambiguousNamespace, []hazardCase{
		{name: "dots become dashes", manifest: second + samplePool, edits: []string{"NAME", "a-b", "NS", "clusters", "clusterName: demo", "clusterName: a.b"}, want: []string{"warning"}},
		{name: "the dash between moves", manifest: second + samplePool, edits: []string{"NAME", "b-demo", "NS", "a", "clusterName: demo", "clusterName: demo", "namespace: clusters", "namespace: a-b"}, want: []string{"warning"}},
		{name: "another cluster", manifest: second + samplePool, edits: []string{"NAME", "demo2", "NS", "clusters"}},
		{name: "the cluster itself", manifest: second + samplePool, edits: []string{"NAME", "demo", "NS", "clusters"}},
	})
}
