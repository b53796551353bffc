package predict

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// templateSettings has the scalar values below a field by path, such as "rootVolume.size". It is used
// to predict whether the hash of a machine template changes.
type templateSettings map[string]string

// flatten reads a field as the operator's Go types do: "" and 0 equal absent, except as
// entries of a list or of a map of labels.
func flatten(v model.Value) templateSettings {
	s := templateSettings{}
	s.add("", v)
	return s
}

// add records the scalar values at and below path. Like omitempty, it skips a field that is "" or 0.
func (s templateSettings) add(path string, v model.Value) {
	s.addChildren(path, v)
	n, integer := v.Int()
	zeroNumber := integer && n == 0
	if v.Text() != "" && !zeroNumber {
		s[path] = poolspec.Text(v)
	}
}

// addEntry is like add for an entry of a list or of a map of labels, which counts even if it is empty.
func (s templateSettings) addEntry(path string, v model.Value) {
	s.addChildren(path, v)
	s[path] = poolspec.Text(v)
}

func (s templateSettings) addChildren(path string, v model.Value) {
	isLabelMap := strings.HasSuffix(path, "nodeSelector") || strings.HasSuffix(path, "matchLabels")
	for key, field := range v.Fields() {
		if isLabelMap {
			s.addEntry(tree.Join(path, key), field)
		} else {
			s.add(tree.Join(path, key), field)
		}
	}

	for i, item := range v.Items() {
		s.addEntry(fmt.Sprintf("%s[%d]", path, i), item)
	}
}

func (s templateSettings) drop(paths ...string) {
	for _, path := range paths {
		maps.DeleteFunc(s, func(key, _ string) bool { return isAtOrBelow(key, path) })
	}
}

// dropUnless drops a setting unless it has the only value that affects the hash.
func (s templateSettings) dropUnless(path, value string) {
	if s[path] != value {
		delete(s, path)
	}
}

func (s templateSettings) setDefault(path, value string) {
	if s[path] == "" {
		s[path] = value
	}
}

// addClusterFields adds fields of the HostedCluster under their full paths.
func (s templateSettings) addClusterFields(hc model.Value, paths ...string) {
	for _, path := range paths {
		s.add(path, hc.Follow(path))
	}
}

func (s templateSettings) differingPaths(other templateSettings) []string {
	return lists.Filter(lists.SortedUnique(slices.AppendSeq(slices.Collect(maps.Keys(s)), maps.Keys(other))), func(key string) bool {
		a, inA := s[key]
		b, inB := other[key]
		return a != b || inA != inB
	})
}

// differFrom returns whether the settings differ. It returns Unknown if they differ only in values that
// are encrypted or placeholders.
func (s templateSettings) differFrom(other templateSettings) nodepool.Answer {
	out := nodepool.No
	for _, key := range s.differingPaths(other) {
		if !poolspec.IsUnknownText(s[key]) && !poolspec.IsUnknownText(other[key]) {
			return nodepool.Yes
		}
		out = nodepool.Unknown
	}
	return out
}

// isAtOrBelow is like model.IsAtOrBelow, but an empty parent matches only itself, because a user's key may be empty.
func isAtOrBelow(path, parent string) bool {
	return path == parent || parent != "" && model.IsAtOrBelow(path, parent)
}

// hashedSettings returns the settings that determine the hash of the machine template: the platform's
// known fields (pl.fields), except those that the operator does not hash (pl.ignored). block is
// spec.platform.NAME, and hc is the HostedCluster.
func (pl platform) hashedSettings(block, hc model.Value) templateSettings {
	s := flatten(block)
	for key := range block.Fields() {
		if !slices.Contains(pl.fields, key) {
			s.drop(key)
		}
	}

	s.drop(pl.ignored...)
	if pl.normalize != nil {
		pl.normalize(s, block, hc)
	}
	return s
}
