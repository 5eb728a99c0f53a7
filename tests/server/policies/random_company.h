// A small random company, written straight to the database, and random changes to its policies.
#pragma once

#include "server/platform/database/json_text.h"
#include "server/platform/database/transaction.h"
#include "shared/core/uuid_text.h"

#include <QJsonObject>
#include <QRandomGenerator>

namespace sb::test {

using namespace Qt::StringLiterals;

/// Takes the ID, requester, type, `is_owned`, secret and environment.
inline const QString insertOpenRequest = uR"(
    INSERT INTO access_requests (id, requester_id, type, is_owned, secret_id, store_id, target_provider_type, cluster_name, kv_mount,
        target_secret_ref, effective_ref, project_id, environment, environment_type, workflow_id, workflow_name, min_approvers,
        allow_self_approval, require_justification, wrap_ttl_created_seconds, wrap_ttl_approved_seconds, wrap_ttl_claimed_seconds,
        request_ttl_seconds, expires_at)
    SELECT ?::uuid, ?::uuid, ?::text, ?::boolean, s.id, s.store_id, s.provider_type, nullif(s.cluster_name, ''), s.kv_mount,
           s.secret_ref, s.secret_ref, e.project_id, e.name, e.type, w.id, w.name, 1, false, false, 60, 60, 60, 60, now()
    FROM secrets s, environments e, workflow_definitions w WHERE s.id = ? AND e.id = ? AND w.is_default)"_s;

class RandomCompany
{
public:
    RandomCompany(storage::Transaction &tx, unsigned seed) : m_tx(tx), m_random(seed)
    {
        addStores();
        repeat(8, &RandomCompany::addProject);
        repeat(25, &RandomCompany::addSecret);
        repeat(1 + m_random.bounded(8), &RandomCompany::addApprover);
        repeat(12, &RandomCompany::addRequest);
        m_workflows.append(tx.query(u"SELECT id FROM workflow_definitions WHERE is_default"_s)
                               .at(0)
                               .uuid("id"_L1));
        repeat(5, &RandomCompany::addWorkflow);
        repeat(3 + m_random.bounded(10), &RandomCompany::addPolicy);
        // Without the built-in catch-all policy, the default workflow applies by itself.
        tx.execute(u"UPDATE policy_rules SET enabled = ? WHERE is_system"_s, {oneIn(2)});
    }

    bool oneIn(int odds) { return m_random.bounded(odds) == 0; }

    QUuid anyPolicy() { return pick(m_policies); }

    QUuid anyWorkflow() { return pick(m_workflows); }

    /// A selector for a policy, or a scope for a grant.
    QJsonObject anyScope()
    {
        QJsonObject scope;
        const auto maybe = [&](int odds, const QString &key, const QString &value) {
            if (oneIn(odds))
                scope.insert(key, value);
        };
        if (!oneIn(6))
            scope.insert(u"secret_ref_prefix"_s, anyPrefix());
        const int ownerOdds = scope.isEmpty() ? 2 : 6;
        maybe(ownerOdds, u"project_id"_s, core::toText(pick(m_projects)));
        maybe(ownerOdds, u"environment"_s, word("live test edge"));
        maybe(ownerOdds, u"environment_type"_s, word("prod prod dev"));
        maybe(5, u"cluster_name"_s, word("eu old-eu us cloud planned planned"));
        maybe(7, u"kv_mount"_s, word("kv team policy-only"));
        maybe(8, u"provider_type"_s, word("vault azure-kv file"));
        return scope;
    }

    void changePolicies()
    {
        const int kind = m_random.bounded(12);
        if (kind < 4 || m_policies.size() < 3) {
            addPolicy();
        } else if (kind < 6) {
            m_tx.execute(u"DELETE FROM policy_rules WHERE id = ?"_s,
                         {m_policies.takeAt(m_random.bounded(m_policies.size()))});
        } else if (kind < 8) {
            m_tx.execute(
                u"UPDATE policy_rules SET workflow_id = ?, priority = ?, enabled = ? WHERE id = ?"_s,
                {anyWorkflow(), anyPriority(), !oneIn(4), anyPolicy()});
        } else if (kind < 10) {
            m_tx.execute(u"UPDATE policy_rules SET selector = ?::jsonb WHERE id = ?"_s,
                         {anySelector(), anyPolicy()});
        } else {
            editWorkflow(anyWorkflow());
        }
    }

private:
    void repeat(int times, void (RandomCompany::*add)())
    {
        for (int count = 0; count < times; ++count)
            (this->*add)();
    }

    template <typename Item> Item pick(const QList<Item> &items)
    {
        return items.at(m_random.bounded(items.size()));
    }

    QString word(const char *words) { return pick(QString::fromUtf8(words).split(u' ')); }

    /// IDs decide the order of some lists, so they must follow from the seed.
    QUuid newId() { return QUuid::createUuidV5({}, QString::number(m_random.generate64())); }

    QString newName() { return u"n"_s + QString::number(++m_names); }

    int anyPriority() { return 1 + m_random.bounded(4); }

    /// Dashes separate the folders, because Azure allows no slash.
    QString anyPrefix()
    {
        return word(
            "a a- a- a-x- a-x- a-x-p- a-y- A- A-x- a-X- ab- b/ b/x/ b/x/ b/y/ b/Ä/ b/ä/ c_");
    }

    QString anySelector()
    {
        QJsonObject selector = anyScope();
        if (oneIn(8))
            selector.insert(u"type"_s, word("patch read"));
        return storage::jsonText(selector);
    }

    void addStore(const QString &type, const QString &name, const QString &mount = {})
    {
        m_stores.append(newId());
        m_tx.execute(uR"(
            INSERT INTO stores (id, provider_type, name, default_mount, last_discovery_at) VALUES (?, ?, ?, nullif(?, ''), now()))"_s,
                     {m_stores.back(), type, name, mount});
    }

    void addStores()
    {
        addStore(u"vault"_s, u"eu"_s, u"kv"_s);
        m_tx.execute(u"INSERT INTO store_aliases VALUES ('vault', 'old-eu', ?)"_s,
                     {m_stores.back()});
        if (oneIn(2))
            addStore(u"vault"_s, u"us"_s, oneIn(2) ? u"team"_s : QString());
        if (oneIn(2))
            addStore(u"azure-kv"_s, u"cloud"_s);
        if (oneIn(2))
            addStore(u"file"_s, u"default"_s);
    }

    void addProject()
    {
        m_projects.append(newId());
        m_tx.execute(u"INSERT INTO projects (id, name, status) VALUES (?, ?, ?)"_s,
                     {m_projects.back(), newName(), oneIn(5) ? u"archived"_s : u"active"_s});
        for (const QString &name : word("live live test live,test edge").split(u',')) {
            m_environments.append(newId());
            m_tx.execute(
                u"INSERT INTO environments (id, project_id, name, type) VALUES (?, ?, ?, ?)"_s,
                {m_environments.back(), m_projects.back(), name, word("prod prod dev")});
            repeat(pick<int>({0, 1, 1, 1, 1, 1, 2}), &RandomCompany::addTarget);
        }
    }

    void addTarget()
    {
        const QString type = word("vault vault vault vault azure-kv file");
        const bool isVault = type == "vault"_L1;
        m_tx.execute(uR"(
            INSERT INTO environment_targets (id, environment_id, provider_type, cluster_name, kv_mount, secret_ref_prefix)
            VALUES (?, ?, :type, nullif(?, ''), nullif(?, ''), sb_folded_name(:type, ?)) ON CONFLICT DO NOTHING)"_s,
                     {{"type", type},
                      newId(),
                      m_environments.back(),
                      isVault && oneIn(3) ? word("eu old-eu us") : QString(),
                      isVault && oneIn(4) ? word("kv team target-only") : QString(),
                      oneIn(40) ? QString() : anyPrefix()});
    }

    void addSecret()
    {
        m_secrets.append(newId());
        m_tx.execute(uR"(
            INSERT INTO secrets (id, store_id, cluster_name, provider_type, secret_ref, status, provider_config)
            SELECT ?::uuid, id, name, provider_type, sb_folded_name(provider_type, ?::text || ?::text), ?::text,
                   CASE provider_type WHEN 'vault' THEN jsonb_build_object('kvMount', ?::text) ELSE '{}' END
            FROM stores WHERE id = ?)"_s,
                     {m_secrets.back(), anyPrefix(), newName(),
                      oneIn(8) ? u"missing"_s : u"present"_s,
                      oneIn(6) ? QString() : word("kv kv kv team secret-only"), pick(m_stores)});
    }

    void addApprover()
    {
        m_users.append(newId());
        m_tx.execute(
            u"INSERT INTO users (id, email, display_name) VALUES (?, :name::text || '@example.org', :name)"_s,
            {m_users.back(), {"name", newName()}});
        const QJsonObject project{{u"project_id"_s, core::toText(pick(m_projects))}};
        m_tx.execute(uR"(
            INSERT INTO user_roles (user_id, role_id, scope) SELECT ?::uuid, id, ?::jsonb FROM roles WHERE name = 'approver')"_s,
                     {m_users.back(), storage::jsonText(pick<QJsonObject>(
                                          {QJsonObject(), project, project, anyScope()}))});
    }

    /// The request may name an environment that has been given targets elsewhere since.
    void addRequest()
    {
        m_tx.execute(insertOpenRequest, {newId(), pick(m_users), word("patch read"), oneIn(4),
                                         pick(m_secrets), pick(m_environments)});
    }

    void addWorkflow()
    {
        m_workflows.append(newId());
        m_tx.execute(u"INSERT INTO workflow_definitions (id, name) VALUES (?, ?)"_s,
                     {m_workflows.back(), newName()});
        editWorkflow(m_workflows.back());
    }

    void editWorkflow(const QUuid &id)
    {
        m_tx.execute(uR"(
            UPDATE workflow_definitions SET min_approvers = ?, allow_self_approval = ?, fresh_login_seconds = ?, remind_after_seconds = ?,
                enabled = ?, plain_keys = ?::jsonb WHERE id = ?)"_s,
                     {m_random.bounded(4), oneIn(5), oneIn(3) ? 300 : 0, oneIn(2) ? 3600 : 0,
                      !oneIn(15), word(R"([] [] [] ["A"] ["A","B"])"), id});
    }

    void addPolicy()
    {
        m_policies.append(newId());
        m_tx.execute(uR"(
            INSERT INTO policy_rules (id, name, selector, workflow_id, priority, enabled) VALUES (?, ?, ?::jsonb, ?, ?, ?))"_s,
                     {m_policies.back(), newName(), anySelector(), anyWorkflow(), anyPriority(),
                      !oneIn(10)});
    }

    storage::Transaction &m_tx;
    QRandomGenerator m_random;
    int m_names = 0;
    QList<QUuid> m_stores;
    QList<QUuid> m_projects;
    QList<QUuid> m_environments;
    QList<QUuid> m_secrets;
    QList<QUuid> m_users;
    QList<QUuid> m_workflows;
    QList<QUuid> m_policies;
};

} // namespace sb::test
