// A policy change is evaluated on a slice of the company. Its effect, audit events and warnings
// must be identical to those for the whole company, or a weakened rule could go unnoticed.
#include "server/policies/coverage/coverage_repository.h"
#include "server/policies/coverage/folder_slice.h"
#include "server/policies/coverage/rule_change.h"
#include "server/policies/policy_findings.h"
#include "server/policies/policy_rule_repository.h"
#include "shared/api/object_json.h"
#include "shared/model/permission.h"
#include "tests/server/policies/random_company.h"
#include "tests/support/long_run.h"
#include "tests/support/services/request_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using services::RuleChange;
using services::RuleWrites;
using storage::Transaction;

namespace {

template <typename Object> QString serialized(const Object &object)
{
    codec::JsonWriter json;
    api::writeObject(json, object);
    return QString::fromUtf8(json.take());
}

domain::Caller callerListing(const QJsonObject &scope = {})
{
    return {.grants = {api::Grant{.permissions = {model::permissions::secretList},
                                  .scope = domain::scopeFromStored(scope)},
                       api::Grant{.permissions = {model::permissions::requestReadAll}}}};
}

/// The effect that the caller sees, followed by the audit events.
QString outcomeOf(Transaction &tx, const RuleChange &change, const domain::Caller &caller)
{
    std::vector<services::AuditEvent> events{{.action = u"protection.apply"_s}};
    QString outcome = serialized(change.finish(tx, caller, events));
    for (const services::AuditEvent &event : events)
        outcome +=
            u"\n%1 %2 %3"_s.arg(event.action, event.resource, storage::jsonText(event.metadata));
    return outcome;
}

using Findings = std::vector<api::LintFinding>;

Findings concerning(const QSet<QUuid> &policies, Findings findings)
{
    std::erase_if(findings, [&](const api::LintFinding &finding) {
        return !policies.contains(finding.policyId) &&
               !policies.contains(finding.otherPolicyId.value_or(QUuid()));
    });
    return findings;
}

QString linesOf(const Findings &findings)
{
    QStringList lines;
    for (const api::LintFinding &finding : findings)
        lines.append(serialized(finding));
    return lines.join(u'\n');
}

/// QCOMPARE would cut off long texts before the difference.
void compareTexts(const QString &slice, const QString &whole)
{
    const qsizetype at = std::ranges::mismatch(slice, whole).in1 - slice.begin();
    const qsizetype from = std::max<qsizetype>(0, at - 100);
    QCOMPARE(slice.mid(from), whole.mid(from));
}

void compareWarnings(Transaction &tx, const QUuid &workflowId)
{
    const domain::LintInput whole{storage::coverage::readPlaces(tx),
                                  storage::policies::possibleVoters(tx)};
    const Findings findings = domain::lintPolicies(whole);
    QSet<QUuid> users;
    for (const api::Policy &policy : whole.policies) {
        if (policy.workflowId == workflowId)
            users.insert(policy.id);
        if (policy.selector.contains(u"secret_ref_prefix"_s))
            compareTexts(linesOf(services::PolicyFindings().ofPolicy(tx, policy.id)),
                         linesOf(concerning({policy.id}, findings)));
    }
    const api::Workflow &workflow =
        *std::ranges::find(whole.workflows, workflowId, &api::Workflow::id);
    const api::WrittenWorkflow written = services::PolicyFindings().ofWorkflow(tx, workflow);
    compareTexts(linesOf(written.warnings), linesOf(concerning(users, findings)));
    const Findings lax = domain::findLaxProduction(whole);
    QStringList notes;
    for (const api::LintFinding &note : workflow.isDefault ? lax : concerning(users, lax))
        notes.append(note.detail);
    QCOMPARE(written.notes, notes);
}

/// Builds the cases that random companies rarely hit. Starts with the Vault store `eu`.
class Scenario
{
public:
    explicit Scenario(test::RequestFixture &fixture) : m_tx(fixture.db.database.connection())
    {
        sql("INSERT INTO workflow_definitions (name, min_approvers) SELECT 'w' || n, n FROM "
            "generate_series(0, 3) AS n");
        m_tx.execute(
            u"INSERT INTO users (id, email, display_name) VALUES (?, 'ada@example.org', 'Ada')"_s,
            {idOf("ada")});
        store("vault", "eu");
    }

    void sql(const char *statement) { m_tx.execute(text(statement)); }

    void store(const char *type, const char *name)
    {
        m_tx.execute(uR"(
            INSERT INTO stores (provider_type, name, default_mount) VALUES (:type, ?, CASE WHEN :type::text = 'vault' THEN 'kv' END))"_s,
                     {{"type", text(type)}, text(name)});
    }

    void secret(const char *store, const char *path)
    {
        m_tx.execute(uR"(
            INSERT INTO secrets (id, secret_ref, store_id, cluster_name, provider_type)
            SELECT ?::uuid, ?::text, id, name, provider_type FROM stores WHERE name = ?)"_s,
                     {idOf(path), text(path), text(store)});
    }

    void project(const char *name)
    {
        m_tx.execute(u"INSERT INTO projects (id, name) VALUES (?, ?)"_s, {idOf(name), text(name)});
    }

    /// Adds a project with the production environment `live`.
    void environment(const char *name, std::initializer_list<const char *> targets)
    {
        project(name);
        m_tx.execute(
            u"INSERT INTO environments (id, project_id, name, type) VALUES (:id, :id, 'live', 'prod')"_s,
            {{"id", idOf(name)}});
        for (const char *target : targets)
            m_tx.execute(uR"(
                INSERT INTO environment_targets
                SELECT lpad(?::text, 32, '0')::uuid, ?::uuid, coalesce(provider_type, 'vault'), cluster_name, kv_mount, secret_ref_prefix
                FROM jsonb_populate_record(NULL::environment_targets, ?::jsonb))"_s,
                         {QString::number(++m_targets), idOf(name), scopeOf(target)});
    }

    /// Each policy outranks the earlier ones.
    void policy(const char *selector, int approvals)
    {
        m_tx.execute(uR"(
            INSERT INTO policy_rules (name, selector, priority, workflow_id)
            SELECT ?::text, ?::jsonb, ?::integer, id FROM workflow_definitions WHERE name = ?)"_s,
                     {text(selector), scopeOf(selector), ++m_priority, u"w%1"_s.arg(approvals)});
    }

    void approver(const char *scope)
    {
        m_tx.execute(uR"(
            INSERT INTO user_roles (user_id, role_id, scope) SELECT ?::uuid, id, ?::jsonb FROM roles WHERE name = 'approver')"_s,
                     {idOf("ada"), scopeOf(scope)});
    }

    void request(const char *path, const char *project)
    {
        m_tx.execute(test::insertOpenRequest,
                     {idOf(path), idOf("ada"), u"read"_s, false, idOf(path), idOf(project)});
    }

    void compareChange(const std::function<void()> &change)
    {
        const RuleChange whole(m_tx, RuleWrites::Any);
        const RuleChange slice(m_tx, RuleWrites::PoliciesAndWorkflows);
        change();
        compareTexts(outcomeOf(m_tx, slice, callerListing()),
                     outcomeOf(m_tx, whole, callerListing()));
        compareWarnings(m_tx, storage::coverage::readPolicies(m_tx).policies.back().workflowId);
    }

    void compareAddingAndRemoving(const char *selector, int approvals)
    {
        compareChange([&] { policy(selector, approvals); });
        compareChange(
            [&] { m_tx.execute(u"DELETE FROM policy_rules WHERE name = ?"_s, {text(selector)}); });
    }

    QString lintNotes() { return linesOf(services::PolicyFindings().notes(m_tx, callerListing())); }

private:
    static QString text(const char *utf8) { return QString::fromUtf8(utf8); }

    static QUuid idOf(const char *name) { return QUuid::createUuidV5({}, text(name)); }

    /// Parses `a/ project_id=shop`. A word without a key is the prefix.
    static QString scopeOf(const char *words)
    {
        QJsonObject scope;
        for (const QString &word : text(words).split(u' ')) {
            const QString key =
                word.contains(u'=') ? word.section(u'=', 0, 0) : u"secret_ref_prefix"_s;
            const QString value = word.section(u'=', -1);
            scope.insert(key,
                         key == "project_id"_L1 ? core::toText(idOf(qPrintable(value))) : value);
        }
        return storage::jsonText(scope);
    }

    Transaction m_tx;
    int m_targets = 0;
    int m_priority = 100;
};

} // namespace

class TestFolderSlices : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void folderSliceGivesSameResultAsFullRuleSet_data()
    {
        QTest::addColumn<unsigned>("seed");
        const unsigned first = std::max(1U, qEnvironmentVariable("SB_TEST_SEED").toUInt());
        for (unsigned seed = first; seed < first + (test::isLongRun() ? 400 : 20); ++seed)
            QTest::addRow("SB_TEST_SEED=%u", seed) << seed;
    }

    void folderSliceGivesSameResultAsFullRuleSet()
    {
        QFETCH(const unsigned, seed);
        // Never committed, so that each company starts with an empty database.
        Transaction tx(m_fixture.db.database.connection());
        test::RandomCompany company(tx, seed);
        for (int step = 0; step < 8 && !QTest::currentTestFailed(); ++step) {
            const RuleChange whole(tx, RuleWrites::Any);
            const RuleChange slice(tx, RuleWrites::PoliciesAndWorkflows);
            do
                company.changePolicies();
            while (company.oneIn(8));
            const domain::Caller caller =
                callerListing(company.oneIn(8) ? company.anyScope() : QJsonObject());
            compareTexts(outcomeOf(tx, slice, caller), outcomeOf(tx, whole, caller));
        }
        compareWarnings(tx, company.anyWorkflow());
    }

    void sliceConsidersOtherFoldersIfPolicyNamesUnknownStore()
    {
        Scenario company(m_fixture);
        company.store("file", "default");
        company.policy("b/ cluster_name=eu", 2);
        company.compareAddingAndRemoving("a/ provider_type=file cluster_name=eu", 2);
    }

    void rewritingAnotherPolicyUnchangedDoesNotAffectAuditEvent()
    {
        Scenario company(m_fixture);
        company.secret("eu", "a/db");
        for (const char *folder : {"a/", "b/", "c/"})
            company.policy(folder, 2);
        company.compareChange([&] {
            company.sql("UPDATE policy_rules SET priority = priority WHERE name = 'b/'");
            company.policy("a/ type=read", 0);
        });
    }

    void theDefaultWorkflowAffectsAllFolders()
    {
        Scenario company(m_fixture);
        company.sql(
            "UPDATE policy_rules SET selector = jsonb_build_object('secret_ref_prefix', 'a/')");
        company.secret("eu", "b/db");
        company.compareChange([&] {
            company.sql("UPDATE workflow_definitions SET min_approvers = 0 WHERE is_default");
        });
    }

    void sliceConsidersEnvironmentsNamedByOtherFoldersPolicies()
    {
        Scenario company(m_fixture);
        company.environment("shop", {});
        company.secret("eu", "a/db");
        company.policy("b/ environment=live", 2);
        company.compareAddingAndRemoving("a/ project_id=shop", 0);
    }

    void sliceKnowsThatSomeEnvironmentHasTargets()
    {
        Scenario company(m_fixture);
        company.environment("lab", {});
        company.environment("shop", {"b/"});
        company.environment("zoo", {});
        company.compareAddingAndRemoving("a/ environment=live", 3);
    }

    void sliceConsidersProjectOfRemovedPolicy()
    {
        Scenario company(m_fixture);
        company.project("shop");
        company.compareAddingAndRemoving("a/ project_id=shop", 3);
    }

    void sliceConsidersMountsOfOtherFoldersInEachStore()
    {
        Scenario company(m_fixture);
        company.store("vault", "us");
        company.environment(
            "shop", {"b/ cluster_name=eu kv_mount=team", "b/ cluster_name=us kv_mount=team"});
        company.compareAddingAndRemoving("a/", 0);
    }

    void sliceConsidersStoreTypesOfOtherFolders()
    {
        Scenario company(m_fixture);
        company.environment("shop", {"b- provider_type=azure-kv", "b/ provider_type=file"});
        company.policy("provider_type=file", 2);
        company.sql("UPDATE policy_rules SET priority = 500 WHERE NOT is_system");
        company.compareAddingAndRemoving("a/ cluster_name=planned", 0);
    }

    void sliceConsidersEnvironmentsNamedByOpenRequests()
    {
        Scenario company(m_fixture);
        company.store("azure-kv", "cloud");
        company.secret("cloud", "a-db");
        company.environment("crm", {"b/"});
        company.environment("shop", {"c/"});
        company.request("a-db", "crm");
        company.secret("cloud", "a-api");
        company.request("a-api", "shop");
        company.compareAddingAndRemoving("A- environment_type=prod", 3);
    }

    void approversOfArchivedProjectsDoNotCount()
    {
        Scenario company(m_fixture);
        company.project("shop");
        company.approver("project_id=shop");
        company.sql("UPDATE projects SET status = 'archived'");
        company.compareAddingAndRemoving("a/", 1);
    }

    void aBroaderPolicyCanBeShadowedInJustOneFolder()
    {
        Scenario company(m_fixture);
        company.environment("shop", {"a/", "b/"});
        company.policy("project_id=shop environment=live", 3);
        company.policy("a/", 0);
        company.compareAddingAndRemoving("a/ type=read", 3);
    }

    void aBroaderPolicyCanBeShadowedAcrossFolders()
    {
        Scenario company(m_fixture);
        company.environment("shop", {"b/", "a/"});
        company.policy("project_id=shop environment=live", 0);
        company.policy("b/", 0);
        company.compareAddingAndRemoving("a/", 0);
    }

    void sliceDetectsMissingLeadingSlashForParameterStore()
    {
        Scenario company(m_fixture);
        company.store("aws-params", "params");
        company.secret("eu", "a/db");
        company.secret("params", "/a/db");
        company.secret("params", "/a/b/db");
        company.policy("/a/b/", 2);
        company.compareChange([&] { company.policy("a/", 2); });
        const QString notes = company.lintNotes();
        QVERIFY2(notes.contains(uR"("code":"missing_leading_slash")"_s), qPrintable(notes));
    }

    /// The comparison would also pass if nothing were ever sliced.
    void aSliceOmitsOtherFolders()
    {
        domain::RuleSet before;
        for (const QString &prefix : {u"shop/"_s, u"shop/prod/"_s, u"shop/dev/"_s, u"crm/"_s})
            before.policies.push_back(
                {.id = QUuid::createUuid(), .selector = {{u"secret_ref_prefix"_s, prefix}}});
        before.stores.emplace_back().providerType = u"aws-params"_s;
        domain::RuleSet after = before;
        QVERIFY(!domain::changedFolder(before, after));
        ++after.policies[1].priority;
        const QString folder = domain::changedFolder(before, after).value();
        QCOMPARE(folder, u"shop/prod/"_s);
        domain::sliceForEffect(before, after, folder);
        QCOMPARE(std::ssize(after.policies), 2);
        QVERIFY(domain::isLintConclusive(after, folder, {after.policies[1].id}, {}));
    }

private:
    test::RequestFixture m_fixture;
};

QTEST_GUILESS_MAIN(TestFolderSlices)
#include "tst_folder_slices.moc"
