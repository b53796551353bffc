package compare

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// itemPair is one item of the old and the new list. old is absent if it is added, and new if it is removed.
type itemPair struct{ old, new model.Value }

// pairItems matches the items of two lists of maps: by a unique key such as name, or else by position
// if the lengths are equal. It fails for other lists and for reordered ones, which then count as one edit.
func pairItems(old, changed []model.Value) ([]itemPair, bool) {
	for _, key := range []string{"name", "class", "topologyName", "path"} {
		before, inOld := indexByKey(old, key)
		after, inNew := indexByKey(changed, key)
		if inOld && inNew {
			return pairByKey(old, changed, key, before, after)
		}
	}

	if len(old) != len(changed) {
		return nil, false
	}

	out := make([]itemPair, len(old))
	for i := range old {
		if !old[i].IsMap() || !changed[i].IsMap() {
			return nil, false
		}
		out[i] = itemPair{old: old[i], new: changed[i]}
	}
	return out, true
}

// indexByKey maps each item's key to its index. It fails if a key is missing or repeated.
func indexByKey(items []model.Value, key string) (map[string]int, bool) {
	out := map[string]int{}
	for i, item := range items {
		name := item.Get(key)
		if _, twice := out[name.Text()]; twice || name.Text() == "" {
			return nil, false
		}
		out[name.Text()] = i
	}
	return out, true
}

// pairByKey pairs old and new items, with an absent value for added and removed ones. It fails if the
// order changed.
func pairByKey(old, changed []model.Value, key string, before, after map[string]int) ([]itemPair, bool) {
	var out []itemPair
	last := -1
	for _, item := range changed {
		i, inOld := before[item.Get(key).Text()]
		if !inOld {
			out = append(out, itemPair{new: item})
			continue
		}
		if i < last {
			return nil, false
		}

		last = i
		out = append(out, itemPair{old: old[i], new: item})
	}

	for _, item := range old {
		if _, inNew := after[item.Get(key).Text()]; !inNew {
			out = append(out, itemPair{old: item})
		}
	}
	return out, true
}
