{{ define "flatcar" }}two{{ end }}
