package main

// Reads applyCh, and takes and installs snapshots.

import (
	"encoding/json"
	"fmt"
	"os"
	"reflect"
)

const snapshotIntervalEntries = 10

var (
	takesSnapshots = os.Getenv("LAB_SNAPSHOTS") == "true"
	// Until 2022, the lab's service skipped old entries, and a Raft could wrap the snapshot that it saved.
	isLenient = os.Getenv("LAB_LENIENT") == "true"
)

// applyMsg has the fields of every year's ApplyMsg.
type applyMsg struct {
	CommandValid, SnapshotValid, UseSnapshot         bool
	CommandIndex, Index, SnapshotIndex, SnapshotTerm int
	Command                                          interface{}
	Snapshot                                         []byte
}

func applyAll(applyCh reflect.Value) {
	for {
		value, isOpen := applyCh.Recv()
		if !isOpen {
			return
		}
		if message := convert(value); takesSnapshots && message.SnapshotValid {
			installSnapshot(message)
		} else if message.CommandValid && !message.UseSnapshot {
			applyCommand(message)
		}
	}
}

func convert(value reflect.Value) applyMsg {
	// Before 2018, there was no CommandValid, and CommandIndex was Index.
	message := applyMsg{CommandValid: true}
	target := reflect.ValueOf(&message).Elem()
	for index := 0; index < target.NumField(); index++ {
		field := value.FieldByName(target.Type().Field(index).Name)
		if field.IsValid() && field.Type().AssignableTo(target.Field(index).Type()) {
			target.Field(index).Set(field)
		}
	}
	if !value.FieldByName("CommandIndex").IsValid() {
		message.CommandIndex = message.Index
	}
	return message
}

func applyCommand(message applyMsg) {
	index, next := message.CommandIndex, store.Applied.Index+1
	if index < next && isLenient {
		return
	}
	if index != next {
		panic(fmt.Sprintf("applyCh delivered index %d, but the next index is %d", index, next))
	}
	execute(index, message.Command)
	if takesSnapshots && index%snapshotIntervalEntries == 0 {
		data, err := json.Marshal(store)
		check(err)
		call(findMethod("Snapshot"), index, data)
	}
}

func installSnapshot(message applyMsg) {
	index, data := message.SnapshotIndex, message.Snapshot
	if ask := findMethod("CondInstallSnapshot"); ask.IsValid() && !call(ask, message.SnapshotTerm, index, data)[0].Bool() {
		return
	}
	if !restore(data) {
		panic(fmt.Sprintf("applyCh delivered a snapshot for index %d whose %d bytes were never passed to Snapshot()", index, len(data)))
	}
	if store.Applied.Index != index {
		panic(fmt.Sprintf("applyCh delivered the snapshot of index %d with SnapshotIndex %d", store.Applied.Index, index))
	}
}

func restoreSaved(data []byte) {
	if takesSnapshots && len(data) > 0 && !restore(data) && !isLenient {
		panic("the Persister holds a snapshot that was never passed to Snapshot()")
	}
}

func restore(data []byte) bool {
	var restored state
	if json.Unmarshal(data, &restored) != nil || restored.Values == nil {
		return false
	}
	store = restored
	checkAgreement(self, store.Applied)
	return true
}
