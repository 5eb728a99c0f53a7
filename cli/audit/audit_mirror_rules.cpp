#include "cli/audit/audit_mirror_rules.h"

#include "shared/core/timestamp_text.h"
#include "shared/core/uuid_text.h"
#include "shared/crypto/sha256.h"

#include <algorithm>

#include <QJsonDocument>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// Allows for clock skew and for transactions that commit late.
constexpr qint64 mirrorLeewaySeconds = 3600;

} // namespace

QJsonObject lastingPartOf(const QJsonObject &event)
{
    QJsonObject part;
    for (const auto name : {"action"_L1, "actor"_L1, "correlation_id"_L1, "id"_L1, "metadata"_L1,
                            "occurred_at"_L1, "request_id"_L1, "resource"_L1, "status"_L1})
        part.insert(name, event.contains(name) ? event[name] : QJsonValue());
    return part;
}

std::optional<EventPrint> printOfEvent(const QJsonObject &event)
{
    const auto id = core::uuidFromText(event[u"id"].toString());
    const auto time = core::timestampFromText(event[u"occurred_at"].toString());
    if (!id || !time)
        return std::nullopt;
    EventPrint made{.id = *id, .time = *time};
    const QByteArray text = QJsonDocument(lastingPartOf(event)).toJson(QJsonDocument::Compact);
    std::ranges::copy(crypto::sha256(text), made.hash.begin());
    return made;
}

bool MirrorState::apply(const QJsonObject &line, qint64 offset, core::Timestamp now)
{
    const auto type = api::fromName<MirrorLine>(line[u"type"].toString());
    if (!type)
        return false;
    switch (*type) {
    case MirrorLine::Missing:
    case MirrorLine::Back:
        return applyPresence(*type, line, offset);
    case MirrorLine::Checked:
        return applyCheck(line, now);
    case MirrorLine::Accepted:
        m_differences.clear();
        return true;
    default:
        return applyEvent(*type, line, offset);
    }
}

bool MirrorState::applyEvent(MirrorLine type, const QJsonObject &line, qint64 offset)
{
    const auto event = printOfEvent(line[u"event"].toObject());
    if (!event)
        return false;
    if (type != MirrorLine::Event) {
        m_differences.push_back({.type = type, .line = offset});
        if (const auto known = m_events.find(event->id); known != m_events.end())
            m_differences.back().earlierLine = known->second.line;
    }
    if (type == MirrorLine::Twice)
        m_sentTwice.insert(event->hash);
    else
        m_events[event->id] = {.time = event->time, .hash = event->hash, .line = offset};
    return true;
}

bool MirrorState::applyPresence(MirrorLine type, const QJsonObject &line, qint64 offset)
{
    const auto id = core::uuidFromText(line[u"id"].toString());
    const auto known = id ? m_events.find(*id) : m_events.end();
    if (known == m_events.end())
        return false;
    known->second.isMissing = type == MirrorLine::Missing;
    if (known->second.isMissing)
        m_differences.push_back({.type = type, .line = offset, .earlierLine = known->second.line});
    return true;
}

bool MirrorState::applyCheck(const QJsonObject &line, core::Timestamp now)
{
    const auto since = core::timestampFromText(line[u"since"].toString());
    const auto at = core::timestampFromText(line[u"at"].toString());
    if (!since || !at)
        return false;
    const Period closed{.since = *since, .until = at->plusSeconds(-mirrorLeewaySeconds)};
    // If the period ends in the future, this machine's clock was ahead during that run. Ignore the
    // period, or every new event would count as backdated.
    if (closed.until > now)
        return true;
    if (m_closed.empty() || closed.since > m_closed.back().until ||
        closed.until < m_closed.back().since)
        m_closed.push_back(closed);
    else
        m_closed.back() = {.since = std::min(m_closed.back().since, closed.since),
                           .until = std::max(m_closed.back().until, closed.until)};
    return true;
}

std::optional<MirrorLine> MirrorState::compare(const EventPrint &event, core::Timestamp now) const
{
    const auto found = m_events.find(event.id);
    if (found == m_events.end()) {
        if (event.time > now.plusSeconds(mirrorLeewaySeconds))
            return MirrorLine::Future;
        const bool isLate = std::ranges::any_of(m_closed, [&](const Period &period) {
            return period.since <= event.time && event.time < period.until;
        });
        return isLate ? MirrorLine::Backdated : MirrorLine::Event;
    }
    const Known &known = found->second;
    if (known.isExported)
        return m_sentTwice.contains(event.hash) ? std::nullopt : std::optional(MirrorLine::Twice);
    if (known.hash != event.hash)
        return MirrorLine::Changed;
    return known.isMissing ? std::optional(MirrorLine::Back) : std::nullopt;
}

void MirrorState::markExported(const QUuid &id)
{
    m_events.at(id).isExported = true;
}

bool MirrorState::isExported(const QUuid &id) const
{
    const auto found = m_events.find(id);
    return found != m_events.end() && found->second.isExported;
}

std::vector<QUuid> MirrorState::missingSince(core::Timestamp since) const
{
    std::vector<QUuid> missing;
    for (const auto &[id, known] : m_events) {
        if (known.time >= since && !known.isExported && !known.isMissing)
            missing.push_back(id);
    }
    std::ranges::sort(missing, {}, [this](const QUuid &id) { return m_events.at(id).line; });
    return missing;
}

} // namespace sb::cli
