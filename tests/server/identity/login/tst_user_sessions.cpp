// The list of a user's sessions, and how they are ended.
#include "shared/contract/routes.h"
#include "tests/support/broker/broker_fixture.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;
namespace routes = contract::routes;

class TestUserSessions : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<BrokerFixture> m_fixture;

    /// Logs in as the program that `userAgent` describes. Returns the token.
    QByteArray logIn(const QString &name, const QByteArray &userAgent)
    {
        const Reply reply =
            m_fixture->post(QString::fromLatin1(routes::login), {},
                            R"({"email":")" + name.toLatin1() + R"(@example.org","password":")" +
                                BrokerFixture::password + R"("})",
                            {{"User-Agent", userAgent}});
        return reply.object().value("token"_L1).toString().toLatin1();
    }

    Reply call(const QByteArray &method, const QString &path, const QByteArray &token)
    {
        return m_fixture->http->send(
            {.method = method, .path = path, .headers = test::bearer(token)});
    }

    QString pathOf(const QString &name, const QString &session = {}) const
    {
        const QString all = contract::pathOf(routes::userSessions, m_fixture->idOf(name));
        return session.isEmpty() ? all : all + u'/' + session;
    }

    int statusOf(const QByteArray &token)
    {
        return call("GET", QString::fromLatin1(routes::me), token).status;
    }

private Q_SLOTS:

    void init() { m_fixture = std::make_unique<BrokerFixture>(); }

    void cleanup() { m_fixture.reset(); }

    void sessionListShowsProgramHostAndAddress()
    {
        const QByteArray first = logIn(u"developer"_s, "sbctl/1.0 (laptop-7)");
        const QByteArray second = logIn(u"developer"_s, "curl/8.5.0");
        QCOMPARE(statusOf(first), 200);
        const QJsonArray sessions = call("GET", pathOf(u"developer"_s), first).json().toArray();
        QCOMPARE(sessions.size(), 2);
        const QJsonObject own = sessions[0].toObject();
        QCOMPARE(own.value("program"_L1), QJsonValue(u"sbctl"_s));
        QCOMPARE(own.value("host"_L1), QJsonValue(u"laptop-7"_s));
        QCOMPARE(own.value("address"_L1), QJsonValue(u"127.0.0.1"_s));
        QCOMPARE(own.value("method"_L1), QJsonValue(u"password"_s));
        QCOMPARE(own.value("is_current"_L1), QJsonValue(true));
        QVERIFY(own.contains(u"last_used_at"_s));
        const QJsonObject other = sessions[1].toObject();
        QCOMPARE(other.value("program"_L1), QJsonValue(u"curl"_s));
        QCOMPARE(other.value("is_current"_L1), QJsonValue(false));
        QVERIFY(!other.contains(u"host"_s));
        QVERIFY(!other.contains(u"last_used_at"_s));
        // Only the first call of a session writes.
        m_fixture->sql("UPDATE sessions SET last_used_at = 'epoch'");
        QCOMPARE(statusOf(first), 200);
        QCOMPARE(m_fixture->count("sessions WHERE last_used_at = 'epoch'"), 2);
        QCOMPARE(statusOf(second), 200);
        QCOMPARE(m_fixture->count("sessions WHERE last_used_at = 'epoch'"), 1);
    }

    void endedSessionIsRejectedOnAllServers()
    {
        const auto other = m_fixture->startAnother();
        test::HttpCaller otherHttp{QUrl(other->url())};
        const QByteArray own = logIn(u"developer"_s, "sbctl/1.0 (a)");
        const QByteArray lost = logIn(u"developer"_s, "sbctl/1.0 (lost)");
        const test::Call elsewhere{.path = QString::fromLatin1(routes::me),
                                   .headers = test::bearer(lost)};
        QCOMPARE(otherHttp.send(elsewhere).status, 200);
        const QString id = m_fixture->value("SELECT id FROM sessions WHERE host = 'lost'");
        QCOMPARE(call("DELETE", pathOf(u"developer"_s, id), own).status, 204);
        QCOMPARE(otherHttp.send(elsewhere).status, 401);
        QCOMPARE(statusOf(lost), 401);
        QCOMPARE(statusOf(own), 200);
        QCOMPARE(call("DELETE", pathOf(u"developer"_s, id), own).status, 404);
        QCOMPARE(m_fixture->count("audit_events WHERE action = 'session.end' AND actor = resource "
                                  "AND metadata ->> 'host' = 'lost'"),
                 1);
    }

    void endingAllSessionsKeepsCurrentOne()
    {
        const QByteArray own = logIn(u"developer"_s, "sbctl/1.0 (a)");
        const QByteArray second = logIn(u"developer"_s, "sbctl/1.0 (b)");
        const QByteArray third = logIn(u"developer"_s, "sbctl/1.0 (c)");
        const QByteArray stranger = m_fixture->tokenOf(u"approver"_s);
        QCOMPARE(call("DELETE", pathOf(u"developer"_s), own).object(),
                 (QJsonObject{{u"ended"_s, 2}}));
        QCOMPARE(statusOf(own), 200);
        for (const QByteArray &ended : {second, third})
            QCOMPARE(statusOf(ended), 401);
        QCOMPARE(statusOf(stranger), 200);
        // Nothing is left to end, so there is nothing to audit.
        QCOMPARE(call("DELETE", pathOf(u"developer"_s), own).object(),
                 (QJsonObject{{u"ended"_s, 0}}));
        QCOMPARE(m_fixture->count("audit_events WHERE action = 'session.end'"), 1);
    }

    void administratorsManageOtherUsersSessions()
    {
        const QByteArray token = m_fixture->tokenOf(u"developer"_s);
        const QString id = m_fixture->value("SELECT id FROM sessions");
        QCOMPARE(m_fixture->get(pathOf(u"developer"_s), u"admin"_s).json().toArray().size(), 1);
        // A session of another user is not found under this one.
        QCOMPARE(m_fixture->call("DELETE", pathOf(u"approver"_s, id), u"admin"_s).status, 404);
        QCOMPARE(m_fixture->call("DELETE", pathOf(u"developer"_s, id), u"admin"_s).status, 204);
        QCOMPARE(statusOf(token), 401);
        const QString unknown = contract::pathOf(routes::userSessions, QUuid::createUuid());
        QCOMPARE(m_fixture->get(unknown, u"admin"_s).status, 404);
        QCOMPARE(m_fixture->call("DELETE", unknown, u"admin"_s).status, 404);
    }

    void managingSessionsAsOtherUserOrTokenRequiresUserEditPermission()
    {
        const QByteArray victim = m_fixture->tokenOf(u"approver"_s);
        const QString id = m_fixture->value("SELECT id FROM sessions");
        const QByteArray token = m_fixture->makeToken(u"developer"_s);
        const QByteArray strong = m_fixture->makeToken(u"admin"_s, R"(["user.edit"])");
        for (const auto &[method, session] :
             {std::pair("GET"_ba, QString()), std::pair("DELETE"_ba, QString()),
              std::pair("DELETE"_ba, id)}) {
            QCOMPARE(m_fixture->call(method, pathOf(u"approver"_s, session), u"developer"_s).status,
                     404);
            // An API token does not speak for the sessions of its owner.
            QCOMPARE(call(method, pathOf(u"developer"_s, session), token).error(), u"forbidden"_s);
        }
        QCOMPARE(statusOf(victim), 200);
        // It may end them if it may also disable the user.
        QCOMPARE(call("DELETE", pathOf(u"approver"_s, id), strong).status, 204);
        QCOMPARE(statusOf(victim), 401);
    }
};

QTEST_GUILESS_MAIN(TestUserSessions)
#include "tst_user_sessions.moc"
