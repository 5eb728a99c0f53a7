// Many single sign-ons at once, with an identity provider that is healthy or hangs.
#include "shared/contract/routes.h"
#include "tests/support/broker/provider_fixture.h"

#include <future>

#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using test::Call;
using test::ProviderFixture;
using test::Reply;
using test::valueIn;
namespace routes = contract::routes;

namespace {

constexpr int people = 50;
constexpr int defaultConnections = 16;
constexpr int providerWorkers = 16;
/// Leaves a single worker for ordinary calls.
constexpr int minConnections = 10;

/// Sends each call on its own connection, while the test keeps running.
class Crowd
{
public:
    Crowd(const QUrl &server, const std::vector<Call> &calls)
    {
        for (const Call &call : calls)
            m_replies.emplace_back(std::async(std::launch::async,
                                              [=] { return test::HttpCaller(server).send(call); }));
    }

    Crowd(const Crowd &) = delete;
    Crowd &operator=(const Crowd &) = delete;

    /// The server runs in this thread, so blocking on the futures would deadlock.
    ~Crowd() { (void)replies(); }

    /// Returns the replies that have arrived so far.
    [[nodiscard]] std::vector<Reply> received() const
    {
        std::vector<Reply> arrived;
        for (const auto &reply : m_replies) {
            if (reply.wait_for(0s) == std::future_status::ready)
                arrived.push_back(reply.get());
        }
        return arrived;
    }

    [[nodiscard]] std::vector<Reply> replies() const
    {
        if (!test::waitUntil([&] { return received().size() == m_replies.size(); }))
            qFatal("The server did not respond to every call.");
        return received();
    }

private:
    std::vector<std::shared_future<Reply>> m_replies;
};

} // namespace

class TestSimultaneousLogins : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<ProviderFixture> m_fixture;

    /// The new server hasn't cached anything from the provider.
    void restartWith(int databaseConnections)
    {
        m_fixture->adjust = [=](config::ServerConfig &config) {
            config.databaseMaxConnections = databaseConnections;
            config.providerLogin.client.timeout = 1h;
        };
        m_fixture->restart();
    }

    /// Returns the calls that browsers make after their users have logged in at the provider.
    std::vector<Call> callbacks()
    {
        std::vector<Call> calls;
        for (int person = 0; person < people; ++person) {
            const QString path = m_fixture->passProvider(m_fixture->begin());
            calls.push_back({.path = path, .headers = {{"Cookie", m_fixture->cookie()}}});
        }
        return calls;
    }

    static Call startCall()
    {
        return {.path = QString::fromLatin1(routes::oidcStart) + u"?challenge="_s +
                        QString(43, u'a') + ProviderFixture::listening};
    }

    int metric(const QString &series)
    {
        const QString all = QString::fromUtf8(m_fixture->broker().get(u"/metrics"_s, {}).body);
        const QRegularExpression line(u'\n' + QRegularExpression::escape(series) + u" (\\d+)"_s);
        const auto found = line.match(all);
        return found.hasMatch() ? found.captured(1).toInt() : -1;
    }

    void verifyThatOtherCallsWork()
    {
        const QByteArray token = m_fixture->broker().login(u"developer"_s);
        const Call me{.path = QString::fromLatin1(routes::me), .headers = test::bearer(token)};
        QCOMPARE(m_fixture->broker().http->send(me).status, 200);
    }

private Q_SLOTS:

    void initTestCase() { m_fixture = std::make_unique<ProviderFixture>(); }

    void cleanupTestCase() { m_fixture.reset(); }

    void init() { m_fixture->provider.behave({}); }

    void concurrentLoginStartsAllRedirectToProvider()
    {
        restartWith(defaultConnections);
        m_fixture->provider.behave({.delay = 300ms});
        for (const Reply &reply : Crowd(m_fixture->url(), {people, startCall()}).replies())
            QCOMPARE(QUrl::fromEncoded(reply.header("location")).path(), u"/authorize"_s);
    }

    void concurrentLoginsAllSucceed_data()
    {
        QTest::addColumn<bool>("rotatesKeys");
        QTest::newRow("first logins on this server") << false;
        QTest::newRow("after a key rotation") << true;
    }

    void concurrentLoginsAllSucceed()
    {
        QFETCH(const bool, rotatesKeys);
        restartWith(defaultConnections);
        if (rotatesKeys) {
            QVERIFY(!valueIn(m_fixture->logIn(), u"code"_s).isEmpty());
            m_fixture->provider.replaceKeys();
        }
        const std::vector<Call> returning = callbacks();
        const auto nextPerson = [number = 0](QJsonObject &claims) mutable {
            claims[u"sub"_s] = u"person-%1"_s.arg(++number);
            claims[u"email"_s] = u"person-%1@corp.example"_s.arg(number);
        };
        m_fixture->provider.behave({.changeClaims = nextPerson, .delay = 300ms});

        std::vector<Call> exchanges;
        for (const Reply &reply : Crowd(m_fixture->url(), returning).replies()) {
            QCOMPARE(reply.status, 303);
            QCOMPARE(valueIn(reply.header("location"), u"error"_s), QString());
            const QByteArray code = valueIn(reply.header("location"), u"code"_s).toLatin1();
            exchanges.push_back({.method = "POST",
                                 .path = QString::fromLatin1(routes::oidcToken),
                                 .body = R"({"code":")" + code + R"(","verifier":")" +
                                         ProviderFixture::verifier + R"("})"});
        }
        QSet<QString> users;
        for (const Reply &session : Crowd(m_fixture->url(), exchanges).replies()) {
            QCOMPARE(session.status, 200);
            users.insert(session.object().value("user"_L1)["email"_L1].toString());
        }
        QCOMPARE(users.size(), people);
        const int open = metric(uR"(sb_database_connections{state="open"})"_s);
        QVERIFY2(open > 0 && open <= defaultConnections, qPrintable(QString::number(open)));
    }

    void aHangingProviderDelaysOnlyItsOwnLogins()
    {
        restartWith(minConnections);
        const QString logoutPage = m_fixture->provider.issuer() + u"/end"_s;
        m_fixture->provider.behave({.metadata = {{u"end_session_endpoint"_s, logoutPage}}});
        const Reply session = m_fixture->exchange(valueIn(m_fixture->logIn(), u"code"_s));
        QCOMPARE(session.status, 200);
        const std::vector<Call> returning = callbacks();
        m_fixture->provider.behave({.delay = 1h});
        const Crowd crowd(m_fixture->url(), returning);
        const auto release = qScopeGuard([&] {
            m_fixture->provider.goAway();
            (void)crowd.replies();
            m_fixture->provider.comeBack();
        });
        // A short queue proves nothing, because calls also pass through it to reach an idle worker.
        QVERIFY(test::waitUntil([&] {
            return metric(uR"(sb_http_queue_depth{lane="identity_provider"})"_s) > providerWorkers;
        }));
        verifyThatOtherCallsWork();

        const auto send = [&](const Call &call) { return m_fixture->broker().http->send(call); };
        const Call logout{.method = "POST",
                          .path = QString::fromLatin1(routes::oidcLogout),
                          .body = "logout_token=" + m_fixture->provider.logoutToken(u"ada-1"_s)};
        QCOMPARE(send(logout).status, 200);
        QCOMPARE(m_fixture->callWith(session, QString::fromLatin1(routes::me)).status, 401);
        const Reply left = send({.path = QString::fromLatin1(routes::oidcEndSession)});
        QVERIFY(left.header("location").startsWith(logoutPage.toLatin1()));

        // A login that can't get a worker in time ends in the program that started it.
        QTRY_VERIFY(!crowd.received().empty());
        const QByteArray end = crowd.received().front().header("location");
        QVERIFY2(end.startsWith("http://127.0.0.1:4711/?error=busy"), end.constData());
    }

    void loginStartOrLogoutWaitingForProviderDoesNotBlockOtherCalls_data()
    {
        QTest::addColumn<Call>("call");
        QTest::newRow("start") << startCall();
        QTest::newRow("end session") << Call{.path = QString::fromLatin1(routes::oidcEndSession)};
        QTest::newRow("logout") << Call{.method = "POST",
                                        .path = QString::fromLatin1(routes::oidcLogout),
                                        .body = "logout_token=x"};
    }

    void loginStartOrLogoutWaitingForProviderDoesNotBlockOtherCalls()
    {
        QFETCH(const Call, call);
        restartWith(minConnections);
        const std::size_t before = m_fixture->provider.requests().size();
        m_fixture->provider.behave({.delay = 1h});
        const Crowd crowd(m_fixture->url(), {call});
        const auto release = qScopeGuard([&] {
            m_fixture->provider.goAway();
            (void)crowd.replies();
            m_fixture->provider.comeBack();
        });
        QTRY_VERIFY(m_fixture->provider.requests().size() > before);
        verifyThatOtherCallsWork();
    }
};

QTEST_GUILESS_MAIN(TestSimultaneousLogins)
#include "tst_simultaneous_logins.moc"
