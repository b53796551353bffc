package checkrun

import (
	"context"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/settings"
)

// releasesAt returns the Helm releases that the settings declare at a revision.
func releasesAt(ctx context.Context, revisions *settings.Revisions, ref string) ([]render.Release, error) {
	s, err := revisions.InputAt(ctx, ref)
	if err != nil {
		return nil, err
	}
	// InputAt falls back to the current settings for a revision without a settings file. Such a revision has
	// no releases, unless --config names a file for all revisions.
	fellBackToCurrent := ref != workTreeRef && s == revisions.Current
	if fellBackToCurrent && !revisions.FromConfigFlag {
		return nil, nil
	}
	return releasesOf(s), nil
}

// releasesIn returns the Helm releases that the settings files in the folders of --base declare.
func releasesIn(revisions *settings.Revisions, folders []string) ([]render.Release, error) {
	var out []render.Release
	for _, dir := range folders {
		s, err := revisions.InBaseFolder(dir)
		if err != nil {
			return nil, err
		}
		out = append(out, releasesOf(s)...)
	}
	return out, nil
}

func releasesOf(s *config.Loaded) []render.Release {
	var out []render.Release
	for i, r := range s.Releases {
		entry := render.Release{
			Position: s.Positions[fmt.Sprintf("releases[%d]", i)], Name: r.Name, Namespace: r.Namespace,
			Chart: r.Chart, Repository: r.Repository, Version: r.Version, Values: lists.Map(r.Values, s.Path),
		}
		if r.Repository == "" {
			entry.Chart = s.Path(r.Chart)
		}
		entry.HiddenKeys = map[string][]string{}
		for file, keys := range r.HiddenValues {
			name := s.Path(file)
			entry.HiddenKeys[name] = lists.SortedUnique(slices.Concat(entry.HiddenKeys[name], keys))
		}
		out = append(out, entry)
	}
	return out
}
