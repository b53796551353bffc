package manifest

import (
	"fmt"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// autoscaling is what the provider reads from a pool's annotations
// (CAPTF MachinePool role, "autoscaling (input)").
type autoscaling struct {
	enabled  bool
	min, max int
	// problem explains why the annotations are invalid. It is empty if they are valid or absent.
	problem string
	// location is where a finding about the annotations points.
	location model.Value
}

func (p *pool) autoscaling() autoscaling {
	minAnnotation, maxAnnotation := p.annotation(wellknown.AutoscalerMinSizeAnnotation), p.annotation(wellknown.AutoscalerMaxSizeAnnotation)
	switch {
	case !minAnnotation.Present() && !maxAnnotation.Present():
		return autoscaling{}
	case !maxAnnotation.Present():
		return autoscaling{problem: "only " + wellknown.AutoscalerMinSizeAnnotation + " is set", location: p.annotationLocation(wellknown.AutoscalerMinSizeAnnotation)}
	case !minAnnotation.Present():
		return autoscaling{problem: "only " + wellknown.AutoscalerMaxSizeAnnotation + " is set", location: p.annotationLocation(wellknown.AutoscalerMaxSizeAnnotation)}
	}
	minSize, err := parseSize(minAnnotation)
	if err != nil {
		return autoscaling{problem: err.Error(), location: p.annotationLocation(wellknown.AutoscalerMinSizeAnnotation)}
	}
	maxSize, err := parseSize(maxAnnotation)
	if err != nil {
		return autoscaling{problem: err.Error(), location: p.annotationLocation(wellknown.AutoscalerMaxSizeAnnotation)}
	}
	switch {
	case minSize < 0:
		return autoscaling{problem: fmt.Sprintf("the minimum %d is below 0", minSize), location: p.annotationLocation(wellknown.AutoscalerMinSizeAnnotation)}
	case minSize > maxSize:
		return autoscaling{problem: fmt.Sprintf("the minimum %d is above the maximum %d", minSize, maxSize), location: p.annotationLocation(wellknown.AutoscalerMaxSizeAnnotation)}
	}
	return autoscaling{enabled: true, min: minSize, max: maxSize, location: p.annotationLocation(wellknown.AutoscalerMaxSizeAnnotation)}
}

// parseSize parses a size annotation as Cluster API does: as a decimal int32.
func parseSize(v model.Value) (int, error) {
	n, err := strconv.ParseInt(v.Text(), 10, 32)
	if err != nil {
		return 0, fmt.Errorf("%q is not an integer", v.Text())
	}
	return int(n), nil
}
