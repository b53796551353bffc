install-driver 550
