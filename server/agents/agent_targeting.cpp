#include "server/agents/agent_targeting.h"

#include "server/platform/common/name_rules.h"
#include "server/platform/common/visible_text.h"
#include "shared/core/json_pointer.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <vector>

#include <QJsonArray>

using namespace Qt::StringLiterals;

namespace sb::domain {

namespace {

constexpr qsizetype maxScopeEntries = 100;

enum class Bound { None, Provider, Cluster };

Bound boundOf(const QString &key)
{
    if (key == u"provider"_s || key == u"provider_type"_s || key == u"providers"_s)
        return Bound::Provider;
    if (key == u"cluster"_s || key == u"cluster_name"_s || key == u"clusters"_s)
        return Bound::Cluster;
    return Bound::None;
}

bool isGoodEntry(const QJsonValue &entry)
{
    const QString text = entry.toString();
    return !text.trimmed().isEmpty() && text.size() <= 253 && !containsControlCharacter(text);
}

/// Reads a string or a list of strings. Returns nullopt for any other value, or if an entry is
/// invalid.
std::optional<QStringList> entriesOf(const QJsonValue &value)
{
    const QJsonArray list = value.isArray() ? value.toArray() : QJsonArray{value};
    if (list.isEmpty() || list.size() > maxScopeEntries)
        return std::nullopt;
    QStringList entries;
    for (const QJsonValue entry : list) {
        if (!isGoodEntry(entry))
            return std::nullopt;
        entries += entry.toString();
    }
    entries.removeDuplicates();
    return entries;
}

core::Failure refuse(std::vector<core::ErrorDetail> faults)
{
    return core::failure(
        core::Error{.code = core::ErrorCode::InvalidValue, .details = std::move(faults)});
}

/// Parses a UUID, accepting only the 36-character form.
std::optional<QUuid> uuidOf(const QString &text)
{
    const QUuid uuid = QUuid::fromString(text);
    if (uuid.isNull() || uuid.toString(QUuid::WithoutBraces) != text.toLower())
        return std::nullopt;
    return uuid;
}

} // namespace

core::Result<AgentScope> normaliseAgentScope(const QJsonObject &scope)
{
    AgentScope read;
    std::vector<core::ErrorDetail> faults;
    for (auto rule = scope.begin(); rule != scope.end(); ++rule) {
        const QString pointer = core::jsonPointer(u"/scope"_s, rule.key());
        const Bound bound = boundOf(rule.key());
        if (bound == Bound::None) {
            faults.push_back(
                {pointer, core::unknownWord(u"key", rule.key(), {u"providers"_s, u"clusters"_s})});
            continue;
        }
        std::optional<QStringList> &list =
            bound == Bound::Provider ? read.providers : read.clusters;
        if (list)
            faults.push_back(
                {pointer, u"is equivalent to another key in this object. Use only one of them"_s});
        list = entriesOf(rule.value());
        if (!list) {
            faults.push_back(
                {pointer,
                 u"must be a string of 1 to 253 characters, or a list of up to 100 of them"_s});
            list = QStringList{};
        }
        // Requests cannot contain invisible characters, so an entry that has one would never match.
        for (const QString &entry : *list) {
            if (const QString fault = validateVisible(entry); !fault.isEmpty())
                faults.push_back({pointer, fault});
        }
    }
    if (!faults.empty())
        return refuse(std::move(faults));
    return read;
}

AgentScope agentScopeFromStored(const QJsonObject &scope)
{
    AgentScope read;
    for (auto rule = scope.begin(); rule != scope.end(); ++rule) {
        const Bound bound = boundOf(rule.key());
        if (bound == Bound::None)
            continue;
        std::optional<QStringList> &list =
            bound == Bound::Provider ? read.providers : read.clusters;
        const QStringList entries = entriesOf(rule.value()).value_or(QStringList{});
        if (!list) {
            list = entries;
            continue;
        }
        // The scope has two spellings of the same key, so keep only the values that are in both
        // lists.
        list->removeIf([&](const QString &entry) { return !entries.contains(entry); });
    }
    return read;
}

core::Result<JobTarget> jobTargetFrom(const QJsonObject &agentScope)
{
    JobTarget target;
    std::vector<core::ErrorDetail> faults;
    for (auto rule = agentScope.begin(); rule != agentScope.end(); ++rule) {
        const QString key = rule.key();
        const QString pointer = core::jsonPointer(u"/agent_scope"_s, key);
        // The plural keys are only valid in an agent's scope. A job targets one provider and one
        // cluster.
        const bool isPlural = key == u"providers"_s || key == u"clusters"_s;
        const Bound bound = isPlural ? Bound::None : boundOf(key);
        if (key == u"agent_id"_s) {
            target.agentId = uuidOf(rule.value().toString());
            if (!target.agentId)
                faults.push_back({pointer, u"must be a UUID"_s});
            continue;
        }
        if (bound == Bound::None) {
            faults.push_back(
                {pointer,
                 core::unknownWord(u"key", key, {u"provider"_s, u"cluster"_s, u"agent_id"_s})});
            continue;
        }
        std::optional<QString> &value = bound == Bound::Provider ? target.provider : target.cluster;
        if (value)
            faults.push_back(
                {pointer, u"is equivalent to another key in this object. Use only one of them"_s});
        if (!isGoodEntry(rule.value()))
            faults.push_back({pointer, u"must be a string of 1 to 253 characters"_s});
        value = rule.value().toString();
    }
    if (!faults.empty())
        return refuse(std::move(faults));
    return target;
}

bool mayServe(const AgentScope &scope, const QUuid &agentId, const JobTarget &target)
{
    const auto inside = [](const std::optional<QStringList> &bound,
                           const std::optional<QString> &wanted) {
        return !bound || !wanted || bound->contains(*wanted);
    };
    return inside(scope.providers, target.provider) && inside(scope.clusters, target.cluster) &&
           (!target.agentId || *target.agentId == agentId);
}

} // namespace sb::domain
