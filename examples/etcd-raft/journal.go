package main

import (
	"encoding/binary"
	"hash/crc32"
	"os"
)

// A journal is a file of records, each with its length and checksum.
type journal struct{ file *os.File }

const headerBytes = 8

// readJournal returns the records up to the first one that a power loss has torn.
func readJournal() (records [][]byte) {
	data, err := os.ReadFile("journal")
	if !os.IsNotExist(err) {
		check(err)
	}
	for len(data) > headerBytes {
		end := headerBytes + int(binary.BigEndian.Uint32(data))
		if end == headerBytes || end > len(data) ||
			crc32.ChecksumIEEE(data[headerBytes:end]) != binary.BigEndian.Uint32(data[4:]) {
			break
		}
		records, data = append(records, data[headerBytes:end]), data[end:]
	}
	return records
}

func (j *journal) append(record []byte, mustSync bool) {
	header := binary.BigEndian.AppendUint32(nil, uint32(len(record)))
	header = binary.BigEndian.AppendUint32(header, crc32.ChecksumIEEE(record))
	must(j.file.Write(append(header, record...)))
	if mustSync {
		check(j.file.Sync())
	}
}

// replace atomically begins a new journal with one record.
func (j *journal) replace(record []byte) {
	if j.file != nil {
		check(j.file.Close())
	}
	j.file = must(os.CreateTemp(".", "journal"))
	j.append(record, true)
	check(os.Rename(j.file.Name(), "journal"))
	folder := must(os.Open("."))
	check(folder.Sync())
	check(folder.Close())
}
