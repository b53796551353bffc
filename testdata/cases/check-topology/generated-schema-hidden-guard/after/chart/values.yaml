proxy: ""
