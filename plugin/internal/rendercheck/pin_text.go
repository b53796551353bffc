package rendercheck

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
)

// ParsePin reads the content of a pin file as a user has saved it.
func ParsePin(name string, content []byte) (*render.Pin, error) {
	text, err := inputfile.Text(name, content)
	if err != nil {
		return nil, err
	}
	pin, err := render.ParsePin(name, text)
	if err == nil {
		return pin, nil
	}

	parse := func(repaired []byte) error {
		_, err := render.ParsePin(name, repaired)
		return err
	}
	if damage, found := inputfile.FindDamage(name, text, err, parse); found {
		return pin, fmt.Errorf("%s:%d:%d: %s", name, damage.Line, damage.Column, damage.Problem)
	}
	return pin, err
}
