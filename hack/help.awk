# Prints the help of a Makefile: each heading after ##@, and each target with the first sentence
# of the comment above it. Variables may stand between the comment and its target.
/^##@ / {
  printf "%s%s\n", (groups++ ? "\n" : ""), substr($0, 5)
  next
}
/^# / {
  comment = comment substr($0, 3) " "
  next
}
/^[a-z][a-z0-9-]*:/ && comment != "" {
  # A colon that introduces an example ends a sentence too.
  sub(/(\. |:   ).*/, "", comment)
  printf "  %-21s %s\n", substr($0, 1, index($0, ":") - 1), comment
  comment = ""
}
/^$/ { comment = "" }
