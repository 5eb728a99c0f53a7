// The rules in C++ and the SQL agree on what the scope of a grant covers, for everything that a
// person can do with a request: make it, see it, decide it. Checked with random targets, grants and
// requests.
#include "server/inventory/discovered_secret.h"
#include "server/platform/common/scope_match.h"
#include "server/requests/decide/approval_rules.h"
#include "server/requests/decide/voter_repository.h"
#include "server/requests/request_visibility.h"
#include "tests/support/services/request_fixture.h"

#include <random>

#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using core::ErrorCode;
using services::Submission;
using test::RequestFixture;

namespace {

const QString member = u"member"_s;

class Chance
{
public:
    explicit Chance(unsigned seed) : m_random(seed) {}

    bool now(unsigned outOf) { return m_random() % outOf == 0; }

    QString oneOf(const QStringList &values)
    {
        return values.at(static_cast<qsizetype>(m_random() % static_cast<unsigned>(values.size())));
    }

private:
    std::mt19937 m_random;
};

/// Two projects with the environments prod and dev, which claim random places, and people with
/// random grants.
class World
{
public:
    explicit World(Chance &chance) : m_chance(chance)
    {
        fixture.addRole(member, {u"secret.request"_s, u"secret.approve"_s});
        for (const QString &name : {u"shop"_s, u"bank"_s})
            m_projects.append(
                fixture.addProject(name, {u"prod"_s, u"dev"_s}).toString(QUuid::WithoutBraces));
        // One environment claims nothing, so its grants must cover nothing.
        for (int each = 0; each < 8; ++each)
            fixture.sql(
                "INSERT INTO environment_targets (environment_id, provider_type, kv_mount, "
                "secret_ref_prefix) SELECT id, " +
                text(m_chance.oneOf({u"vault"_s, u"vault"_s, u"file"_s})) + ", " +
                (m_chance.now(2) ? text(m_chance.oneOf({u"kv"_s, u"hr"_s})) : "NULL") + ", " +
                text(m_chance.oneOf({u"pay/"_s, u"pay"_s, u"pay/d"_s, u"web/"_s})) +
                " FROM environments WHERE project_id = " + text(m_chance.oneOf(m_projects)) +
                " AND name = " + text(m_chance.oneOf({u"prod"_s, u"dev"_s})) +
                " AND id <> (SELECT min(id::text)::uuid FROM environments)"
                " ON CONFLICT DO NOTHING");
        for (int each = 0; each < 10; ++each) {
            const QUuid person = fixture.addUser(u"P%1"_s.arg(each));
            fixture.grant(person, member, randomScope());
            if (m_chance.now(3))
                fixture.grant(person, member, randomScope());
            people.append(person);
        }
    }

    Submission randomSubmission()
    {
        Submission submission = RequestFixture::aRead();
        submission.targetProviderType = m_chance.oneOf({u"vault"_s, u"vault"_s, u"file"_s});
        submission.targetSecretRef =
            m_chance.oneOf({u"pay/db"_s, u"payroll"_s, u"web/x"_s, u"other/x"_s});
        if (submission.targetProviderType == "vault"_L1 && !m_chance.now(4))
            submission.targetProviderConfig = {
                {u"kvMount"_s, m_chance.oneOf({u"kv"_s, u"hr"_s, u"new"_s})}};
        if (m_chance.now(3)) {
            submission.projectId = QUuid(m_chance.oneOf(m_projects));
            if (m_chance.now(2))
                submission.environment = m_chance.oneOf({u"prod"_s, u"dev"_s});
        }
        return submission;
    }

    RequestFixture fixture;
    QList<QUuid> people;

private:
    static QByteArray text(const QString &value) { return "'" + value.toUtf8() + "'"; }

    QByteArray randomScope()
    {
        QJsonObject scope;
        const auto maybe = [&](const QString &key, unsigned outOf, const QStringList &values) {
            if (m_chance.now(outOf))
                scope.insert(key, m_chance.oneOf(values));
        };
        maybe(u"project_id"_s, 2, m_projects);
        maybe(u"environment"_s, 3, {u"prod"_s, u"dev"_s});
        maybe(u"provider_type"_s, 5, {u"vault"_s, u"file"_s});
        maybe(u"secret_ref_prefix"_s, 5, {u"pay/"_s, u"pay"_s, u"web/"_s});
        maybe(u"kv_mount"_s, 6, {u"kv"_s, u"hr"_s});
        return QJsonDocument(scope).toJson(QJsonDocument::Compact);
    }

    Chance &m_chance;
    QStringList m_projects;
};

QByteArray described(const domain::Caller &person, const domain::AccessRequest &request)
{
    QStringList parts{request.effectiveRef, u"mount "_s + request.kvMount.value_or(u"-"_s),
                      u"environment "_s + request.environment.value_or(u"-"_s),
                      request.isOwned ? u"owned"_s : u"unowned"_s};
    for (const domain::Grant &grant : person.grants) {
        for (const auto &[key, value] : grant.scope)
            parts.append(key + u'=' + value);
        parts.append(u";"_s);
    }
    return parts.join(u' ').toUtf8();
}

} // namespace

class TestGrantReach : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void projectGrantCoversOnlySecretsInProjectTargets();
    void scopeChecksInCodeAndSqlAgree();
};

/// An environment that claims secrets in a mount brings them to the people of its project. Naming
/// the project for another secret does not.
void TestGrantReach::projectGrantCoversOnlySecretsInProjectTargets()
{
    RequestFixture fixture;
    const QUuid shop = fixture.addProject(u"shop"_s, {u"prod"_s, u"dev"_s});
    fixture.sql("INSERT INTO environment_targets (environment_id, provider_type, kv_mount, "
                "secret_ref_prefix) SELECT id, 'vault', 'kv', 'prod/' FROM environments "
                "WHERE name = 'prod'");
    const QByteArray scope = R"({"project_id": ")" + shop.toByteArray(QUuid::WithoutBraces) + "\"}";
    const QUuid nina = fixture.addUser(u"Nina"_s);
    fixture.grant(nina, u"developer"_s, scope);
    const QUuid jonas = fixture.addUser(u"Jonas"_s);
    fixture.grant(jonas, u"approver"_s, scope);
    Submission submission = RequestFixture::aRead();
    submission.targetProviderType = u"vault"_s;
    submission.targetSecretRef = u"prod/db"_s;
    // An agent would fill in its own mount, so the request must name one.
    QCOMPARE(fixture.submission.submit(fixture.as(nina), submission).error().code,
             ErrorCode::ClusterAmbiguous);
    submission.targetProviderConfig = {{u"kvMount"_s, u"kv"_s}};
    const QUuid request = fixture.submitted(nina, submission);
    const auto inbox = fixture.query.list(fixture.as(jonas), {.mayDecide = true}, {});
    QVERIFY(inbox);
    QCOMPARE(inbox->items.size(), std::size_t{1});
    QVERIFY(fixture.decision.approve(fixture.as(jonas), request, {}));
    QCOMPARE(fixture.statusOf(request), u"approved"_s);

    submission.targetSecretRef = u"payroll/db"_s;
    QCOMPARE(fixture.submission.submit(fixture.as(nina), submission).error().code,
             ErrorCode::MissingPermission);
    submission.projectId = shop;
    for (const auto &environment : {std::optional<QString>(), std::optional(u"dev"_s)}) {
        submission.environment = environment;
        QCOMPARE(fixture.submission.submit(fixture.as(nina), submission).error().code,
                 ErrorCode::EnvironmentMismatch);
    }
}

void TestGrantReach::scopeChecksInCodeAndSqlAgree()
{
    const unsigned given = qEnvironmentVariable("SB_TEST_SEED").toUInt();
    const unsigned seed = given ? given : std::random_device()();
    qInfo("SB_TEST_SEED=%u", seed);
    Chance chance(seed);
    World world(chance);
    RequestFixture &fixture = world.fixture;
    const QUuid admin = fixture.addUser(u"Admin"_s, {u"admin"_s});
    std::vector<domain::CallContext> calls;
    for (const QUuid &person : world.people)
        calls.push_back(fixture.as(person));
    int covered = 0;
    int hidden = 0;
    for (int each = 0; each < 80; ++each) {
        const Submission submission = world.randomSubmission();
        const auto made = fixture.submission.submit(fixture.as(admin), submission);
        // The place is ambiguous, or belongs to another environment than the submission says.
        if (!made)
            continue;
        const domain::AccessRequest request = fixture.stored(made->id).value();
        storage::Transaction tx(fixture.db.database.connection(), storage::Access::ReadOnly);
        QSet<QUuid> approvers;
        for (const api::EligibleApprover &one : storage::voters::eligible(tx, made->id, 100))
            approvers.insert(one.userId);
        QSet<QUuid> foretold;
        for (const api::EligibleApprover &one : storage::voters::eligibleFor(tx, request, 100))
            foretold.insert(one.userId);
        QCOMPARE(foretold, approvers);
        for (const domain::CallContext &call : calls) {
            const QUuid &person = call.actor.id;
            const bool isCovered =
                domain::holdsFor(call.actor, u"secret.approve"_s, domain::placeOf(request));
            const QByteArray description = described(call.actor, request);
            const char *what = description.constData();
            QVERIFY2(storage::requests::isEligible(tx, made->id, person) == isCovered, what);
            QVERIFY2(approvers.contains(person) == isCovered, what);
            const storage::RequestViewer viewer = services::viewerOf(call.actor);
            QVERIFY2(storage::requests::visibleAmong(tx, {made->id}, viewer).contains(made->id) ==
                         isCovered,
                     what);
            const core::UuidRange only{made->id, made->id};
            QVERIFY2(storage::requests::list(tx, viewer, {.ids = only}, {}).items.empty() !=
                         isCovered,
                     what);
            ++(isCovered ? covered : hidden);
        }
        tx.commit();
        // Who may decide a request may also make it, because the role has both permissions.
        const domain::CallContext &call = calls[static_cast<std::size_t>(each) % calls.size()];
        const auto own = fixture.submission.submit(call, submission);
        QCOMPARE(own.has_value(), approvers.contains(call.actor.id));
    }
    QVERIFY2(covered > 10 && hidden > 10, qPrintable(u"%1 %2"_s.arg(covered).arg(hidden)));
}

QTEST_GUILESS_MAIN(TestGrantReach)
#include "tst_grant_reach.moc"
