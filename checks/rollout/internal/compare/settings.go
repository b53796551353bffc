package compare

import (
	"hash/maphash"
	"maps"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// Generated objects are large, and a fleet has very many. So a MachineSpec keeps only their
// settings (spec, or spec.template.spec in a template), and equal settings are stored once.

// settingsPath is where a kind has its settings.
func settingsPath(kind string) []string {
	if strings.HasSuffix(kind, "Template") {
		return templateSettings
	}
	return templateSettings[:1]
}

var templateSettings = []string{"spec", "template", "spec"}

// perPoolFields are left out of the settings, because they differ between otherwise equal pools.
var perPoolFields = []string{"clusterName", "replicas", "version", "selector", "template", "machineTemplate"}

// settingsStore deduplicates settings. It is safe for concurrent use.
type settingsStore struct {
	mutex  sync.Mutex
	byHash map[uint64]engine.Object
}

// part returns a Part with the settings of a generated object, without the given fields.
func (s *settingsStore) part(o engine.Object, without ...string) Part {
	if o == nil {
		return Part{}
	}

	group, kind := provider.GroupKind(o)
	settings := o
	for _, field := range settingsPath(kind) {
		settings, _ = settings[field].(engine.Object)
	}

	kept := make(engine.Object, len(settings))
	maps.Copy(kept, settings)
	for _, field := range without {
		delete(kept, field)
	}
	return Part{GroupKind: model.GroupKind{Group: group, Kind: kind}, settings: s.deduplicate(kept)}
}

func (s *settingsStore) deduplicate(settings engine.Object) engine.Object {
	hash := hashOf(settings)

	s.mutex.Lock()
	defer s.mutex.Unlock()
	if known, seen := s.byHash[hash]; seen && engine.Equal(known, settings) {
		return known
	}
	if s.byHash == nil {
		s.byHash = map[uint64]engine.Object{}
	}
	s.byHash[hash] = settings
	return settings
}

var hashSeed = maphash.MakeSeed()

// hashOf is equal for equal values. It does not depend on the order of keys.
func hashOf(v any) uint64 {
	var hash uint64
	switch v := v.(type) {
	case engine.Object:
		for key, field := range v {
			hash += maphash.Comparable(hashSeed, [2]uint64{maphash.String(hashSeed, key), hashOf(field)})
		}
	case []any:
		for _, item := range v {
			hash = maphash.Comparable(hashSeed, [2]uint64{hash, hashOf(item)})
		}
	case string, bool, int64, float64:
		hash = maphash.Comparable(hashSeed, v)
	}
	return hash
}
