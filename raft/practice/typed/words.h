// The words by which the parts of a table are recognized, in lower case. Each list holds alternatives that spaces
// separate, as Token::is expects.
#pragma once

#include <string_view>

namespace practice::inline abi::detail {

inline constexpr std::string_view kNodeWords = "server node peer replica member machine process host 节点 服务器";
inline constexpr std::string_view kNameWords = "name id servers nodes 名称 名字";
inline constexpr std::string_view kRoleWords =
    "leader follower candidate voter learner witness primary backup master standby "
    "领导者 领导人 跟随者 追随者 候选人 候选者";
inline constexpr std::string_view kLeaderWords = "leader leader's 领导者 领导人 新领导者";
inline constexpr std::string_view kPresentWords = "the new current";
inline constexpr std::string_view kPastWords = "old former previous stale deposed ex";
inline constexpr std::string_view kDownWords =
    "down crashed offline dead failed stopped killed 宕机 崩溃 已宕机 已崩溃 故障 离线 ✗ ✘ ❌ †";
inline constexpr std::string_view kLogWords = "log logs terms entries 日志";
inline constexpr std::string_view kTermWords = "term 任期";
// A command in parentheses may begin with one of these words, and is then never read as anything else.
inline constexpr std::string_view kCommandWords = "command cmd op data value 命令";
inline constexpr std::string_view kIndexWords =
    "index indexes indices idx logindex log_index slot position pos entry nr no offset lsn 索引 日志索引 下标 序号 "
    "位置";
// Before a number, they begin a title.
inline constexpr std::string_view kCaptionWords =
    "figure fig table question problem exercise example lab homework lecture slide page chapter section week quiz exam "
    "answer solution case scenario situation part task round step phase note notes hint 图 表 题 问题 习题 练习 例 "
    "情形 场景 答案 注 "
    "备注";
// They label a row that is about all logs, or about each index.
inline constexpr std::string_view kSummaryWords =
    "total totals sum count copies replicas servers nodes majority quorum length acks votes command commands cmd op "
    "value values 合计 总计 总数 副本数 节点数 多数 长度 命令";

} // namespace practice::inline abi::detail
