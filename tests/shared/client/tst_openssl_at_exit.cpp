// Qt's threads for HTTP free their data in OpenSSL after Qt has reported their end. That can be
// while the program exits.
#include "shared/client/http_client.h"

#include <cstdio>
#include <cstdlib>
#include <openssl/crypto.h>

#include <QTest>

namespace {

/// Runs after all handlers of atexit().
[[gnu::destructor]] void failWithoutOpenSsl()
{
    if (OPENSSL_init_crypto(0, nullptr) == 1)
        return;
    std::fputs("FAIL!  : OpenSSL is freed at the exit\n", stderr);
    std::_Exit(1);
}

} // namespace

class TestOpenSslAtExit : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void openSslStaysUsableAtExitAfterCreatingHttpClient()
    {
        const sb::client::HttpClient client({});
        QCOMPARE(OPENSSL_init_crypto(0, nullptr), 1);
    }
};

QTEST_GUILESS_MAIN(TestOpenSslAtExit)
#include "tst_openssl_at_exit.moc"
