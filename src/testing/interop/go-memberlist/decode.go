package main

import (
	"bufio"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"hash/crc32"
	"io"
	"reflect"
	"strings"
	"unicode/utf8"
	_ "unsafe" // for go:linkname

	_ "github.com/hashicorp/memberlist"
)

//go:linkname decode github.com/hashicorp/memberlist.decode
func decode(buf []byte, out interface{}) error

//go:linkname decodeCompoundMessage github.com/hashicorp/memberlist.decodeCompoundMessage
func decodeCompoundMessage(buf []byte) (trunc int, parts [][]byte, err error)

//go:linkname decompressPayload github.com/hashicorp/memberlist.decompressPayload
func decompressPayload(msg []byte) ([]byte, error)

const (
	compoundMsg = 7
	userMsg     = 8
	compressMsg = 9
	hasCrcMsg   = 12
)

// body returns an empty body for each type of message that memberlist accepts in a packet. memberlist does
// not export its own types; the names and types of the fields are all that its decoder looks at.
func body(msgType byte) interface{} {
	switch msgType {
	case 0:
		return &struct {
			SeqNo      uint32
			Node       string
			SourceAddr []byte
			SourcePort uint16
			SourceNode string
		}{}
	case 1:
		return &struct {
			SeqNo      uint32
			Target     []byte
			Port       uint16
			Node       string
			Nack       bool
			SourceAddr []byte
			SourcePort uint16
			SourceNode string
		}{}
	case 2:
		return &struct {
			SeqNo   uint32
			Payload []byte
		}{}
	case 3, 5:
		return &struct {
			Incarnation uint32
			Node        string
			From        string
		}{}
	case 4:
		return &struct {
			Incarnation uint32
			Node        string
			Addr        []byte
			Port        uint16
			Meta        []byte
			Vsn         []uint8
		}{}
	case 11:
		return &struct{ SeqNo uint32 }{}
	}
	return nil
}

// judge reads packets as lines of hex. An empty line ends a batch, and is answered with one line for each packet:
// what memberlist's decoder makes of it.
func judge(in io.Reader, to io.Writer) error {
	lines := bufio.NewScanner(in)
	lines.Buffer(nil, 1<<20)
	out := bufio.NewWriter(to)
	var batch [][]byte
	for lines.Scan() {
		if len(lines.Bytes()) > 0 {
			packet, err := hex.DecodeString(lines.Text())
			if err != nil {
				return err
			}
			batch = append(batch, packet)
			continue
		}
		for _, packet := range batch {
			fmt.Fprintln(out, strings.Join(verdicts(packet), " "))
		}
		batch = batch[:0]
		if err := out.Flush(); err != nil {
			return err
		}
	}
	return lines.Err()
}

// verdicts does what memberlist does with a packet in ingestPacket and handleCommand.
func verdicts(packet []byte) (result []string) {
	defer func() {
		if recover() != nil {
			result = append(result, "panic")
		}
	}()
	if len(packet) >= 5 && packet[0] == hasCrcMsg {
		if crc32.ChecksumIEEE(packet[5:]) != binary.BigEndian.Uint32(packet[1:5]) {
			return []string{"refused"}
		}
		packet = packet[5:]
	}
	handle(packet, &result)
	return result
}

func handle(message []byte, result *[]string) {
	msgType, buf := message[0], message[1:]
	refused := func() { *result = append(*result, "refused") }
	switch msgType {
	case compoundMsg:
		trunc, parts, err := decodeCompoundMessage(buf)
		for _, part := range parts {
			handle(part, result)
		}
		if err != nil || trunc > 0 {
			refused()
		}
	case compressMsg:
		payload, err := decompressPayload(buf)
		if err != nil {
			refused()
			return
		}
		handle(payload, result)
	case userMsg:
		*result = append(*result, fmt.Sprintf("8:%x", buf))
	default:
		into := body(msgType)
		if into == nil || decode(buf, into) != nil {
			refused()
			return
		}
		*result = append(*result, describeBody(msgType, reflect.ValueOf(into).Elem()))
	}
}

func describeBody(msgType byte, body reflect.Value) string {
	fields := make([]string, body.NumField())
	for i := range fields {
		switch value := body.Field(i).Interface().(type) {
		case string:
			fields[i] = fmt.Sprintf("%x", value)
			if !utf8.ValidString(value) || strings.ContainsRune(value, utf8.RuneError) {
				fields[i] = "?"
			}
		case []byte:
			fields[i] = fmt.Sprintf("%x", value)
		default:
			fields[i] = fmt.Sprint(value)
		}
	}
	return fmt.Sprintf("%d:%s", msgType, strings.Join(fields, ","))
}
