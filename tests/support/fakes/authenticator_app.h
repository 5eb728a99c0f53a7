// An authenticator app, with the code of liboath.
#pragma once

#include <QByteArray>
#include <QString>

namespace sb::test {

class AuthenticatorApp
{
public:
    /// `key` is in base32. Blanks do not matter.
    explicit AuthenticatorApp(const QString &key);

    /// Returns the current code, or that of a later period of 30 seconds.
    [[nodiscard]] QByteArray code(int periodsLater = 0) const;

    [[nodiscard]] const QByteArray &secret() const { return m_secret; }

private:
    QByteArray m_secret;
};

} // namespace sb::test
