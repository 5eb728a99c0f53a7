// Released programs read these texts, so their words must stay.
#include "server/agents/store_health.h"
#include "server/requests/query/summary_rules.h"
#include "shared/api/change_text.h"
#include "tests/support/broker/secret_fixture.h"
#include "tests/support/fakes/authenticator_app.h"
#include "tests/support/fakes/soft_security_key.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestReleasedTexts : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    /// Console and browser offer the key if they find the address.
    void loginErrorIncludesSecurityKeyPageUrl()
    {
        test::SecretFixture fixture([](config::ServerConfig &config) {
            config.publicUrl = u"https://broker.example.org"_s;
        });
        const QString password = QString::fromLatin1(test::BrokerFixture::password);
        const auto post = [&fixture](const QString &path, const QJsonObject &body) {
            return fixture.send("POST", u"/auth/second-factor"_s + path, body, u"developer"_s)
                .json();
        };
        const test::AuthenticatorApp app(
            post({}, {{u"password"_s, password}})[u"secret"].toString());
        const QJsonValue code = post(
            u"/confirm"_s, {{u"code"_s, QString::fromLatin1(app.code())}})[u"recovery_codes"][0];
        const QString address =
            post(u"/security-keys"_s, {{u"password"_s, password}, {u"code"_s, code}})[u"url"]
                .toString();
        const test::SoftSecurityKey key("https://broker.example.org", "broker.example.org");
        const QByteArray added = key.added(address.section(u'#', 1).section(u'/', 0, 0).toLatin1());
        QCOMPARE(
            fixture.post(u"/api/v1/auth/second-factor/security-keys/confirm"_s, {}, added).status,
            204);

        const test::Reply login =
            fixture.send("POST", u"/auth/login"_s,
                         {{u"email"_s, u"developer@example.org"_s}, {u"password"_s, password}}, {});
        QCOMPARE(
            login.json()[u"errors"][1][u"detail"].toString(),
            u"Your security key gives you a code at https://broker.example.org/security-key"_s);
    }

    /// Agents begin their error with these words.
    void undoFailureTextMatchesDatabaseFunction()
    {
        const QString words = u"The undo would overwrite newer values"_s;
        QCOMPARE(api::undoFoundNewerValues.toString(), words);
        test::BrokerFixture fixture;
        QVERIFY(fixture.value("SELECT pg_get_functiondef('sb_changed_since'::regproc)")
                    .contains(u"'%1'"_s.arg(words)));
    }

    /// Consoles take the store's name from the label. That of 0.7.0 cuts the sentences of an effect
    /// at the colon and after the folder.
    void folderAndEffectTextsKeepTheirFormat()
    {
        test::SecretFixture fixture;
        test::PlayedAgent agent(fixture, test::servedVault(u"eu"_s, u"kv"_s));
        agent.discover({{u"crm/db"_s, 1}, {u"crm/mail"_s, 1}, {u"shop/db"_s, 1}});
        fixture.sql("INSERT INTO stores (provider_type, name, auto_discover) VALUES ('vault', "
                    "'us', false)");
        QCOMPARE(fixture.read(u"/coverage"_s)[u"rows"][0][u"folder"].toString(),
                 u"eu:(everything)"_s);

        const auto rowOfRule = [&fixture](const QString &folder, int approvals) {
            const QString workflow = fixture.value(
                u"INSERT INTO workflow_definitions (name, min_approvers) VALUES ('%1', %2) RETURNING id"_s
                    .arg(folder)
                    .arg(approvals)
                    .toUtf8());
            const QJsonObject selector{{u"cluster_name"_s, u"eu"_s},
                                       {u"secret_ref_prefix"_s, QString(folder + u'/')}};
            const QJsonObject policy = fixture.create(
                u"/policies"_s,
                {{u"name"_s, folder}, {u"workflow_id"_s, workflow}, {u"selector"_s, selector}});
            return policy[u"effect"][u"rows"][0];
        };
        QCOMPARE(rowOfRule(u"crm"_s, 2)[u"text"].toString(),
                 u"2 secrets get stricter: eu:crm/ needs 2 approvers instead of 1 approver."_s);
        const QJsonValue weaker = rowOfRule(u"shop"_s, 0);
        QVERIFY(weaker[u"is_weaker"].toBool());
        QCOMPARE(weaker[u"text"].toString(),
                 u"1 secret gets WEAKER: eu:shop/ needs no approval instead of 1 approver."_s);
    }

    /// Clients add the address that they called.
    void unknownPathErrorKeepsItsFirstSentence()
    {
        test::BrokerFixture fixture;
        const test::Reply reply = fixture.get(u"/api/v1/nothing"_s, u"admin"_s);
        QVERIFY2(reply.body.contains("\"There is no such path."), reply.body.constData());
    }

    /// Released servers have stored notes with this prefix, which marks a store as failing.
    void failedDiscoveryNoteKeepsItsPrefix()
    {
        QCOMPARE(domain::failedDiscoveryNote({}), u"The last discovery has failed: "_s);
    }

    /// Consoles find the secret's name by the words after it.
    void aDeletionSummaryKeepsItsForm()
    {
        api::AccessRequest request;
        request.type = api::RequestType::Patch;
        request.deletesSecret = true;
        request.targetProviderType = u"vault"_s;
        request.effectiveRef = u"shop/db"_s;
        const QString sentence = domain::summaryOf(request, {}).sentence;
        QVERIFY2(sentence.contains(u"shop/db with all"), qPrintable(sentence));
    }

    /// Consoles put the permission into words.
    void permissionErrorNamesMissingPermission()
    {
        test::SecretFixture fixture;
        const test::Reply report = fixture.get(u"/api/v1/reports/access"_s, u"developer"_s);
        QVERIFY2(report.body.contains(
                     "\"You need the permission audit.read, granted without a scope.\""),
                 report.body.constData());
        const test::Reply request =
            fixture.trySubmit(test::SecretFixture::readOf(u"shop/db"_s, {}), u"auditor"_s);
        QVERIFY2(request.body.contains("\"You need the permission secret.request.\""),
                 request.body.constData());
    }
};

QTEST_GUILESS_MAIN(TestReleasedTexts)
#include "tst_released_texts.moc"
