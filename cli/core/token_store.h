// Stores the login between sbctl runs, in one file per server with mode 0600. The files are in the
// user's runtime directory, which the system deletes when the user's session ends.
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

    /// Creates the token directory. Fails if the login couldn't be stored there safely.
    [[nodiscard]] core::Result<void> prepareDirectory() const;
    /// Returns the token, which is empty if the user isn't logged in. Returns Forbidden if other
    /// users can access the file or its directory.
    [[nodiscard]] core::Result<core::SecretBytes> load() const;
    [[nodiscard]] core::Result<void> save(const core::SecretBytes &token) const;
    /// Deletes the stored token. A missing file is not an error.
    [[nodiscard]] core::Result<void> forget() const;

private:
    QString m_directory;
    QString m_path;
};

} // namespace sb::cli
