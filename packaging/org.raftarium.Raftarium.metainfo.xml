<?xml version="1.0" encoding="UTF-8"?>
<component type="desktop-application">
  <id>org.raftarium.Raftarium</id>
  <name>Raftarium</name>
  <summary>Watch and disturb a cluster that runs the Raft consensus algorithm</summary>
  <summary xml:lang="zh_CN">观察并干扰一个运行 Raft 共识算法的集群</summary>
  <metadata_license>MIT</metadata_license>
  <project_license>MIT</project_license>
  <developer id="org.raftarium">
    <name>The Raftarium authors</name>
  </developer>
  <description>
    <p>
      Five nodes run a real Raft engine, slowed down until one can watch it: terms, votes, timeouts, logs, messages on
      their way. Crash nodes, cut links, partition the cluster, submit values, stop time, step, rewind, and read why each
      thing happened, with the rule and the section of the paper it comes from.
    </p>
    <p>With a walkthrough and lessons that ask questions, in English and Chinese.</p>
    <p xml:lang="zh_CN">
      五个节点运行真正的 Raft 引擎，放慢到可以看清：任期、投票、超时、日志、途中的消息。可以让节点崩溃、切断链路、分割集群、提交值、
      停住时间、单步、回退，并读到每件事为什么发生，出自论文的哪条规则、哪一节。
    </p>
    <p xml:lang="zh_CN">附带导览和带提问的课程，有中文和英文。</p>
  </description>
  <launchable type="desktop-id">org.raftarium.Raftarium.desktop</launchable>
  <provides>
    <binary>raftarium</binary>
  </provides>
  <content_rating type="oars-1.1"/>
  <categories>
    <category>Education</category>
    <category>ComputerScience</category>
  </categories>
  <releases>
    <release version="0.1.0" date="2026-11-25"/>
  </releases>
</component>
