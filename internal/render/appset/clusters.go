package appset

import (
	"cmp"
	"maps"
	"slices"
)

const localServer = "https://kubernetes.default.svc"

// clusters runs the cluster generator. Only the clusters whose Secrets are in the input are known. With
// placeholders, one more result stands for all others that may be registered in Argo CD.
func (e *expansion) clusters(g generator) ([]paramSet, error) {
	if !e.usesPlaceholders {
		return e.knownClusters(g)
	}

	others, err := e.externalSet("clusters", g)
	// flatList gives a single result with all clusters, which is then unknown as a whole.
	if err != nil || g.FlatList || len(e.env.Clusters) == 0 {
		return []paramSet{others}, err
	}
	known, err := e.knownClusters(g)
	return append(known, others), err
}

func (e *expansion) knownClusters(g generator) ([]paramSet, error) {
	if len(e.env.Clusters) == 0 {
		return nil, &ExternalError{Generator: "clusters"}
	}

	clusters := slices.SortedStableFunc(slices.Values(e.env.Clusters), func(a, b Cluster) int { return cmp.Compare(a.Name, b.Name) })
	// Argo CD's own cluster needs no Secret, but without one no selector finds it.
	hasSelector := len(g.Selector.MatchLabels)+len(g.Selector.MatchExpressions) > 0
	if !hasSelector && !slices.ContainsFunc(clusters, func(c Cluster) bool { return c.Server == localServer }) {
		clusters = slices.Insert(clusters, 0, Cluster{Name: "in-cluster", Server: localServer})
	}

	var sets []paramSet
	var flatList []any
	for _, c := range clusters {
		selected, err := e.mayMatch(g.Selector, flatten(c.Labels))
		if err != nil {
			return nil, err
		}
		if !selected {
			continue
		}
		params, err := e.withValues(clusterParams(c), g.Values)
		if err != nil {
			return nil, err
		}
		sets = append(sets, paramSet{params: params})
		flatList = append(flatList, params)
	}
	if g.FlatList {
		return []paramSet{{params: object{"clusters": flatList}}}, nil
	}
	return sets, nil
}

func clusterParams(c Cluster) object {
	metadata := object{}
	if len(c.Labels) > 0 {
		metadata["labels"] = maps.Clone(c.Labels)
	}
	if len(c.Annotations) > 0 {
		metadata["annotations"] = maps.Clone(c.Annotations)
	}
	return object{"name": c.Name, "nameNormalized": normalize(c.Name), "server": c.Server, "project": c.Project, "metadata": metadata}
}
