// Package labrpc stands in for the course's RPC package.
package labrpc

// Redirects stdout before the Raft's package is initialized.
import _ "lab/maelstrom"

type ClientEnd struct {
	Send func(method string, args, reply interface{}) bool
}

// Call returns false if no reply arrives in time.
func (end *ClientEnd) Call(method string, args, reply interface{}) bool {
	return end.Send(method, args, reply)
}
