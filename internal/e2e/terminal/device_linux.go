package terminal

import (
	"os"
	"strconv"

	"golang.org/x/sys/unix"
)

// open returns both ends of a pseudo-terminal. What a program writes to device can be read from screen.
func open() (screen, device *os.File, err error) {
	screen, err = os.OpenFile("/dev/ptmx", os.O_RDWR|unix.O_NOCTTY, 0)
	if err != nil {
		return nil, nil, err
	}
	device, err = openDevice(int(screen.Fd()))
	if err != nil {
		screen.Close()
		return nil, nil, err
	}
	return screen, device, nil
}

func openDevice(screen int) (*os.File, error) {
	if err := unix.IoctlSetPointerInt(screen, unix.TIOCSPTLCK, 0); err != nil {
		return nil, err
	}
	number, err := unix.IoctlGetInt(screen, unix.TIOCGPTN)
	if err != nil {
		return nil, err
	}
	return os.OpenFile("/dev/pts/"+strconv.Itoa(number), os.O_RDWR|unix.O_NOCTTY, 0)
}

func setSize(device *os.File, columns, rows int) error {
	return unix.IoctlSetWinsize(int(device.Fd()), unix.TIOCSWINSZ, &unix.Winsize{Col: uint16(columns), Row: uint16(rows)})
}

func echoes(device *os.File) (bool, error) {
	settings, err := unix.IoctlGetTermios(int(device.Fd()), unix.TCGETS)
	return err == nil && settings.Lflag&unix.ECHO != 0, err
}
