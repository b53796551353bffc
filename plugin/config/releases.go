package config

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
)

// Release is a Helm release that is installed by hand or by a script.
type Release struct {
	Name      string `json:"name"`
	Namespace string `json:"namespace"`
	// Chart is its name in Repository. Without that it is a path, relative to the settings.
	Chart      string `json:"chart"`
	Repository string `json:"repository,omitempty"`
	Version    string `json:"version,omitempty"`
	// Values are its values files in order, relative to the settings.
	Values []string `json:"values,omitempty"`
}

func (l *Loaded) checkReleases() error {
	seen := map[[2]string]bool{}
	for i, r := range l.Releases {
		path := fmt.Sprintf("releases[%d]", i)
		problem := r.problem()
		if key := [2]string{r.Namespace, r.Name}; seen[key] {
			problem = "has the name and namespace of an earlier entry: give each release one entry"
		} else {
			seen[key] = true
		}
		if problem != "" {
			return &Error{l.Positions[path], path + " " + problem}
		}
	}
	return nil
}

// maskedReleases hides credentials in the URLs of repositories.
func (l *Loaded) maskedReleases() []Release {
	return lists.Map(l.Releases, func(r Release) Release {
		r.Repository = mask.Text(r.Repository)
		return r
	})
}

func (r Release) problem() string {
	switch {
	case r.Name == "", r.Namespace == "":
		return "needs a name and a namespace: give those of helm install"
	case r.Chart == "":
		return "has no chart: give a path, or a name with repository and version"
	case r.Repository != "" && r.Version == "":
		return "has no version: give the one that is installed"
	case r.Repository == "" && r.Version != "":
		return "has a version but no repository: add that, or remove the version if chart is a path"
	case len(r.Values) == 0:
		return "has no values: list the files that helm install gets with -f"
	}
	return ""
}
