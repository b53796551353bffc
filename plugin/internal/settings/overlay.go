package settings

import (
	"maps"
	"reflect"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
)

// Overlay combines a settings file with the functionConfig of the KRM function. A key that is written
// in the functionConfig replaces the file's whole value, even if it is false or an empty list:
//
//	ci/settings.yaml         functionConfig           result
//	requireApproval: true                             requireApproval: true
//	noRollout: true          noRollout: false         noRollout: false
//	baseline: known.yaml                              baseline: ci/known.yaml
//
// The paths of the result are relative to the working directory, like those of a functionConfig.
func Overlay(file, functionConfig *config.Loaded) *config.Loaded {
	out := &config.Loaded{Settings: withResolvedPaths(file), File: functionConfig.File, Positions: config.Positions{}}
	maps.Copy(out.Positions, file.Positions)
	maps.Copy(out.Positions, functionConfig.Positions)

	merged := reflect.ValueOf(&out.Settings).Elem()
	overrides := reflect.ValueOf(functionConfig.Settings)
	for i := range overrides.NumField() {
		key, _, _ := strings.Cut(overrides.Type().Field(i).Tag.Get("json"), ",")
		_, hasKey := functionConfig.Positions[key]
		value := overrides.Field(i)

		// Pointers, lists and maps are nil unless a value is written. An empty string shows only by its key.
		isWritten := !value.IsZero() || hasKey && value.Kind() == reflect.String
		if isWritten {
			merged.Field(i).Set(value)
		} else if position, found := file.Positions[key]; found {
			out.Positions[key] = position
		}
	}
	return out
}

// withResolvedPaths returns the settings with every path made relative to the working directory.
func withResolvedPaths(file *config.Loaded) config.Settings {
	s := file.Settings
	s.ApprovalsDir = file.Path(s.ApprovalsDir)
	s.Baseline = file.Path(s.Baseline)
	s.Lookup = lists.Map(s.Lookup, file.Path)
	s.CRDs = lists.Map(s.CRDs, file.Path)
	s.SetFrom = lists.Map(s.SetFrom, file.Path)
	s.Modules = lists.Map(s.Modules, file.Path)
	s.Releases = lists.Map(s.Releases, func(r config.Release) config.Release { return releaseWithResolvedPaths(file, r) })

	if s.Base != nil {
		s.Base = &config.Base{Objects: s.Base.Objects, Files: lists.Map(s.Base.Files, file.Path)}
	}
	if s.RenderPin != nil && s.RenderPin.Kind == yaml.ScalarNode {
		name := *s.RenderPin
		name.Value = file.Path(name.Value)
		s.RenderPin = &name
	}
	return s
}

func releaseWithResolvedPaths(file *config.Loaded, r config.Release) config.Release {
	if r.Repository == "" {
		r.Chart = file.Path(r.Chart)
	}
	r.Values = lists.Map(r.Values, file.Path)

	hidden := map[string][]string{}
	for name, keys := range r.HiddenValues {
		resolved := file.Path(name)
		hidden[resolved] = append(hidden[resolved], keys...)
	}
	r.HiddenValues = hidden
	return r
}
