package hazards

import "testing"

func TestUserDataWithoutProxy(t *testing.T) {
	proxied := []string{"  platform: {type: Azure}\n---\n", proxiedCluster}
	with := "  stringData:\n    value: '{\"ignition\":{\"config\":{\"merge\":[{}]},\"proxy\":{\"httpProxy\":\"http://proxy.example.com:3128\"}}}'\n"
	testRule(t, userDataWithoutProxy, []hazardCase{
		{name: "no proxy", manifest: sampleCluster + sampleSettled + freshUserData},
		{name: "proxy in the cluster alone", manifest: sampleCluster + sampleSettled + freshUserData, edits: proxied, want: []string{"warning user-data-workers-c3481e6f"}},
		{name: "proxy in both", manifest: sampleCluster + sampleSettled + with, edits: proxied},
		{name: "noProxy alone is no proxy", manifest: sampleCluster + sampleSettled + freshUserData, edits: []string{"  platform: {type: Azure}\n---\n", "  platform: {type: Azure}\n  configuration: {proxy: {noProxy: x}}\n---\n"}},
		{name: "not readable", manifest: sampleCluster + sampleSettled, edits: proxied},
		{name: "not readable, payloads asked for", manifest: sampleCluster + sampleSettled, edits: proxied, payloads: true, want: []string{"skip payloads"}},
		{name: "no cluster, payloads asked for", manifest: sampleSettled + freshUserData, payloads: true, want: []string{"skip hosted-cluster"}},
	})
}
