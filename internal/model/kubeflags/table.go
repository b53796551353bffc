// Package kubeflags knows the flags, feature gates and values that the components of Kubernetes
// refuse. A component exits when it gets one, so its machine never becomes a node.
package kubeflags

import (
	_ "embed"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags/flagtable"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/embedded"
)

// Oldest and Newest are the minors of Kubernetes v1 that the tables cover.
const (
	Oldest = 26
	Newest = 38
)

// Covers reports whether the tables apply to a version. That includes versions below Oldest, for which
// they list some removals.
func Covers(v version.Version) bool { return v.Major() == 1 && v.Minor() <= Newest }

// Component is a program of Kubernetes.
type Component string

// The components.
const (
	APIServer         Component = "kube-apiserver"
	ControllerManager Component = "kube-controller-manager"
	Scheduler         Component = "kube-scheduler"
	Kubelet           Component = "kubelet"
	Kubeadm           Component = "kubeadm"
)

// Components lists all of them.
func Components() []Component {
	return []Component{APIServer, ControllerManager, Scheduler, Kubelet, Kubeadm}
}

// gateTableKey returns the name under which gates.txt lists the component's feature gates.
func (c Component) gateTableKey() Component {
	if c == Kubeadm {
		return Kubeadm
	}
	return "kube" // all other components share their gates
}

var (
	//go:embed gates.txt
	gatesText string
	//go:embed plugins.txt
	pluginsText string

	flags   = sync.OnceValue(func() table { return mustRead("flags.txt", flagtable.Text, false) })
	gates   = sync.OnceValue(func() table { return mustRead("gates.txt", gatesText, true) }) // true: with columns for locks
	plugins = sync.OnceValue(func() table { return mustRead("plugins.txt", pluginsText, false) })
)

type tableKey struct {
	owner Component
	name  string
}

// nameHistory has the Kubernetes minors in which a flag, feature gate or admission plugin was added,
// locked and removed. A minor is 0 if the event has not happened, or if the name was added by Oldest.
type nameHistory struct {
	added, locked, removed int
	lockedTo               bool
	advice                 string
}

func (history nameHistory) existsIn(minor int) bool {
	return minor >= history.added && !hasHappenedBy(minor, history.removed)
}

type table map[tableKey]nameHistory

// namesIn returns the names that a component has in a minor, sorted.
func (t table) namesIn(owner Component, minor int) []string {
	var names []string
	for k, r := range t {
		if k.owner == owner && r.existsIn(minor) {
			names = append(names, k.name)
		}
	}
	slices.Sort(names)
	return names
}

// mustRead parses a table. withLocks is true for gates.txt, which has two more columns.
func mustRead(file, text string, withLocks bool) table {
	out := make(table, strings.Count(text, "\n"))
	for line := range strings.Lines(text) {
		columns := strings.Fields(line)
		if len(columns) == 0 || columns[0] == "#" {
			continue
		}
		r, err := readRow(columns, withLocks)
		if err != nil {
			panic(fmt.Errorf("%q: %w", line, err)) // the files are embedded, and the tests load them
		}
		out[tableKey{Component(columns[0]), columns[1]}] = r
	}
	return embedded.MustHaveEntries(file, out)
}

// readRow parses the columns: component, name, added, [locked, locked to,] removed, advice.
func readRow(columns []string, withLocks bool) (r nameHistory, err error) {
	removedColumn := 3
	if withLocks {
		removedColumn = 5
	}
	if len(columns) <= removedColumn {
		return r, fmt.Errorf("want %d columns", removedColumn+1)
	}

	if r.added, err = readMinor(columns[2]); err != nil {
		return r, err
	}
	if withLocks && columns[3] != "-" {
		if r.locked, err = readMinor(columns[3]); err != nil {
			return r, err
		}
		if r.lockedTo, err = strconv.ParseBool(columns[4]); err != nil {
			return r, err
		}
	}
	r.advice = strings.Join(columns[removedColumn+1:], " ")
	r.removed, err = readMinor(columns[removedColumn])
	return r, err
}

func readMinor(text string) (int, error) {
	if text == "-" {
		return 0, nil
	}
	return strconv.Atoi(strings.TrimPrefix(text, "1."))
}

// hasHappenedBy reports whether an event has happened by a minor. An eventMinor of 0 means never.
func hasHappenedBy(minor, eventMinor int) bool { return eventMinor != 0 && minor >= eventMinor }
