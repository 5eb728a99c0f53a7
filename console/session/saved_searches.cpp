#include "console/session/saved_searches.h"

#include <QDataStream>
#include <QMap>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

const QString view = u"audit/searches"_s;
/// The searches' secrets are stored under a separate key.
const QString secretsView = u"audit/secrets-of-searches"_s;

/// An end time with this value marks a relative period. The start is then a number of seconds
/// before now.
constexpr qint64 relativePeriodMarker = std::numeric_limits<qint64>::max();

/// The smallest number represents a missing time.
qint64 toNumber(const std::optional<core::Timestamp> &time)
{
    return time ? time->micros : std::numeric_limits<qint64>::min();
}

std::optional<core::Timestamp> toTime(qint64 number)
{
    if (number == std::numeric_limits<qint64>::min())
        return std::nullopt;
    return core::Timestamp{number};
}

} // namespace

std::map<QString, client::AuditFilter> SavedSearches::all() const
{
    std::map<QString, client::AuditFilter> searches;
    QMap<QString, QStringList> secrets;
    QDataStream secretsIn(m_store.layout(secretsView));
    secretsIn >> secrets;
    QDataStream in(m_store.layout(view));
    while (!in.atEnd()) {
        QString name;
        client::AuditFilter filter;
        qint64 since = 0;
        qint64 until = 0;
        in >> name >> filter.actor >> filter.action >> filter.resource >> filter.correlationId >>
            since >> until;
        if (in.status() != QDataStream::Ok)
            break;
        if (until == relativePeriodMarker) {
            filter.lastSeconds = since;
        } else {
            filter.since = toTime(since);
            filter.until = toTime(until);
        }
        filter.secretId = secrets.value(name).value(0);
        filter.secretName = secrets.value(name).value(1);
        searches.emplace(name, filter);
    }
    return searches;
}

void SavedSearches::save(const QString &name, const client::AuditFilter &filter)
{
    std::map<QString, client::AuditFilter> searches = all();
    searches[name] = filter;
    write(searches);
}

void SavedSearches::remove(const QString &name)
{
    std::map<QString, client::AuditFilter> searches = all();
    searches.erase(name);
    write(searches);
}

void SavedSearches::write(const std::map<QString, client::AuditFilter> &searches)
{
    QByteArray bytes;
    QDataStream out(&bytes, QIODevice::WriteOnly);
    QMap<QString, QStringList> secrets;
    for (const auto &[name, filter] : searches) {
        secrets.insert(name, {filter.secretId, filter.secretName});
        out << name << filter.actor << filter.action << filter.resource << filter.correlationId;
        if (filter.lastSeconds > 0)
            out << qint64{filter.lastSeconds} << relativePeriodMarker;
        else
            out << toNumber(filter.since) << toNumber(filter.until);
    }
    m_store.setLayout(view, bytes);
    QByteArray secretBytes;
    QDataStream secretsOut(&secretBytes, QIODevice::WriteOnly);
    secretsOut << secrets;
    m_store.setLayout(secretsView, secretBytes);
}

} // namespace sb::console
