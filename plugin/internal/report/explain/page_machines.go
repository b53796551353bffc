package explain

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// maxMachines is how many machines a page names before it groups the others.
const maxMachines = 5

// MachineTable lists a pool's machines.
type MachineTable struct {
	Rows []MachineRow
	// HidesVersions omits Version and UpToDate, because no Machine shows how far its update in place is.
	HidesVersions bool
}

// MachineRow has the cells of one machine. A cell is "?" if its value is unknown. A group of machines has a
// name such as "17 more", and neither a Node nor an age.
type MachineRow struct {
	Name, Node, Version, UpToDate, Status, Age string
	// Health gives Status its color.
	Health health.Health
}

const unknownCell, noNode = "?", "-"

type machineTableOptions struct {
	now time.Time
	// all names every machine.
	all bool
}

// newMachineTable names the most important machines, which health.ListMachines puts first, and groups the
// others. It has no rows if all machines are at rest.
func newMachineTable(machines []health.MachineState, o machineTableOptions) MachineTable {
	named := len(machines)
	if !o.all {
		named = min(maxMachines, cmp.Or(countUpToRank(machines, health.MachineInStep), countUpToRank(machines, health.MachineOutdated)))
	}
	if named == 0 {
		return MachineTable{}
	}

	hidesVersions := !slices.ContainsFunc(machines, showsUpdate)
	groups := lists.GroupBy(machines[named:], func(m health.MachineState) MachineRow {
		if hidesVersions {
			return MachineRow{Status: sharedCells(m).Status}
		}
		return sharedCells(m)
	})
	return MachineTable{
		Rows:          append(lists.Map(machines[:named], o.machineRow), lists.Map(groups, o.groupRow)...),
		HidesVersions: hidesVersions,
	}
}

func showsUpdate(m health.MachineState) bool {
	return !m.InPlace || m.Version != "" && m.UpToDate != nil
}

func countUpToRank(machines []health.MachineState, rank health.MachineRank) int {
	return len(lists.Filter(machines, func(m health.MachineState) bool { return m.Rank <= rank }))
}

// sharedCells returns the cells in which the machines of a group agree.
func sharedCells(m health.MachineState) MachineRow {
	return MachineRow{
		Version:  cmp.Or(m.Version, unknownCell),
		UpToDate: yesOrNo(m.UpToDate),
		Status:   cmp.Or(m.Step, strings.ToLower(m.Object.Find("status", "phase").Text()), unknownCell),
	}
}

func (o machineTableOptions) groupRow(group []health.MachineState) MachineRow {
	if len(group) == 1 {
		return o.machineRow(group[0])
	}
	row := sharedCells(group[0])
	row.Name = display.Thousands(len(group)) + " more"
	row.Health = slices.MinFunc(group, func(a, b health.MachineState) int { return a.Health.Rank() - b.Health.Rank() }).Health
	return row
}

func (o machineTableOptions) machineRow(m health.MachineState) MachineRow {
	status := m.Object.Find("status")
	row := sharedCells(m)
	row.Name = m.Object.Name
	row.Health = m.Health
	row.Node = cmp.Or(status.Find("nodeRef", "name").Text(), noNode)
	row.Age = cmp.Or(age(m.Object.Find("metadata", "creationTimestamp").Time(), o.now), unknownCell)

	mayHaveNode := status.Find("phase").Text() == "Running" || !status.Exists()
	if mayHaveNode && row.Node == noNode {
		row.Node = unknownCell
	}
	if m.Step != "" {
		row.Status = display.JoinNonEmpty(" for ", m.Step, age(m.Since, o.now))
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

// machinesSection has the whole table as one entry, so that a long page shortens it only for numbered steps:
//
//	Machines
//	  NAME                   NODE          VERSION   UP-TO-DATE   STATUS             AGE
//	  shop-web-7d9fk-q5nwz   ip-10-0-4-7   v1.32.1   no           draining for 42m   203d
//	  3 more                               v1.33.1   yes          running
func (p poolPage) machinesSection(s display.Style) pageSection {
	machines := health.ListMachines(p.report)
	t := newMachineTable(machines, machineTableOptions{now: p.now, all: s.Wide})
	if len(t.Rows) == 0 {
		return pageSection{}
	}

	section := t.section(s)
	if p.ending().HasSteps() {
		for n := min(len(machines)-1, maxMachines); n > 0; n-- {
			shorter := newMachineTable(machines[:n], machineTableOptions{now: p.now, all: true}).section(s)
			shorter.omitted = len(machines) - n
			section.shorterForms = append(section.shorterForms, shorter)
		}
	}
	return section
}

func (t MachineTable) section(s display.Style) pageSection {
	return pageSection{title: machinesTitle, machines: t, entries: []paragraph{preformatted(strings.Join(t.lines(s), "\n"+sectionIndent))}}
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

	name := columnOf("NAME", neverDropped, func(r MachineRow) string { return r.Name })
	node := columnOf("NODE", neverDropped, func(r MachineRow) string { return r.Node })
	version := columnOf("VERSION", droppedSecond, func(r MachineRow) string { return r.Version })
	upToDate := columnOf("UP-TO-DATE", droppedLast, func(r MachineRow) string { return r.UpToDate })
	status := display.ColumnOf("STATUS", neverDropped, t.Rows, func(r MachineRow) display.Cell {
		return display.Cell{Text: r.Status, Paint: paintHealth(s, r.Health)}
	})
	machineAge := columnOf("AGE", droppedFirst, func(r MachineRow) string { return r.Age })
	shown := func(columns ...*display.Column) []*display.Column {
		return slices.DeleteFunc(columns, func(c *display.Column) bool { return t.HidesVersions && (c == version || c == upToDate) })
	}
	if s.Width == 0 || display.TableWidth(shown(name, node, upToDate, status)) <= s.Width {
		return tableLines(shown(name, node, version, upToDate, status, machineAge), s)
	}

	withoutNodes := tableLines(shown(name, version, upToDate, status, machineAge), s)
	lines := []string{withoutNodes[0]}
	for i, cell := range node.Cells {
		lines = append(lines, withoutNodes[i+1])
		if cell.Text != noNode && cell.Text != "" {
			lines = append(lines, "  on Node "+cell.Text)
		}
	}
	return lines
}
