{{ define "flatcar" }}{{ $_ := set .Values.pool "join" "two" }}{{ end }}
