excluded: us
banner: hello
