// What the form of a rule shows, and the words of the pages around it.
#include "console/forms/change_preview.h"
#include "console/pages/records.h"
#include "console/pages/table_page.h"
#include "tests/console/support/cut_texts.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/rule_clicks.h"
#include "tests/console/support/sample_company.h"
#include "tests/console/support/screen.h"
#include "tests/console/support/settle.h"

#include <QApplication>
#include <QLineEdit>
#include <QRadioButton>
#include <QSpinBox>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::clickOn;
using test::ConsoleFixture;

class TestRuleForm : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<ConsoleFixture>();
        m_company = std::make_unique<test::SampleCompany>(m_fixture->broker);
        m_fixture->broker.sql(R"(UPDATE workflow_definitions SET notification_channels =
            '["slack:https://hooks.example.org/T1/token"]' WHERE is_default;
            INSERT INTO policy_rules (name, priority, selector, workflow_id)
            SELECT 'hr', 50, '{"secret_ref_prefix": "hr/"}', id FROM workflow_definitions WHERE name = 'production')");
        m_fixture->window().resize(1366, 768);
        m_fixture->signIn(u"admin"_s);
    }

    void cleanup() { delete m_form; }

    void cleanupTestCase()
    {
        m_company.reset();
        m_fixture.reset();
    }

    void effectPreviewUpdatesWithoutResizingForm()
    {
        open(u"editPolicy"_s);
        const QSize size = m_form->size();
        QCOMPARE(m_form->findChildren<QComboBox *>(u"conditionKey"_s).size(), 1);
        QCOMPARE(test::sectionIn(m_form, u"changes"_s), QString());
        part<QComboBox>(u"max_access_seconds"_s)->setCurrentText(u"1 day"_s);
        const QString warning = ConsoleFixture::awaitPreview(m_form);
        QCOMPARE(
            warning,
            u"Weaker: it allows longer access for reads.\nThis updates the settings of the protected folder “crm/prod”."_s);
        QCOMPARE(part<QPushButton>(u"send"_s)->text(), u"&Save weaker rule"_s);
        QVERIFY(test::cardIn(m_form).contains(u"shop/prod/  2 secrets, weaker"_s));
        QTest::keyClick(m_form->focusWidget(), Qt::Key_Up);
        QVERIFY(ConsoleFixture::awaitPreview(m_form).contains(
            u"Stricter: 3 approvals instead of 2. Also allows: longer read access."_s));
        // The protected folder keeps its number of approvals, so it only gets the longer access.
        QCOMPARE(part<QPushButton>(u"send"_s)->text(), u"&Save weaker rule"_s);
        QCOMPARE(test::ruleIn(m_form),
                 u"A request in every production environment needs 2 approvals from team-leads and "
                 u"1 approval from security."_s);
        const QString cards = test::cardIn(m_form);
        QVERIFY2(cards.contains(u"Maximum access, 8 hours → 1 day"_s) &&
                     cards.contains(u"shop/prod/  2 secrets, changed"_s),
                 qPrintable(cards));
        const QString kept = test::sectionIn(m_form, u"kept"_s);
        QVERIFY2(kept.contains(u"will have to be corrected"_s) &&
                     kept.contains(m_company->openChange.first(8)),
                 qPrintable(kept));
        test::settle(m_fixture->session());
        QCOMPARE(m_form->size(), size);
        for (auto *fold : m_form->findChildren<console::Fold *>())
            fold->button().setChecked(true);
        test::settle(m_fixture->session());
        QCOMPARE(test::cutTextsIn(*m_form).join(u'\n'), QString());
    }

    void removingAGroupLeavesTheOthers()
    {
        open(u"editPolicy"_s);
        clickOn(m_form, u"addGroup"_s);
        clickOn(m_form, u"send"_s);
        QVERIFY(part<QLabel>(u"fault-further_groups"_s)->isVisible());
        part<QComboBox>(u"groupRole1"_s)->setCurrentText(u"on-call"_s);
        ConsoleFixture::click(part<QToolButton>(u"removeGroup1"_s));
        QVERIFY(test::ruleIn(m_form).endsWith(
            u"needs 1 approval from team-leads and 1 approval from on-call."_s));
        ConsoleFixture::click(part<QToolButton>(u"removeGroup0"_s));
        QVERIFY(test::ruleIn(m_form).endsWith(u"needs 1 approval from on-call."_s));
        ConsoleFixture::click(part<QToolButton>(u"removeEmergency"_s));
        QVERIFY(test::cardIn(m_form).contains(u"In an emergency, on-call → nobody"_s));
    }

    void catchAllRuleRequiresRemovingConditionExplicitly()
    {
        open(u"newPolicy"_s);
        QCOMPARE(m_form->focusWidget()->objectName(), u"secret_ref_prefix"_s);
        clickOn(m_form, u"send"_s);
        QVERIFY(part<QLabel>(u"fault-selector"_s)->isVisible());
        ConsoleFixture::click(part<QToolButton>(u"removeCondition"_s));
        QCOMPARE(test::ruleIn(m_form), u"All other requests need 1 approver."_s);
        test::setCondition(m_form, u"secret_ref_prefix"_s, u"analytics/"_s);
        test::setCondition(m_form, u"type"_s, u"Read"_s);
        part<QSpinBox>(u"min_approvers"_s)->setValue(2);
        QCOMPARE(test::ruleIn(m_form), u"Reads in folder analytics/ need 2 approvers."_s);
        QCOMPARE(ConsoleFixture::awaitPreview(m_form), QString());
        QVERIFY(test::cardIn(m_form).endsWith(
            u"Needs 2 approvers instead of 1 approver for reads., stricter"_s));
    }

    void shadowedNewRuleShowsWarningInsteadOfEffect()
    {
        open(u"newPolicy"_s);
        test::setCondition(m_form, u"secret_ref_prefix"_s, u"shop/prod/"_s);
        part<QSpinBox>(u"min_approvers"_s)->setValue(2);
        QCOMPARE(ConsoleFixture::awaitPreview(m_form), QString());
        const auto *note = part<console::Banner>(u"outranked"_s);
        QVERIFY2(note->isVisible() &&
                     note->text().contains(u"because the rule “production” takes precedence"),
                 qPrintable(note->text()));
        QCOMPARE(test::ruleIn(m_form), u"Another rule applies to these requests."_s);
        QCOMPARE(test::sectionIn(m_form, u"terms"_s), QString());
        QCOMPARE(test::sectionIn(m_form, u"decided"_s), QString());
        QCOMPARE(part<QPushButton>(u"send"_s)->text(), u"&Save anyway"_s);

        note->findChild<QPushButton *>()->click();
        QCOMPARE(part<QLabel>(u"outcomeCaption"_s)->text(), u"Only where this rule applies"_s);
        QVERIFY(ConsoleFixture::awaitPreview(m_form).contains(u"Weaker: "));
        QVERIFY(note->isHidden());
        QCOMPARE(part<QLabel>(u"outcomeCaption"_s)->text(), u"After saving"_s);
        QVERIFY(test::sectionIn(m_form, u"decided"_s).endsWith(u"applies to 2 secrets."));
    }

    void previewNeverHidesWeakerRulesOrWiderAccessUnderDetails()
    {
        const console::PreviewResult result =
            console::previewResultOf({.rows = {{{}, {}, {}, true, false, {}, u"weaker"_s},
                                               {{}, {}, {}, false, true, {}, u"stricter"_s}},
                                      .gains = {{.text = u"gains"_s}},
                                      .lines = {u"weaker"_s, u"stricter"_s, u"gains"_s, u"kept"_s},
                                      .keptRules = u"kept"_s});
        QCOMPARE(result.lines, (QStringList{u"weaker"_s, u"gains"_s}));
        QCOMPARE(result.details, (QStringList{u"stricter"_s, u"kept"_s}));
    }

    void previewNeverShortensLinesAboutPlainKeys()
    {
        const QStringList plain{u"which"_s, u"who"_s};
        const console::PreviewResult result = console::previewResultOf(
            {.lines = QStringList{u"1"_s, u"2"_s, u"3"_s, u"4"_s} + plain, .plainLines = plain});
        QCOMPARE(result.lines.mid(3), plain);
    }

    void plainKeysArePreviewedSavedAndCleared()
    {
        const auto typeKeys = [this](const QString &keys) {
            open(u"editPolicy"_s);
            part<QRadioButton>(u"changeAll"_s)->setChecked(true);
            part<QToolButton>(u"plainFold"_s)->setChecked(true);
            part<QLineEdit>(u"plain_keys"_s)->setText(keys);
            return ConsoleFixture::awaitPreview(m_form);
        };
        const auto save = [this] {
            clickOn(m_form, u"send"_s);
            test::waitUntilClosed(m_form.data());
            test::settle(m_fixture->session());
            delete m_form;
            return m_fixture->broker.value(
                "SELECT plain_keys FROM workflow_definitions WHERE name = 'production'");
        };
        const QString added = typeKeys(u"LOG_LEVEL, API_URL"_s);
        QVERIFY2(added.contains(u"“API_URL” and “LOG_LEVEL” become plain in billing/prod/") &&
                     added.contains(u"hr/") && added.contains(u"future secrets"),
                 qPrintable(added));
        QCOMPARE(part<QPushButton>(u"send"_s)->text(), u"&Save weaker rule"_s);
        QCOMPARE(save(), uR"(["API_URL", "LOG_LEVEL"])"_s);
        auto *page = m_fixture->page<console::TablePage>(u"policies"_s);
        // The list applies immediately, so the notice must not mention new requests.
        QCOMPARE(page->notice(), u"Rule saved."_s);
        QTRY_VERIFY(test::sectionIn(page, u"plainKeys"_s).contains(u"API_URL, LOG_LEVEL"_s));

        const QString cleared = typeKeys({});
        QVERIFY2(cleared.contains(u"replace any that are sensitive"), qPrintable(cleared));
        QCOMPARE(save(), u"[]"_s);
    }

    void policyPageShowsOnlyHostOfWebhookUrl()
    {
        auto *page = m_fixture->page<console::TablePage>(u"policies"_s);
        test::chooseRow(page, u"Default rule"_s);
        QTRY_VERIFY(test::sectionIn(page, u"channels"_s).endsWith(u"hooks.example.org"_s));
        const QString json = test::detailIn(page, u"Workflow JSON"_s);
        QVERIFY2(json.contains(u"hooks.example.org"_s) && !json.contains(u"T1/"_s),
                 qPrintable(json));
    }

    void folderListDoesNotTruncateRequirements()
    {
        auto *page = m_fixture->page<console::TablePage>(u"coverage"_s);
        test::chooseRow(page, u"1 approval from team-leads and 1 approval from security"_s);
        test::settle(m_fixture->session());
        const console::TableView &table = page->panel().view();
        QCOMPARE(table.shownColumns().size(), 5U);
        for (const int column : table.shownColumns())
            QVERIFY(table.widthOfTexts(column) <= table.columnWidth(column));
    }

    void protectionThatIsStricterButAllowsEmergenciesIsShownAsInfo()
    {
        const std::unique_ptr<QDialog> form(
            console::protectFolder(m_fixture->session(), u"analytics/prod/"_s));
        form->show();
        const QString text = ConsoleFixture::awaitPreview(form.get());
        QVERIFY2(text.contains(u"Stricter: 2 approvals instead of 1") &&
                     text.contains(u"Also allows: emergency approvals") &&
                     !text.contains(u"WEAKER"),
                 qPrintable(text));
        QCOMPARE(toneOfPreview(*form), console::toneName(console::Tone::Info));
        auto *send = ConsoleFixture::child<QPushButton>(form.get(), u"send"_s);
        QCOMPARE(send->text(), u"&Protect folder"_s);
        ConsoleFixture::click(send);
        test::waitUntilClosed(form.get());
        QCOMPARE(
            m_fixture->broker.count(
                "environments e JOIN projects p ON p.id = e.project_id WHERE p.name = 'analytics'"),
            1);
    }

    void outrankedRuleCanBeMovedUpSavedAndGivenSuggestedCondition()
    {
        open(u"newPolicy"_s);
        test::setCondition(m_form, u"secret_ref_prefix"_s, u"shop/prod/"_s);
        part<QSpinBox>(u"min_approvers"_s)->setValue(2);
        part<QComboBox>(u"approver_role_id"_s)->setCurrentText(u"security"_s);
        QCOMPARE(ConsoleFixture::awaitPreview(m_form), QString());
        part<console::Banner>(u"outranked"_s)->findChild<QPushButton *>()->click();
        const QString text = ConsoleFixture::awaitPreview(m_form);
        QVERIFY2(text.contains(u"no longer needs approval from “team-leads”") &&
                     text.contains(u"Different approvers: 2 approvals from security instead of"),
                 qPrintable(text));
        QCOMPARE(toneOfPreview(*m_form), console::toneName(console::Tone::Warning));
        QCOMPARE(part<QPushButton>(u"send"_s)->text(), u"&Save weaker rule"_s);
        clickOn(m_form, u"send"_s);
        test::waitUntilClosed(m_form.data());

        auto *page = m_fixture->page<console::TablePage>(u"policies"_s);
        test::chooseRow(page, u"Folder shop/prod/"_s);
        QTRY_VERIFY(test::offers(page, u"addSuggestedCondition"_s));
        test::press(page, u"addSuggestedCondition"_s);
        m_form = m_fixture->dialog<console::FormDialog>();
        test::settle(m_fixture->session());
        clickOn(m_form, u"send"_s);
        test::waitUntilClosed(m_form.data());
        QCOMPARE(m_fixture->broker.count(R"(policy_rules WHERE priority = 201 AND selector =
            '{"secret_ref_prefix": "shop/prod/", "environment_type": "prod"}')"),
                 1);
        QTRY_VERIFY(!test::offers(page, u"moveAsAdvised"_s));
    }

private:
    static QString toneOfPreview(QWidget &form)
    {
        return ConsoleFixture::child<console::Banner>(&form, u"preview"_s)
            ->property("tone")
            .toString();
    }

    void open(const QString &button)
    {
        auto *page = m_fixture->page<console::TablePage>(u"policies"_s);
        test::chooseRow(page, u"Every production"_s);
        test::press(page, button);
        m_form = m_fixture->dialog<console::FormDialog>();
        test::settle(m_fixture->session());
    }

    template <typename Widget> Widget *part(const QString &name)
    {
        return ConsoleFixture::child<Widget>(m_form, name);
    }

    std::unique_ptr<ConsoleFixture> m_fixture;
    std::unique_ptr<test::SampleCompany> m_company;
    QPointer<console::FormDialog> m_form;
};

int main(int argc, char *argv[])
{
    const test::OffscreenDisplay display({1366, 768});
    const QApplication application(argc, argv);
    TestRuleForm test;
    return QTest::qExec(&test, argc, argv);
}

#include "tst_rule_form.moc"
