package payload_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
)

func TestCalibrateFindsTheFormulaAndPredicts(t *testing.T) {
	cluster := payload.NewCluster(object(t, `spec:
  pullSecret: {name: pull}
  additionalTrustBundle: {name: bundle}
  networking: {apiServer: {port: 443, advertiseAddress: 172.20.0.1}}
  platform: {type: AWS, aws: {endpointAccess: Private, region: eu-west-1}}
  configuration: {proxy: {httpProxy: "http://p"}}
`))
	in, err := payload.Inputs{Cluster: cluster, Version: "4.23.1", Stream: "rhel-10"}.Rollout()
	require.NoError(t, err)
	assert.NotContains(t, in.Suffix.GlobalConfig, "169.254.169.254", "computed proxy status is no input")
	settled := read(t, join(proxyDocument(haproxy(1)), userDocument("a")))
	drifted := read(t, join(proxyDocument(haproxy(2)), userDocument("a")))

	config, other := settled.HashWithoutProxy(), payload.Sum("an edited payload")
	for _, f := range payload.RolloutFormulas() {
		baseline := f.HashWithoutVersion(config, in)
		found := payload.Calibrate(config, in, baseline)
		require.NotEmpty(t, found, f.ID)
		got, ok := found.HashWithoutVersion(drifted.HashWithoutProxy(), in)
		require.True(t, ok, f.ID)
		assert.Equal(t, baseline, got, "a management change keeps the rollout hash")
		got, ok = found.Hash(other, in)
		require.True(t, ok, f.ID)
		assert.Equal(t, f.Hash(other, in), got, f.ID)
	}
	_, ok := payload.Calibrate(config, in, payload.Sum("unrelated")).Hash(config, in)
	assert.False(t, ok, "no formula fits")
}

// The pairs are the baselines of two production pools, and the hashes that an operator with
// the endpoint in its formula computed for them.
func TestMergedFormulaGivesThePublishedHashes(t *testing.T) {
	in, err := payload.Inputs{Cluster: payload.NewCluster(object(t, "spec: {pullSecret: {name: pull}}")), Version: "4.20.8"}.Rollout()
	require.NoError(t, err)
	for _, pair := range [][2]string{{"2862414f", "a9ac72f5"}, {"321ab288", "f907c476"}} {
		before, _ := payload.ParseHash(pair[0])
		after, _ := payload.ParseHash(pair[1])
		config := before.Strip(in.Suffix.PullSecret + in.Suffix.GlobalConfig)
		for hash, want := range map[payload.Hash]string{before: "1-none", after: "1-private=true"} {
			found := payload.Calibrate(config, in, hash)
			require.Len(t, found, 1, hash)
			assert.Equal(t, want, found[0].ID)
		}
	}
}

func TestCalibrationKeepsDisagreementUnknown(t *testing.T) {
	_, ok := payload.Calibration(payload.RolloutFormulas()).Hash(payload.Sum("text"), payload.RolloutInputs{})
	assert.False(t, ok)
}

func TestCalibrateFindsThePublicEndpoint(t *testing.T) {
	const published = "\nstatus: {controlPlaneEndpoint: {host: api.example.com, port: 443}}"
	for endpoint, cluster := range map[string]string{
		"private=false,server=https://api.example.com:443":                          "spec: {}" + published,
		"private=false,addr=172.20.0.2,port=443,server=https://api.example.com:443": "spec: {networking: {apiServer: {advertiseAddress: 172.20.0.2, port: 443}}}" + published,
		"private=false,server=https://[2001:db8::1]:6443":                           "spec: {}\nstatus: {controlPlaneEndpoint: {host: '2001:db8::1', port: 6443}}",
		"private=false,server=192.0.2.1:6443":                                       "spec: {}\nstatus: {controlPlaneEndpoint: {host: 192.0.2.1, port: 443}}",
		"private=true,addr=172.20.0.2":                                              "spec: {networking: {apiServer: {advertiseAddress: 172.20.0.2}}}",
	} {
		in, err := payload.Inputs{Cluster: payload.NewCluster(object(t, cluster)), Version: "4.20.8"}.Rollout()
		require.NoError(t, err)
		config := payload.Sum("a payload")

		baseline := config.Append(in.Suffix.GlobalConfig + endpoint)
		assert.Len(t, payload.Calibrate(config, in, baseline), 1, endpoint)
		assert.Empty(t, payload.Calibrate(config, in, baseline.Append("0")), endpoint)
	}
}
