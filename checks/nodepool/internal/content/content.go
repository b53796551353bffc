// Package content compares the pull secret and the trust bundle of a HostedCluster with the hashes that the
// HyperShift operator writes to a token Secret when it creates that Secret. It never updates those hashes.
package content

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Kind is the pull secret or the trust bundle.
type Kind struct {
	// Noun names the object in messages.
	Noun string
	// HashKey is where a token Secret has the hash of the content.
	HashKey string
	// MismatchError is what the ignition server reports if its own copy of the object has another hash.
	MismatchError string
	// NameIn returns the object's name in a HostedCluster, or "".
	NameIn func(payload.Cluster) string

	objectKind model.GroupKind
	hash       func(*model.Object) (hash string, isReadable bool)
}

// PullSecret is the Secret that spec.pullSecret names.
var PullSecret = &Kind{
	Noun: "pull secret", HashKey: "pull-secret-hash", MismatchError: "pull secret does not match hash",
	NameIn: payload.Cluster.PullSecret, objectKind: model.GroupKind{Kind: "Secret"},
	hash: func(o *model.Object) (string, bool) {
		raw, state := payload.Field(o, ".dockerconfigjson")
		return payload.SumList(raw).String(), state == payload.Readable
	},
}

// TrustBundle is the ConfigMap that spec.additionalTrustBundle names.
var TrustBundle = &Kind{
	Noun: "trust bundle", HashKey: "additional-trust-bundle-hash", MismatchError: "additionalTrustBundle does not match hash",
	NameIn: payload.Cluster.TrustBundle, objectKind: model.GroupKind{Kind: "ConfigMap"},
	hash: func(o *model.Object) (string, bool) {
		bundle := o.Get("data", "ca-bundle.crt")
		return payload.Sum(bundle.Text()).String(), bundle.Present()
	},
}

// State says whether the content is still what a token Secret has recorded.
type State int

// The state is Unknown if the input lacks the hash or the content.
const (
	Unknown State = iota
	Unchanged
	Edited
)

// Compare returns the state of the object that a HostedCluster names. It also returns the object, unless the
// state is Unknown.
func (k *Kind) Compare(s *model.Snapshot, hostedCluster, token *model.Object) (State, *model.Object) {
	recorded, _ := payload.Text(token, k.HashKey)
	_, isRecorded := payload.ParseHash(recorded)
	o, found := s.Get(k.objectKind, hostedCluster.Namespace, k.NameIn(payload.NewCluster(hostedCluster)))
	if !isRecorded || !found {
		return Unknown, nil
	}

	switch current, isReadable := k.hash(o); {
	case !isReadable:
		return Unknown, nil
	case current == recorded:
		return Unchanged, o
	}
	return Edited, o
}
