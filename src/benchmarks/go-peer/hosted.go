package main

import (
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"

	"github.com/hashicorp/memberlist"
)

const firstPort = 27000

// host is the counterpart of HostedMembers.java: it runs some members of a cluster until standard input closes.
func host(indexes string) error {
	subnet := os.Getenv("BENCHMARK_SUBNET")
	for _, text := range strings.Split(indexes, ",") {
		index, err := strconv.Atoi(text)
		if err != nil {
			return err
		}
		config := memberlist.DefaultLANConfig()
		config.Name, config.Events = fmt.Sprintf("node-%04d", index), eventPrinter(index)
		config.BindAddr, config.BindPort = subnet+strconv.Itoa(index+1), firstPort+index
		list, err := memberlist.Create(config)
		if err == nil && index > 0 {
			_, err = list.Join([]string{fmt.Sprintf("%s1:%d", subnet, firstPort)})
		}
		if err != nil {
			return err
		}
	}
	_, err := io.Copy(io.Discard, os.Stdin)
	return err
}

// eventPrinter prints the events of the member with this index.
type eventPrinter int

func (p eventPrinter) NotifyJoin(*memberlist.Node)    { fmt.Println(p, "EventMemberJoin:") }
func (p eventPrinter) NotifyLeave(n *memberlist.Node) { fmt.Println(p, "EventMemberFailed:", n.Name) }
func (eventPrinter) NotifyUpdate(*memberlist.Node)    {}
