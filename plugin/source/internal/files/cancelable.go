package files

import (
	"context"
	"io"
)

// cancelableReader reads standard input or a pipe in a goroutine, so that the context can interrupt a
// blocked read. The goroutine remains until the writer writes or closes.
func cancelableReader(ctx context.Context, open func() (io.ReadCloser, error)) io.ReadCloser {
	out, in := io.Pipe()
	go func() {
		from, err := open()
		if err == nil {
			_, err = io.Copy(in, from)
			from.Close()
		}
		in.CloseWithError(err)
	}()
	stop := context.AfterFunc(ctx, func() { in.CloseWithError(ctx.Err()) })
	return cancelablePipe{out, stop}
}

type cancelablePipe struct {
	*io.PipeReader
	stop func() bool
}

// Close implements io.Closer.
func (p cancelablePipe) Close() error {
	p.stop()
	return p.PipeReader.Close()
}
