package flow

import (
	"slices"
)

// Contested returns the settings of a group's argument, such as its size, that compete with an
// autoscaler: they have a value in a case in which the group and one of the scalers exist. If scalers
// is empty, an external one is assumed. Null counts as a value unless computed is true, which means
// that the provider fills it in.
func (n *Node) Contested(argument string, computed bool, scalers []*Node) []Setting {
	settings := n.Settings(argument)
	var out []Setting
	for k, site := range n.argumentSites(argument) {
		_, competes := findCase(func(q *caseEvaluator) bool {
			scaled := len(scalers) == 0 || slices.ContainsFunc(scalers, q.exists)
			if !scaled || !q.exists(n) {
				return false
			}
			// isNull can examine only a whole expression, and not one attribute of an object.
			leftToProvider := computed && len(site.subpath) == 0 && q.isNull(site.instance, site.expr)
			return !leftToProvider
		})
		if competes == Yes {
			out = append(out, settings[k])
		}
	}
	return out
}
