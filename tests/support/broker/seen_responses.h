// Records the answers that the tests received. Another test checks that every documented answer
// occurs at least once.
#pragma once

#include <QByteArray>
#include <QString>

namespace sb::test {

/// Returns a name such as `GET /api/v1/roles/{id} 404 not_found`. A success has no code.
[[nodiscard]] QByteArray responseName(const QByteArray &method, const QByteArray &path, int status,
                                      const QString &code = {});

/// Records the name. At the end of the program all names are written to the file SB_SEEN_RESPONSES.
/// Does nothing without that variable. Use it in one thread only.
void noteResponse(const QByteArray &name);

} // namespace sb::test
