// What the rule list and its detail view show, and to whom.
#include "console/pages/object_page.h"
#include "console/parts/bar.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/proxied_fixture.h"
#include "tests/console/support/sample_company.h"
#include "tests/console/support/settle.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::chooseRow;
using test::ConsoleFixture;

namespace {

/// Returns the first of the parts that the text lacks, with the text. Empty if it has all, in this
/// order.
QString lacking(const QString &text, const QStringList &parts)
{
    qsizetype at = 0;
    for (const QString &part : parts) {
        at = text.indexOf(part, at);
        if (at < 0)
            return part + u" in "_s + text.right(300);
    }
    return {};
}

} // namespace

class TestRuleDescriber : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<test::ProxiedFixture>();
        m_company = std::make_unique<test::SampleCompany>(m_fixture->broker);
        // Make `crm/prod/` an ordinary rule, which the lint may advise moving.
        m_fixture->broker.sql("DELETE FROM protections");
        m_fixture->broker.sql("UPDATE roles SET name = 'crm' WHERE name = 'crm/prod approvers'");
    }

    void cleanup()
    {
        m_fixture->proxy.spoilNothing();
        m_fixture->session().signOut();
    }

    void cleanupTestCase()
    {
        m_company.reset();
        m_fixture.reset();
    }

    void rulesPageShowsApproversAndScopeOfEachRule()
    {
        console::ObjectPage *page = rulesFor(u"admin"_s);
        QCOMPARE(page->panel().view().currentSourceRow(), 0);
        QCOMPARE(lacking(test::rowsIn(page).join(u'\n'),
                         {u"Folder crm/prod/"_s, u"weaker than rule 2"_s,
                          u"Every production environment"_s,
                          u"1 approval from team-leads and 1 approval from security"_s,
                          u"Default rule"_s, u"default"_s}),
                 QString());
        QCOMPARE(
            lacking(
                detailTextOf(page, u"Every production"_s),
                {u"Rule 2 · production"_s,
                 u"A request in every production environment needs\n1 approval from team-leads and "
                 u"1 approval from security."_s,
                 u"This rule does not apply in “crm/prod”. Rule 1 comes first and is less strict."_s,
                 u"No one is notified"_s, u"Ben Okafor"_s, u"Samira Haddad"_s, u"Emil Fischer"_s,
                 u"Timed access lasts up to 8 hours."_s, u"billing/prod/"_s, u"shop/prod/"_s,
                 u"2 secrets"_s}),
            QString());
        QCOMPARE(test::detailIn(page, u"Priority"_s), u"200"_s);
    }

    void coverageBarSegmentOpensItsFolders()
    {
        console::ObjectPage *page = rulesFor(u"admin"_s);
        QVERIFY(test::offers(page, u"protectBare"_s));
        QVERIFY(!page->findChild<QLabel *>(u"partial"_s)->isVisible());
        test::followLink(page->findChild<console::Bar *>(), u"8"_s);
        auto *folders = qobject_cast<console::ObjectPage *>(m_fixture->window().currentPage());
        QCOMPARE(folders->info().id, u"coverage"_s);
        QTRY_VERIFY(test::detailTextIn(folders).contains(u"analytics/prod/"_s));
        QCOMPARE(folders->panel().filter().rowCount(), 1);
    }

    void lintAndCoverageReloadOnlyOnRuleChangeOrRefresh()
    {
        console::ObjectPage *page = rulesFor(u"admin"_s);
        const auto calls = [this] {
            test::settle(m_fixture->session());
            return m_fixture->proxy.requests("GET /api/v1/policies/lint").size() +
                   m_fixture->proxy.requests("GET /api/v1/coverage").size();
        };
        const auto before = calls();
        page->followChange({{.type = u"request.submit"_s}});
        chooseRow(page, u"Default rule"_s);
        QCOMPARE(calls(), before);
        page->refreshAll();
        QCOMPARE(calls(), before + 2);
        page->followChange({{.type = u"environment.update"_s}});
        QTRY_COMPARE(calls(), before + 4);
    }

    void policyAndWorkflowEditorsSeeOnlyPermittedActions()
    {
        for (const QString &permission : {u"policy.edit"_s, u"workflow.edit"_s}) {
            m_fixture->addRole(permission, "[\"" + permission.toUtf8() + "\"]");
            m_fixture->broker.addUser(permission, {permission});
            console::ObjectPage *page = rulesFor(permission);
            const bool hasPolicies = permission == "policy.edit"_L1;
            QCOMPARE(lacking(detailTextOf(page, u"Every production"_s),
                             {u"team-leads"_s,
                              hasPolicies ? u"Ben Okafor"_s
                                          : u"You do not have permission to see who can approve."_s,
                              u"on-call"_s, u"You do not have permission to list secrets."_s}),
                     QString());
            for (const QString &button :
                 {u"newPolicy"_s, u"editPolicy"_s, u"movePolicy"_s, u"testRequest"_s})
                QCOMPARE(test::offers(page, button), hasPolicies);
            for (const QString &button : {u"newWorkflow"_s, u"editWorkflow"_s, u"addMail"_s})
                QCOMPARE(test::offers(page, button), !hasPolicies);
            m_fixture->session().signOut();
        }
    }

    void partialCoverageIsLabeled()
    {
        m_fixture->addRole(u"rulers"_s, R"(["policy.edit"])");
        m_fixture->broker.grant(m_fixture->broker.addUser(u"pia"_s, {u"rulers"_s}), u"developer"_s,
                                R"({"secret_ref_prefix":"shop/"})");
        QVERIFY(rulesFor(u"pia"_s)->findChild<QLabel *>(u"partial"_s)->isVisible());
    }

    void rulesAreDescribedIfCoverageIsUnavailable()
    {
        const QByteArray workflow =
            m_fixture->broker.value("SELECT id FROM workflow_definitions WHERE name = 'production'")
                .toUtf8();
        m_fixture->proxy.spoil(
            "GET /api/v1/policies?",
            {.body = R"([{"id":"6ba7b810-9dad-41d1-80b4-00c04fd430c8","name":"old",
            "selector":{"secret_ref_prefix":"shop/"},"priority":1,"enabled":true,"is_system":false,
            "created_at":"2026-05-04T09:30:00Z","updated_at":"2026-05-04T09:30:00Z","workflow_id":")" +
                     workflow + "\"}]"});
        m_fixture->proxy.spoil("GET /api/v1/coverage",
                               {.status = 404, .body = R"({"error":"not_found"})"});
        console::ObjectPage *page = rulesFor(u"admin"_s);
        const QString content = detailTextOf(page, u"Folder shop/"_s);
        QCOMPARE(lacking(content,
                         {u"A request in folder shop/ needs\n1 approval from team-leads and"_s}),
                 QString());
        QVERIFY(!content.contains(u"known secret"_s));
        QVERIFY(!page->findChild<console::Bar *>()->isVisible());
        // No policy is for all requests now.
        QCOMPARE(lacking(detailTextOf(page, u"Default rule"_s), {u"Rule 2 · standard"_s}),
                 QString());
    }

    void disabledRulesAndSharedOrUnusedWorkflowsAreMarked()
    {
        m_fixture->broker.sql(R"(INSERT INTO workflow_definitions (name) VALUES ('<b>x</b>');
            INSERT INTO policy_rules (name, priority, selector, enabled, workflow_id)
            SELECT 'off', 300, '{"secret_ref_prefix": "<i>/"}', false, id FROM workflow_definitions WHERE name = 'production')");
        console::ObjectPage *page = rulesFor(u"admin"_s);
        QCOMPARE(lacking(test::rowsIn(page).join(u'\n'),
                         {u"Folder <i>/"_s, u"disabled"_s, u"Unused workflows"_s, u"<b>x</b>"_s}),
                 QString());
        QCOMPARE(lacking(detailTextOf(page, u"<b>x"_s), {u"Unused workflow · <b>x</b>"_s}),
                 QString());
        QVERIFY(test::offers(page, u"deleteWorkflow"_s));
        // A link to a workflow leads to its first rule.
        m_fixture->window().showPage(
            u"policies"_s, m_fixture->broker.value(
                               "SELECT id FROM workflow_definitions WHERE name = 'production'"));
        QTRY_VERIFY(test::detailTextIn(page).contains(u"Disabled rule · off"_s));
        QVERIFY(!test::offers(page, u"deleteWorkflow"_s));
        QCOMPARE(lacking(detailTextOf(page, u"Every production"_s),
                         {u"Rule 2"_s, u"Also used by 1 rule"_s, u"Folder <i>/"_s}),
                 QString());
    }

    void suggestedFixForLintFindingMovesRule()
    {
        console::ObjectPage *page = rulesFor(u"admin"_s);
        chooseRow(page, u"Every production"_s);
        test::press(page, u"moveAsAdvised"_s);
        auto *form = m_fixture->dialog<console::FormDialog>(u"moveRuleDialog"_s);
        QVERIFY(ConsoleFixture::awaitPreview(form).contains(u"crm/prod/"_s));
        test::clickOn(form, u"send"_s);
        test::waitUntilClosed(form);
        QTRY_VERIFY(test::detailTextIn(page).contains(u"Rule 1 · production"_s));
        QTRY_VERIFY(!test::offers(page, u"moveAsAdvised"_s));
    }

    void addingEmailChannelWarnsIfServerCannotSendEmail()
    {
        console::ObjectPage *page = rulesFor(u"admin"_s);
        chooseRow(page, u"Default rule"_s);
        test::press(page, u"addMail"_s);
        auto *form = m_fixture->dialog<console::FormDialog>();
        QTRY_VERIFY(ConsoleFixture::child<console::Banner>(form, u"note"_s)
                        ->text()
                        .contains(u"does not send email"_s));
        form->reject();
    }

    void aRuleIsEditedByKeyboard()
    {
        console::ObjectPage *page = rulesFor(u"admin"_s);
        page->takeFocus();
        for (int step = 0; step < 9 && !test::selectedRowIn(page).contains(u"Default rule"_s);
             ++step)
            QTest::keyClick(m_fixture->window().focusWidget(), Qt::Key_Down);
        QTest::keyClick(m_fixture->window().focusWidget(), Qt::Key_Return);
        auto *form = m_fixture->dialog<console::FormDialog>(u"editPolicyDialog"_s);
        test::settle(m_fixture->session());
        for (int step = 0; step < 20 && form->focusWidget()->objectName() != "min_approvers"_L1;
             ++step)
            QTest::keyClick(form->focusWidget(), Qt::Key_Tab);
        QTest::keyClick(form->focusWidget(), Qt::Key_Up);
        ConsoleFixture::awaitPreview(form);
        QTest::keyClick(form->focusWidget(), Qt::Key_Return);
        test::waitUntilClosed(form);
        QTRY_VERIFY(test::selectedRowIn(page).contains(u"2 approvers"_s));
    }

private:
    console::ObjectPage *rulesFor(const QString &user)
    {
        m_fixture->signIn(user);
        auto *page = m_fixture->page<console::ObjectPage>(u"policies"_s);
        test::settle(m_fixture->session());
        return page;
    }

    QString detailTextOf(console::ObjectPage *page, const QString &row)
    {
        chooseRow(page, row);
        test::settle(m_fixture->session());
        return test::detailTextIn(page);
    }

    std::unique_ptr<test::ProxiedFixture> m_fixture;
    std::unique_ptr<test::SampleCompany> m_company;
};

QTEST_MAIN(TestRuleDescriber)
#include "tst_rule_describer.moc"
