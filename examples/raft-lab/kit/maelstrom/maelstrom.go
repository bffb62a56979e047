// Package maelstrom reads and writes the messages of Maelstrom's protocol.
package maelstrom

import (
	"encoding/json"
	"os"
)

type Message struct {
	Src  string          `json:"src"`
	Dest string          `json:"dest"`
	Body json.RawMessage `json:"body"`
}

type Fields = map[string]interface{}

var (
	stdin  = json.NewDecoder(os.Stdin)
	stdout = os.Stdout
)

// A Raft's debug output must not mix with the messages.
func init() { os.Stdout = os.Stderr }

func Receive() (message Message) {
	Check(stdin.Decode(&message))
	return message
}

func Send(src, dest string, body Fields) {
	line, err := json.Marshal(Fields{"src": src, "dest": dest, "body": body})
	Check(err)
	_, err = stdout.Write(append(line, '\n'))
	Check(err)
}

// Check ends the process after an error.
func Check(err error) {
	if err != nil {
		panic(err)
	}
}
