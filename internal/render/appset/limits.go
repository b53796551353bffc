package appset

import (
	"fmt"
	"reflect"

	yamlv2 "go.yaml.in/yaml/v2"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/sandbox"
)

// The limits of one ApplicationSet.
const (
	maxApplications = 20000
	maxBytes        = 128 << 20
	maxValueBytes   = 8 << 20
	maxDepth        = 100
	maxRead         = 2 << 30 // all arguments of functions
	// nodeCost is the number of bytes charged for any value and any loop iteration.
	nodeCost = 32
)

var (
	errTooMany     = fmt.Errorf("generates more than %d Applications; split the ApplicationSet", maxApplications)
	errBudget      = fmt.Errorf("exceeds the limit of %d MiB or %.0f seconds of CPU time; look for a runaway loop or split the ApplicationSet", maxBytes>>20, sandbox.MaxCPU.Seconds())
	errTooMuchRead = fmt.Errorf("the arguments of functions exceed the limit of %d GiB; look for a runaway loop or split the ApplicationSet", maxRead>>30)
	errTooLarge    = fmt.Errorf("a value exceeds the limit of %d MiB or %d levels", maxValueBytes>>20, maxDepth)
)

// budget limits the memory and time for one ApplicationSet, since it may come from an untrusted pull
// request.
type budget struct {
	spent int
	read  int64
	cpu   sandbox.CPUTimer
}

func newBudget() *budget { return &budget{cpu: sandbox.NewCPUTimer(sandbox.MaxCPU)} }

func (b *budget) charge(bytes int) error {
	b.spent += bytes
	if b.spent > maxBytes || b.cpu.Expired() {
		return errBudget
	}
	return nil
}

// chargeRead counts the bytes that a function goes through. They take time even if the result is small.
func (b *budget) chargeRead(bytes int) error {
	if b.read += int64(bytes); b.read > maxRead {
		return errTooMuchRead
	}
	return nil
}

func (b *budget) chargeValue(value any) error {
	size := sizeOf(reflect.ValueOf(value), 0, 0)
	if size > maxValueBytes {
		return errTooLarge
	}
	return b.charge(size)
}

// sizeOf adds the estimated bytes of v to total. It stops at maxValueBytes or maxDepth, so cycles end too.
func sizeOf(v reflect.Value, total, depth int) int {
	if depth > maxDepth {
		return maxValueBytes + 1
	}
	switch v.Kind() {
	case reflect.Interface:
		return sizeOf(v.Elem(), total, depth)
	case reflect.String:
		total += v.Len()
	case reflect.Slice:
		for i := 0; i < v.Len() && total <= maxValueBytes; i++ {
			total = sizeOf(v.Index(i), total, depth+1)
		}
	case reflect.Map:
		for entry := v.MapRange(); total <= maxValueBytes && entry.Next(); {
			total = sizeOf(entry.Key(), total, depth) - nodeCost // An entry counts as one node.
			total = sizeOf(entry.Value(), total, depth+1)
		}
	}
	return total + nodeCost
}

// parseYAML measures a document before the conversion to JSON copies the text of its aliases. Both steps use
// the parser of Argo CD, because others refuse other documents.
func (b *budget) parseYAML(data []byte, into any) error {
	if len(data) > maxValueBytes {
		return errTooLarge
	}
	var document any
	if err := yamlv2.Unmarshal(data, &document); err != nil {
		return err
	}
	if err := b.chargeValue(document); err != nil {
		return err
	}
	return yaml.Unmarshal(data, into)
}
