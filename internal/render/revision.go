package render

import "fmt"

// String enters the digests of stored approvals, so it must stay as it is, whatever fields are added.
func (r Revision) String() string {
	return fmt.Sprintf("{%s %s %s %t}", r.URL, r.Ref, r.Name, r.Exact)
}
