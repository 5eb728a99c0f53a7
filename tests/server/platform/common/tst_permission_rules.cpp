#include "server/platform/common/permission_rules.h"
#include "server/requests/request_permissions.h"
#include "shared/model/permission.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::domain;

namespace {

const QUuid requester(u"00000000-0000-4000-8000-000000000001"_s);
const QUuid somebody(u"00000000-0000-4000-8000-000000000002"_s);
const Scope pays{{u"secret_ref_prefix"_s, u"pay/"_s}};
const Scope shops{{u"secret_ref_prefix"_s, u"shop/"_s}};

AccessRequest payRequest()
{
    return {
        {.requesterId = requester, .targetProviderType = u"vault"_s, .effectiveRef = u"pay/x"_s}};
}

Caller person(const std::vector<Grant> &grants, const QUuid &id = somebody)
{
    return {.kind = IdentityKind::Person, .id = id, .grants = grants};
}

Grant grant(const QStringList &permissions, const Scope &scope = {})
{
    return {.permissions = permissions, .scope = scope};
}

} // namespace

Q_DECLARE_METATYPE(sb::domain::Caller)

class TestPermissionRules : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void requestVisibilityDependsOnOwnershipAndGrants_data()
    {
        QTest::addColumn<Caller>("user");
        QTest::addColumn<bool>("sees");
        Caller narrowed = person({grant({u"secret.approve"_s, u"request.read_all"_s})});
        narrowed.tokenPermissions = QSet<QString>{u"secret.list"_s};
        Caller agent = person({}, requester);
        agent.kind = IdentityKind::Agent;
        Caller service = person({}, requester);
        service.kind = IdentityKind::Service;
        QTest::newRow("requester") << person({}, requester) << true;
        QTest::newRow("service account that asked") << service << true;
        QTest::newRow("agent of the same id") << agent << false;
        QTest::newRow("anonymous") << Caller{} << false;
        QTest::newRow("nobody special") << person({}) << false;
        QTest::newRow("read all") << person({grant({u"request.read_all"_s})}) << true;
        QTest::newRow("read all, scoped")
            << person({grant({u"request.read_all"_s}, pays)}) << false;
        QTest::newRow("approves all") << person({grant({u"secret.approve"_s})}) << true;
        QTest::newRow("approves here") << person({grant({u"secret.approve"_s}, pays)}) << true;
        QTest::newRow("approves elsewhere")
            << person({grant({u"secret.approve"_s}, shops)}) << false;
        QTest::newRow("may request here") << person({grant({u"secret.request"_s}, pays)}) << false;
        QTest::newRow("may list") << person({grant({u"secret.list"_s})}) << false;
        QTest::newRow("token says no") << narrowed << false;
    }

    void requestVisibilityDependsOnOwnershipAndGrants()
    {
        QFETCH(Caller, user);
        QTEST(maySee(user, payRequest()), "sees");
    }

    void requestingRequiresPermissionInScope()
    {
        const ScopeTarget place = placeOf(payRequest());
        QVERIFY(checkMayRequest(person({grant({u"secret.request"_s})}), place));
        QVERIFY(checkMayRequest(person({grant({u"secret.request"_s}, pays)}), place));
        for (const Caller &user : {person({}), person({grant({u"secret.request"_s}, shops)}),
                                   person({grant({u"secret.approve"_s})})}) {
            const auto checked = checkMayRequest(user, place);
            QCOMPARE(checked.error().code, core::ErrorCode::MissingPermission);
            QVERIFY(checked.error().message.contains(u"secret.request"_s));
        }
    }

    void rejectsUnknownOrDuplicatePermissions_data()
    {
        QTest::addColumn<QStringList>("permissions");
        QTest::addColumn<QStringList>("pointers");
        QTest::newRow("none") << QStringList{} << QStringList{};
        QTest::newRow("some") << QStringList{u"role.edit"_s, u"job.create"_s} << QStringList{};
        QTest::newRow("unknown") << QStringList{u"role.edit"_s, u"role.*"_s}
                                 << QStringList{u"/permissions/1"_s};
        QTest::newRow("empty") << QStringList{u""_s} << QStringList{u"/permissions/0"_s};
        QTest::newRow("twice") << QStringList{u"role.edit"_s, u"role.edit"_s, u"x"_s}
                               << QStringList{u"/permissions/1"_s, u"/permissions/2"_s};
    }

    void rejectsUnknownOrDuplicatePermissions()
    {
        QFETCH(QStringList, permissions);
        QFETCH(QStringList, pointers);
        const auto checked = checkPermissionList(permissions, u"/permissions"_s);
        QCOMPARE(checked.has_value(), pointers.isEmpty());
        if (checked)
            return;
        QStringList reported;
        for (const auto &detail : checked.error().details)
            reported += detail.pointer;
        QCOMPARE(reported, pointers);
    }

    void stopsAfterTwentyInvalidPermissions()
    {
        for (const QString &permission : {u"unknown"_s, u"role.edit"_s}) {
            const auto checked = checkPermissionList(QStringList(100, permission), {});
            QVERIFY(!checked);
            QCOMPARE(std::ssize(checked.error().details), 20);
        }
    }

    void refusesToGrantPermissionsTheCallerLacks_data()
    {
        QTest::addColumn<Caller>("granter");
        QTest::addColumn<QStringList>("permissions");
        QTest::addColumn<bool>("may");
        const QStringList both{u"role.edit"_s, u"audit.read"_s};
        Caller narrowed = person({grant(both)});
        narrowed.tokenPermissions = QSet<QString>{u"role.edit"_s};
        QTest::newRow("nothing granted") << person({}) << QStringList{} << true;
        QTest::newRow("holds all") << person({grant(both)}) << both << true;
        QTest::newRow("through two grants")
            << person({grant({u"role.edit"_s}), grant({u"audit.read"_s})}) << both << true;
        QTest::newRow("lacks one") << person({grant({u"role.edit"_s})}) << both << false;
        QTest::newRow("holds one by scope")
            << person({grant({u"role.edit"_s}), grant({u"audit.read"_s}, pays)}) << both << false;
        QTest::newRow("token lacks one") << narrowed << both << false;
        QTest::newRow("unknown permission")
            << person({grant(both)}) << QStringList{u"root"_s} << false;
    }

    void refusesToGrantPermissionsTheCallerLacks()
    {
        QFETCH(Caller, granter);
        QFETCH(QStringList, permissions);
        const auto checked = checkNoEscalation(granter, permissions);
        QTEST(checked.has_value(), "may");
        if (!checked)
            QCOMPARE(checked.error().code, core::ErrorCode::Escalation);
    }

    /// A user who sets another user's password can log in as that user and cast a second vote.
    void refusesAccountTakeoverThatEscalatesPrivileges_data()
    {
        QTest::addColumn<Caller>("setter");
        QTest::addColumn<QStringList>("permissions");
        QTest::addColumn<bool>("may");
        const QStringList voter{u"secret.approve"_s, u"secret.list"_s};
        const QStringList others{u"secret.request"_s, u"secret.list"_s};
        const QStringList helps{u"user.edit"_s, u"secret.request"_s, u"secret.list"_s};
        const QStringList helpsAndVotes = helps + QStringList{u"secret.approve"_s};
        const QStringList grants = helpsAndVotes + QStringList{u"user_role.edit"_s};
        QTest::newRow("no voter") << person({grant(helps)}) << others << true;
        QTest::newRow("holds less") << person({grant(helps)}) << voter << false;
        QTest::newRow("a second vote") << person({grant(helpsAndVotes)}) << voter << false;
        QTest::newRow("grants in a scope")
            << person({grant(helpsAndVotes), grant(grants, pays)}) << voter << false;
        QTest::newRow("administrator") << person({grant(grants)}) << voter << true;
        // The setter could submit as the other user and approve with their own account.
        QTest::newRow("a voter and a requester")
            << person({grant(helpsAndVotes)}) << others << false;
        QTest::newRow("votes in a scope")
            << person({grant(helps), grant(voter, pays)}) << others << false;
        QTest::newRow("a voter and somebody harmless")
            << person({grant(helpsAndVotes)}) << QStringList{u"secret.list"_s} << true;
        QTest::newRow("administrator and a requester") << person({grant(grants)}) << others << true;
        QTest::newRow("nothing") << person({}) << QStringList{} << true;
    }

    void refusesAccountTakeoverThatEscalatesPrivileges()
    {
        QFETCH(Caller, setter);
        QFETCH(QStringList, permissions);
        const auto checked = checkMayTakeOver(setter, {.permissions = permissions});
        QTEST(checked.has_value(), "may");
        if (!checked)
            QCOMPARE(checked.error().code, core::ErrorCode::Escalation);
    }

    /// A group can give the account any role at the next login.
    void takingOverGroupSyncedAccountRequiresAllPermissions()
    {
        const AccountPower account{.followsGroups = true};
        QStringList all = model::allPermissions();
        QVERIFY(checkMayTakeOver(person({grant(all)}), account));
        all.removeOne(model::permissions::jobCreate);
        const auto refused = checkMayTakeOver(person({grant(all)}), account);
        QCOMPARE(refused.error().code, core::ErrorCode::Escalation);
        QVERIFY(refused.error().message.contains(u"job.create"_s));
    }

    /// Whoever edits the role of voters could set the password of one, repair the role, and vote
    /// twice.
    void removingRolePermissionsHasSameChecksAsAccountTakeover()
    {
        const QStringList vote{u"secret.approve"_s};
        const QStringList edits{u"role.edit"_s, u"user.edit"_s};
        const auto lacksIt = checkMayWeaken(person({grant(edits)}), vote);
        QCOMPARE(lacksIt.error().code, core::ErrorCode::Escalation);
        QVERIFY(lacksIt.error().message.endsWith(u"You are missing: secret.approve."_s));
        const auto votesToo = checkMayWeaken(person({grant(edits + vote)}), vote);
        QCOMPARE(votesToo.error().code, core::ErrorCode::Escalation);
        QVERIFY(votesToo.error().message.contains(u"user_role.edit"_s));
        QVERIFY(
            checkMayWeaken(person({grant(edits + vote + QStringList{u"user_role.edit"_s})}), vote));
        QVERIFY(checkMayWeaken(person({grant(edits)}), {}));
    }
};

QTEST_APPLESS_MAIN(TestPermissionRules)
#include "server/requests/request_permissions.h"
#include "tst_permission_rules.moc"
