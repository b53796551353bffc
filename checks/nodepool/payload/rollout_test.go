package payload_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
)

func TestFindRolloutFormula(t *testing.T) {
	const published = "\nstatus: {controlPlaneEndpoint: {host: api.example.com, port: 443}}"
	for endpoint, cluster := range map[string]string{
		"private=false,server=https://api.example.com:443":                          "spec: {}" + published,
		"private=false,addr=172.20.0.2,port=443,server=https://api.example.com:443": "spec: {networking: {apiServer: {advertiseAddress: 172.20.0.2, port: 443}}}" + published,
		"private=false,server=https://[2001:db8::1]:6443":                           "spec: {}\nstatus: {controlPlaneEndpoint: {host: '2001:db8::1', port: 6443}}",
		"private=false,server=192.0.2.1:6443":                                       "spec: {}\nstatus: {controlPlaneEndpoint: {host: 192.0.2.1, port: 443}}",
		"private=true,addr=172.20.0.2":                                              "spec: {networking: {apiServer: {advertiseAddress: 172.20.0.2}}}",
	} {
		t.Run(endpoint, func(t *testing.T) {
			hash := func(config, version string) payload.Hash {
				return payload.Sum(config + version + plainGlobal + endpoint)
			}
			in := payload.Inputs{Cluster: payload.NewCluster(object(t, cluster)), Version: "4.20.8"}

			formula, found := in.FindRolloutFormula(hash("a", ""), hash("a", "4.20.8"))
			require.True(t, found)
			next, ok := formula.ForRelease("4.21.1")
			assert.True(t, ok)
			assert.Equal(t, hash("a", "4.21.1"), next)

			_, ok = formula.ForRelease("4.23.0")
			assert.False(t, ok, "that release also hashes the TLS profile")
			_, found = in.FindRolloutFormula(hash("b", ""), hash("a", "4.20.8"))
			assert.False(t, found, "the configuration was edited")
		})
	}
}
