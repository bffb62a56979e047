package main

// The build replaces this path with that of the lab's package.
import raft "lab/student"

var makeRaft = raft.Make
