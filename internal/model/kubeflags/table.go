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

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// Oldest and Newest are the minors of Kubernetes v1 that the tables cover.
const (
	Oldest = 26
	Newest = 37
)

// Covers is also true below Oldest: the tables list some of what those minors removed.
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

// gateOwner is the first column of gates.txt for a component.
func (c Component) gateOwner() Component {
	if c == Kubeadm {
		return Kubeadm
	}
	return "kube"
}

var (
	//go:embed flags.txt
	flagsText string
	//go:embed gates.txt
	gatesText string
	//go:embed plugins.txt
	pluginsText string

	flags   = sync.OnceValue(func() table { return mustRead(flagsText, false) })
	gates   = sync.OnceValue(func() table { return mustRead(gatesText, true) })
	plugins = sync.OnceValue(func() table { return mustRead(pluginsText, false) })
)

type key struct {
	owner Component
	name  string
}

// row is the history of a flag, a gate or a plugin. A minor is 0 if that has not happened, or,
// for added, if it is not later than Oldest.
type row struct {
	added, locked, removed int
	lockedTo               bool
	instead                string
}

func (r row) existsIn(minor int) bool { return minor >= r.added && !reached(minor, r.removed) }

type table map[key]row

// namesIn lists what an owner has in a minor.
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

func mustRead(text string, withLocks bool) table {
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
		out[key{Component(columns[0]), columns[1]}] = r
	}
	return out
}

func readRow(columns []string, withLocks bool) (r row, err error) {
	removed := 3
	if withLocks {
		removed = 5
	}
	if len(columns) <= removed {
		return r, fmt.Errorf("want %d columns", removed+1)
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
	r.instead = strings.Join(columns[removed+1:], " ")
	r.removed, err = readMinor(columns[removed])
	return r, err
}

func readMinor(text string) (int, error) {
	if text == "-" {
		return 0, nil
	}
	return strconv.Atoi(strings.TrimPrefix(text, "1."))
}

// reached reports whether a minor has what happened in another one.
func reached(minor, event int) bool { return event != 0 && minor >= event }
