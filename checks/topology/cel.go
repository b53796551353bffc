package topology

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// MostPinned is how many pinned pools of one Cluster the API server can judge within
// its cost budget, with room to spare.
const MostPinned = 500

// CELVariables are what the CEL expressions of the rules about pins read. Each pool
// that has or had a pin is a record of
//
//	id         "MachineDeployment/md-0"
//	set, text  whether a pin is written, and what it is
//	pin, old   the pins after and before, empty for none and for what is no version
//	kept       whether the Cluster had the pool before
//	keeper     the annotation that keeps the pool back, empty for none
//	above      whether the pin is above one of the ceilings, down whether below old
//	minor, oldMinor, lowest   see celMinor; lowest is that of all that the pool has
func CELVariables(profile Profile) []model.Variable {
	return []model.Variable{
		{Name: "updates", CEL: "oldObject != null && has(oldObject.spec.topology)"},
		{Name: "to", CEL: celTopologyVersion("object")},
		{Name: "from", CEL: "variables.updates ? " + celTopologyVersion("oldObject") + " : ''"},
		{Name: "toMinor", CEL: celMinor("variables.to")},
		{Name: "fromMinor", CEL: celMinor("variables.from")},
		{Name: "change", CEL: "variables.from == '' || variables.from == variables.to ? variables.to : variables.from + ' -> ' + variables.to"},
		{Name: "ceilings", CEL: "([variables.to, variables.from] + " + celReported("controlPlane") + ").filter(v, v != '')"},
		{Name: "persisted", CEL: "(variables.updates ? " + celEach("oldObject", "[lane + '/' + string(p.name), has(p.version) ? "+celVersion("string(p.version)")+" : '']") + " : []).transformMapEntry(i, p, {p[0]: p[1]})"},
		{Name: "pinned", CEL: celPools("object") + ".filter(p, p.set || variables.persisted[?string(p.id)].orValue('') != '')"},
		{Name: "tooMany", CEL: fmt.Sprintf("size(variables.pinned) > %d", MostPinned)},
		{Name: "pools", CEL: "(variables.tooMany ? [] : variables.pinned)" +
			".map(p, [dyn(p), dyn(variables.persisted[?string(p.id)].orValue(''))])" +
			".map(p, [p[0], p[1], dyn(" + celMinor("string(p[0].pin)") + "), dyn(" + celMinor("string(p[1])") + "), dyn(p[0].id in variables.persisted), dyn(" + celOrders(profile) + ")])" +
			".map(p, {'id': p[0].id, 'set': p[0].set, 'text': p[0].text, 'keeper': p[0].keeper, 'pin': p[0].pin, " +
			"'old': p[1], 'minor': p[2], 'oldMinor': p[3], 'kept': p[4], 'down': dyn(p[5][0] == '<'), 'above': dyn(p[5].exists(i, o, i > 0 && o == '>')), " +
			"'lowest': dyn([int(p[2]), int(p[3]), p[4] && p[1] == '' ? variables.fromMinor : -1].filter(n, n >= 0 || (p[2] == -1 && p[3] == -1)).min())})"},
		{Name: "unsettled", CEL: celUnsettled},
	}
}

// CELPinned is true when a pool has or had a pin.
const CELPinned = "[object, oldObject].exists(c, c != null && [c.?spec.?topology.?workers.?machineDeployments, c.?spec.?topology.?workers.?machinePools]" +
	".exists(l, l.orValue([]).exists(p, has(p.version))))"

// CELChanges is true when a write changes what the rules about pins look at: scaling,
// labels and status pass untouched.
func CELChanges() string {
	seen := func(cluster string) string {
		return celEach(cluster, "string(p.name) + ' ' + string(p.?version.orValue('')) + ' ' + "+celKeeper)
	}
	version := ".?spec.?topology.?version"
	return fmt.Sprintf("oldObject == null || object%[1]s != oldObject%[1]s || %[2]s != %[3]s", version, seen("object"), seen("oldObject"))
}

// celPools lists the pools of a Cluster.
func celPools(cluster string) string {
	return celEach(cluster, "{'id': dyn(lane + '/' + string(p.name)), 'set': dyn(has(p.version)), 'text': dyn(string(p.?version.orValue(''))), "+
		"'pin': dyn("+celVersion("string(p.?version.orValue(''))")+"), 'keeper': dyn("+celKeeper+")}")
}

// celEach maps the entries p of both lists of a Cluster; lane stands for the kind that
// they become.
func celEach(cluster, record string) string {
	var lists []string
	for _, lane := range lanes {
		lists = append(lists, fmt.Sprintf("%s.?spec.?topology.?workers.?%s.orValue([]).map(p, %s)", cluster, lane.list, strings.ReplaceAll(record, "lane +", "'"+lane.Lane.String()+"' +")))
	}
	return "(" + strings.Join(lists, " + ") + ")"
}

const celKeeper = "['" + deferAnnotation + "', '" + holdAnnotation + "'].filter(a, a in p.?metadata.?annotations.orValue({})).join(' and ')"

// celTopologyVersion reads the version as the mutating webhook leaves it; empty where it
// is none.
func celTopologyVersion(cluster string) string {
	return "[string(" + cluster + ".?spec.?topology.?version.orValue(''))].map(v, " + celVersion("(v.startsWith('v') ? v : 'v' + v)") + ")[0]"
}

// celVersion is the text when it is a version, else empty: a "v" and a strict semantic
// version whose numbers Cluster API can hold.
func celVersion(text string) string {
	return fmt.Sprintf("[%s].map(t, t.startsWith('v') && size(t) <= %d && isSemver(t.substring(1)) && "+
		"[semver(t.substring(1))].all(s, [s.major(), s.minor(), s.patch()].all(n, n >= 0 && n <= 2147483647)) ? t : '')[0]", text, maxVersionLength)
}

// celMinor counts the minors of all majors, so that a difference tells both: 3 is three
// minors, and what exceeds 2147483647 is another major. It is -1 without a version.
func celMinor(v string) string {
	return "[" + v + "].map(v, v == '' ? -1 : semver(v.substring(1)).major() * 4294967296 + semver(v.substring(1)).minor())[0]"
}

// celReported lists the versions that the Cluster reports of a part.
func celReported(part string) string {
	return "(variables.updates ? oldObject.?status.?" + part + ".?versions.orValue([]) : []).map(r, string(r.?version.orValue(''))).map(v, " + celVersion("v") + ")"
}

// celOrders compares the pin of p[0] with the one before, then with the ceilings; the
// draft implementation leaves pre-releases and builds out there.
func celOrders(profile Profile) string {
	pin, v := "string(p[0].pin)", "v"
	if profile == DraftImpl {
		core := func(v string) string { return "(i == 0 ? " + v + " : " + v + ".find('^v[0-9]+[.][0-9]+[.][0-9]+'))" }
		pin, v = core(pin), core("v")
	}
	return fmt.Sprintf("([string(p[1])] + variables.ceilings).transformList(i, v, [[%s, %s]].map(o, %s)[0])", pin, v, celOrder)
}

// celOrder compares the two versions o, and builds where nothing else differs: numbers by value
// and before text, text has no order, and of two that agree the shorter one is lower.
// Identifiers become keys whose text is in that order.
const celOrder = "o[0] == '' || o[1] == '' ? '' : o[0] == o[1] ? '=' : " +
	"[semver(o[0].substring(1)).compareTo(semver(o[1].substring(1)))].map(c, c < 0 ? '<' : c > 0 ? '>' : " +
	"[o.map(x, x.contains('+') ? x.substring(x.indexOf('+') + 1).split('.').map(id, " +
	"id.matches('^[0-9]+$') ? [id.find('[1-9][0-9]*$')].map(n, string(1000 + size(n)) + n)[0] : 'x' + id) : [])].map(b, " +
	"[b[0].transformList(i, id, i < size(b[1]) && id != b[1][i], [id, b[1][i]])].map(d, " +
	"size(d) == 0 ? (size(b[0]) < size(b[1]) ? '<' : size(b[0]) > size(b[1]) ? '>' : '=') : " +
	"d[0].all(id, id.startsWith('x')) ? '?' : d[0][0] < d[0][1] ? '<' : '>')[0])[0])[0]"

// celUnsettled lists the signs of an unfinished upgrade on the Cluster itself. Beside what
// settleUpgrade reads it goes by the condition of the topology, which stands for the
// objects of the pools that are not seen here.
var celUnsettled = "!variables.updates ? [] : ([" +
	"'" + afterClusterUpgrade + "' in " + celHooks + ".split(',') ? 'the hook " + afterClusterUpgrade + " is pending' : '', " +
	"[object, oldObject].exists(o, '" + stepAnnotation + "' in o.?metadata.?annotations.orValue({})) ? 'an upgrade is in progress' : '', " +
	"size(oldObject.?status.?controlPlane.?upgradePlan.orValue([])) > 0 ? 'the control plane has steps left' : '', " +
	"size(oldObject.?status.?workers.?upgradePlan.orValue([])) > 0 ? 'the workers have steps left' : ''" +
	"] + " + celReported("controlPlane") + ".map(v, " + celOlder + ", 'the control plane still runs ' + v) + " +
	"(variables.persisted.all(id, variables.persisted[id] == '') ? " + celReported("workers") + ".map(v, " + celOlder + ", 'workers still run ' + v) : []) + " +
	"oldObject.?status.?conditions.orValue([]).map(c, c.type == 'TopologyReconciled' && c.status == 'False' && c.reason.matches('" + unsettledReasons.String() + "'), " +
	"'the topology is not reconciled (' + string(c.reason) + ')')).filter(s, s != '')"

const celOlder = "v != '' && variables.from != '' && semver(v.substring(1)).isLessThan(semver(variables.from.substring(1)))"

// celHooks: a write that lacks the annotation does not complete the hook.
const celHooks = "string(object.?metadata.?annotations[?'" + hooksAnnotation + "'].orValue(oldObject.?metadata.?annotations[?'" + hooksAnnotation + "'].orValue('')))"

// eachPinned is a CEL expression that lists the pools of which the condition holds,
// with a sentence about each.
func eachPinned(condition, sentence string) string {
	return "variables.pools.map(p, " + condition + ", string(p.id) + ': ' + " + sentence + ")"
}

// celTooFar is true when a worker is of another major than the control plane or too
// many minors behind it.
func celTooFar(plane, worker string) string {
	return fmt.Sprintf("%[1]s - %[2]s > %[3]d || %[2]s - %[1]s > 2147483647", plane, worker, version.MaxSkew)
}

// celLeftBehind: the topology version moves too far from the lowest version that the
// pool has, within a major.
var celLeftBehind = fmt.Sprintf("(variables.to != '' && variables.from != '' && variables.to != variables.from && (p.pin != '' || p.old != '') && "+
	"variables.toMinor - p.lowest > %d && variables.toMinor - p.lowest <= 2147483647)", version.MaxSkew)

// celSkewed: versions that coexist during the change are too far apart.
var celSkewed = "(p.pin != '' && (" +
	"(variables.to != '' && variables.fromMinor - variables.toMinor <= 2147483647 && (" + celTooFar("variables.toMinor", "p.minor") + ")) || " +
	"(variables.from != '' && (" + celTooFar("variables.fromMinor", "p.minor") + ")) || " +
	"(variables.to != '' && p.old != '' && (" + celTooFar("variables.toMinor", "p.oldMinor") + " || (p.oldMinor > variables.toMinor && !p.above)))))"

// Enforced lists the rules that the API server can decide, as they are under the profile.
func Enforced(profile Profile) []model.Meta {
	if profile == Released {
		return nil
	}

	var out []model.Meta
	for _, m := range model.Metas(Rules()) {
		if profile == DraftImpl {
			m.CEL = draftCEL(m)
		}
		if m.CEL != "" {
			out = append(out, m)
		}
	}
	return out
}
