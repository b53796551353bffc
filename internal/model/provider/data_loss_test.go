package provider

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestDataLoss(t *testing.T) {
	storage := func(fields string) string { return "args: [--single], k0s: {spec: {storage: {" + fields + "}}}" }
	for config, want := range map[string]bool{
		"":                                 false,
		"args: [--enable-worker]":          false,
		"args: [--single=false]":           false,
		"args: [--debug, --single]":        true,
		"args: [--single=true]":            true,
		storage("type: etcd"):              true,
		storage("etcd: {peerAddress: db}"): true,

		storage("kine: {dataSource: 'sqlite:///var/lib/k0s/db/state.db'}"): true,
		storage("kine: {dataSource: 'postgres://db/k0s'}"):                 false,
		storage("kine: {dataSource: 'mysql://db/k0s'}"):                    false,
		storage("etcd: {externalCluster: {endpoints: [db]}}"):              false,
	} {
		reason := kindNamed(t, "K0sControlPlane").DataLoss(parse(t, "spec: {k0sConfigSpec: {"+config+"}}"))
		assert.Equal(t, want, reason != "", config)
	}
}
