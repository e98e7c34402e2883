package main

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"runtime"
	"time"

	"github.com/hashicorp/go-msgpack/codec"
	"github.com/hashicorp/memberlist"
)

const (
	exchangedEntries = 1000000 // number of exchanges, times the size of the cluster
	maxExchanges     = 1000
	pushPullType     = 6
	discardPort      = 9
)

// exchanges measures whole push/pull exchanges between two members that agree about a large cluster, and the memory
// for each member that they know.
func exchanges(o options) error {
	record := func(metric string, value float64, unit string) {
		recorder{o}.inSuite("pushpull", "", o.run, metric, value, unit)
	}
	record("load1_start", load(), "load")
	var sent traffic
	var lists [2]*memberlist.Memberlist
	var added float64
	for i, name := range []string{"a", "b"} {
		list, err := quietMember(name, &sent)
		if err != nil {
			return err
		}
		before := memory().HeapAlloc
		if err := tellOfMadeUpMembers(list, o.n-2); err != nil {
			return err
		}
		awaitSilence(&sent) // waiting broadcasts are not part of the figure
		lists[i], added = list, float64(memory().HeapAlloc)-float64(before)
	}
	record("heap_bytes_per_known_member", added/float64(o.n-2), "B")

	first := []string{lists[0].LocalNode().Address()}
	for start := time.Now(); time.Since(start) < o.settle; {
		if _, err := lists[1].Join(first); err != nil {
			return err
		}
	}
	var times []time.Duration
	allocated, before, used := memory().TotalAlloc, sent.now(), cpu()
	for len(times) < maxExchanges && len(times) < exchangedEntries/o.n {
		start := time.Now()
		if _, err := lists[1].Join(first); err != nil {
			return err
		}
		times = append(times, time.Since(start))
	}
	count := float64(len(times))
	record("cpu_ms_both_sides", millis(cpu()-used)/count, "ms")
	record("alloc_bytes", float64(memory().TotalAlloc-allocated)/count, "B")
	record("tcp_bytes_both_ways", float64(sent.now().since(before).segmentBytes)/count, "B")
	record("exchange_ms_p50", share(sortedMillis(times), 0.5), "ms")
	if known := lists[1].NumMembers(); known != o.n {
		return fmt.Errorf("a member knows %d of %d", known, o.n)
	}
	return nil
}

// quietMember starts a member that does not probe, and empties its queue quickly.
func quietMember(name string, sent *traffic) (*memberlist.Memberlist, error) {
	transport, err := newCountingTransport(sent)
	if err != nil {
		return nil, err
	}
	config := memberlist.DefaultLANConfig()
	config.Name, config.BindAddr, config.Transport, config.LogOutput = name, "127.0.0.1", transport, io.Discard
	config.ProbeInterval, config.PushPullInterval = 0, 0
	config.RetransmitMult, config.GossipNodes = 1, 250
	return memberlist.Create(config)
}

// tellOfMadeUpMembers lets a member join a seed whose members do not exist.
func tellOfMadeUpMembers(list *memberlist.Memberlist, count int) error {
	seed, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	defer seed.Close()
	go func() {
		stream, err := seed.Accept()
		if err != nil {
			return
		}
		defer stream.Close()
		// the join reports any failure of these writes
		out := bufio.NewWriter(stream)
		out.WriteByte(pushPullType)
		encoder := codec.NewEncoder(out, &codec.MsgpackHandle{})
		encoder.Encode(map[string]interface{}{"Nodes": count})
		for i := 0; i < count; i++ {
			encoder.Encode(map[string]interface{}{"Name": fmt.Sprintf("node-%05d", i), "Incarnation": 1 + i%7,
				"Addr": []byte{127, 1, byte(i >> 8), byte(i)}, "Port": discardPort, "Vsn": []byte{1, 5, 2, 0, 0, 0}})
		}
		out.Flush()
		io.Copy(io.Discard, stream)
	}()
	_, err = list.Join([]string{seed.Addr().String()})
	return err
}

func awaitSilence(sent *traffic) {
	for {
		before := sent.now()
		time.Sleep(500 * time.Millisecond)
		if sent.now().since(before).packets == 0 {
			return
		}
	}
}

// memory returns the statistics after a collection.
func memory() (stats runtime.MemStats) {
	runtime.GC()
	runtime.ReadMemStats(&stats)
	return stats
}
