// Five nodes of etcd's raft in one process, over a network that is partitioned and heals; then one of them leaves the
// cluster and joins again. Told as events that Raftarium opens. On Debian 12, with golang-go and golang-etcd-server-dev:
//
//	GO111MODULE=off GOPATH=/usr/share/gocode go run main.go > etcd.jsonl
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io/ioutil"
	"log"
	"math"
	"math/rand"
	"os"
	"reflect"
	"sort"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"
)

const nodes = 5

var (
	now float64 // virtual, in ms
	out = bufio.NewWriter(os.Stdout)
)

type fields map[string]interface{}

// One event, one line.
func emit(event fields) {
	event["at"] = math.Round(now*10) / 10
	line, err := json.Marshal(event)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Fprintf(out, "%s\n", line)
}

// A log that is empty at first, of a cluster whose members are known.
type storage struct{ *raft.MemoryStorage }

func (s storage) InitialState() (pb.HardState, pb.ConfState, error) {
	state, _, err := s.MemoryStorage.InitialState()
	return state, pb.ConfState{Voters: []uint64{1, 2, 3, 4, 5}}, err
}

type node struct {
	*raft.RawNode
	storage storage
	told    fields
}

type letter struct {
	due     float64
	number  int
	message pb.Message
}

type cluster struct {
	nodes  [nodes + 1]*node // from 1
	group  [nodes + 1]int   // who is parted from whom
	guest  uint64           // who leaves and joins again
	post   []letter
	posted int
}

func entries(from []pb.Entry) []fields {
	list := []fields{}
	for _, entry := range from {
		op := string(entry.Data)
		if entry.Type == pb.EntryConfChange {
			op = "members"
		} else if op == "" {
			op = "no-op" // with which a leader begins its term
		}
		list = append(list, fields{"term": entry.Term, "op": op})
	}
	return list
}

func sorted(set map[uint64]struct{}) []uint64 {
	list := []uint64{}
	for id := range set {
		list = append(list, id)
	}
	sort.Slice(list, func(i, j int) bool { return list[i] < list[j] })
	return list
}

// Emits the parts of the node's state that have changed since the last call.
func (n *node) emitState(newEntries []pb.Entry) {
	status := n.Status()
	state := fields{"term": status.Term, "voted_for": status.Vote, "leader": status.Lead, "commit": status.Commit,
		"role": map[raft.StateType]string{raft.StateFollower: "follower", raft.StateCandidate: "candidate",
			raft.StateLeader: "leader"}[status.RaftState],
		"members": status.Config.Voters[0].Slice(), "learners": sorted(status.Config.Learners)}
	if status.RaftState == raft.StateLeader {
		match, next := map[uint64]uint64{}, map[uint64]uint64{}
		for id, progress := range status.Progress {
			match[id], next[id] = progress.Match, progress.Next
		}
		state["match"], state["next"] = match, next
	}
	if n.told["term"] != state["term"] {
		n.told = fields{} // in a new term all is new
	}
	changed := fields{}
	for name, value := range state {
		if !reflect.DeepEqual(value, n.told[name]) {
			changed[name] = value
		}
	}
	n.told = state
	if len(newEntries) > 0 {
		changed["first"], changed["log"] = newEntries[0].Index, entries(newEntries)
	}
	if len(changed) > 0 {
		changed["node"] = status.ID
		emit(changed)
	}
}

// Raft's messages under the names of the paper.
func describe(m pb.Message) fields {
	switch m.Type {
	case pb.MsgVote:
		return fields{"type": "RequestVote", "last_log_index": m.Index, "last_log_term": m.LogTerm}
	case pb.MsgVoteResp:
		return fields{"type": "RequestVoteReply", "vote_granted": !m.Reject}
	case pb.MsgApp:
		return fields{"type": "AppendEntries", "prev_log_index": m.Index, "prev_log_term": m.LogTerm,
			"leader_commit": m.Commit, "entries": entries(m.Entries)}
	case pb.MsgHeartbeat:
		return fields{"type": "AppendEntries", "leader_commit": m.Commit}
	case pb.MsgAppResp:
		if m.Reject {
			return fields{"type": "AppendEntriesReply", "success": false, "prev_log_index": m.Index}
		}
		return fields{"type": "AppendEntriesReply", "success": true, "match_index": m.Index}
	case pb.MsgHeartbeatResp:
		return fields{"type": "AppendEntriesReply", "success": true}
	}
	return nil // forwarded proposals and the like: nothing that Figure 2 knows
}

func (c *cluster) send(m pb.Message) {
	c.posted++
	if event := describe(m); event != nil {
		event["event"], event["message"] = "message_sent", c.posted
		event["from"], event["to"], event["term"] = m.From, m.To, m.Term
		emit(event)
	}
	c.post = append(c.post, letter{now + 4 + float64(rand.Intn(80))/10, c.posted, m})
	sort.SliceStable(c.post, func(i, j int) bool { return c.post[i].due < c.post[j].due })
}

// Whatever a node wants to be done: first to the disk, then to the others.
func (c *cluster) settle(n *node) {
	for n.HasReady() {
		ready := n.Ready()
		if !raft.IsEmptyHardState(ready.HardState) {
			n.storage.SetHardState(ready.HardState)
		}
		n.storage.Append(ready.Entries)
		n.emitState(ready.Entries)
		for _, message := range ready.Messages {
			c.send(message)
		}
		for _, entry := range ready.CommittedEntries {
			if entry.Type == pb.EntryConfChange {
				var change pb.ConfChange
				change.Unmarshal(entry.Data)
				n.ApplyConfChange(change)
			}
		}
		n.Advance(ready)
	}
	n.emitState(nil)
}

func (c *cluster) deliver(l letter) {
	event := fields{"event": "message_delivered", "message": l.number}
	parted := c.group[l.message.From] != c.group[l.message.To]
	if parted {
		event["event"], event["lost_by"] = "message_lost", "cut"
	}
	if describe(l.message) != nil {
		emit(event)
	}
	if !parted {
		receiver := c.nodes[l.message.To]
		receiver.Step(l.message)
		c.settle(receiver)
	}
}

func (c *cluster) leader() *node {
	leader := c.nodes[1]
	for _, n := range c.nodes[1:] {
		if n.Status().RaftState == raft.StateLeader && n.Status().Term >= leader.Status().Term {
			leader = n
		}
	}
	return leader
}

func (c *cluster) propose(op string) {
	leader := c.leader()
	leader.Propose([]byte(op))
	c.settle(leader)
}

// The node that follows the leader in the circle leaves the cluster, or joins it.
func (c *cluster) change(kind pb.ConfChangeType) {
	leader := c.leader()
	if c.guest == 0 {
		c.guest = leader.Status().ID%nodes + 1
	}
	leader.ProposeConfChange(pb.ConfChange{Type: kind, NodeID: c.guest})
	c.settle(leader)
}

// Cuts off the leader with one other node.
func (c *cluster) partition() {
	leader := c.nodes[1].Status().Lead
	other := leader%nodes + 1
	few, most := []uint64{leader, other}, []uint64{}
	c.group[leader], c.group[other] = 1, 1
	for id := uint64(1); id <= nodes; id++ {
		if c.group[id] == 0 {
			most = append(most, id)
		}
	}
	emit(fields{"event": "partition", "groups": [][]uint64{few, most}})
	c.nodes[leader].Propose([]byte("lost=1")) // nobody else will see it
	c.settle(c.nodes[leader])
}

func main() {
	defer out.Flush()
	raft.SetLogger(&raft.DefaultLogger{Logger: log.New(ioutil.Discard, "", 0)})
	emit(fields{"event": "cluster", "name": "etcd raft 3.4: a partition, and members that change", "nodes": []int{1, 2, 3, 4, 5}})

	c := &cluster{}
	for id := uint64(1); id <= nodes; id++ {
		store := storage{raft.NewMemoryStorage()}
		raw, err := raft.NewRawNode(&raft.Config{ID: id, ElectionTick: 10, HeartbeatTick: 3, Storage: store,
			MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 256})
		if err != nil {
			log.Fatal(err)
		}
		c.nodes[id] = &node{raw, store, fields{"term": uint64(0), "voted_for": uint64(0), "leader": uint64(0),
			"commit": uint64(0), "role": "follower", "members": []uint64{1, 2, 3, 4, 5}, "learners": []uint64{}}}
	}
	plan := map[float64]func(){
		600:  func() { c.propose("x=1") },
		700:  func() { c.propose("y=2") },
		900:  c.partition,
		1500: func() { c.propose("x=3") },
		1800: func() { c.group = [nodes + 1]int{}; emit(fields{"event": "heal"}) },
		2100: func() { c.propose("y=4") },
		2400: func() { c.change(pb.ConfChangeRemoveNode) },
		2600: func() { c.propose("x=5") },
		2800: func() { c.change(pb.ConfChangeAddLearnerNode) },
		3100: func() { c.change(pb.ConfChangeAddNode) },
	}
	for tick := 0.0; tick <= 3400; tick += 20 {
		for len(c.post) > 0 && c.post[0].due <= tick {
			next := c.post[0]
			c.post = c.post[1:]
			now = next.due
			c.deliver(next)
		}
		now = tick
		if act, planned := plan[tick]; planned {
			act()
		}
		for _, n := range c.nodes[1:] {
			n.Tick()
			c.settle(n)
		}
	}
}
