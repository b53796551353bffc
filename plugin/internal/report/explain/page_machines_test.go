package explain

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
)

func TestMachineTableKeepsNamesWhole(t *testing.T) {
	machines := MachineTable{Rows: []MachineRow{
		{Name: "web-a", Node: "ip-10-0-4-7.ec2.internal", Version: "v1.32.1", UpToDate: "no", Status: "draining", Age: "3d"},
		{Name: "web-b", Node: "-", Version: "v1.33.1", UpToDate: "yes", Status: "joining", Age: "2m"},
	}}
	whole := []string{
		"NAME    NODE                       VERSION   UP-TO-DATE   STATUS     AGE",
		"web-a   ip-10-0-4-7.ec2.internal   v1.32.1   no           draining   3d",
		"web-b   -                          v1.33.1   yes          joining    2m",
	}
	for _, c := range []struct {
		name  string
		style display.Style
		want  []string
	}{
		{name: "pipe", want: whole},
		{name: "wide output", style: display.Style{Width: 50, Wide: true}, want: whole},
		{name: "no room for version and age", style: display.Style{Width: 60}, want: []string{
			"NAME    NODE                       UP-TO-DATE   STATUS",
			"web-a   ip-10-0-4-7.ec2.internal   no           draining",
			"web-b   -                          yes          joining",
		}},
		{name: "no room for the Node", style: display.Style{Width: 50}, want: []string{
			"NAME    VERSION   UP-TO-DATE   STATUS     AGE",
			"web-a   v1.32.1   no           draining   3d",
			"  on Node ip-10-0-4-7.ec2.internal",
			"web-b   v1.33.1   yes          joining    2m",
		}},
	} {
		t.Run(c.name, func(t *testing.T) { assert.Equal(t, c.want, machines.lines(c.style)) })
	}
}
