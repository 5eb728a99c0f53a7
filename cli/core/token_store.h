// Stores the login between runs of sbctl: one file of mode 0600 per server. It is in the user's
// runtime directory, which the system deletes at the end of the user's session.
#pragma once

#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"

#include <QString>
#include <QUrl>

namespace sb::cli {

class TokenStore
{
public:
    /// `runtimeDirectory` is XDG_RUNTIME_DIR. If it is empty, usualLoginDirectory() is used.
    TokenStore(const QString &runtimeDirectory, const QUrl &server);

    [[nodiscard]] const QString &directory() const { return m_directory; }

    /// Creates the directory of the file. Fails if the login could not be stored safely.
    [[nodiscard]] core::Result<void> prepareDirectory() const;
    /// Returns an empty value without a login. Returns Forbidden if other users can access the file
    /// or its directory.
    [[nodiscard]] core::Result<core::SecretBytes> load() const;
    [[nodiscard]] core::Result<void> save(const core::SecretBytes &token) const;
    /// A missing file is not an error.
    [[nodiscard]] core::Result<void> forget() const;

private:
    QString m_directory;
    QString m_path;
};

} // namespace sb::cli
