//go:build !linux

package terminal

import (
	"errors"
	"os"
)

func open() (screen, device *os.File, err error) { return nil, nil, errors.ErrUnsupported }

func setSize(*os.File, int, int) error { return errors.ErrUnsupported }

func echoes(*os.File) (bool, error) { return false, errors.ErrUnsupported }
