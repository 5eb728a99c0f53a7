// Creation of agents with a token or a secret that is shown once, and revocation by typed name.
#include "console/agents/create_agent_dialog.h"
#include "console/agents/revoke_agent_dialog.h"
#include "console/pages/object_page.h"
#include "console/texts/store_type.h"
#include "console/widgets/secret_clipboard.h"
#include "shared/api/agent_setup.h"
#include "shared/api/provider_types.h"
#include "shared/crypto/sha256.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/settle.h"
#include "tests/console/support/shown_once.h"

#include <QClipboard>
#include <QFileDialog>
#include <QJsonDocument>
#include <QProcess>
#include <QPushButton>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::ConsoleFixture;

namespace {

QByteArray secretOfIdentity(const QByteArray &file)
{
    return QJsonDocument::fromJson(file)[u"agent_secret"].toString().toLatin1();
}

} // namespace

class TestAgentsPage : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void newAgentGetsSingleUseEnrollmentToken()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"admin"_s);
        test::clickOn(fixture.page<console::ObjectPage>(u"stores"_s), u"connectStore"_s);
        QPointer<console::CreateAgentDialog> dialog = fixture.dialog<console::CreateAgentDialog>();
        ConsoleFixture::child<QLineEdit>(dialog, u"name"_s)->setText(u"warehouse"_s);
        test::chooseStoreType(dialog, {u"file"_s});
        test::typeInto(dialog, u"store-file"_s, u"/srv/secrets"_s);
        ConsoleFixture::child<console::DurationField>(dialog, u"valid_seconds"_s)
            ->setValue(std::chrono::hours(2));
        ConsoleFixture::click(ConsoleFixture::child<QPushButton>(dialog, u"send"_s));
        const QByteArray shown = test::shownOnce(dialog);
        QCOMPARE(dialog->windowTitle(), u"Start agent “warehouse”"_s);
        QCOMPARE(
            fixture.broker.count("agents WHERE scope_providers = '{file}' AND enrollment_until "
                                 "BETWEEN now() + interval '1 h' AND now() + interval '2 h'"),
            1);
        // The copied configuration is complete. The displayed one does not show the token.
        const QString token = QString::fromUtf8(shown).section(u"TOKEN="_s, 1).section(u'\n', 0, 0);
        QVERIFY(!test::stepsIn(dialog).contains(token));
        QVERIFY(test::stepsIn(dialog).contains(u"[Service]\nReadWritePaths=/srv/secrets\n"_s));
        QCOMPARE(console::dropInFor(u"/a \"b\" 5%"_s),
                 u"[Service]\nReadWritePaths=\"/a \\\"b\\\" 5%%\""_s);
        ConsoleFixture::click(ConsoleFixture::child<QPushButton>(dialog, u"copy"_s));
        const QStringList copied = QGuiApplication::clipboard()->text().split(u'\n');
        QVERIFY(copied.contains(u"SB_ENROLLMENT_TOKEN="_s + token));
        QVERIFY(copied.contains(u"SB_INSECURE_TRANSPORT=true"_s));
        // Without a name for its stores, the agent could not discover secrets.
        QVERIFY(copied.contains(u"SB_CLUSTER_NAME=warehouse"_s));
        QCOMPARE(fixture.broker.count("agents WHERE scope_clusters = '{warehouse}'"), 1);
        QVERIFY(copied.contains(u"SB_FILE_ROOT=/srv/secrets"_s));
        QVERIFY(!copied.join(u'\n').contains(u"SB_VAULT_ADDR"_s));

        const QByteArray secret(43, 'a');
        const QJsonObject body{
            {u"token"_s, token},
            {u"secret_sha256"_s, QString::fromLatin1(crypto::sha256(secret).toHex())}};
        const test::Reply enrolled =
            fixture.broker.post(u"/api/v1/agents/enroll"_s, {}, QJsonDocument(body).toJson());
        QCOMPARE(enrolled.status, 200);
        const auto *state = ConsoleFixture::child<console::Banner>(dialog, u"connection"_s);
        QVERIFY(state->text().startsWith(u"Waiting for warehouse…"_s));
        const QString id = enrolled.object().value("id"_L1).toString();
        const auto report = [&](const QByteArray &more) {
            const QByteArray stores =
                R"({"stores":[{"provider_type":"file","cluster_name":"warehouse")" + more + "}]}";
            return fixture.broker.asAgent({id, secret}, "POST", u"/heartbeat"_s, stores).status <
                   300;
        };
        QVERIFY(report(R"(,"trouble":"SB_FILE_ROOT is gone.")"));
        QTRY_COMPARE(
            state->text(),
            u"warehouse is connected, but its store has a problem. SB_FILE_ROOT is gone."_s);
        QVERIFY(report({}));
        QTRY_VERIFY(state->text().contains(u"Its store has not been checked yet."));
        fixture.broker.sql("UPDATE stores SET last_discovery_at = now()");
        QTRY_COMPARE(state->text(),
                     u"warehouse is connected, and its store is working. No secrets found."_s);
        const auto *file = dialog->findChild<console::SecretReveal *>();
        QVERIFY(file->mapTo(dialog.data(), file->rect().topRight()).x() < dialog->width());
        QCOMPARE(file->findChild<console::ChipLabel *>()->text(), u"used"_s);
        QVERIFY(dialog->close());
    }

    void parameterStoreNeedsDedicatedAgentConfiguration()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"admin"_s);
        test::clickOn(fixture.page<console::ObjectPage>(u"stores"_s), u"connectStore"_s);
        auto *dialog = fixture.dialog<console::CreateAgentDialog>();
        ConsoleFixture::child<QLineEdit>(dialog, u"name"_s)->setText(u"params"_s);
        QVERIFY(!dialog->findChild<QLineEdit *>(u"store-other"_s));
        test::chooseStoreType(dialog, {u"aws-params"_s});
        test::typeInto(dialog, u"store-aws-params"_s, u"eu-west-1"_s);
        ConsoleFixture::click(ConsoleFixture::child<QPushButton>(dialog, u"send"_s));
        QVERIFY(test::shownOnce(dialog).contains("\nSB_AWS_PARAMS_REGION=eu-west-1\n"));

        // The agent wouldn't start with both stores in this file.
        const QString shared = api::configurationOf({.providers = {u"file"_s, u"aws-params"_s}});
        QVERIFY(shared.contains(u"SB_STORES_FILE"_s) &&
                !shared.contains(u"SB_AWS_PARAMS_REGION="_s));
        QVERIFY(!api::configurationOf({.providers = {u"other"_s}}).contains(u"\n="_s));
    }

    void replacingAgentSecretInvalidatesOldOne()
    {
        ConsoleFixture fixture;
        const auto agent = fixture.broker.mintAgent();
        fixture.signIn(u"admin"_s);
        test::press(fixture.page<console::ObjectPage>(u"stores"_s), u"replaceSecret"_s);
        auto *dialog = fixture.dialog<console::OnceDialog>();
        ConsoleFixture::child<QComboBox>(dialog, u"grace_seconds"_s)
            ->setCurrentText(u"Immediately"_s);
        test::clickOn(dialog, u"send"_s);
        const QByteArray shown = test::shownOnce(dialog);
        const QByteArray secret = secretOfIdentity(shown);
        QVERIFY(!test::stepsIn(dialog).toUtf8().contains(secret));
        QCOMPARE(fixture.broker.asAgent({agent.id, secret}, "POST", u"/heartbeat"_s, "{}").status /
                     100,
                 2);
        QCOMPARE(fixture.broker.asAgent(agent, "POST", u"/heartbeat"_s, "{}").status, 401);

        auto *bare = ConsoleFixture::child<console::SecretReveal>(dialog, u"bareSecret"_s);
        QVERIFY(bare->isHidden());
        ConsoleFixture::child<QPushButton>(dialog, u"showBareSecret"_s)->click();
        QVERIFY(bare->isVisible());
        ConsoleFixture::child<QPushButton>(bare, u"copy"_s)->click();
        QCOMPARE(QGuiApplication::clipboard()->text().toUtf8(), secret);
        QVERIFY(dialog->close());
    }

    void agentStartsWithCopiedConfiguration()
    {
        ConsoleFixture fixture;
        const QTemporaryDir machine;
        const QString root = machine.filePath(u"our \"$ecrets\" <token>"_s);
        QVERIFY(QDir().mkdir(root, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner));
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"stores"_s);
        test::clickOn(page, u"connectStore"_s);
        auto *dialog = fixture.dialog<console::CreateAgentDialog>();
        test::typeInto(dialog, u"name"_s, u"Files of the shop"_s);
        QVERIFY(!ConsoleFixture::child<QLineEdit>(dialog, u"store-file"_s)->isVisible());
        test::chooseStoreType(dialog, {u"file"_s});
        test::typeInto(dialog, u"store-file"_s, root);
        test::clickOn(dialog, u"send"_s);
        QVERIFY(!test::shownOnce(dialog).isEmpty());
        QVERIFY(
            ConsoleFixture::waitFor([&] { return page->panel().view().currentSourceRow() == 0; }));
        // It outlasts the time for values.
        console::SecretClipboard::ofProgram().setKeepFor(std::chrono::milliseconds(1));
        test::clickOn(dialog, u"copy"_s);
        // Timers fire in the order of their ends, so one for values would fire before this one.
        QTimer later;
        later.setSingleShot(true);
        later.start(2 * console::SecretClipboard::ofProgram().keepFor());
        QVERIFY(ConsoleFixture::waitFor([&] { return !later.isActive(); }));
        QString copied = QGuiApplication::clipboard()->text();
        QVERIFY(copied.contains(u"SB_ENROLLMENT_TOKEN="_s));
        // Only systemd creates the directory of the service.
        copied.replace(u"/var/lib/secret-broker-agent"_s, machine.path());
        copied += u"SB_IDENTITY_FILE=%1\n"_s.arg(machine.filePath(u"agent.identity"_s));
        QProcess agent;
        agent.setProcessChannelMode(QProcess::MergedChannels);
        agent.start(u"env"_s, {u"-i"_s, u"/bin/sh"_s, u"-ac"_s, copied + u"exec \"$0\""_s,
                               qEnvironmentVariable("SB_BINARY_DIR") + u"/sb-agent"_s});
        const bool isServing = ConsoleFixture::waitFor([&] {
            return fixture.broker.get(u"/api/v1/agents"_s, u"admin"_s)
                .body.contains(R"("cluster_name":"files-of-the-shop")");
        });
        agent.kill();
        agent.waitForFinished(test::deadlineMs);
        QVERIFY2(isServing, agent.readAll().constData());
    }

    void agentCreatedInDialogCanLogIn()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"stores"_s);
        ConsoleFixture::click(ConsoleFixture::child<QPushButton>(page, u"connectStore"_s));
        QPointer<console::CreateAgentDialog> dialog = fixture.dialog<console::CreateAgentDialog>();
        auto *send = ConsoleFixture::child<QPushButton>(dialog, u"send"_s);
        ConsoleFixture::click(send);
        QVERIFY(!dialog->problem().isEmpty());
        ConsoleFixture::child<QLineEdit>(dialog, u"name"_s)->setText(u"warehouse"_s);
        auto *advanced = ConsoleFixture::child<QToolButton>(dialog, u"advanced"_s);
        QVERIFY(!ConsoleFixture::child<QWidget>(dialog, u"valid_seconds"_s)->isVisible());
        advanced->click();
        QVERIFY(ConsoleFixture::child<QWidget>(dialog, u"valid_seconds"_s)->isVisible());
        ConsoleFixture::child<QComboBox>(dialog, u"login"_s)->setCurrentIndex(1);
        advanced->click();
        advanced->click();
        QVERIFY(!ConsoleFixture::child<console::DurationField>(dialog, u"valid_seconds"_s)
                     ->isVisible());
        for (const QString &provider : {u"file"_s, u"vault"_s})
            ConsoleFixture::child<QCheckBox>(dialog, provider)->setChecked(true);
        test::typeInto(dialog, u"store-file"_s, u"/srv/secrets"_s);
        // The agent would not start with it.
        test::typeInto(dialog, u"store-vault"_s, u"vault.example.org"_s);
        ConsoleFixture::click(send);
        QVERIFY(ConsoleFixture::child<QLabel>(dialog, u"fault-store-vault"_s)->isVisible());
        test::typeInto(dialog, u"store-vault"_s, u"http://vault.example.org"_s);
        ConsoleFixture::click(send);
        QVERIFY(ConsoleFixture::child<QLabel>(dialog, u"fault-store-vault"_s)->isVisible());
        test::typeInto(dialog, u"store-vault"_s, u"http://127.0.0.1:8200"_s);
        ConsoleFixture::click(send);
        QVERIFY(ConsoleFixture::child<QLabel>(dialog, u"fault-vault_mount"_s)->isVisible());
        test::typeInto(dialog, u"vault_mount"_s, u"secret"_s);
        ConsoleFixture::click(send);
        QVERIFY(!test::shownOnce(dialog).isEmpty());
        const QByteArray secret = secretOfIdentity(test::shownOnce(dialog));
        const QString id = fixture.broker.value("SELECT id FROM agents WHERE name = 'warehouse'");
        QCOMPARE(fixture.broker.asAgent({id, secret}, "POST", u"/heartbeat"_s, "{}").status / 100,
                 2);
        QCOMPARE(fixture.broker.value("SELECT scope->>'providers' FROM agents"),
                 u"[\"vault\", \"file\"]"_s);
        const QString snippet = test::stepsIn(dialog);
        QVERIFY(
            snippet.contains(u"SB_CP_ENDPOINT="_s + fixture.session().profile().server.toString()));
        // Without a login at Vault, the agent would not start.
        QVERIFY(snippet.contains(u"SB_VAULT_ADDR=http://127.0.0.1:8200\nSB_FILE_ROOT=/srv/secrets\n"
                                 "SB_VAULT_KV_MOUNT=secret\n"
                                 "SB_VAULT_TOKEN_FILE=/etc/secret-broker/agent-vault-token"_s));
        const console::NewAgent plain{.name = u"eu"_s,
                                      .providers = {u"vault"_s},
                                      .stores = {{u"vault"_s, u"http://127.0.0.1:8200"_s}}};
        QVERIFY(api::configurationOf(console::setupOf(plain, u"https://sb.example.org"_s, false))
                    .contains(u"SB_INSECURE_TRANSPORT=true"_s));
        // The agent's service can write only there (packaging/systemd/sb-agent.service).
        QVERIFY(snippet.contains(u"=/var/lib/secret-broker-agent/agent.key"_s));
        // Closing now would lose the secret.
        dialog->close();
        QVERIFY(dialog && dialog->isVisible());
        // Whoever saves it in a file has stored it.
        const QTemporaryDir folder;
        ConsoleFixture::click(ConsoleFixture::child<QPushButton>(dialog, u"save"_s));
        auto *asking = dialog->findChild<QFileDialog *>();
        QVERIFY(asking);
        Q_EMIT asking->fileSelected(folder.filePath(u"secret"_s));
        asking->reject();
        dialog->close();
        QVERIFY(ConsoleFixture::waitFor([&] { return dialog.isNull(); }));
        QVERIFY(ConsoleFixture::waitFor([&] { return page->panel().shownState() == u"table"_s; }));
    }

    void duplicateAgentNameShowsError()
    {
        ConsoleFixture fixture;
        fixture.broker.mintAgent();
        const QString taken = fixture.broker.value("SELECT name FROM agents");
        fixture.signIn(u"admin"_s);
        test::clickOn(fixture.page<console::ObjectPage>(u"stores"_s), u"connectStore"_s);
        auto *dialog = fixture.dialog<console::CreateAgentDialog>();
        ConsoleFixture::child<QLineEdit>(dialog, u"name"_s)->setText(taken);
        test::chooseStoreType(dialog);
        ConsoleFixture::click(ConsoleFixture::child<QPushButton>(dialog, u"send"_s));
        QVERIFY(ConsoleFixture::waitFor([&] { return !dialog->problem().isEmpty(); }));
        QCOMPARE(fixture.broker.count("agents"), 1);
    }

    void revokingRequiresTypingAgentName()
    {
        ConsoleFixture fixture;
        fixture.broker.mintAgent();
        const QString name = fixture.broker.value("SELECT name FROM agents");
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"stores"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return page->panel().shownState() == u"table"_s; }));
        page->panel().view().selectSourceRow(0);
        QTRY_VERIFY(test::offers(page, u"revoke"_s));
        page->activateWindow();
        page->panel().view().setFocus();
        QTRY_VERIFY(page->panel().view().hasFocus());
        QTest::keyClick(&page->panel().view(), Qt::Key_Delete);
        auto *dialog = fixture.dialog<console::RevokeAgentDialog>();
        auto *send = ConsoleFixture::child<QPushButton>(dialog, u"send"_s);
        auto *typed = ConsoleFixture::child<QLineEdit>(dialog, u"name"_s);
        QVERIFY(!send->isEnabled());
        typed->setText(name.left(3));
        QVERIFY(!send->isEnabled());
        typed->setText(name);
        QTest::keyClick(typed, Qt::Key_Return);
        test::settle(fixture.session());
        QCOMPARE(fixture.broker.value("SELECT status FROM agents"), u"active"_s);
        ConsoleFixture::click(send);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return fixture.broker.value("SELECT status FROM agents") == u"revoked"_s; }));
        QTRY_VERIFY(test::selectedRowIn(page).startsWith(u"Revoked agents"_s));
        QVERIFY(!test::offers(page, u"revoke"_s));
    }

    void revokingOnlyAgentOfStoreShowsWarning()
    {
        ConsoleFixture fixture;
        const QByteArray shared = R"({"stores":[{"provider_type":"aws-sm","cluster_name":"eu"})";
        for (const QByteArray &rest :
             {R"(,{"provider_type":"aws-sm","cluster_name":"us"}]})"_ba, "]}"_ba})
            QCOMPARE(fixture.broker
                             .asAgent(fixture.broker.mintAgent(R"({"clusters":["eu","us"]})"),
                                      "POST", u"/heartbeat"_s, shared + rest)
                             .status /
                         100,
                     2);
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"stores"_s);
        test::chooseRow(page, u"AWS Secrets Manager · us"_s);
        test::press(page, u"revoke"_s);
        const QString effect = ConsoleFixture::child<console::Banner>(
                                   fixture.dialog<console::RevokeAgentDialog>(), u"consequence"_s)
                                   ->text();
        QVERIFY2(effect.startsWith(u"This is the only agent for “us”."_s), qPrintable(effect));
    }

    void everyStoreTypeHasDisplayName()
    {
        for (const QString &type : api::providerTypeNames())
            QVERIFY2(console::storeTypeName(type) != type, qPrintable(type));
        QCOMPARE(console::storeTypeName(u"newer"), u"newer"_s);
    }

    void storeProblemsAreShown()
    {
        ConsoleFixture fixture;
        const auto agent = fixture.broker.mintAgent();
        const test::Reply heartbeat =
            fixture.broker.asAgent(agent, "POST", u"/heartbeat"_s,
                                   R"({"stores":[{"provider_type":"vault","cluster_name":"eu-1"},
                {"provider_type":"vault","cluster_name":"us-1","trouble":"Vault is sealed."}]})");
        QCOMPARE(heartbeat.status / 100, 2);
        fixture.signIn(u"developer"_s);
        auto *page = fixture.page<console::ObjectPage>(u"stores"_s);
        test::chooseRow(page, u"Vault · us-1"_s);
        const QString agents = test::sectionIn(page, u"agents"_s);
        QVERIFY2(agents.contains(u"Vault is sealed., online, problems with 1 store"_s),
                 qPrintable(agents));
        QVERIFY(test::detailIn(page, u"Agent"_s)
                    .contains(u"Vault · eu-1\nVault · us-1 has a problem: Vault is sealed."_s));
    }

    void aReadOnlyUserIsOfferedNoActions()
    {
        ConsoleFixture fixture;
        fixture.broker.mintAgent();
        fixture.signIn(u"developer"_s);
        auto *page = fixture.page<console::ObjectPage>(u"stores"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return page->panel().shownState() == u"table"_s; }));
        page->panel().view().selectSourceRow(0);
        QVERIFY(!page->findChild<QPushButton *>(u"connectStore"_s));
        QVERIFY(!test::offers(page, u"revoke"_s) && !test::offers(page, u"replaceSecret"_s));
    }
};

QTEST_MAIN(TestAgentsPage)
#include "tst_agents_page.moc"
