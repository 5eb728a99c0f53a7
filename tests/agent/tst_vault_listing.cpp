// Listing of a KV version 2 mount with a slow, interrupted or unsuitable Vault.
#include "agent/vault/vault_provider.h"
#include "tests/agent/vault_fixture.h"

#include <algorithm>
#include <atomic>
#include <vector>

#include <QElapsedTimer>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using agent::ListedSecret;
using agent::VaultProvider;
using core::ErrorCode;
using test::Kv2Server;
using test::ScriptedRequest;
using test::ScriptedResponse;
using test::settingsFor;

namespace {

const QByteArray noSuchMount = "{\"errors\":[\"no handler for route \\\"kv/metadata/\\\"\"]}";

/// Returns the refs in order, or the error message.
QStringList refsOf(const core::Result<std::vector<ListedSecret>> &listed)
{
    if (!listed)
        return {listed.error().message};
    QStringList refs;
    for (const ListedSecret &secret : *listed)
        refs.append(secret.secretRef);
    refs.sort();
    return refs;
}

} // namespace

class TestVaultListing : public QObject
{
    Q_OBJECT

private:
    crypto::SystemRandom m_random;

private Q_SLOTS:

    /// Vault returns all names of a folder in one reply, which can exceed the limit of other
    /// replies.
    void listingAcceptsSixMegabyteResponse()
    {
        Kv2Server vault;
        vault.put("kv/data/app", "{}");
        vault.intercept([](const ScriptedRequest &request) {
            if (!request.target.endsWith("?list=true"))
                return std::optional<ScriptedResponse>();
            return std::optional(
                ScriptedResponse{.body = R"({"data":{"keys":["app"]},"warnings":[")" +
                                         QByteArray(6 * 1024 * 1024, 'x') + R"("]})"});
        });
        VaultProvider provider(settingsFor(vault), m_random);
        QCOMPARE(refsOf(provider.list({}, {})), QStringList{u"app"_s});
    }

    /// Envoy refuses methods that it does not know.
    void listingUsesOnlyHttpGet()
    {
        Kv2Server vault;
        vault.put("kv/data/team/app", "{}");
        vault.intercept([](const ScriptedRequest &request) {
            return request.method == "GET" ? std::nullopt
                                           : std::optional(ScriptedResponse{.status = 400});
        });
        VaultProvider provider(settingsFor(vault), m_random);
        QCOMPARE(refsOf(provider.list({}, {})), QStringList{u"team/app"_s});
    }

    /// With `delete_version_after`, a version's end is known from its creation.
    void secretIsListedUntilItsDeletionTime()
    {
        Kv2Server vault;
        vault.put("kv/data/ended", "{}");
        vault.endAt("kv/data/ended", "2026-01-01T00:00:00.123456789Z");
        vault.put("kv/data/lasting", "{}");
        vault.endAt("kv/data/lasting", "2999-01-01T00:00:00.123456789Z");
        VaultProvider provider(settingsFor(vault), m_random);
        QCOMPARE(refsOf(provider.list({}, {})), QStringList{u"lasting"_s});
    }

    void transientErrorRetriesOneCallNotWholeListing()
    {
        Kv2Server vault;
        QStringList refs;
        for (char letter = 'a'; letter <= 't'; ++letter) {
            vault.put(QByteArray("kv/data/team/") + letter, "{}");
            refs.append(u"team/"_s + QLatin1Char(letter));
        }
        const auto calls = std::make_shared<std::atomic<int>>(0);
        vault.intercept([calls](const ScriptedRequest &request) {
            const bool isTurnedAway = !request.target.endsWith("?list=true") &&
                                      request.target.contains("/metadata/") && ++*calls % 4 == 0;
            return isTurnedAway ? std::optional(ScriptedResponse{.status = 503}) : std::nullopt;
        });
        VaultProvider provider(settingsFor(vault), m_random);
        QCOMPARE(refsOf(provider.list({}, {})), refs);
        const auto asked = vault.requests("/metadata/");
        QCOMPARE(std::count_if(asked.begin(), asked.end(),
                               [](const ScriptedRequest &each) {
                                   return each.target.endsWith("?list=true");
                               }),
                 2);
    }

    void listingRespectsRetryAfterHeader()
    {
        Kv2Server vault;
        vault.put("kv/data/app", "{}");
        const auto isBusy = std::make_shared<std::atomic<bool>>(true);
        vault.intercept([isBusy](const ScriptedRequest &request) {
            return request.target.endsWith("?list=true") && isBusy->exchange(false)
                       ? std::optional(
                             ScriptedResponse{.status = 429, .headers = {{"Retry-After", "2"}}})
                       : std::nullopt;
        });
        VaultProvider provider(settingsFor(vault), m_random);
        QElapsedTimer since;
        since.start();
        QCOMPARE(refsOf(provider.list({}, {})), QStringList{u"app"_s});
        QVERIFY(since.elapsed() >= 2'000);
    }

    /// An empty result would clear the inventory.
    void listingKvVersion1MountFails()
    {
        Kv2Server vault;
        vault.makeVersion1("kv");
        VaultProvider provider(settingsFor(vault), m_random);
        const auto listed = provider.list({}, {});
        QCOMPARE(listed.error().code, ErrorCode::InvalidValue);
        QCOMPARE(listed.error().message, u"The mount “kv” is not a KV version 2 engine."_s);
    }

    void listingMissingMountFails()
    {
        Kv2Server vault;
        vault.intercept([](const ScriptedRequest &request) {
            if (request.target.contains("/sys/"))
                return std::optional(ScriptedResponse{.status = 403});
            return request.target.contains("/metadata/")
                       ? std::optional(ScriptedResponse{.status = 404, .body = noSuchMount})
                       : std::nullopt;
        });
        VaultProvider provider(settingsFor(vault), m_random);
        const auto listed = provider.list({}, {});
        QCOMPARE(listed.error().code, ErrorCode::InvalidValue);
        QVERIFY2(listed.error().message.contains("This mount does not exist"_L1),
                 qPrintable(listed.error().message));
    }

    /// Most policies have the form "everything except hr/".
    void deniedPathsAreNamedAndTheRestIsListed()
    {
        Kv2Server vault;
        for (const char *path :
             {"kv/data/top", "kv/data/hr/pay", "kv/data/shop/web", "kv/data/shop/key"})
            vault.put(path, "{}");
        vault.intercept([](const ScriptedRequest &request) {
            const bool isClosed = request.target == "/v1/kv/metadata/hr/?list=true" ||
                                  request.target == "/v1/kv/metadata/shop/key";
            return isClosed ? std::optional(ScriptedResponse{.status = 403}) : std::nullopt;
        });
        VaultProvider provider(settingsFor(vault), m_random);
        QStringList leftOut;
        agent::ListTarget target;
        target.leaveOut = [&](const QString &ref, const QString &why) {
            leftOut.append(ref + u": "_s + why);
        };
        QCOMPARE(refsOf(provider.list(target, {})), (QStringList{u"shop/web"_s, u"top"_s}));
        leftOut.sort();
        QCOMPARE(leftOut, (QStringList{u"hr/: 403"_s, u"shop/key: 403"_s}));
    }

    void listingFailsIfRootOrEverySecretIsForbidden_data()
    {
        QTest::addColumn<QByteArray>("closed");
        QTest::addColumn<QString>("needed");
        QTest::newRow("the root")
            << "/metadata/?list=true"_ba
            << u"It needs the list capability on kv/metadata/*. If you use a namespace"_s;
        QTest::newRow("every secret")
            << "/metadata/top"_ba << u"It needs the read capability on kv/metadata/*"_s;
    }

    void listingFailsIfRootOrEverySecretIsForbidden()
    {
        QFETCH(QByteArray, closed);
        QFETCH(QString, needed);
        Kv2Server vault;
        vault.put("kv/data/top", "{}");
        vault.intercept([closed](const ScriptedRequest &request) {
            return request.target.endsWith(closed) ? std::optional(ScriptedResponse{.status = 403})
                                                   : std::nullopt;
        });
        VaultProvider provider(settingsFor(vault), m_random);
        const auto listed = provider.list({}, {});
        QCOMPARE(listed.error().code, ErrorCode::Forbidden);
        QVERIFY2(listed.error().message.contains(needed), qPrintable(listed.error().message));
        // The server recognizes a denied root by this.
        QVERIFY(listed.error().message.contains("(403)"_L1));
    }
};

QTEST_GUILESS_MAIN(TestVaultListing)
#include "tst_vault_listing.moc"
