package main

import (
	"fmt"
	"math"
	"time"
)

const (
	stepSeconds = 5
	grace       = 5 * time.Second
)

// sustain raises the rate of broadcasts from one member until the cluster no longer keeps up.
func (s *scenario) sustain() {
	id := uint64(s.options.broadcasts + 1)
	sustained := 0
	for rate := 50; ; rate *= 2 {
		record := func(metric string, value float64, unit string) {
			s.records.inSuite("sustain", fmt.Sprint(broadcastBytes, " B rate=", rate), s.options.run, metric, value, unit)
		}
		before := s.sent.now()
		s.step(rate, id)
		id += uint64(rate * stepSeconds)
		expected := rate * stepSeconds * (s.options.n - 1)
		times := s.awaitDelays(expected)
		sent, arrived := s.sent.now().since(before), float64(len(times))
		delivered, p99 := arrived/float64(expected), share(times, 0.99)
		record("delivered_ratio", delivered, "ratio")
		record("lat_p50_ms", share(times, 0.5), "ms")
		record("lat_p99_ms", p99, "ms")
		record("lat_max_ms", share(times, 1), "ms")
		record("pkts_per_delivery", sent.allPackets()/math.Max(1, arrived), "pkt")
		record("bytes_per_delivery", sent.allBytes()/math.Max(1, arrived), "B")
		if delivered < 1 || p99 > 1000 {
			break
		}
		sustained = rate
	}
	s.records.inSuite("sustain", fmt.Sprint(broadcastBytes, " B"), s.options.run, "sustained_per_s", float64(sustained), "msg/s")
}

// step broadcasts at one rate.
func (s *scenario) step(rate int, firstID uint64) {
	s.mu.Lock()
	s.sentAt, s.delays = map[uint64]time.Time{}, nil
	s.mu.Unlock()
	start := time.Now()
	for sent := 0; sent < rate*stepSeconds; sent++ {
		for float64(sent) >= time.Since(start).Seconds()*float64(rate) {
			time.Sleep(5 * time.Millisecond)
		}
		id := firstID + uint64(sent)
		s.mu.Lock()
		s.sentAt[id] = time.Now()
		s.mu.Unlock()
		s.members[0].broadcast(id)
	}
}

func (s *scenario) awaitDelays(expected int) []float64 {
	for start := time.Now(); ; time.Sleep(20 * time.Millisecond) {
		s.mu.Lock()
		delays := s.delays
		s.mu.Unlock()
		if len(delays) == expected || time.Since(start) > grace {
			return sortedMillis(delays)
		}
	}
}
