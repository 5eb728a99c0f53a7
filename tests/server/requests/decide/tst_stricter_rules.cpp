// A pending request can't be approved under a rule that has become stricter since.
#include "tests/server/requests/sets/set_broker.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test::set_broker;

class TestStricterRules : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<SetBroker> m_broker;

    void changeDefaultWorkflow(const QByteArray &assignments) const
    {
        m_broker->sql("UPDATE workflow_definitions SET " + assignments + " WHERE is_default");
    }

private Q_SLOTS:

    void init()
    {
        m_broker = std::make_unique<SetBroker>(
            [](config::ServerConfig &config) { config.pagesUrl = u"https://sb.example.org"_s; });
    }

    void cleanup() { m_broker.reset(); }

    void requestMustBeCorrectedAfterItsFolderIsProtected()
    {
        const QString read = m_broker->submitId(SetBroker::readOf(u"shop/db"_s, {u"K"_s}));
        const QString change = m_broker->submitId(changeOf(u"shop/db"_s));
        const QString elsewhere = m_broker->submitId(changeOf(u"app/db"_s));
        const QString project = m_broker->watchShop({});
        m_broker->create(
            u"/policies"_s,
            {{u"name"_s, u"shop"_s},
             {u"workflow_id"_s,
              m_broker->value("SELECT id FROM workflow_definitions WHERE name = 'strict'")},
             {u"selector"_s, QJsonObject{{u"project_id"_s, project}}}});
        m_broker->grant(m_broker->idOf(colleague), u"oncall"_s, "{}");
        for (const QString &id : {read, change}) {
            const test::Reply refused = m_broker->vote(id);
            QCOMPARE(refused.error(), u"wrong_state"_s);
            QVERIFY(refused.body.contains("The requester needs to correct it"));
            QCOMPARE(
                m_broker->act(u"emergency"_s, id, colleague, {{u"reason"_s, u"outage"_s}}).error(),
                u"wrong_state"_s);
            for (const QString &who : {approver, developer}) {
                const QJsonObject page = m_broker->request(id, who);
                QCOMPARE(page.value(u"warnings")[0].toString(), u"stricter_rule"_s);
                QVERIFY(page.value(u"warning_texts")[0].toString().contains(u"correct it"_s));
                QVERIFY(!page.value(u"may_decide").toBool());
                QCOMPARE(page.value(u"may_correct").toBool(), who == developer);
            }
        }
        QCOMPARE(m_broker->count("approvals"), 0);
        QCOMPARE(m_broker->vote(elsewhere).status, 200);
        QCOMPARE(m_broker->reject(read).status, 200);
        const QJsonObject corrected = m_broker->submit(SetBroker::patchOf(
            u"shop/db"_s, {},
            {{u"corrects_id"_s, change},
             {u"key_values"_s, QJsonObject{{u"K"_s, QJsonObject{{u"keep"_s, true}}}}}}));
        QCOMPARE(corrected.value(u"required_approvals").toInt(), 2);
        QCOMPARE(m_broker->vote(corrected.value(u"id").toString()).status, 200);
    }

    void enteredValueDoesNotBypassANewNeedForApproval()
    {
        changeDefaultWorkflow("min_approvers = 0");
        const QJsonObject ask{{u"ask"_s, QJsonObject{{u"email"_s, u"colleague@example.org"_s}}}};
        const QString id = m_broker->submitId(
            SetBroker::patchOf(u"app/db"_s, {}, {{u"key_values"_s, QJsonObject{{u"K"_s, ask}}}}));
        changeDefaultWorkflow("min_approvers = 1");
        QCOMPARE(
            m_broker
                ->act(u"values"_s, id, colleague, {{u"key_name"_s, u"K"_s}, {u"value"_s, u"new"_s}})
                .error(),
            u"wrong_state"_s);
        QCOMPARE(m_broker->statusOf(id), u"pending"_s);
    }

    void linkDoesNotBypassANewNeedForApproval()
    {
        changeDefaultWorkflow("min_approvers = 0");
        const QJsonObject ask{{u"ask"_s, QJsonObject{{u"link"_s, true}}}};
        const QString id = m_broker->submitId(
            SetBroker::patchOf(u"app/db"_s, {}, {{u"key_values"_s, QJsonObject{{u"K"_s, ask}}}}));
        const QString url = m_broker->act(u"links"_s, id, developer, {{u"key_name"_s, u"K"_s}})
                                .object()
                                .value(u"url")
                                .toString();
        changeDefaultWorkflow("min_approvers = 1");
        const QByteArray body =
            test::jsonText(QJsonObject{{u"token"_s, url.section(u'#', 1)}, {u"value"_s, u"new"_s}});
        QCOMPARE(m_broker->post(u"/api/v1/links/enter"_s, {}, body).error(), u"wrong_state"_s);
    }

    void onlyAddedRequirementsBlockAVote()
    {
        const QByteArray reset =
            "min_approvers = 1, approver_role_id = NULL, fresh_login_seconds = "
            "0, justification_pattern = '', request_ttl_seconds = 1209600, "
            "allow_self_approval = false, max_access_seconds = 3600";
        for (const auto &[assignments, status] : std::to_array<std::pair<QByteArray, int>>(
                 {{"min_approvers = 2", 409},
                  {"approver_role_id = (SELECT id FROM roles WHERE name = 'oncall')", 409},
                  {"fresh_login_seconds = 600", 409},
                  {"justification_pattern = 'OPS-[0-9]+'", 409},
                  {"request_ttl_seconds = 3600", 200},
                  {"max_access_seconds = 0", 200},
                  {"allow_self_approval = true", 200},
                  {"min_approvers = 0", 200}})) {
            changeDefaultWorkflow(reset);
            const QString id = m_broker->submitId(SetBroker::readOf(u"app/db"_s, {u"K"_s}));
            changeDefaultWorkflow(assignments);
            QVERIFY2(m_broker->vote(id).status == status, assignments.constData());
        }
    }
};

QTEST_GUILESS_MAIN(TestStricterRules)
#include "tst_stricter_rules.moc"
