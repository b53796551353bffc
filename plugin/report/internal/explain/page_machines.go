package explain

import (
	"cmp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// maxMachines is how many machines a page lists without -o wide.
const maxMachines = 5

// MachineTable lists a pool's machines. More counts those that it leaves out.
type MachineTable struct {
	Rows []MachineRow
	More int
}

// MachineRow has the cells of one machine. A cell is "?" if its value is unknown.
type MachineRow struct{ Name, Node, Version, UpToDate, Status, Age string }

const unknownCell, noNode = "?", "-"

// machineTable lists all machines, or else the first few of those that the pool has work on.
func (p poolPage) machineTable(all bool) MachineTable {
	// The Machines of a NodePool that updates in place do not show its progress.
	if p.report.Strategy == health.InPlace {
		return MachineTable{}
	}

	machines := health.ListMachines(p.report)
	listed := machines
	if !all {
		listed = lists.Filter(machines, func(m health.MachineState) bool { return m.Rank != health.MachineAtRest })
		listed = listed[:min(len(listed), maxMachines)]
	}
	return MachineTable{Rows: lists.Map(listed, p.machineRow), More: len(machines) - len(listed)}
}

func (p poolPage) machineRow(m health.MachineState) MachineRow {
	status := m.Object.Find("status")
	phase := status.Find("phase").Text()
	row := MachineRow{
		Name:     m.Object.Name,
		Node:     cmp.Or(status.Find("nodeRef", "name").Text(), noNode),
		Version:  cmp.Or(m.Object.Find("spec", "version").Text(), unknownCell),
		UpToDate: yesOrNo(m.UpToDate),
		Status:   cmp.Or(strings.ToLower(phase), unknownCell),
		Age:      cmp.Or(age(m.Object.Find("metadata", "creationTimestamp").Time(), p.now), unknownCell),
	}
	if mayHaveNode := phase == "Running" || !status.Exists(); mayHaveNode && row.Node == noNode {
		row.Node = unknownCell
	}
	if p.nodePool == nil { // A NodePool's version is an OpenShift release, which no kubelet reports.
		row.Version = cmp.Or(status.Find("nodeInfo", "kubeletVersion").Text(), row.Version)
	}
	if m.Step != "" {
		row.Status = display.JoinNonEmpty(" for ", m.Step, age(m.Since, p.now))
	}
	return row
}

func yesOrNo(answer *bool) string {
	switch {
	case answer == nil:
		return unknownCell
	case *answer:
		return "yes"
	}
	return "no"
}

// machinesSection has the whole table as one entry, so that a long page does not shorten it further:
//
//	Machines
//	  NAME                   NODE          VERSION   UP-TO-DATE   STATUS             AGE
//	  shop-web-7d9fk-q5nwz   ip-10-0-4-7   v1.32.1   no           draining for 42m   203d
//	  and 3 more
func (p poolPage) machinesSection(s display.Style) pageSection {
	t := p.machineTable(s.Wide)
	if len(t.Rows) == 0 {
		return pageSection{}
	}

	lines := t.lines(s)
	if t.More > 0 {
		lines = append(lines, s.Faint("and "+display.Thousands(t.More)+" more"))
	}
	return pageSection{title: machinesTitle, machines: t, entries: []paragraph{preformatted(strings.Join(lines, "\n"+sectionIndent))}}
}

// lines fits the table into a terminal. It drops AGE and VERSION first. Names are never cut, since users copy
// them, so a Node such as ip-10-0-141-27.eu-central-1.compute.internal may need a line of its own.
func (t MachineTable) lines(s display.Style) []string {
	s.Width = max(0, s.Width-len(sectionIndent))
	if s.Wide {
		s.Width = 0
	}
	columnOf := func(title string, dropOrder int, cell func(MachineRow) string) *display.Column {
		return display.ColumnOf(title, dropOrder, t.Rows, display.Uncolored(cell))
	}
	format := func(columns ...*display.Column) []string {
		return strings.Split(strings.TrimSuffix(display.FormatTable(columns, s, true), "\n"), "\n")
	}

	name := columnOf("NAME", neverDropped, func(r MachineRow) string { return r.Name })
	node := columnOf("NODE", neverDropped, func(r MachineRow) string { return r.Node })
	version := columnOf("VERSION", droppedSecond, func(r MachineRow) string { return r.Version })
	upToDate := columnOf("UP-TO-DATE", droppedLast, func(r MachineRow) string { return r.UpToDate })
	status := columnOf("STATUS", neverDropped, func(r MachineRow) string { return r.Status })
	machineAge := columnOf("AGE", droppedFirst, func(r MachineRow) string { return r.Age })
	if s.Width == 0 || display.TableWidth([]*display.Column{name, node, upToDate, status}) <= s.Width {
		return format(name, node, version, upToDate, status, machineAge)
	}

	withoutNodes := format(name, version, upToDate, status, machineAge)
	lines := []string{withoutNodes[0]}
	for i, cell := range node.Cells {
		lines = append(lines, withoutNodes[i+1])
		if cell.Text != noNode {
			lines = append(lines, "  on Node "+cell.Text)
		}
	}
	return lines
}
