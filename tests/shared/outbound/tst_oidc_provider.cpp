// Metadata, keys and codes of an identity provider, also while it is away, slow or wrong.
#include "shared/outbound/oidc/provider.h"
#include "tests/support/fakes/scripted_provider.h"

#include <atomic>
#include <thread>

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using core::ErrorCode;
using test::ScriptedProvider;

namespace {

oidc::ClientSettings settingsFor(const ScriptedProvider &provider,
                                 std::chrono::milliseconds timeout = test::deadlineTime)
{
    return {.issuer = provider.issuer(),
            .clientId = ScriptedProvider::clientId,
            .clientSecret = core::SecretBytes::copyOf(ScriptedProvider::clientSecret.toStdString()),
            .timeout = timeout};
}

qsizetype callsOf(const ScriptedProvider &provider, const QByteArray &target)
{
    const auto all = provider.requests();
    return std::count_if(all.begin(), all.end(),
                         [&](const auto &request) { return request.target == target; });
}

} // namespace

class TestOidcProvider : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void invalidMetadataIsRejectedWithCause_data()
    {
        QTest::addColumn<QByteArray>("document");
        QTest::addColumn<QString>("fault");
        const QByteArray ends =
            R"("authorization_endpoint":"https://i/a","token_endpoint":"https://i/t",)";
        QTest::newRow("good") << R"({"issuer":"https://i",)" + ends + R"("jwks_uri":"https://i/k"})"
                              << QString();
        QTest::newRow("other issuer")
            << R"({"issuer":"https://i/",)" + ends + R"("jwks_uri":"https://i/k"})"
            << u"SB_OIDC_ISSUER"_s;
        QTest::newRow("no keys") << R"({"issuer":"https://i",)" + ends + R"("x":1})"
                                 << u"jwks_uri"_s;
        QTest::newRow("plain HTTP")
            << R"({"issuer":"https://i",)" + ends + R"("jwks_uri":"http://i/k"})" << u"jwks_uri"_s;
        QTest::newRow("all tenants of Entra ID")
            << R"({"issuer":"https://login.example/{tenantid}/v2.0"})"_ba
            << u"https://login.example/TENANT-ID/v2.0"_s;
        QTest::newRow("a page") << "<html>"_ba << u"JSON"_s;
    }

    void invalidMetadataIsRejectedWithCause()
    {
        QFETCH(QByteArray, document);
        QFETCH(QString, fault);
        const auto read = oidc::metadataFrom(document, u"https://i"_s);
        QCOMPARE(read.has_value(), fault.isEmpty());
        if (!read)
            QVERIFY2(read.error().message.contains(fault), qPrintable(read.error().message));
    }

    /// Only builds an address.
    void googleLoginUsesAccessTypeParameterInsteadOfOfflineScope()
    {
        const auto pageOf = [](const QString &issuer) {
            const oidc::Provider provider({.issuer = issuer, .clientId = u"broker"_s});
            const oidc::Metadata metadata{.authorization = QUrl(u"https://login.example/a"_s)};
            const QUrl page = provider.loginPage(metadata, {.scopes = u"openid offline_access"_s});
            return page.query(QUrl::FullyDecoded);
        };
        const QString google = pageOf(u"https://accounts.google.com"_s);
        QVERIFY2(google.contains(u"access_type=offline&prompt=consent&scope=openid&"_s),
                 qPrintable(google));
        QVERIFY(pageOf(u"https://id.example"_s).contains(u"scope=openid offline_access&"_s));
    }

    void responsesAreCached()
    {
        ScriptedProvider scripted;
        const oidc::Provider provider(settingsFor(scripted));
        const auto keys = provider.keys();
        QVERIFY(keys);
        QVERIFY(provider.keys());
        QCOMPARE(callsOf(scripted, "/.well-known/openid-configuration"), 1);
        QCOMPARE(callsOf(scripted, "/keys"), 1);

        // A search for an unknown key finds new ones, but cannot be repeated at once.
        scripted.replaceKeys();
        const auto newer = provider.newKeys();
        QVERIFY(newer && *newer != *keys);
        scripted.replaceKeys();
        QCOMPARE(provider.newKeys().value(), *newer);
        QCOMPARE(callsOf(scripted, "/keys"), 2);

        // What is known serves while the provider is away.
        scripted.goAway();
        QCOMPARE(provider.keys().value(), *newer);
    }

    void concurrentCallsToSlowIssuerAreLimited()
    {
        ScriptedProvider scripted;
        const oidc::Provider provider(scripted.issuer(), outbound::everyNetwork());
        scripted.behave({.delay = 5s});
        std::atomic<int> refusedAtOnce = 0;
        std::vector<std::thread> callers;
        for (int caller = 0; caller < 8; ++caller)
            callers.emplace_back([&] {
                const auto response = provider.metadata();
                if (!response && response.error().message.contains(u"not responded yet"_s))
                    ++refusedAtOnce;
            });
        for (std::thread &caller : callers)
            caller.join();
        QCOMPARE(refusedAtOnce, 5);
    }

    void anUnreachableProviderIsReportedAsUnavailable()
    {
        ScriptedProvider scripted;
        const oidc::Provider provider(settingsFor(scripted));
        scripted.goAway();
        const auto away = provider.metadata();
        QVERIFY(!away);
        QCOMPARE(away.error().code, ErrorCode::Unavailable);
        QVERIFY(away.error().message.startsWith(scripted.issuer() + u"/.well-known/"_s));

        scripted.comeBack();
        // With the usual timeout of 5 s, this answer would be in time.
        scripted.behave({.delay = 4s});
        const oidc::Provider hasty(settingsFor(scripted, 500ms));
        const auto slow = hasty.metadata();
        QVERIFY(!slow);
        QCOMPARE(slow.error().code, ErrorCode::Unavailable);

        scripted.behave({.metadata = {{u"issuer"_s, u"https://elsewhere.example"_s}}});
        const auto wrong = provider.metadata();
        QVERIFY(!wrong);
        QCOMPARE(wrong.error().code, ErrorCode::InvalidValue);

        scripted.behave({});
        QVERIFY(provider.metadata());
        QTRY_VERIFY(hasty.metadata());
    }

    void temporaryErrorsAreReportedAsUnavailable_data()
    {
        QTest::addColumn<QString>("endpoint");
        QTest::addColumn<int>("status");
        for (const char *endpoint :
             {"jwks_uri", "authorization_endpoint", "token_endpoint", "userinfo_endpoint"}) {
            for (const int status : {404, 429, 500, 503})
                QTest::addRow("%s %d", endpoint, status) << QString::fromLatin1(endpoint) << status;
        }
    }

    void temporaryErrorsAreReportedAsUnavailable()
    {
        QFETCH(QString, endpoint);
        QFETCH(int, status);
        const test::ScriptedHttpServer failing(
            [status](const auto &) { return test::ScriptedResponse{.status = status}; });
        ScriptedProvider scripted;
        scripted.behave({.metadata = {{endpoint, failing.url().toString()}}});
        const oidc::Provider provider(settingsFor(scripted));
        const auto token = core::SecretBytes::copyOf("token");
        const auto codeOf = [](const auto &result) {
            return result ? std::nullopt : std::optional(result.error().code);
        };
        const auto code = endpoint == u"jwks_uri"            ? codeOf(provider.keys())
                          : endpoint == u"token_endpoint"    ? codeOf(provider.refresh(token))
                          : endpoint == u"userinfo_endpoint" ? codeOf(provider.userInfo(token))
                                                             : codeOf(provider.tryClient({}));
        QCOMPARE(failing.requests().size(), std::size_t(1));
        QVERIFY(code);
        QCOMPARE(code == ErrorCode::Unavailable, status != 404);
    }

    void refusedUsersAreDistinguishedFromOtherErrors_data()
    {
        QTest::addColumn<ErrorCode>("code");
        for (const char *refusal :
             {"invalid_grant", "interaction_required", "login_required",
              "account_selection_required", "access_denied", "consent_required"})
            QTest::newRow(refusal) << ErrorCode::InvalidCredentials;
        QTest::newRow("invalid_client") << ErrorCode::Unauthenticated;
        QTest::newRow("invalid_scope") << ErrorCode::InvalidValue;
    }

    /// Only a refusal of the person ends a session.
    void refusedUsersAreDistinguishedFromOtherErrors()
    {
        QFETCH(ErrorCode, code);
        ScriptedProvider scripted;
        scripted.behave({.refreshError = QString::fromLatin1(QTest::currentDataTag())});
        const oidc::Provider provider(settingsFor(scripted));
        const auto refused = provider.refresh(core::SecretBytes::copyOf("token"));
        QVERIFY(!refused);
        QCOMPARE(refused.error().code, code);
    }

    void errorsWithoutCodeAreRefusalsOnlyIfEmpty400_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<bool>("isRefusal");
        QTest::newRow("deleted user") << 400 << QByteArray() << true;
        QTest::newRow("refresh tokens turned off") << 403 << QByteArray() << false;
        QTest::newRow("proxy's page") << 400 << "<html>"_ba << false;
    }

    void errorsWithoutCodeAreRefusalsOnlyIfEmpty400()
    {
        QFETCH(int, status);
        QFETCH(QByteArray, body);
        QFETCH(bool, isRefusal);
        const test::ScriptedHttpServer failing([status, body](const auto &) {
            return test::ScriptedResponse{.status = status, .body = body};
        });
        ScriptedProvider scripted;
        scripted.behave({.metadata = {{u"token_endpoint"_s, failing.url().toString()}}});
        const oidc::Provider provider(settingsFor(scripted));
        const auto refused = provider.refresh(core::SecretBytes::copyOf("token"));
        QVERIFY(!refused);
        QCOMPARE(refused.error().code == ErrorCode::InvalidCredentials, isRefusal);
        QCOMPARE(refused.error().message.endsWith(u"to use refresh tokens."), !isRefusal);
    }

    void clientSecretIsSentInBodyIfProviderRequiresIt()
    {
        ScriptedProvider scripted;
        scripted.behave({.metadata = {{u"token_endpoint_auth_methods_supported"_s,
                                       QJsonArray{u"client_secret_post"_s}}}});
        const oidc::Provider provider(settingsFor(scripted));
        const auto refused = provider.exchange({.code = u"c&d"_s, .verifier = "v"});
        QVERIFY(!refused);
        QVERIFY2(refused.error().message.contains(u"invalid_client"_s),
                 qPrintable(refused.error().message));
        const auto request = scripted.requests().back();
        QVERIFY(request.header("authorization").isEmpty());
        const QUrlQuery form(QString::fromLatin1(request.body));
        QCOMPARE(form.queryItemValue(u"client_secret"_s, QUrl::FullyDecoded).toUtf8(),
                 ScriptedProvider::clientSecret);
        QCOMPARE(form.queryItemValue(u"code"_s, QUrl::FullyDecoded), u"c&d"_s);
    }
};

QTEST_GUILESS_MAIN(TestOidcProvider)
#include "tst_oidc_provider.moc"
