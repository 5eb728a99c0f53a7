// Changes of large secrets in Vault: request content and Vault's limits.
#include "agent/providers/merge_patch.h"
#include "agent/vault/vault_provider.h"
#include "agent/vault/vault_writing.h"
#include "tests/agent/vault_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using agent::Target;
using agent::VaultProvider;
using core::ErrorCode;
using core::SecretBytes;
using test::Kv2Server;
using test::ScriptedRequest;
using test::ScriptedResponse;
using test::settingsFor;

namespace {

const Target app{.secretRef = u"app"_s};
const QByteArray path = "kv/data/app";

/// Returns more keys than Vault accepts in one body, with `last` at the end.
QByteArray manyKeys(const QByteArray &last)
{
    QByteArray json = "{";
    for (int key = 0; key < 800; ++key)
        json += "\"K" + QByteArray::number(key) + "\":\"old\",";
    return json + last + "}";
}

SecretBytes bytesOf(const QByteArray &text)
{
    return SecretBytes::copyOf(text.toStdString());
}

} // namespace

class TestVaultWriting : public QObject
{
    Q_OBJECT

private:
    crypto::SystemRandom m_random;

private Q_SLOTS:

    void mergePatchContainsOnlyChangedKeys_data()
    {
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("after");
        QTest::addColumn<QByteArray>("patch");
        const auto row = [](const char *name, const QByteArray &before, const QByteArray &after,
                            const QByteArray &patch) {
            QTest::newRow(name) << before << after << patch;
        };
        row("new and changed", R"({"a":"1","n":1.50,"z":null})",
            R"({"a":"2","n":1.50,"z":null,"b":"3"})", R"({"a":"2","b":"3"})");
        row("an empty text", R"({"a":"1"})", R"({"a":""})", R"({"a":""})");
        row("a key that goes", R"({"a":"1","b":"2"})", R"({"a":"1"})", R"({"b":null})");
        // These changes cannot be expressed as a merge patch, so the whole content is sent.
        row("null would delete", R"({"a":"1"})", R"({"a":null})", {});
        row("a list would lose null", R"({"a":"1"})", R"({"a":[{"b":null,"c":1}]})", {});
        row("objects would be merged", R"({"a":{"b":1}})", R"({"a":{"c":1}})", {});
    }

    void mergePatchContainsOnlyChangedKeys()
    {
        QFETCH(QByteArray, before);
        QFETCH(QByteArray, after);
        QFETCH(QByteArray, patch);
        const auto made = agent::mergePatchFrom(bytesOf(before), bytesOf(after));
        QCOMPARE(made.has_value(), !patch.isEmpty());
        QVERIFY(!made || made->view() == patch.toStdString());
    }

    void aSecretOfManyKeysIsPatched()
    {
        Kv2Server vault;
        vault.put(path, manyKeys(R"("n":null)"));
        VaultProvider provider(settingsFor(vault), m_random);
        const auto before = provider.read(app, {});
        const SecretBytes wanted = bytesOf(manyKeys(R"("n":null,"P":"new")"));
        const auto done = provider.write(app, *before, wanted, {});
        QVERIFY2(done.has_value(), done ? "" : qPrintable(done.error().message));
        QCOMPARE(vault.content(path), manyKeys(R"("n":null,"P":"new")"));
        // Another client was faster.
        QCOMPARE(provider.write(app, *before, wanted, {}).error().code, ErrorCode::Conflict);
        vault.remove(path);
        QCOMPARE(provider.write(app, *before, wanted, {}).error().code, ErrorCode::Conflict);
        QCOMPARE(vault.version(path), 2);
    }

    void fallsBackToFullWriteIfPatchIsNotAllowed_data()
    {
        QTest::addColumn<int>("status");
        QTest::newRow("no capability") << 403;
        QTest::newRow("an old Vault") << 405;
    }

    void fallsBackToFullWriteIfPatchIsNotAllowed()
    {
        QFETCH(int, status);
        Kv2Server vault;
        const QByteArray large = "\"K\":\"" + QByteArray(5000, 'x') + "\"";
        vault.put(path, "{" + large + "}");
        vault.intercept([status](const ScriptedRequest &request) {
            return request.method == "PATCH" ? std::optional(ScriptedResponse{.status = status})
                                             : std::nullopt;
        });
        VaultProvider provider(settingsFor(vault), m_random);
        const auto before = provider.read(app, {});
        const QByteArray wanted = "{" + large + R"(,"P":"new"})";
        QVERIFY(provider.write(app, *before, bytesOf(wanted), {}).has_value());
        QCOMPARE(vault.content(path), wanted);
        // Without a patch, Vault's limits apply, and a retry does not help.
        vault.put(path, manyKeys(R"("n":1)"));
        const auto many = provider.read(app, {});
        const auto refused = provider.write(app, *many, bytesOf(manyKeys(R"("n":"2")")), {});
        QCOMPARE(refused.error().code, ErrorCode::InvalidValue);
        QVERIFY2(refused.error().message.contains("max_request_json_strings"_L1),
                 qPrintable(refused.error().message));
    }

    /// Vault reports this error with the same status as an internal error.
    void storageSizeLimitErrorIsPermanent()
    {
        Kv2Server vault;
        vault.put(path, "{}");
        vault.intercept([](const ScriptedRequest &request) {
            return request.method == "GET"
                       ? std::nullopt
                       : std::optional(ScriptedResponse{
                             .status = 500,
                             .body =
                                 R"({"errors":["1 error occurred:\n\t* put failed due to value )"
                                 R"(being too large; got 156 bytes, max 1048576 bytes\n\n"]})"});
        });
        VaultProvider provider(settingsFor(vault), m_random);
        const auto before = provider.read(app, {});
        const auto refused = provider.write(app, *before, bytesOf(R"({"K":"v"})"), {});
        QCOMPARE(refused.error().code, ErrorCode::InvalidValue);
        QVERIFY2(refused.error().message.contains("limit is 1 MiB, including all its keys"_L1),
                 qPrintable(refused.error().message));
    }
};

QTEST_GUILESS_MAIN(TestVaultWriting)
#include "tst_vault_writing.moc"
