// `sbctl user invite` and `sbctl user invitations`.
#include "tests/cli/sbctl_fixture.h"
#include "tests/cli/text_checks.h"
#include "tests/support/fakes/smtp_server.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::SbctlFixture;
using test::SbctlRun;

class TestSbctlInvitations : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void invitationLinksArePrintedIfNoMailServerIsConfigured()
    {
        SbctlFixture fixture(
            test::ProgramFixture::Environment{{u"SB_PUBLIC_URL"_s, u"https://sb.example.org"_s}});
        fixture.login(u"admin"_s);
        const SbctlRun run = fixture.runLine(
            u"admin"_s, u"user invite ben@example.org , admin@secret-broker.dev Ben@example.org "
                        "eve@example.org --role developer"_s);
        // One person's refusal does not stop the others.
        VERIFY_MATCH(run.ending(), u"^6 .*admin@secret-broker.dev already has an account"_s);
        VERIFY_MATCH(run.ending(), u"Not invited: “admin@secret-broker.dev”\\.\\s*$"_s);
        const QString line =
            uR"(@example.org \(developer\): https://sb.example.org/invitation#[\w-]{43}\n)"_s;
        VERIFY_MATCH(QString::fromUtf8(run.out), u"^ben%1eve%1$"_s.arg(line));

        const SbctlRun renewed =
            fixture.runLine(u"admin"_s, u"user invite ben@example.org -o json"_s);
        QVERIFY2(renewed.exitCode == 0, renewed.error.constData());
        VERIFY_MATCH(renewed.json()[0][u"url"].toString(), u"/invitation#"_s);
        const QString listed =
            QString::fromUtf8(fixture.runLine(u"admin"_s, u"user invitations"_s).out);
        VERIFY_MATCH(listed, u"eve@example.org .*developer.* shown"_s);
        QVERIFY(!listed.contains(u'#'));

        fixture.login(u"developer"_s);
        const SbctlRun denied =
            fixture.runLine(u"developer"_s, u"user invite a@example.org b@example.org"_s);
        QCOMPARE(denied.exitCode, 4);
        QCOMPARE(denied.error.count("missing_permission"), 1);
        VERIFY_MATCH(denied.ending(), u"Not invited: “a@example.org”, “b@example.org”"_s);
    }

    void theExitCodeReflectsEmailDelivery()
    {
        test::SmtpServer mail;
        SbctlFixture fixture(test::ProgramFixture::Environment{
            {u"SB_PUBLIC_URL"_s, u"https://sb.example.org"_s},
            {u"SB_SMTP_URL"_s, u"smtp://127.0.0.1:%1"_s.arg(mail.port())},
            {u"SB_SMTP_FROM"_s, u"sb@example.org"_s},
            {u"SB_SMTP_REQUIRE_TLS"_s, u"false"_s}});
        fixture.login(u"admin"_s);
        const auto invite = [&](const QString &name) {
            const SbctlRun run =
                fixture.runLine(u"admin"_s, u"user invite %1@example.org"_s.arg(name));
            return u"%1 %2"_s.arg(QString::number(run.exitCode), QString::fromUtf8(run.out));
        };
        QCOMPARE(invite(u"ben"_s), u"0 ben@example.org (no role): The email was sent.\n"_s);
        QCOMPARE(mail.mails().size(), std::size_t{1});
        mail.recipientReply = "550 5.1.1 no such mailbox";
        VERIFY_MATCH(invite(u"eve"_s), u"^1 .*could not be sent.*no such mailbox"_s);
        mail.recipientReply = "451 4.3.0 busy";
        VERIFY_MATCH(invite(u"kim"_s), u"^7 .*will retry.*busy"_s);
    }
};

QTEST_GUILESS_MAIN(TestSbctlInvitations)
#include "tst_sbctl_invitations.moc"
