// Package kubeflags knows the flags and feature gates that Kubernetes has removed or locked.
// A component exits when it gets one, so its machine never becomes a node.
package kubeflags

import (
	_ "embed"
	"fmt"
	"strconv"
	"strings"
	"sync"
)

// Oldest and Newest are the minors of Kubernetes v1 that the tables cover.
const (
	Oldest = 26
	Newest = 37
)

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

	flags = sync.OnceValue(func() table { return mustRead(flagsText, false) })
	gates = sync.OnceValue(func() table { return mustRead(gatesText, true) })
)

type key struct {
	owner Component
	name  string
}

// row is the history of a flag or a gate. A minor is 0 if that has not happened.
type row struct {
	locked, removed int
	lockedTo        bool
	instead         string
}

type table map[key]row

func mustRead(text string, withLocks bool) table {
	out := table{}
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
	removed := 2
	if withLocks {
		removed = 4
	}
	if len(columns) <= removed {
		return r, fmt.Errorf("want %d columns", removed+1)
	}
	if withLocks && columns[2] != "-" {
		if r.locked, err = readMinor(columns[2]); err != nil {
			return r, err
		}
		if r.lockedTo, err = strconv.ParseBool(columns[3]); err != nil {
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
