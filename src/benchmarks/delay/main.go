// Command delay simulates a distant network for real sockets, without netem. It returns each IPv4 packet of a tun
// device after half a round trip, with its addresses swapped. Local programs then reach each other at the address of
// the device's peer.
//
//	delay DEVICE ROUND_TRIP
package main

import (
	"log"
	"os"
	"syscall"
	"time"
	"unsafe"
)

type packet struct {
	due  time.Time
	data []byte
}

func main() {
	roundTrip, err := time.ParseDuration(os.Args[2])
	check(err)
	device := open(os.Args[1])
	inTransit := make(chan packet, 1<<18)
	go func() {
		for next := range inTransit {
			time.Sleep(time.Until(next.due))
			_, err := syscall.Write(device, next.data)
			check(err)
		}
	}()
	buffer := make([]byte, 1<<16)
	for {
		size, err := syscall.Read(device, buffer)
		check(err)
		if buffer[0]>>4 == 4 {
			data := append([]byte(nil), buffer[:size]...)
			// Swapping the addresses does not change any checksum.
			copy(data[12:16], buffer[16:20])
			copy(data[16:20], buffer[12:16])
			inTransit <- packet{time.Now().Add(roundTrip / 2), data}
		}
	}
}

func open(name string) int {
	device, err := syscall.Open("/dev/net/tun", syscall.O_RDWR, 0)
	check(err)
	request := struct {
		name  [16]byte
		flags uint16
		_     [22]byte
	}{flags: syscall.IFF_TUN | syscall.IFF_NO_PI}
	copy(request.name[:], name)
	_, _, errno := syscall.Syscall(syscall.SYS_IOCTL, uintptr(device), syscall.TUNSETIFF, uintptr(unsafe.Pointer(&request)))
	if errno != 0 {
		log.Fatal(errno)
	}
	return device
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
