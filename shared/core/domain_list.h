// Lists of domains in the settings of proxies, such as `no_proxy`.
#pragma once

#include <algorithm>

#include <QRegularExpression>
#include <QStringList>

namespace sb::core {

[[nodiscard]] inline QStringList entriesOfHostList(const QString &list)
{
    static const QRegularExpression separator(QStringLiteral("[,\\s]+"));
    return list.split(separator, Qt::SkipEmptyParts);
}

/// Returns `example.org` also for `.example.org` and `*.Example.org.`, and `*` for `*`. Empty if
/// the entry is no name.
[[nodiscard]] inline QString domainOfEntry(const QString &entry)
{
    static const QRegularExpression name(
        QStringLiteral("\\A(?:\\*?\\.)?(\\*|[a-z0-9_-]+(?:\\.[a-z0-9_-]+)*)\\.?\\z"));
    return name.match(entry.toLower()).captured(1);
}

/// `host` is in lower case, and has no dot at its end.
[[nodiscard]] inline bool isInDomains(const QString &host, const QStringList &domains)
{
    return std::ranges::any_of(domains, [&](const QString &domain) {
        return domain == u'*' || host == domain || host.endsWith(u'.' + domain);
    });
}

} // namespace sb::core
