package main

// Carries the Raft's RPCs in Maelstrom messages.

import (
	"bytes"
	"crypto/rand"
	"encoding/gob"
	"encoding/json"
	"fmt"
	"reflect"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"lab/labrpc"
	"lab/maelstrom"
)

// The course's network delays a reply by up to 2.2 s, and late replies expose many bugs.
const callTimeout = 2500 * time.Millisecond

type packet struct {
	CallID string
	// Empty in a reply.
	Method string
	Gob    []byte
	// The sender's progress, for the receiver to compare with its own.
	Applied position
}

var (
	waitingCalls sync.Map
	callCount    int64
	// A reply to the node's previous process must not match a new call.
	processID = drawProcessID()
)

func drawProcessID() string {
	id := make([]byte, 6)
	_, err := rand.Read(id)
	check(err)
	return fmt.Sprintf("%x", id)
}

func connect(peer string) *labrpc.ClientEnd {
	return &labrpc.ClientEnd{Send: func(method string, args, reply interface{}) bool {
		id := fmt.Sprint(processID, "-", atomic.AddInt64(&callCount, 1))
		replied := make(chan []byte, 1)
		waitingCalls.Store(id, replied)
		defer waitingCalls.Delete(id)
		name := method[strings.LastIndex(method, ".")+1:]
		sendPacket(peer, name, packet{CallID: id, Method: name}, args)
		timer := time.NewTimer(callTimeout)
		defer timer.Stop()
		select {
		case data := <-replied:
			decode(data, reply)
			noteActivity()
			return true
		case <-timer.C:
			return false
		}
	}}
}

func receiveRPC(message maelstrom.Message) {
	var body struct {
		Packet packet `json:"$rpc"`
	}
	check(json.Unmarshal(message.Body, &body))
	request := body.Packet
	checkAgreement(message.Src, request.Applied)
	if request.Method == "" {
		if replied, isWaiting := waitingCalls.LoadAndDelete(request.CallID); isWaiting {
			replied.(chan []byte) <- request.Gob
		}
		return
	}
	handler := findMethod(request.Method)
	if !handler.IsValid() || handler.Type().NumIn() != 2 {
		panic(fmt.Sprintf("%s called %s, but the Raft has no such method(args, reply)", message.Src, request.Method))
	}
	args, reply := reflect.New(handler.Type().In(0)), reflect.New(handler.Type().In(1).Elem())
	decode(request.Gob, args.Interface())
	handler.Call([]reflect.Value{args.Elem(), reply})
	sendPacket(message.Src, request.Method+"Reply", packet{CallID: request.CallID}, reply.Interface())
}

func sendPacket(peer, kind string, content packet, value interface{}) {
	var buffer bytes.Buffer
	check(gob.NewEncoder(&buffer).Encode(value))
	content.Gob, content.Applied = buffer.Bytes(), store.Applied
	body := summarize(value)
	// The "$" keeps the field out of the steps of a failure, which show the summary.
	body["type"], body["$rpc"] = kind, content
	noteActivity()
	maelstrom.Send(self, peer, body)
}

func decode(data []byte, value interface{}) {
	check(gob.NewDecoder(bytes.NewReader(data)).Decode(value))
}

// summarize returns the numbers and booleans of a struct, and the lengths of its slices.
func summarize(value interface{}) maelstrom.Fields {
	fields := maelstrom.Fields{}
	record := reflect.Indirect(reflect.ValueOf(value))
	for index := 0; record.Kind() == reflect.Struct && index < record.NumField(); index++ {
		name, field := record.Type().Field(index).Name, record.Field(index)
		switch {
		case !field.CanInterface():
		case field.CanInt():
			fields[name] = field.Int()
		case field.CanUint():
			fields[name] = field.Uint()
		case field.Kind() == reflect.Bool:
			fields[name] = field.Bool()
		case field.Kind() == reflect.Slice:
			fields[name] = field.Len()
		}
	}
	return fields
}
