// From an empty server to a colleague's approved change. The store is our fake of Vault, unless
// tests/stores/test_first_hour.py names a real OpenBao. SB_TEST_PICTURES is a folder for pictures.
#include "console/agents/create_agent_dialog.h"
#include "console/requests/decide/decision_dialog.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/chip_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/shown_once.h"
#include "tests/support/fakes/kv2_server.h"

#include <QClipboard>
#include <QPlainTextEdit>
#include <QProcess>
#include <QScopeGuard>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::clickOn;
using test::ConsoleFixture;
using test::shownOnce;
using test::typeInto;

namespace {

void keepPicture(QWidget *widget, const QString &name)
{
    const QString folder = qEnvironmentVariable("SB_TEST_PICTURES");
    if (folder.isEmpty())
        return;
    QCoreApplication::processEvents();
    if (!widget->grab().save(u"%1/%2.png"_s.arg(folder, name)))
        qFatal("the picture %s is not saved", qPrintable(name));
}

int visibleFieldsIn(const QWidget *dialog)
{
    int fields = 0;
    for (const QLabel *label : dialog->findChildren<QLabel *>())
        fields += label->buddy() && label->isVisible() ? 1 : 0;
    return fields;
}

bool waitForSectionText(QWidget *page, const QString &text, const QString &section = u"attention"_s)
{
    return ConsoleFixture::waitFor([&] { return test::sectionIn(page, section).contains(text); });
}

/// Runs the agent with the copied configuration, but with its files in `machine`.
void startCopiedAgent(QProcess &agent, const QTemporaryDir &machine, const QByteArray &vaultToken)
{
    QFile token(machine.filePath(u"agent-vault-token"_s));
    if (!token.open(QIODevice::WriteOnly, QFile::ReadOwner | QFile::WriteOwner) ||
        token.write(vaultToken) < 0)
        qFatal("the token is not written");
    token.close();
    QString copied = QGuiApplication::clipboard()->text();
    copied.replace(u"/var/lib/secret-broker-agent"_s, machine.path());
    copied.replace(u"/etc/secret-broker"_s, machine.path());
    copied += u"SB_IDENTITY_FILE=%1\n"_s.arg(machine.filePath(u"agent.identity"_s));
    agent.setProcessChannelMode(QProcess::MergedChannels);
    agent.start(u"env"_s, {u"-i"_s, u"/bin/sh"_s, u"-ac"_s, copied + u"exec \"$0\""_s,
                           qEnvironmentVariable("SB_BINARY_DIR") + u"/sb-agent"_s});
}

void withLinksAndDiscovery(config::ServerConfig &config)
{
    test::withPeriodicWork(config);
    config.pagesUrl = u"https://broker.example.org"_s;
}

} // namespace

class TestFirstHour : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void freshInstallReachesApprovedChangeInThreeDialogs()
    {
        test::Kv2Server fake;
        fake.put("kv/data/shop/prod/db", R"({"PASSWORD":"old"})");
        fake.put("kv/data/shop/dev/db", R"({"PASSWORD":"old"})");
        const QString address = qEnvironmentVariable("SB_TEST_VAULT_ADDR", fake.url().toString());
        ConsoleFixture fixture(withLinksAndDiscovery);
        fixture.signIn(u"admin"_s);
        console::Page *start = fixture.window().currentPage();
        QCOMPARE(start->info().id, u"overview"_s);
        keepPicture(&fixture.window(), u"1-empty"_s);

        test::press(start, u"connectStore"_s);
        auto *store = fixture.dialog<console::CreateAgentDialog>();
        typeInto(store, u"name"_s, u"eu"_s);
        typeInto(store, u"store-vault"_s, address);
        typeInto(store, u"vault_mount"_s, u"kv"_s);
        int fields = visibleFieldsIn(store);
        keepPicture(store, u"2-connect"_s);
        clickOn(store, u"send"_s);
        shownOnce(store);
        clickOn(store, u"copy"_s);
        const QTemporaryDir machine;
        QProcess agent;
        const auto stop = qScopeGuard([&agent] {
            agent.kill();
            agent.waitForFinished(test::deadlineMs);
        });
        startCopiedAgent(
            agent, machine,
            qEnvironmentVariable("SB_TEST_VAULT_TOKEN", QString::fromLatin1(fake.token()))
                .toLatin1());
        store->reject();
        QVERIFY2(waitForSectionText(start, u"2 secrets found"_s), agent.readAll().constData());

        test::press(start, u"invitePeople"_s);
        auto *invite = fixture.dialog<console::OnceDialog>(u"inviteDialog"_s);
        ConsoleFixture::child<QPlainTextEdit>(invite, u"email"_s)
            ->setPlainText(u"ben@example.org"_s);
        auto *role = ConsoleFixture::child<QComboBox>(invite, u"role_id"_s);
        QTRY_VERIFY(role->findText(u"developer"_s) >= 0);
        role->setCurrentIndex(role->findText(u"developer"_s));
        fields += visibleFieldsIn(invite);
        keepPicture(invite, u"3-invite"_s);
        clickOn(invite, u"send"_s);
        const QByteArray link = shownOnce(invite);
        test::copyShown(invite);
        invite->reject();
        QVERIFY(waitForSectionText(start, u"ben@example.org"_s));

        test::press(start, u"protectFolder"_s);
        auto *protect = fixture.dialog<console::FormDialog>(u"protectDialog"_s);
        auto *folder = ConsoleFixture::child<QComboBox>(protect, u"folder"_s);
        const auto offered = [folder] {
            return folder->findText(u"shop/prod/"_s, Qt::MatchEndsWith);
        };
        QTRY_VERIFY(offered() >= 0);
        folder->setCurrentIndex(offered());
        test::addChip(protect, u"admin@example.org"_s);
        ConsoleFixture::child<QCheckBox>(protect, u"production"_s)->setChecked(true);
        QVERIFY(ConsoleFixture::awaitPreview(protect).contains(u"shop/prod/"_s));
        QCOMPARE(fixture.broker.count("environments"), 0);
        fields += visibleFieldsIn(protect);
        keepPicture(protect, u"4-protect"_s);
        clickOn(protect, u"send"_s);
        test::waitUntilClosed(protect);
        QVERIFY(waitForSectionText(start, u"1 own rule"_s, u"coverage"_s));
        keepPicture(&fixture.window(), u"5-done"_s);
        // The role of a folder is not offered, because an invitation has no scope.
        clickOn(fixture.page<console::Page>(u"users"_s), u"invitePeople"_s);
        invite = fixture.dialog<console::OnceDialog>(u"inviteDialog"_s);
        role = ConsoleFixture::child<QComboBox>(invite, u"role_id"_s);
        QTRY_VERIFY(role->findText(u"developer"_s) >= 0);
        QCOMPARE(role->findText(u"shop"_s, Qt::MatchContains), -1);
        invite->reject();
        // The goal is at most 12.
        QCOMPARE_LE(fields, 12);

        const QByteArray acceptance = R"({"token":")" + link.mid(link.indexOf('#') + 1) +
                                      R"(","password":")" + test::BrokerFixture::password + "\"}";
        QCOMPARE(fixture.broker.post(u"/api/v1/invitations/accept"_s, {}, acceptance).status / 100,
                 2);
        const test::Reply request = fixture.broker.post(
            u"/api/v1/requests"_s, u"ben"_s,
            R"({"target_provider_type":"vault","target_secret_ref":"shop/prod/db",
                "justification":"Rotation","key_values":{"PASSWORD":"new"}})");
        QCOMPARE(request.status, 201);
        const QString id = request.object().value(u"id").toString();
        // The rule is in force: other approvers do not count.
        QCOMPARE(
            fixture.broker.post(u"/api/v1/requests/%1/approve"_s.arg(id), u"approver"_s).status,
            403);

        fixture.session().signOut();
        fixture.signIn(u"admin"_s);
        test::press(fixture.window().currentPage(), u"waiting"_s,
                    u"1 request is waiting for you"_s);
        auto *inbox = fixture.page<console::TablePage>(u"inbox"_s);
        test::chooseRow(inbox, u"shop/prod/db"_s);
        const auto *approve = ConsoleFixture::child<QPushButton>(inbox, u"approve"_s);
        QTRY_VERIFY(approve->isVisible() && approve->isEnabled());
        keepPicture(&fixture.window(), u"6-inbox"_s);
        clickOn(inbox, u"approve"_s);
        auto *vote = fixture.dialog<console::DecisionDialog>();
        QTRY_VERIFY(ConsoleFixture::child<QPushButton>(vote, u"send"_s)->isEnabled());
        clickOn(vote, u"send"_s);
        const QByteArray executed =
            "access_requests WHERE status = 'executed' AND id = '" + id.toUtf8() + '\'';
        QVERIFY2(ConsoleFixture::waitFor([&] { return fixture.broker.count(executed) == 1; }),
                 agent.readAll().constData());
        if (address == fake.url().toString())
            QVERIFY(fake.content("kv/data/shop/prod/db").contains("new"));
        test::chooseRow(fixture.page<console::TablePage>(u"coverage"_s), u"shop/prod/"_s);
        keepPicture(&fixture.window(), u"7-coverage"_s);
    }
};

QTEST_MAIN(TestFirstHour)
#include "tst_first_hour.moc"
