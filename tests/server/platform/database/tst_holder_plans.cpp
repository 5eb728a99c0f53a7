// Finding who holds a role, and why, does not read the grants of other roles and groups.
#include "tests/support/services/plan_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestHolderPlans : public QObject, private test::PlanFixture
{
    Q_OBJECT

private Q_SLOTS:

    /// All grants have one scope, and lie in the order of their roles. So the index by role looks
    /// as good as that by scope and role.
    void approverLookupSkipsGrantsOfOtherRoles()
    {
        fill(R"(
            INSERT INTO users (email) SELECT 'staff' || n || '@example.org' FROM generate_series(1, 3000) n;
            INSERT INTO roles (name, permissions) VALUES ('one', '["secret.request"]'), ('other', '["secret.list"]');
            INSERT INTO user_roles (user_id, role_id, scope)
            SELECT u.id, r.id, '{"secret_ref_prefix": "shop/"}' FROM users u, roles r
            WHERE r.name IN ('one', 'other') OR r.name = 'approver' AND u.email = 'staff1@example.org' ORDER BY r.id;
            ANALYZE user_roles)",
             {.large = "user_roles", .endless = "user_roles", .maxRowsRead = 100});
        const QString findApprovers = uR"(
            SELECT user_id FROM sb_role_holders(jsonb_populate_record(NULL::access_requests,
                '{"target_provider_type": "file", "cluster_name": "eu", "effective_ref": "shop/prod/db"}'), NULL))"_s;
        checkFew("approvers", 1,
                 [&](storage::Transaction &tx) { return tx.query(findApprovers).size(); });
    }

    void grantSourceLookupReadsOnlyUsersOwnGroups()
    {
        fill(R"(
            INSERT INTO users (email) SELECT 'staff' || n || '@example.org' FROM generate_series(1, 1000) n;
            INSERT INTO user_identities (user_id, issuer, subject, groups) SELECT id, 'provider', email, jsonb_build_array(email) FROM users;
            INSERT INTO group_roles (group_name, role_id, scope)
            SELECT u.email, r.id, jsonb_build_object('project_id', u.id) FROM users u, roles r WHERE r.name = 'developer';
            INSERT INTO user_roles (user_id, role_id, scope, from_group)
            SELECT user_id, role_id, scope, true FROM user_groups JOIN group_roles USING (group_name);
            ANALYZE user_identities, group_roles, user_roles)",
             {.large = "group_roles", .endless = "group_roles", .maxRowsRead = 200});
        checkFew("sources", 100, [](storage::Transaction &tx) {
            return tx.query(u"SELECT FROM grant_sources WHERE from_groups <> '[]' LIMIT 100"_s)
                .size();
        });
    }
};

QTEST_GUILESS_MAIN(TestHolderPlans)
#include "tst_holder_plans.moc"
