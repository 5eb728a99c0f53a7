// Changing and erasing the name and the e-mail address of users.
#include "shared/contract/routes.h"
#include "tests/support/broker/provider_fixture.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::ProviderFixture;
using test::Reply;
namespace routes = contract::routes;

namespace {

Reply edit(BrokerFixture &fixture, const QString &who, const QUuid &user, const QByteArray &body)
{
    return fixture.call("PUT", contract::pathOf(routes::user, user), who, body);
}

int statusOfLogin(BrokerFixture &fixture, const QByteArray &email)
{
    return fixture
        .post(QString::fromLatin1(routes::login), {},
              R"({"email":")" + email + R"(","password":")" + BrokerFixture::password + "\"}")
        .status;
}

Reply eraseName(BrokerFixture &fixture, const QUuid &user)
{
    return fixture.post(contract::pathOf(routes::userEraseName, user), u"admin"_s);
}

int disable(BrokerFixture &fixture, const QUuid &user)
{
    return fixture
        .call("PUT", contract::pathOf(routes::userEnabled, user), u"admin"_s,
              R"({"enabled":false})")
        .status;
}

QString tablesContaining(BrokerFixture &fixture, const QByteArray &text)
{
    return fixture.value(
        "SELECT string_agg(tablename, ' ' ORDER BY tablename) FROM pg_tables "
        "WHERE schemaname = 'public' AND "
        "query_to_xml(format('SELECT t::text FROM %I.%I t', schemaname, tablename), false, false, "
        "'')::text ILIKE '%" +
        text + "%'");
}

} // namespace

class TestUserDetails : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void emailAndDisplayNameCanBeChanged();
    void invalidOrEscalatingEditsAreRejected();
    void emailCanBeReusedAfterChangingItOnDisabledUser();
    void changingOwnEmailRequiresFreshLogin();
    void emailOfLinkedUserIsEditableOnlyWhenDisabled();
    void emergencyAccountEmailMustStayInPasswordLoginList();
    void erasingUserReplacesNameAndEmailExceptInHistory();
};

void TestUserDetails::emailAndDisplayNameCanBeChanged()
{
    BrokerFixture fixture;
    const QUuid user = fixture.idOf(u"developer"_s);
    const QString path = contract::pathOf(routes::user, user);
    QCOMPARE(fixture.get(u"/api/v1/users/me"_s, u"developer"_s).status, 200);
    QCOMPARE(edit(fixture, u"admin"_s, user,
                  R"({"email":" Ada.King@Example.org ","display_name":"Ada King"})")
                 .status,
             204);
    const QJsonObject shown = fixture.get(path, u"admin"_s).object();
    QCOMPARE(shown.value("email"_L1), QJsonValue(u"ada.king@example.org"_s));
    QCOMPARE(shown.value("display_name"_L1), QJsonValue(u"Ada King"_s));
    QCOMPARE(
        fixture.value("SELECT metadata->'before' || (metadata->'after') FROM audit_events WHERE "
                      "action = 'user.update'"),
        u"{\"email\": \"ada.king@example.org\", \"display_name\": \"Ada King\"}"_s);
    // The person stays logged in, and uses the new address from now on.
    QCOMPARE(fixture.get(u"/api/v1/users/me"_s, u"developer"_s).object().value("email"_L1),
             QJsonValue(u"ada.king@example.org"_s));
    QCOMPARE(statusOfLogin(fixture, "ada.king@example.org"), 200);
    QCOMPARE(statusOfLogin(fixture, "developer@example.org"), 401);
    // A client can send back what it read. Absent members stay.
    QCOMPARE(fixture.call("PUT", path, u"admin"_s, fixture.get(path, u"admin"_s).body).status, 204);
    QCOMPARE(edit(fixture, u"admin"_s, user, R"({"display_name":""})").status, 204);
    QVERIFY(!fixture.get(path, u"admin"_s).object().contains("display_name"_L1));
    QCOMPARE(fixture.count("users WHERE email = 'ada.king@example.org'"), 1);
    QCOMPARE(fixture.count("audit_events WHERE action = 'user.update'"), 2);
}

void TestUserDetails::invalidOrEscalatingEditsAreRejected()
{
    BrokerFixture fixture;
    const QUuid user = fixture.idOf(u"developer"_s);
    const auto refused = [&](const QByteArray &body, const QString &code, const QString &pointer) {
        const Reply reply = edit(fixture, u"admin"_s, user, body);
        QVERIFY2(reply.error() == code, (body + reply.body).constData());
        const QString place =
            reply.object().value("errors"_L1).toArray().at(0)[u"pointer"].toString();
        QVERIFY2(place == pointer, (body + reply.body).constData());
    };
    refused(R"({"email":"nobody"})", u"invalid_value"_s, u"/email"_s);
    refused(R"({"email":"Approver@example.org"})", u"conflict"_s, u"/email"_s);
    refused(R"({"display_name":"x\u0007"})", u"invalid_value"_s, u"/display_name"_s);
    refused(R"({"mail":"a@example.org"})", u"invalid_value"_s, {});
    QCOMPARE(edit(fixture, u"admin"_s, QUuid::createUuid(), R"({"display_name":"x"})").status, 404);
    // A new address can open an account, for example to another person of the identity provider.
    fixture.sql("INSERT INTO roles (name, permissions) VALUES ('clerk', '[\"user.edit\"]')");
    fixture.addUser(u"clerk"_s, {u"clerk"_s});
    QCOMPARE(edit(fixture, u"clerk"_s, user, R"({"email":"x@example.org"})").error(),
             u"escalation"_s);
    QCOMPARE(edit(fixture, u"clerk"_s, user, R"({"display_name":"Ada"})").status, 204);
    QCOMPARE(
        edit(fixture, u"clerk"_s, fixture.idOf(u"nobody"_s), R"({"email":"x@example.org"})").status,
        204);
}

/// A new colleague gets the address of somebody who has left.
void TestUserDetails::emailCanBeReusedAfterChangingItOnDisabledUser()
{
    BrokerFixture fixture;
    const QByteArray colleague = R"({"email":"developer@example.org"})";
    fixture.sql("UPDATE users SET enabled = false WHERE email = 'developer@example.org'");
    const Reply taken = fixture.post(u"/api/v1/users"_s, u"admin"_s, colleague);
    QCOMPARE(taken.error(), u"conflict"_s);
    QVERIFY2(taken.body.contains("sbctl user update"), taken.body.constData());
    QCOMPARE(edit(fixture, u"admin"_s, fixture.idOf(u"developer"_s),
                  R"({"email":"developer.left@example.org"})")
                 .status,
             204);
    QCOMPARE(fixture.post(u"/api/v1/users"_s, u"admin"_s, colleague).status, 201);
    QCOMPARE(fixture.count("user_roles WHERE user_id = (SELECT id FROM users WHERE email = "
                           "'developer@example.org')"),
             0);
}

void TestUserDetails::changingOwnEmailRequiresFreshLogin()
{
    BrokerFixture fixture;
    const QUuid admin = fixture.idOf(u"admin"_s);
    const QByteArray address = R"({"email":"root@example.org"})";
    (void)fixture.tokenOf(u"admin"_s);
    fixture.sql("UPDATE sessions SET proven_at = now() - interval '1 hour'");
    QCOMPARE(edit(fixture, u"admin"_s, admin, address).error(), u"fresh_login_required"_s);
    QCOMPARE(edit(fixture, u"admin"_s, admin, R"({"display_name":"Root"})").status, 204);
    QCOMPARE(fixture
                 .post(QString::fromLatin1(routes::freshLogin), u"admin"_s,
                       R"({"password":")" + BrokerFixture::password + "\"}")
                 .status,
             204);
    QCOMPARE(edit(fixture, u"admin"_s, admin, address).status, 204);
}

/// The next login would undo the change.
void TestUserDetails::emailOfLinkedUserIsEditableOnlyWhenDisabled()
{
    ProviderFixture fixture;
    BrokerFixture &broker = fixture.broker();
    const QUuid user = broker.addUser(u"linked"_s);
    QCOMPARE(broker
                 .call("PUT", contract::pathOf(routes::userIdentity, user), u"admin"_s,
                       R"({"subject":"linked-1"})")
                 .status,
             204);
    const QByteArray address = R"({"email":"linked.left@example.org"})";
    const Reply refused = edit(broker, u"admin"_s, user, address);
    QCOMPARE(refused.error(), u"wrong_state"_s);
    QVERIFY(refused.body.contains("Change them there"));
    broker.sql("UPDATE users SET enabled = false WHERE email = 'linked@example.org'");
    QCOMPARE(edit(broker, u"admin"_s, user, address).status, 204);
}

void TestUserDetails::emergencyAccountEmailMustStayInPasswordLoginList()
{
    BrokerFixture fixture([](config::ServerConfig &config) {
        config.hasPasswordLogin = false;
        config.emergencyUsers = QStringList{u"admin@example.org"_s, u"nobody@example.org"_s,
                                            u"emergency@example.org"_s};
    });
    const QUuid user = fixture.idOf(u"nobody"_s);
    const Reply refused = edit(fixture, u"admin"_s, user, R"({"email":"other@example.org"})");
    QCOMPARE(refused.error(), u"wrong_state"_s);
    QVERIFY(refused.body.contains("SB_PASSWORD_LOGIN_USERS"));
    QCOMPARE(edit(fixture, u"admin"_s, user, R"({"email":"emergency@example.org"})").status, 204);
    QCOMPARE(statusOfLogin(fixture, "emergency@example.org"), 200);
    QCOMPARE(disable(fixture, user), 204);
    QVERIFY(eraseName(fixture, user).body.contains("SB_PASSWORD_LOGIN_USERS"));
}

void TestUserDetails::erasingUserReplacesNameAndEmailExceptInHistory()
{
    BrokerFixture fixture;
    const QUuid user = fixture.idOf(u"nobody"_s);
    QCOMPARE(edit(fixture, u"admin"_s, user,
                  R"({"email":"lovelace@example.org","display_name":"Ada Lovelace"})")
                 .status,
             204);
    fixture.sql("INSERT INTO invitations (id, email, user_id, inviter_id) SELECT id, email, id, id "
                "FROM users;"
                "INSERT INTO api_tokens (user_id, name, token_hash, expires_at) SELECT id, email, "
                "uuid_send(id), now() FROM users");
    const QString request = fixture.submitPatch(
        R"({"A":{"ask":{"email":"lovelace@example.org"}},"B":{"ask":{"email":"admin@example.org"}}})");
    fixture.sql(
        R"(UPDATE access_requests SET asked_values = jsonb_set(asked_values, '{0,name}', '"Ada Lovelace"'))");
    QCOMPARE(eraseName(fixture, user).error(), u"wrong_state"_s);
    QCOMPARE(eraseName(fixture, QUuid::createUuid()).status, 404);
    QCOMPARE(disable(fixture, user), 204);
    // Editing the account erases nothing.
    QCOMPARE(edit(fixture, u"admin"_s, user, R"({"email":"lovelace.old@example.org"})").status,
             204);
    const QString everywhere = u"access_requests api_tokens audit_events invitations users"_s;
    QCOMPARE(tablesContaining(fixture, "lovelace"), everywhere);
    const QString othersBefore = tablesContaining(fixture, "admin@example.org");

    const QJsonObject erased = eraseName(fixture, user).object();
    QVERIFY(erased[u"not_erased"].toString().contains(u"audit trail"));
    QCOMPARE(tablesContaining(fixture, "lovelace"), u"audit_events"_s);
    QCOMPARE(tablesContaining(fixture, "admin@example.org"), othersBefore);
    QCOMPARE(fixture.count("audit_events WHERE action = 'user.erase_name' AND status = 'success' "
                           "AND metadata::text NOT ILIKE '%lovelace%'"),
             1);
    const QByteArray placeholder = erased[u"email"].toString().toUtf8();
    QVERIFY(placeholder.endsWith("@erased.invalid"));
    QVERIFY(
        fixture.get(u"/api/v1/requests/"_s + request, u"developer"_s).body.contains(placeholder));
    QCOMPARE(eraseName(fixture, user).object(), erased);

    QCOMPARE(edit(fixture, u"admin"_s, user, R"({"email":"back@example.org"})").status, 204);
    fixture.sql("INSERT INTO users (email) VALUES ('" + placeholder + "')");
    QCOMPARE(eraseName(fixture, user).error(), u"conflict"_s);
}

QTEST_GUILESS_MAIN(TestUserDetails)
#include "tst_user_details.moc"
