package target

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// user is an object that reads another, as a NodePool reads its ConfigMap. Of several plain definitions, it is
// taken to get those that are nearest to its folder.
type user struct {
	model.Reference
	target Key
	// folderInBase is empty if the change adds the user.
	folderInBase, folderInHead string
}

func (u user) mayRead(e *Entry) bool {
	return u.target.MayBeSame(e.Target)
}

// userIndex has the users that the head defines.
type userIndex struct {
	// byName has those that name a ConfigMap or Secret. Not every reference tells its kind or namespace.
	byName map[string][]user
	// pools has one pool or cluster for each folder. They stand for the users of kinds that are not read by name,
	// such as hosts and controllers.
	pools []user
	// poolFolders are the folders with any of those in or below them.
	poolFolders map[string]bool
	// beginning and ceasing have the existing users to which the change adds a reference, or from which it takes one.
	beginning, ceasing map[model.Reference][]user
}

func indexUsers(entries []*Entry) *userIndex {
	index := &userIndex{byName: map[string][]user{}, beginning: map[model.Reference][]user{}, ceasing: map[model.Reference][]user{}}
	for _, e := range entries {
		if !kinds.DescribesMachines(e.GroupKind) && !manifest.DefinesUnit(e.GroupKind) {
			continue
		}
		for _, head := range e.RenderedInHead {
			index.add(e, head)
		}
	}
	index.pools = lists.Distinct(index.pools)
	index.poolFolders = foldersAbove(index.pools)
	return index
}

func (index *userIndex) add(e *Entry, head DeliveredObject) {
	u := user{Reference: e.Reference, target: e.Target, folderInHead: folderOf(head)}
	references := manifest.References(head.Object.Object)
	if len(e.RenderedInBase) > 0 {
		base := nearest(e.RenderedInBase, u.folderInHead)[0]
		u.folderInBase = folderOf(base)
		before := manifest.References(base.Object.Object)
		for _, ref := range missingFrom(before, references) {
			index.beginning[ref] = append(index.beginning[ref], u)
		}
		for _, ref := range missingFrom(references, before) {
			index.ceasing[ref] = append(index.ceasing[ref], u)
		}
	}

	u.Reference = model.Reference{} // Below, the users of one folder count as one.
	for _, name := range lists.Distinct(namesIn(head.Find("spec"))) {
		index.byName[name] = append(index.byName[name], u)
	}
	if kinds.HasVerdict(e.GroupKind) {
		index.pools = append(index.pools, u)
	}
}

// namesIn lists the values of all fields at or below v that may name a ConfigMap or Secret.
func namesIn(v model.Value) []string {
	var names []string
	for key, field := range v.Walk() {
		if field.IsScalar() && (key == "name" || strings.HasSuffix(key, "Name")) {
			names = append(names, field.Text())
		}
	}
	return names
}

// missingFrom returns those of the wanted references that a list lacks.
func missingFrom(list, wanted []model.Reference) []model.Reference {
	return lists.Filter(lists.Distinct(wanted), func(ref model.Reference) bool { return !slices.Contains(list, ref) })
}

// usersOfName are the users that may read one entry.
type usersOfName struct {
	// existing are those that the base has too.
	existing []user
	// folders are those with any user in or below them.
	folders map[string]bool
}

// anyUser may get every definition, because none is nearer to it than another.
var anyUser = user{folderInBase: ".", folderInHead: "."}

// of returns the users of an entry. It returns anyUser for an object that matters by itself, and for one whose
// users are not in the input.
func (index *userIndex) of(e *Entry) usersOfName {
	var all []user
	switch {
	case isReadByName(e):
		all = index.byName[e.Name]
	case !describesMachines(e):
		all = index.pools
	}
	all = lists.Distinct(lists.Filter(all, func(u user) bool { return u.mayRead(e) }))

	users := usersOfName{existing: lists.Filter(all, func(u user) bool { return u.folderInBase != "" }), folders: foldersAbove(all)}
	if len(users.existing) == 0 {
		users.existing = []user{anyUser}
	}
	return users
}

// foldersAbove returns the folders with any of the users in or below them.
func foldersAbove(users []user) map[string]bool {
	folders := map[string]bool{}
	for _, u := range users {
		for folder := range revision.Ancestors(u.folderInHead) {
			folders[folder] = true
		}
	}
	return folders
}

// isInOtherSite reports whether a definition lies in a folder that has users of its own, but not u.
func (users usersOfName) isInOtherSite(head DeliveredObject, u user) bool {
	return u != anyUser && users.folders[outermostFolderWithout(folderOf(head), u.folderInHead)]
}

// candidates returns the definitions that a user in a folder may get. If the nearest ones are plain files, they may be
// only samples, so every definition outside the folders of other pools counts too.
func (index *userIndex) candidates(definitions []DeliveredObject, folder string) []DeliveredObject {
	near := nearest(definitions, folder)
	if folder == "." || slices.ContainsFunc(near, hasController) {
		return near
	}
	return lists.Filter(definitions, func(d DeliveredObject) bool {
		return slices.Contains(near, d) || !index.poolFolders[outermostFolderWithout(folderOf(d), folder)]
	})
}

func isReadByName(e *Entry) bool {
	return e.GroupKind == manifest.ConfigMap || e.GroupKind == manifest.Secret
}

// mayBeNamed reports whether a pool or Cluster can refer to objects of the kind.
func mayBeNamed(e *Entry) bool { return isReadByName(e) || kinds.DescribesMachines(e.GroupKind) }

func folderOf(o DeliveredObject) string { return o.Unit.ManagementClusterPath }

// nearest returns the definitions that share the longest path with a user's folder. A definition in that very folder
// is nearer than one in a subfolder, unless the folder is the top of the repository.
func nearest(definitions []DeliveredObject, folder string) []DeliveredObject {
	if folder == "." {
		return definitions
	}
	var best []DeliveredObject
	longest := 0
	for _, d := range definitions {
		shared := sharedFolders(folderOf(d), folder)
		if folderOf(d) == folder {
			shared++
		}
		if shared > longest {
			best, longest = nil, shared
		}
		if shared == longest {
			best = append(best, d)
		}
	}
	return best
}

// sharedFolders counts the leading folders that two paths have in common.
func sharedFolders(a, b string) (count int) {
	for a != "" && b != "" {
		var inA, inB string
		inA, a, _ = strings.Cut(a, "/")
		inB, b, _ = strings.Cut(b, "/")
		if inA != inB {
			break
		}
		count++
	}
	return count
}
