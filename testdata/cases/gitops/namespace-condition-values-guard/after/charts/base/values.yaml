excluded: eu
banner: welcome
