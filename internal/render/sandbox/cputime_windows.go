package sandbox

import (
	"time"
	"unsafe"

	"golang.org/x/sys/windows"
)

var getThreadTimes = windows.NewLazySystemDLL("kernel32.dll").NewProc("GetThreadTimes")

// threadCPUTime reads the calling thread's CPU clock, or the wall clock if there is none.
func threadCPUTime() time.Duration {
	var created, exited, kernel, user int64 // in units of 100 ns
	ok, _, _ := getThreadTimes.Call(uintptr(windows.CurrentThread()),
		uintptr(unsafe.Pointer(&created)), uintptr(unsafe.Pointer(&exited)),
		uintptr(unsafe.Pointer(&kernel)), uintptr(unsafe.Pointer(&user)))
	if ok == 0 {
		return time.Duration(time.Now().UnixNano())
	}
	return time.Duration(kernel+user) * 100
}
