excluded: eu
banner: hello
