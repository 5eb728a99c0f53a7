// Visits addresses as a person's browser does: with redirects and cookies.
#pragma once

#include <QByteArray>
#include <QUrl>

namespace sb::test {

struct VisitedPage
{
    /// Address of the last page, as the browser's history has it.
    QByteArray address = {};
    QByteArray text = {};
};

/// `publicUrl` is an address that only the test knows. It leads to `server`.
[[nodiscard]] VisitedPage browse(const QByteArray &address, const QByteArray &publicUrl,
                                 const QUrl &server);

} // namespace sb::test
