package plan

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"

// nearestAllowedPin returns the version closest to pin that the new topology version allows.
func nearestAllowedPin(in Input, pin version.Version) Choice {
	switch {
	case !version.SameMajor(pin, in.To), version.Newer(pin, in.To, version.BuildTags):
		return Choice{Version: in.To}
	case Headroom(in.To, pin) >= 0: // the pin is within the allowed skew
		return Choice{Version: pin}
	}
	return oldestAllowedPin(in)
}

// oldestAllowedPin returns a version of the oldest minor that the new topology version allows. If the
// class lists versions, it picks the newest patch.
func oldestAllowedPin(in Input) Choice {
	lowest := in.To.Minor() - version.MaxSkew
	var best version.Version
	for _, v := range in.ClassVersions {
		if v.Minor() < lowest || version.Newer(v, in.To, version.IgnoreBuild) {
			continue
		}
		isNewestPatchSoFar := v.Minor() == best.Minor() && !version.Older(v, best, version.BuildTags)
		if best.IsZero() || v.Minor() < best.Minor() || isNewestPatchSoFar {
			best = v
		}
	}
	if best.IsZero() {
		return anyPatch(in.To, lowest)
	}
	return Choice{Version: best}
}

// anyPatch returns the choice of any patch of a minor, in the major of like.
func anyPatch(like version.Version, minor int) Choice {
	v, err := version.ParseStrict(version.MinorOf(like.Major(), minor) + ".0")
	if err != nil {
		return Choice{Version: like}
	}
	return Choice{Version: v, AnyPatch: true}
}
