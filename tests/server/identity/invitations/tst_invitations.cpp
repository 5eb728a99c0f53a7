// An invitation opens only the account that it has created, once, and only while nothing has ended
// it.
#include "server/identity/invitations/invitation_links.h"
#include "tests/support/broker/notified_workflows.h"
#include "tests/support/broker/provider_fixture.h"
#include "tests/support/fakes/smtp_server.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;
using test::SmtpServer;

namespace {

const QString invitationsPath = u"/api/v1/invitations"_s;
const QByteArray chosenPassword = "a password of my own";

void withPages(config::ServerConfig &config)
{
    config.publicUrl = config.pagesUrl = u"https://sb.example.org"_s;
}

void useMailServer(config::ServerConfig &config, const SmtpServer &mail)
{
    test::allowReceivers(config);
    config.notifications.mail.url = QUrl(u"smtp://localhost:%1"_s.arg(mail.port()));
    config.notifications.mail.from = u"sb@example.org"_s;
}

QByteArray bodyOf(const QJsonObject &body)
{
    return QJsonDocument(body).toJson();
}

Reply invite(BrokerFixture &fixture, const QString &email, const QByteArray &role = {},
             const QString &by = u"admin"_s)
{
    QJsonObject body{{u"email"_s, email}};
    if (!role.isEmpty())
        body.insert(u"role_id"_s,
                    fixture.value("SELECT id FROM roles WHERE name = '" + role + "'"));
    return fixture.post(invitationsPath, by, bodyOf(body));
}

QString memberOf(const Reply &reply, const char *name)
{
    return reply.object().value(QLatin1StringView(name)).toString();
}

QByteArray tokenIn(const QString &text)
{
    static const QRegularExpression link(uR"(https://sb\.example\.org/invitation#([\w-]{43}))"_s);
    return link.match(text).captured(1).toLatin1();
}

QByteArray tokenIn(const Reply &made)
{
    return tokenIn(memberOf(made, "url"));
}

QByteArray tokenIn(const test::ReceivedMail &mail)
{
    return tokenIn(QString::fromUtf8(mail.part("text/plain")));
}

Reply openLink(BrokerFixture &fixture, const QByteArray &token)
{
    return fixture.post(invitationsPath + u"/open"_s, {},
                        bodyOf({{u"token"_s, QString::fromLatin1(token)}}));
}

test::Call acceptance(const QByteArray &token, const QByteArray &password = chosenPassword)
{
    return {.method = "POST",
            .path = invitationsPath + u"/accept"_s,
            .body = bodyOf({{u"token"_s, QString::fromLatin1(token)},
                            {u"password"_s, QString::fromLatin1(password)}})};
}

Reply acceptLink(BrokerFixture &fixture, const QByteArray &token)
{
    return fixture.http->send(acceptance(token));
}

Reply logIn(BrokerFixture &fixture, const QByteArray &email,
            const QByteArray &password = chosenPassword)
{
    return fixture.post(u"/api/v1/auth/login"_s, {},
                        bodyOf({{u"email"_s, QString::fromLatin1(email)},
                                {u"password"_s, QString::fromLatin1(password)}}));
}

Reply shownNow(BrokerFixture &fixture, const Reply &made)
{
    return fixture.get(invitationsPath + u'/' + memberOf(made, "id"), u"admin"_s);
}

QString statusNow(BrokerFixture &fixture, const Reply &made)
{
    return memberOf(shownNow(fixture, made), "status");
}

/// Sends a PUT below the account of the invitation, and returns its status.
int changeAccount(BrokerFixture &fixture, const Reply &made, const QString &part,
                  const QByteArray &body)
{
    return fixture
        .call("PUT", u"/api/v1/users/"_s + memberOf(made, "user_id") + part, u"admin"_s, body)
        .status;
}

} // namespace

class TestInvitations : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void linkActivatesOnlyInvitedAccountOnce();
    void onlyOneOfTwoConcurrentAcceptancesSucceeds();
    void invitingExistingAccountIsConflict();
    void reinvitingUserInvalidatesPreviousLink();
    void accountChangesInvalidateLink();
    void linkingProviderIdentityInvalidatesLink();
    void invitationCannotExceedInvitersPermissions();
    void invalidOrRepeatedCallsDoNotCreateInvitations();
    void tokenGuessingIsRateLimited();
    void linkIsEmailedButNotStoredInPlaintext();
    void failedEmailReportsCause();
    void invitationWithIdentityProviderDoesNotCreateAccount();
};

void TestInvitations::linkActivatesOnlyInvitedAccountOnce()
{
    BrokerFixture fixture(withPages);
    const Reply ben = invite(fixture, u" Ben@Example.org"_s, "developer");
    const Reply eve = invite(fixture, u"eve@example.org"_s);
    QVERIFY2(ben.status == 201, ben.body.constData());
    QCOMPARE(memberOf(ben, "status"), u"shown"_s);
    QCOMPARE(ben.json()[u"roles"], QJsonValue(QJsonArray{u"developer"_s}));
    QCOMPARE(fixture.count("invitations WHERE expires_at = created_at + interval '72 hours' AND "
                           "sealed_link IS NULL AND link_digest = sha256('" +
                           tokenIn(ben) + "')"),
             1);
    QVERIFY(!shownNow(fixture, ben).body.contains(tokenIn(ben)));

    // The colleague tries to log in too early, until the address is locked.
    for (int attempt = 0; attempt < 5; ++attempt)
        QCOMPARE(logIn(fixture, "ben@example.org").status, 401);
    const Reply opened = openLink(fixture, tokenIn(ben));
    QCOMPARE(opened.object(), (QJsonObject{{u"email"_s, u"ben@example.org"_s},
                                           {u"inviter_name"_s, u"admin"_s},
                                           {u"inviter_email"_s, u"admin@example.org"_s}}));
    QCOMPARE(fixture.http->send(acceptance(tokenIn(ben), "ben@example.org")).error(),
             u"invalid_value"_s);
    QCOMPARE(acceptLink(fixture, tokenIn(ben)).status, 204);

    const Reply login = logIn(fixture, "ben@example.org");
    QCOMPARE(login.status, 200);
    const Reply me =
        fixture.http->send({.path = u"/api/v1/users/me"_s,
                            .headers = test::bearer(memberOf(login, "token").toUtf8())});
    QCOMPARE(memberOf(me, "id"), memberOf(ben, "user_id"));
    QVERIFY(me.body.contains("secret.request") && !me.json()[u"must_change_password"].toBool());
    QCOMPARE(logIn(fixture, "eve@example.org").status, 401);

    const Reply again = fixture.http->send(acceptance(tokenIn(ben), "the password of a thief"));
    QCOMPARE(again.status, 404);
    QCOMPARE(memberOf(again, "detail"), memberOf(openLink(fixture, "unknown"), "detail"));
    QCOMPARE(logIn(fixture, "ben@example.org").status, 200);
    QCOMPARE(invite(fixture, u"ben@example.org"_s).error(), u"conflict"_s);

    const QJsonArray all = fixture.get(invitationsPath, u"admin"_s).json().toArray();
    QCOMPARE(all.size(), 2);
    QCOMPARE(all.at(0)[u"status"], u"accepted"_s);
    QCOMPARE(all.at(1)[u"id"], memberOf(eve, "id"));
    QVERIFY(fixture.get(invitationsPath + u"?limit=1"_s, u"admin"_s)
                .header("link")
                .contains("cursor="));
    const QByteArray account = "'user:" + memberOf(ben, "user_id").toLatin1() + "'";
    QCOMPARE(fixture.count("audit_events WHERE action IN ('user.create', 'user.invite') AND "
                           "resource = " +
                           account),
             2);
    QCOMPARE(fixture.count("audit_events WHERE action = 'user_role.grant'"), 1);
    QCOMPARE(fixture.count("audit_events WHERE action = 'user.accept_invitation' AND actor = " +
                           account),
             1);
}

void TestInvitations::onlyOneOfTwoConcurrentAcceptancesSucceeds()
{
    BrokerFixture fixture(withPages);
    const QByteArray token = tokenIn(invite(fixture, u"ben@example.org"_s));
    QCOMPARE(fixture.http->send(acceptance(token, "password1234")).error(), u"invalid_value"_s);
    const QByteArrayList passwords{"the first long password", "the second long password"};
    const std::vector<Reply> replies =
        fixture.http->sendAll({acceptance(token, passwords[0]), acceptance(token, passwords[1])});
    QCOMPARE(replies[0].status + replies[1].status, 204 + 404);
    QCOMPARE(logIn(fixture, "ben@example.org", passwords[replies[0].status == 204 ? 0 : 1]).status,
             200);
}

void TestInvitations::invitingExistingAccountIsConflict()
{
    BrokerFixture fixture(withPages);
    fixture.addServiceAccount(u"robot"_s);
    // SCIM and a link to the identity provider leave such accounts.
    fixture.sql("INSERT INTO users (email) VALUES ('bare@example.org')");
    QCOMPARE(invite(fixture, u"worked@example.org"_s).status, 201);
    fixture.sql("UPDATE users SET last_login_at = now() WHERE email LIKE 'worked@%'");
    for (const QString &name : {u"ADMIN"_s, u"nobody"_s, u"robot"_s, u"bare"_s, u"worked"_s})
        QCOMPARE(invite(fixture, name + u"@example.org"_s, "approver").error(), u"conflict"_s);
    QCOMPARE(fixture.count("invitations"), 1);
    QCOMPARE(fixture.count("audit_events WHERE action = 'user_role.grant'"), 0);
}

void TestInvitations::reinvitingUserInvalidatesPreviousLink()
{
    BrokerFixture fixture(withPages);
    const Reply first = invite(fixture, u"ben@example.org"_s, "developer");
    const Reply second = invite(fixture, u"ben@example.org"_s, "developer");
    QCOMPARE(memberOf(second, "user_id"), memberOf(first, "user_id"));
    QCOMPARE(acceptLink(fixture, tokenIn(first)).status, 404);
    QCOMPARE(shownNow(fixture, first).status, 404);

    fixture.sql("UPDATE invitations SET expires_at = now()");
    QCOMPARE(statusNow(fixture, second), u"expired"_s);
    QCOMPARE(openLink(fixture, tokenIn(second)).status, 404);
    QCOMPARE(acceptLink(fixture, tokenIn(second)).status, 404);

    const Reply third = invite(fixture, u"ben@example.org"_s, "auditor");
    QCOMPARE(third.json()[u"roles"], QJsonValue(QJsonArray{u"auditor"_s, u"developer"_s}));
    QCOMPARE(acceptLink(fixture, tokenIn(third)).status, 204);
    QCOMPARE(fixture.count("audit_events WHERE metadata->>'renewed' = 'true'"), 2);
}

void TestInvitations::accountChangesInvalidateLink()
{
    BrokerFixture fixture(withPages);
    const QString boss = fixture.addUser(u"boss"_s, {u"admin"_s}).toString(QUuid::WithoutBraces);
    const Reply untouched = invite(fixture, u"untouched@example.org"_s);
    QCOMPARE(changeAccount(fixture, untouched, {}, R"({"display_name":"Una"})"), 204);

    // Undoing a change does not bring the link back.
    const Reply disabled = invite(fixture, u"disabled@example.org"_s);
    QCOMPARE(changeAccount(fixture, disabled, u"/enabled"_s, R"({"enabled":false})"), 204);
    QCOMPARE(invite(fixture, u"disabled@example.org"_s).error(), u"conflict"_s);
    QCOMPARE(changeAccount(fixture, disabled, u"/enabled"_s, R"({"enabled":true})"), 204);
    const Reply moved = invite(fixture, u"moved@example.org"_s);
    QCOMPARE(changeAccount(fixture, moved, {}, R"({"email":"other@example.org"})"), 204);
    QCOMPARE(changeAccount(fixture, moved, {}, R"({"email":"moved@example.org"})"), 204);
    const Reply set = invite(fixture, u"set@example.org"_s);
    QCOMPARE(changeAccount(fixture, set, u"/password"_s, R"({"password":"set by an admin"})"), 204);
    const Reply orphan = invite(fixture, u"orphan@example.org"_s, "admin", u"boss"_s);
    QCOMPARE(fixture
                 .call("PUT", u"/api/v1/users/%1/enabled"_s.arg(boss), u"admin"_s,
                       R"({"enabled":false})")
                 .status,
             204);

    for (const Reply &made : {disabled, moved, set, orphan}) {
        QCOMPARE(tokenIn(made).size(), 43);
        QCOMPARE(openLink(fixture, tokenIn(made)).status, 404);
        QCOMPARE(acceptLink(fixture, tokenIn(made)).status, 404);
        QCOMPARE(statusNow(fixture, made), u"ended"_s);
    }
    QCOMPARE(openLink(fixture, tokenIn(untouched)).status, 200);
    QCOMPARE(invite(fixture, u"set@example.org"_s).error(), u"conflict"_s);
    // A mistyped address can be corrected, and then invited.
    QCOMPARE(changeAccount(fixture, moved, {}, R"({"email":"right@example.org"})"), 204);
    const Reply corrected = invite(fixture, u"right@example.org"_s);
    QCOMPARE(memberOf(corrected, "user_id"), memberOf(moved, "user_id"));
    QCOMPARE(memberOf(openLink(fixture, tokenIn(corrected)), "email"), u"right@example.org"_s);
}

void TestInvitations::linkingProviderIdentityInvalidatesLink()
{
    test::ProviderFixture company;
    BrokerFixture &fixture = company.broker();
    const auto restart = [&](bool hasProvider) {
        company.adjust = [hasProvider](config::ServerConfig &config) {
            withPages(config);
            if (!hasProvider)
                config.providerLogin.client.issuer.clear();
        };
        company.restart();
    };
    restart(false);
    const Reply made = invite(fixture, u"ben@example.org"_s);
    QCOMPARE(openLink(fixture, tokenIn(made)).status, 200);
    restart(true);
    QCOMPARE(changeAccount(fixture, made, u"/identity"_s, R"({"subject":"ben"})"), 204);
    QCOMPARE(acceptLink(fixture, tokenIn(made)).status, 404);
    restart(false);
    QCOMPARE(invite(fixture, u"ben@example.org"_s).error(), u"conflict"_s);
}

void TestInvitations::invitationCannotExceedInvitersPermissions()
{
    BrokerFixture fixture(withPages);
    fixture.sql(R"(INSERT INTO roles (name, permissions) VALUES ('desk', '["user.edit"]'),
                   ('granter', '["user.edit","user_role.edit"]'))");
    fixture.addUser(u"desk"_s, {u"desk"_s});
    fixture.addUser(u"granter"_s, {u"granter"_s});
    const QUuid standIn = fixture.addUser(u"stand-in"_s, {u"admin"_s});
    fixture.sql("UPDATE user_roles SET ends_at = now() + interval '1 day' WHERE user_id = '" +
                standIn.toByteArray(QUuid::WithoutBraces) + "'");
    const QString ben = u"ben@example.org"_s;
    QCOMPARE(invite(fixture, ben, "desk", u"desk"_s).error(), u"missing_permission"_s);
    QCOMPARE(invite(fixture, ben, "developer", u"granter"_s).error(), u"escalation"_s);
    QCOMPARE(invite(fixture, ben, "developer", u"stand-in"_s).error(), u"escalation"_s);
    QCOMPARE(fixture.count("users WHERE email LIKE 'ben@%'"), 0);

    // A renewal is a way into the account, with the roles that it has by then.
    QCOMPARE(invite(fixture, ben, {}, u"desk"_s).status, 201);
    const Reply strong = invite(fixture, ben, "approver");
    for (const QString &who : {u"desk"_s, u"granter"_s, u"stand-in"_s})
        QCOMPARE(invite(fixture, ben, {}, who).error(), u"escalation"_s);
    QCOMPARE(openLink(fixture, tokenIn(strong)).status, 200);
}

void TestInvitations::invalidOrRepeatedCallsDoNotCreateInvitations()
{
    {
        BrokerFixture withoutPages;
        QCOMPARE(invite(withoutPages, u"ben@example.org"_s).error(), u"wrong_state"_s);
    }
    BrokerFixture fixture(withPages);
    QCOMPARE(invite(fixture, u"ben"_s).error(), u"invalid_value"_s);
    QCOMPARE(fixture
                 .post(invitationsPath, u"admin"_s,
                       bodyOf({{u"email"_s, u"ben@example.org"_s},
                               {u"role_id"_s, u"00000000-0000-4000-8000-00000000000a"_s}}))
                 .error(),
             u"invalid_value"_s);
    QCOMPARE(fixture.count("users WHERE email LIKE 'ben%'"), 0);

    const client::HttpHeaders key{{"Idempotency-Key"_ba, "once"_ba}};
    const QByteArray body = R"({"email":"ben@example.org"})";
    const QByteArray token = tokenIn(fixture.post(invitationsPath, u"admin"_s, body, key));
    const Reply repeated = fixture.post(invitationsPath, u"admin"_s, body, key);
    QCOMPARE(repeated.error(), u"already_done"_s);
    QVERIFY(!repeated.body.contains(token));
    QCOMPARE(openLink(fixture, token).status, 200);
}

void TestInvitations::tokenGuessingIsRateLimited()
{
    BrokerFixture fixture(withPages);
    // The allowance returns while the test runs, by one call in two seconds.
    const auto isLimited = [&](const auto &call) {
        for (int tried = 0; tried < 3 * services::InvitationLinks::callsPerMinute; ++tried) {
            if (call(fixture, "guess"_ba).error() == u"rate_limited")
                return true;
        }
        return false;
    };
    QVERIFY(isLimited(openLink));
    QVERIFY(isLimited(acceptLink));
}

void TestInvitations::linkIsEmailedButNotStoredInPlaintext()
{
    SmtpServer mail(test::receiverIdentity().configuration);
    bool delivers = false;
    BrokerFixture fixture([&](config::ServerConfig &config) {
        withPages(config);
        useMailServer(config, mail);
        config.hasPeriodicWork = delivers;
    });
    QCOMPARE(invite(fixture, u"bën@example.org"_s).error(), u"invalid_value"_s);
    QCOMPARE(invite(fixture, u"ben@example.org"_s).status, 201);
    const Reply ben = invite(fixture, u"ben@example.org"_s);
    QCOMPARE(memberOf(ben, "status"), u"queued"_s);
    QVERIFY(!ben.object().contains(u"url"));
    const Reply gone = invite(fixture, u"gone@example.org"_s);
    QCOMPARE(changeAccount(fixture, gone, u"/enabled"_s, R"({"enabled":false})"), 204);
    const Reply diverted = invite(fixture, u"eve@example.org"_s);
    fixture.sql("UPDATE notification_outbox SET channel = 'email:thief@example.org' WHERE channel "
                "LIKE '%eve@%'");
    const QByteArray stored =
        fixture
            .value("SELECT concat((SELECT string_agg(i::text || encode(coalesce(sealed_link, ''), "
                   "'escape'), '') FROM invitations i), (SELECT string_agg(o::text, '') FROM "
                   "notification_outbox o), (SELECT string_agg(a::text, '') FROM audit_events a))")
            .toUtf8();
    QCOMPARE(fixture.count("invitations WHERE sealed_link IS NOT NULL"), 2);

    // Another server sends what waits: neither the replaced mail, nor the ended or diverted one.
    delivers = true;
    const auto sender = fixture.startAnother();
    QTRY_COMPARE(fixture.count("notification_outbox WHERE finished_at IS NULL"), 0);
    QCOMPARE(mail.mails().size(), std::size_t{1});
    const test::ReceivedMail letter = mail.mails().front();
    QCOMPARE(letter.to, "<ben@example.org>"_ba);
    QVERIFY(letter.content.contains("Subject: admin (admin@example.org) invited you"));
    const QByteArray token = tokenIn(letter);
    QCOMPARE(token.size(), 43);
    QVERIFY(letter.part("text/html").contains(token));
    QVERIFY(stored.contains("ben@example.org") && !stored.contains(token));
    QCOMPARE(statusNow(fixture, ben), u"sent"_s);
    QCOMPARE(statusNow(fixture, diverted), u"failed"_s);
    QCOMPARE(fixture.count("invitations WHERE sealed_link IS NOT NULL"), 0);
    QCOMPARE(acceptLink(fixture, token).status, 204);
}

void TestInvitations::failedEmailReportsCause()
{
    SmtpServer mail(test::receiverIdentity().configuration);
    mail.recipientReply = "451 4.7.1 we dislike https://sb.example.org/invitation#QuotedSecret";
    BrokerFixture fixture([&](config::ServerConfig &config) {
        withPages(config);
        useMailServer(config, mail);
    });
    const Reply made = invite(fixture, u"ben@example.org"_s);
    QTRY_VERIFY(memberOf(shownNow(fixture, made), "mail_error").contains(u"we dislike"));
    const Reply waiting = shownNow(fixture, made);
    QCOMPARE(memberOf(waiting, "status"), u"queued"_s);
    QVERIFY(memberOf(waiting, "status_text").contains(u"will retry"));
    QVERIFY(!waiting.body.contains("QuotedSecret"));
    QCOMPARE(fixture.count("invitations WHERE sealed_link IS NOT NULL"), 1);

    mail.recipientReply = "550 5.1.1 no such mailbox";
    fixture.sql("UPDATE notification_outbox SET due_at = now()");
    QTRY_COMPARE(statusNow(fixture, made), u"failed"_s);
    QVERIFY(memberOf(shownNow(fixture, made), "status_text").contains(u"no such mailbox"));
    QCOMPARE(fixture.count("invitations WHERE sealed_link IS NOT NULL"), 0);
}

void TestInvitations::invitationWithIdentityProviderDoesNotCreateAccount()
{
    SmtpServer mail(test::receiverIdentity().configuration);
    test::ProviderFixture company;
    BrokerFixture &fixture = company.broker();
    const QString ben = u"ben@example.org"_s;
    const QString start = test::ProviderFixture::publicUrl + u'/';
    QCOMPARE(invite(fixture, ben, "developer").error(), u"invalid_value"_s);
    QCOMPARE(memberOf(invite(fixture, ben), "url"), start);

    company.adjust = [&](config::ServerConfig &config) {
        useMailServer(config, mail);
        config.pagesUrl = config.publicUrl;
    };
    company.restart();
    const Reply made = invite(fixture, ben);
    QVERIFY2(made.status == 201 && !made.object().contains(u"user_id"), made.body.constData());
    QTRY_COMPARE(statusNow(fixture, made), u"sent"_s);
    const QByteArray text = mail.mails().at(0).part("text/plain");
    QVERIFY2(text.contains("Sign in: " + start.toLatin1()) && !text.contains('#'),
             text.constData());
    QCOMPARE(fixture.count("users WHERE email LIKE 'ben@%'"), 0);
    QCOMPARE(fixture.count("invitations WHERE link_digest IS NULL"), 1);

    // No mail promises a login that would fail.
    company.adjust = [](config::ServerConfig &config) {
        config.providerLogin.createsUsers = false;
    };
    company.restart();
    QCOMPARE(invite(fixture, ben).error(), u"wrong_state"_s);
    QCOMPARE(invite(fixture, u"developer@example.org"_s).status, 201);
    fixture.sql("UPDATE users SET enabled = false WHERE email LIKE 'nobody@%'");
    QCOMPARE(invite(fixture, u"nobody@example.org"_s).error(), u"conflict"_s);
}

QTEST_GUILESS_MAIN(TestInvitations)
#include "tst_invitations.moc"
