// Lets decode.go declare functions of memberlist without a body.
