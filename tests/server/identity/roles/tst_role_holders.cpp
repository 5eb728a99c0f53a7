// What the API tells about the holders of a role, and about permissions in words.
#include "shared/model/permission.h"
#include "tests/support/broker/broker_fixture.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

namespace {

/// Returns the ID of the new role `leads`. Ann has it twice, and a service account has it. Dan is
/// disabled, and Eve's grant has ended.
QString addLeads(BrokerFixture &fixture)
{
    fixture.sql("INSERT INTO roles (name, permissions) VALUES ('leads', '[]')");
    fixture.grant(fixture.addUser(u"ann"_s, {u"leads"_s}), u"leads"_s, R"({"environment":"dev"})");
    fixture.addServiceAccount(u"robot"_s, {u"leads"_s});
    fixture.addUser(u"dan"_s, {u"leads"_s});
    fixture.addUser(u"eve"_s, {u"leads"_s});
    fixture.sql("UPDATE users SET enabled = email NOT LIKE 'dan@%', display_name = 'A person'");
    fixture.sql("UPDATE user_roles SET ends_at = now() - interval '1 second' "
                "WHERE user_id = (SELECT id FROM users WHERE email LIKE 'eve@%')");
    return fixture.value("SELECT id FROM roles WHERE name = 'leads'");
}

QString holdersPath(const QString &role)
{
    return u"/api/v1/user-roles?role_id="_s + role;
}

/// Returns e.g. `ann person on` for each grant, sorted.
QStringList holdersIn(const Reply &reply)
{
    QStringList holders;
    for (const QJsonValue &grant : reply.json().toArray()) {
        holders.append(u"%1 %2 %3"_s.arg(grant[u"user_email"].toString().section(u'@', 0, 0),
                                         grant[u"user_kind"].toString(),
                                         grant[u"user_enabled"].toBool() ? u"on"_s : u"off"_s));
    }
    holders.sort();
    return holders;
}

} // namespace

class TestRoleHolders : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void seeingRoleHoldersRequiresGrantUserEditOrAuditPermission()
    {
        BrokerFixture fixture;
        const QString leads = addLeads(fixture);
        const QStringList seeing{u"user_role.edit"_s, u"user.edit"_s, u"audit.read"_s};
        for (const QString &key : model::allPermissions()) {
            fixture.sql("INSERT INTO roles (name, permissions) VALUES ('" + key.toUtf8() +
                        "', '[\"" + key.toUtf8() + "\"]')");
            fixture.addUser(key, {key});
            const bool sees = seeing.contains(key);
            const QJsonValue count = sees ? QJsonValue(2) : QJsonValue(QJsonValue::Undefined);
            QCOMPARE(fixture.get(u"/api/v1/roles/"_s + leads, key).object().value(u"holder_count"),
                     count);
            for (const QJsonValue &role : fixture.get(u"/api/v1/roles"_s, key).json().toArray()) {
                QCOMPARE(role.toObject().contains(u"holder_count"), sees);
                if (role[u"id"] == leads)
                    QCOMPARE(role[u"holder_count"], count);
            }
            QCOMPARE(holdersIn(fixture.get(holdersPath(leads), key)).size(), sees ? 4 : 0);
            const QByteArray body = fixture.get(holdersPath(leads), key).body;
            for (const char *member :
                 {"user_email", "user_display_name", "user_kind", "user_enabled"})
                QCOMPARE(body.contains(member), sees && key != "user_role.edit"_L1);
        }
    }

    void scopedAdminSeesOnlyOwnGrantsInHolderList()
    {
        BrokerFixture fixture;
        const QString leads = addLeads(fixture);
        fixture.grant(fixture.idOf(u"ann"_s), u"admin"_s, R"({"environment":"dev"})");
        QVERIFY(!fixture.get(u"/api/v1/roles"_s, u"ann"_s).body.contains("holder_count"));
        QCOMPARE(holdersIn(fixture.get(holdersPath(leads), u"ann"_s)),
                 (QStringList{u"ann person on"_s, u"ann person on"_s}));
    }

    void holderCountIsZeroForUnassignedRole()
    {
        BrokerFixture fixture;
        const QString id = fixture.value(
            "INSERT INTO roles (name, permissions) VALUES ('idle', '[]') RETURNING id");
        QCOMPARE(fixture.get(u"/api/v1/roles/"_s + id, u"admin"_s).object().value(u"holder_count"),
                 QJsonValue(0));
    }

    void holderListIsPaginatedAndIncludesNames()
    {
        BrokerFixture fixture;
        const QString path = holdersPath(addLeads(fixture));
        const Reply first = fixture.get(path + u"&limit=3"_s, u"admin"_s);
        QCOMPARE(first.json().toArray().at(0)[u"user_display_name"].toString(), u"A person"_s);
        QCOMPARE(holdersIn(first),
                 (QStringList{u"ann person on"_s, u"ann person on"_s, u"robot service on"_s}));
        const QString next =
            QString::fromLatin1(first.header("link")).section(u'<', 1).section(u'>', 0, 0);
        QCOMPARE(holdersIn(fixture.get(next, u"admin"_s)), QStringList{u"dan person off"_s});
        QCOMPARE(fixture.get(holdersPath(u"leads"_s), u"admin"_s).status, 400);
    }

    void permissionListIncludesSubjectAndDescription()
    {
        BrokerFixture fixture;
        QStringList abilityLines;
        for (const QJsonValue &each :
             fixture.get(u"/api/v1/permissions"_s, u"nobody"_s).json().toArray())
            abilityLines.append(each[u"subject"].toString() + u": "_s +
                                each[u"ability"].toString());
        QVERIFY(abilityLines.contains(u"Secrets: request changes and reads"_s));
        QVERIFY(abilityLines.contains(u"People: grant roles"_s));
    }
};

QTEST_GUILESS_MAIN(TestRoleHolders)
#include "tst_role_holders.moc"
