// The forms that protect a folder, and that add a person or a group to a role.

#include "console/forms/once_dialog.h"
#include "console/pages/records.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/chip_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/sample_company.h"
#include "tests/console/support/settle.h"
#include "tests/console/support/shown_once.h"
#include "tests/support/fakes/scripted_provider.h"

#include <QAbstractItemView>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::clickOn;
using test::ConsoleFixture;

class TestAccessForms : public QObject
{
    Q_OBJECT

    console::FormDialog *open(const QString &pageId, const QString &row, const QString &button)
    {
        auto *page = m_fixture->page<console::ObjectPage>(pageId);
        test::chooseRow(page, row);
        test::press(page, button);
        return settled();
    }

    console::FormDialog *protect(const QString &folder)
    {
        console::protectFolder(m_fixture->session(), folder, &m_fixture->window())->open();
        return settled();
    }

    console::FormDialog *settled()
    {
        auto *form = m_fixture->dialog<console::FormDialog>();
        test::settle(m_fixture->session());
        return form;
    }

    static QComboBox *listOf(QWidget *form, const QString &name)
    {
        return ConsoleFixture::child<QComboBox>(form, name);
    }

    static void save(const QPointer<QDialog> &form)
    {
        clickOn(form, u"send"_s);
        test::waitUntilClosed(form);
    }

    /// `what` is SQL about the user's grant `g` of the folder's role.
    QString granted(const QByteArray &user, const QByteArray &what)
    {
        return m_fixture->broker.value(
            "SELECT coalesce(max((" + what +
            ")::text), 'none') FROM user_roles g JOIN roles r ON r.id = role_id JOIN users u ON "
            "u.id = user_id WHERE r.name = 'crm/prod approvers' AND u.email = '" +
            user + "@example.org'");
    }

    /// Only with one can a group be named.
    test::ScriptedProvider m_provider;
    std::unique_ptr<ConsoleFixture> m_fixture;
    const QString m_role = u"crm/prod approvers"_s;

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<ConsoleFixture>([this](config::ServerConfig &config) {
            config.providerLogin.client.issuer = m_provider.issuer();
            config.providerLogin.client.clientId = test::ScriptedProvider::clientId;
            config.providerLogin.name = u"Example Corp"_s;
        });
        const test::SampleCompany company(m_fixture->broker);
        m_fixture->signIn(u"admin"_s);
        QVERIFY(granted("ben", "scope").contains(u"crm/prod/"));
    }

    void cleanup()
    {
        qDeleteAll(
            m_fixture->window().findChildren<console::FormDialog *>(Qt::FindDirectChildrenOnly));
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void folderRoleCanBeGrantedForTwoWeeks()
    {
        auto *form = open(u"roles"_s, m_role, u"grantRole"_s);
        QVERIFY(!test::boundIn(form, u"environment"_s)->isVisible());
        const QSize size = form->size();
        QComboBox *person = listOf(form, u"user_id"_s);
        QTest::keyClicks(person, u"novak"_s);
        QTest::keyClick(person->completer()->popup(), Qt::Key_Down);
        QTest::keyClick(person->completer()->popup(), Qt::Key_Return);
        QCOMPARE(person->currentText(), u"dora@example.org"_s);
        test::typeInto(form, u"ends_at"_s, u"two weeks"_s);
        const QString previewText = ConsoleFixture::awaitPreview(form);
        QVERIFY2(previewText.startsWith(u"After saving: Dora Novak can approve requests") &&
                     !previewText.contains(u'\n') && previewText.contains(u" until ") &&
                     !previewText.contains(u'{'),
                 qPrintable(previewText));
        QVERIFY(ConsoleFixture::child<console::Banner>(form, u"preview"_s)
                    ->details()
                    .contains(u"Covers"));
        QCOMPARE(form->size(), size);
        save(form);
        QCOMPARE(granted("dora", "scope"), granted("ben", "scope"));
        QCOMPARE(granted("dora", "round(extract(epoch FROM ends_at - now()) / 86400)"), u"14"_s);
        QVERIFY(m_fixture->window().currentPage()->notice().contains(u"now has"));
    }

    void groupGrantDefaultsToScopeOfExistingGrants()
    {
        m_fixture->broker.sql(R"(INSERT INTO user_identities (user_id, issuer, subject, groups)
            SELECT id, 'i', email, '["CRM Leads"]' FROM users LIMIT 2)");
        const QUuid role(
            m_fixture->broker.value("SELECT id FROM roles WHERE name = 'crm/prod approvers'"));
        console::grantGroupRole(m_fixture->session(),
                                m_fixture->page<console::ObjectPage>(u"roles"_s)->names(), role,
                                &m_fixture->window())
            ->open();
        auto *form = settled();
        test::typeInto(form, u"group_name"_s, u"CRM Leads"_s);
        QVERIFY(ConsoleFixture::awaitPreview(form).contains(u"2 known members"));
        test::typeInto(form, u"group_name"_s, u"crm leads"_s);
        QVERIFY(ConsoleFixture::awaitPreview(form).contains(u"Did you mean “CRM Leads”?"));
        save(form);
        QCOMPARE(m_fixture->broker.value(
                     "SELECT scope::text FROM group_roles WHERE group_name = 'crm leads'"),
                 granted("ben", "scope"));
    }

    void scopeDefaultsFromRoleUntilUserEditsIt()
    {
        auto *form = open(u"users"_s, u"emil@"_s, u"grantRole"_s);
        QComboBox *path = test::boundIn(form, u"secret_ref_prefix"_s);
        const auto pathFor = [&](const QString &role) {
            listOf(form, u"role_id"_s)->setEditText(role);
            test::settle(m_fixture->session());
            return path->currentText();
        };
        QCOMPARE(pathFor(m_role), u"crm/prod/"_s);
        QCOMPARE(pathFor(u"auditor"_s), QString());
        QCOMPARE(pathFor(m_role), u"crm/prod/"_s);
        clickOn(form, u"changeScope"_s);
        QVERIFY(path->isVisible());
        path->setEditText(u"crm/"_s);
        QVERIFY(ConsoleFixture::awaitPreview(form).contains(u"is meant for approvals"));
        QVERIFY(!ConsoleFixture::child<console::Banner>(form, u"effect"_s)->isVisible());
        QCOMPARE(pathFor(u"auditor"_s), u"crm/"_s);
    }

    void warningsAboutWiderAccessAreNeverCollapsed()
    {
        auto *form = open(u"users"_s, u"ben@"_s, u"grantRole"_s);
        listOf(form, u"role_id"_s)->setEditText(m_role);
        test::settle(m_fixture->session());
        test::boundIn(form, u"secret_ref_prefix"_s)->setEditText(u"crm"_s);
        const QString previewText = ConsoleFixture::awaitPreview(form);
        for (const QString &part : {u"is meant for"_s, u"Grants are additive"_s, u"Covers"_s})
            QVERIFY2(previewText.contains(part), qPrintable(previewText));
        QVERIFY(!test::effectIn(form).contains(u"broader"));
    }

    void scopeBroaderThanExistingGrantsShowsWarning_data()
    {
        QTest::addColumn<QString>("holder");
        QTest::newRow("another person") << u"ben"_s;
        QTest::newRow("the same person") << u"emil"_s;
    }

    void scopeBroaderThanExistingGrantsShowsWarning()
    {
        QFETCH(const QString, holder);
        const QString role = u"readers like "_s + holder;
        m_fixture->addRole(role, R"(["secret.list"])");
        m_fixture->broker.grant(m_fixture->broker.idOf(holder), role,
                                R"({"secret_ref_prefix":"crm/prod/"})");
        auto *form = open(u"users"_s, u"emil@"_s, u"grantRole"_s);
        m_fixture->page<console::ObjectPage>(u"users"_s)
            ->names()
            .reload(console::NameDirectory::Kind::Roles);
        QTRY_VERIFY(listOf(form, u"role_id"_s)->findText(role) >= 0);
        listOf(form, u"role_id"_s)->setEditText(role);
        test::settle(m_fixture->session());
        test::boundIn(form, u"secret_ref_prefix"_s)->setEditText(u"crm/"_s);
        ConsoleFixture::awaitPreview(form);
        QVERIFY(test::effectIn(form).contains(u"broader"));
    }

    void folderRoleForNewUserIsScopedToFolder()
    {
        clickOn(m_fixture->page<console::ObjectPage>(u"users"_s), u"newUser"_s);
        auto *account = m_fixture->dialog<console::OnceDialog>();
        QVERIFY(!account->findChild<QComboBox *>(u"role_id"_s));
        test::typeInto(account, u"email"_s, u"nina@example.org"_s);
        clickOn(account, u"send"_s);
        QVERIFY(!test::shownOnce(account).isEmpty());
        test::copyShown(account);
        account->close();
        auto *form = m_fixture->dialog<console::FormDialog>(u"grantRoleDialog"_s);
        listOf(form, u"role_id"_s)->setEditText(m_role);
        test::settle(m_fixture->session());
        save(form);
        QCOMPARE(granted("nina", "scope"), granted("ben", "scope"));
    }

    void submittingBeforeScopeLoadsCreatesNoGlobalGrant()
    {
        auto *form = open(u"users"_s, u"emil@"_s, u"grantRole"_s);
        listOf(form, u"role_id"_s)->setEditText(m_role);
        ConsoleFixture::child<QPushButton>(form, u"send"_s)->click();
        test::settle(m_fixture->session());
        QCOMPARE(granted("emil", "scope"), u"none"_s);
        save(form);
        QCOMPARE(granted("emil", "scope"), granted("ben", "scope"));
    }

    void mistypedUserNameIsNotTreatedAsGroup()
    {
        auto *form = protect(u"analytics/prod/"_s);
        const auto *field = form->findChild<console::ChipField *>();
        const QPoint place = field->mapTo(form, QPoint());
        const QSize size = form->size();
        test::addChip(form, u"okafor"_s);
        ConsoleFixture::awaitPreview(form);
        QCOMPARE(form->size(), size);
        test::typeInto(form, u"approvers"_s, u"calra"_s);
        test::pressInChips(form, Qt::Key_Return);
        test::pressInChips(form, Qt::Key_Escape);
        QCOMPARE(test::chipsIn(form), u"ben@example.org"_s);
        clickOn(form, u"send"_s);
        QVERIFY(
            ConsoleFixture::child<QLabel>(form, u"fault-approvers"_s)->text().contains(u"“calra”"));
        // It is the end of another address.
        test::addChip(form, u"arla@example.org"_s);
        QCOMPARE(test::chipsIn(form), u"ben@example.org|arla@example.org"_s);
        QVERIFY(ConsoleFixture::awaitPreview(form).contains(u"arla@example.org"));
        test::pressInChips(form, Qt::Key_Backspace);
        test::typeInto(form, u"approvers"_s, u"Data, Berlin"_s);
        test::pressInChips(form, Qt::Key_Down);
        test::pressInChips(form, Qt::Key_Return);
        QCOMPARE(test::chipsIn(form), u"ben@example.org|Group “Data, Berlin”"_s);
        ConsoleFixture::awaitPreview(form);
        QCOMPARE(field->mapTo(form, QPoint()), place);
        save(form);
        QCOMPARE(m_fixture->broker.count("group_roles WHERE group_name = 'Data, Berlin'"), 1);
    }

    void approverSearchAndPasteWorkWithThousandsOfUsers()
    {
        m_fixture->broker.sql("INSERT INTO users (email, display_name) SELECT 'staff' || n || "
                              "'@example.org', 'Person ' || n FROM generate_series(1, 2100) n");
        auto *form = protect(u"shop/staging/"_s);
        const QSize size = form->size();
        test::addChip(form, u"person 999"_s);
        test::addChip(form, u"person 2100"_s);
        test::addChip(form, u"ben@example.org, carla@example.org; ben@example.org"_s);
        ConsoleFixture::awaitPreview(form);
        QCOMPARE(test::chipsIn(form),
                 u"staff999@example.org|staff2100@example.org|carla@example.org|ben@example.org"_s);
        QCOMPARE(form->size(), size);
    }
};

QTEST_MAIN(TestAccessForms)
#include "tst_access_forms.moc"
