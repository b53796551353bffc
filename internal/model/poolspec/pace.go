package poolspec

import (
	"regexp"
	"strings"
)

// Pace is how many machines a strategy lets a rollout take at once. The zero value says nothing.
type Pace struct {
	// AtOnce is the most old machines that are drained together, or 0 if that is unknown.
	AtOnce int `json:"atOnce,omitempty"`
	// Unavailable is how many machines the pool may lack, or nil if that is unknown.
	Unavailable *int `json:"unavailable,omitempty"`
	// NoneAvailable is true if the rollout may take every machine before a new one is ready.
	NoneAvailable bool `json:"-"`
}

// IsZero reports whether the pace has no figure, so that JSON omits it.
func (p Pace) IsZero() bool { return p.AtOnce == 0 && p.Unavailable == nil }

// Worse returns the bounds that hold whichever of two strategies applies.
func (p Pace) Worse(other Pace) Pace {
	worse := Pace{NoneAvailable: p.NoneAvailable || other.NoneAvailable}
	if p.AtOnce > 0 && other.AtOnce > 0 {
		worse.AtOnce = max(p.AtOnce, other.AtOnce)
	}
	if p.Unavailable != nil && other.Unavailable != nil {
		worse.Unavailable = new(max(*p.Unavailable, *other.Unavailable))
	}
	return worse
}

// PacedPool is what the pace needs to know about a pool besides its strategy.
type PacedPool struct {
	Kind string
	// Most is the pool's size, or else its autoscaling maximum. It is 0 if neither is known.
	Most int
	// IsFixed is true if the pool has exactly Most machines, so that a percentage has a value.
	IsFixed    bool
	Autoscaled bool
}

// Pace returns what the strategy allows. It says nothing for OnDelete, for a value that cannot be read, and
// for kinds whose provider decides.
func (s Strategy) Pace(pool PacedPool) Pace {
	isRolling := s.Type.Text == "" || s.Type.Text == RollingUpdate
	switch {
	case !s.MaxSurge.isReadable() || !s.MaxUnavailable.isReadable():
		return Pace{}
	case pool.Kind == "KubeadmControlPlane" && isRolling:
		return Pace{AtOnce: 1} // A patch of a ClusterClass can set maxSurge, so Unavailable stays unknown.
	case pool.Kind == "MachineDeployment" && isRolling:
		return s.rollingPace(pool)
	case pool.Kind == nodePool && s.InPlace():
		return s.inPlacePace(pool)
	case pool.Kind == nodePool && isRolling && (s.MaxSurge.Text != "" || s == Strategy{}):
		// HyperShift has a default for the whole strategy, but none for maxSurge alone.
		return s.rollingPace(pool)
	}
	return Pace{}
}

// rollingPace counts the surge too, because as many old machines go as new ones have become available.
func (s Strategy) rollingPace(pool PacedPool) Pace {
	if !pool.IsFixed && s.MaxUnavailable.isPercentage() {
		return Pace{NoneAvailable: s.MaxUnavailable.Text == wholePool}
	}

	unavailable := s.Unavailable(pool.Most)
	pace := pool.pace(s.Surge(pool.Most)+unavailable, unavailable)
	if !pool.IsFixed && s.MaxSurge.isPercentage() {
		return Pace{NoneAvailable: pace.NoneAvailable}
	}
	return pace
}

func (s Strategy) inPlacePace(pool PacedPool) Pace {
	switch {
	case s.MaxUnavailable.isPercentage() && pool.Autoscaled:
		return pool.pace(1, 1) // HyperShift takes the percentage of spec.replicas, which such a pool lacks.
	case s.MaxUnavailable.isPercentage() && !pool.IsFixed:
		return Pace{NoneAvailable: s.MaxUnavailable.Text == wholePool}
	}
	unavailable := max(1, s.Unavailable(pool.Most))
	return pool.pace(unavailable, unavailable)
}

// pace limits both figures to the pool's size.
func (p PacedPool) pace(atOnce, unavailable int) Pace {
	if p.Most == 0 {
		return Pace{AtOnce: atOnce, Unavailable: &unavailable}
	}
	return Pace{AtOnce: min(atOnce, p.Most), Unavailable: new(min(unavailable, p.Most)), NoneAvailable: unavailable >= p.Most}
}

const wholePool = "100%"

var numberOrPercentage = regexp.MustCompile(`^[0-9]{1,9}%?$`)

func (s Setting) isReadable() bool { return s.Text == "" || numberOrPercentage.MatchString(s.Text) }

// isPercentage is false for 0%, which does not depend on the pool's size.
func (s Setting) isPercentage() bool { return strings.HasSuffix(s.Text, "%") && !s.IsZero() }
