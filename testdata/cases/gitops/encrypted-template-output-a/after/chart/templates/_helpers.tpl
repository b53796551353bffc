{{ define "flatcar" }}three{{ end }}
