package main

import (
	"fmt"
	"math"
	"time"
)

const (
	stepSeconds = 5
	grace       = 10 * time.Second
	busyCores   = 1.8
)

// sustain raises the rate of broadcasts from one member until the cluster no longer keeps up or the machine is busy.
func (s *scenario) sustain() {
	id := uint64(s.options.broadcasts + 1)
	lossless, sustained := 0, 0
	for rate := 50; rate <= 6400; rate *= 2 {
		record := func(metric string, value float64, unit string) {
			s.records.inSuite("sustain", fmt.Sprint("rate=", rate), s.options.run, metric, value, unit)
		}
		before := s.sent.now()
		cores := s.step(rate, id)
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
		record("cpu_cores", cores, "cores")
		if delivered == 1 {
			lossless = rate
		}
		if delivered >= 0.999 && p99 <= 5000 {
			sustained = rate
		}
		if delivered < 0.98 || p99 > 8000 || cores > busyCores {
			break
		}
		time.Sleep(time.Second)
	}
	s.records.whole("sustain_lossless_per_s", float64(lossless), "msg/s")
	s.records.whole("sustain_999_p99under5s_per_s", float64(sustained), "msg/s")
}

// step broadcasts at one rate, and returns the cores that the process has used meanwhile.
func (s *scenario) step(rate int, firstID uint64) float64 {
	s.mu.Lock()
	s.sentAt, s.delays = map[uint64]time.Time{}, nil
	s.mu.Unlock()
	start, used := time.Now(), cpu()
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
	return (cpu() - used).Seconds() / time.Since(start).Seconds()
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
