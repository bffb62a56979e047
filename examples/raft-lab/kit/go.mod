module lab

// The kit is compiled with the Go version in the lab's go.mod, so it uses no newer syntax than this.
go 1.13
