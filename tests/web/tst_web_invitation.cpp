// The first minutes of an invited colleague: the password, the second factor and an incomplete
// list.
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/broker/played_agent.h"
#include "tests/support/fakes/authenticator_app.h"
#include "tests/support/programs/serve_process.h"
#include "tests/support/services/secret_rows.h"
#include "tests/web/visitor.h"

#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestWebInvitation : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void aColleagueSetsPasswordAndSecondFactor()
    {
        const quint16 port = test::freePort();
        bool isStrict = false;
        test::BrokerFixture broker([&](config::ServerConfig &config) {
            config.publicUrl = config.pagesUrl = u"http://localhost:%1"_s.arg(port);
            config.requiresSecondFactor = isStrict;
            if (isStrict)
                config.listen.port = port;
        });
        // The administrator has no second factor, so only the colleague's server requires one.
        isStrict = true;
        const auto strict = broker.startAnother();
        const QString role = broker.value("SELECT id FROM roles WHERE name = 'developer'");
        const test::Reply made = broker.post(
            u"/api/v1/invitations"_s, u"admin"_s,
            QJsonDocument(QJsonObject{{u"email"_s, u"nina@example.org"_s}, {u"role_id"_s, role}})
                .toJson());
        QVERIFY2(made.status == 201, made.body.constData());
        const QString link = made.object().value("url"_L1).toString();
        const QString own = u"a password of my own"_s;

        test::Visitor person;
        person.screens = {{1366, 768}, {390, 844}};
        person.startAfresh();
        person.open(link);
        person.see(
            u"admin (admin@example.org) invited you. You will sign in as nina@example.org."_s);
        person.type(u"New password"_s, u"password1234"_s);
        person.type(u"Confirm new password"_s, u"password1234"_s);
        person.press(u"Set password"_s);
        person.see(u"password is too easy to guess."_s);
        person.type(u"New password"_s, own);
        person.type(u"Confirm new password"_s, u"another long password"_s);
        person.checkLayout(u"invitation"_s);
        person.press(u"Set password"_s);
        person.see(u"The new passwords do not match."_s);
        person.type(u"Confirm new password"_s, own);
        person.press(u"Set password"_s);
        person.see(u"This server requires a second factor."_s);
        person.expect(u"location.hash === ''"_s);
        person.press(u"Continue"_s);
        person.see(u"Scan this"_s);
        QVERIFY(!QTest::currentTestFailed());
        const test::AuthenticatorApp app(person.browser.textOf(u".app-key"_s));
        person.type(u"Code"_s, QString::fromLatin1(app.code()));
        person.press(u"Enable second factor"_s);
        person.see(u"Save your recovery codes"_s);
        person.press(u"Continue"_s);
        person.see(u"Account"_s);

        test::PlayedAgent agent(broker, test::servedVault(u"eu"_s, u"kv"_s));
        agent.fail(agent.beginDiscovery(), u"Vault does not have this mount."_s);
        broker.sql(test::listedSecret("us", "vault", "shop/db", "kv"));
        person.open(u"http://localhost:%1/secrets"_s.arg(port));
        person.see(u"1 secret"_s);
        person.see(u"Secrets from store “eu” may be missing."_s);
        person.see(u"Vault does not have this mount."_s);

        person.startAfresh();
        person.open(link);
        person.see(u"This invitation cannot be used"_s);
        person.checkLayout(u"invitation-used"_s);
        person.press(u"Sign in"_s);
        person.see(u"Email address"_s);
    }
};

QTEST_GUILESS_MAIN(TestWebInvitation)
#include "tst_web_invitation.moc"
