{{ define "flatcar" }}{{ $_ := set .Values.pool "join" "three" }}{{ end }}
