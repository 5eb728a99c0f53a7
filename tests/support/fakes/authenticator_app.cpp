#include "tests/support/fakes/authenticator_app.h"

#include <cstdlib>
#include <ctime>
#include <liboath/oath.h>

namespace sb::test {

namespace {

constexpr int digits = 6;
constexpr unsigned periodSeconds = 30;

void must(int outcome)
{
    if (outcome != OATH_OK)
        qFatal("liboath: %s", oath_strerror(outcome));
}

} // namespace

AuthenticatorApp::AuthenticatorApp(const QString &key)
{
    must(oath_init());
    const QByteArray text = key.toLatin1();
    char *secret = nullptr;
    std::size_t size = 0;
    must(oath_base32_decode(text.constData(), static_cast<std::size_t>(text.size()), &secret,
                            &size));
    m_secret = QByteArray(secret, static_cast<qsizetype>(size));
    std::free(secret);
}

QByteArray AuthenticatorApp::code(int periodsLater) const
{
    char text[digits + 1];
    const std::time_t now =
        std::time(nullptr) + periodsLater * static_cast<std::time_t>(periodSeconds);
    must(oath_totp_generate(m_secret.constData(), static_cast<std::size_t>(m_secret.size()), now,
                            periodSeconds, OATH_TOTP_DEFAULT_START_TIME, digits, text));
    return text;
}

} // namespace sb::test
