// Domain lists in proxy settings, such as `no_proxy`.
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

/// Normalizes an entry, so that `.example.org` and `*.Example.org.` both become `example.org`. `*`
/// stays as it is. Returns an empty string if the entry isn't a domain name.
[[nodiscard]] inline QString domainOfEntry(const QString &entry)
{
    static const QRegularExpression name(
        QStringLiteral("\\A(?:\\*?\\.)?(\\*|[a-z0-9_-]+(?:\\.[a-z0-9_-]+)*)\\.?\\z"));
    return name.match(entry.toLower()).captured(1);
}

/// `host` must be lowercase, without a trailing dot.
[[nodiscard]] inline bool isInDomains(const QString &host, const QStringList &domains)
{
    return std::ranges::any_of(domains, [&](const QString &domain) {
        return domain == u'*' || host == domain || host.endsWith(u'.' + domain);
    });
}

} // namespace sb::core
