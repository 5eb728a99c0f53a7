// Requests to write and read secrets. The input arrives unchanged, and values stay hidden and are
// not stored.
#include "console/requests/inbox/inbox_page.h"
#include "console/requests/submit/submit_request_dialog.h"
#include "console/widgets/secret_lines.h"
#include "shared/core/uuid_text.h"
#include "tests/console/support/console_fixture.h"
#include "tests/console/support/settle.h"
#include "tests/support/services/secret_rows.h"
#include "tests/support/value_table.h"

#include <QAbstractItemView>
#include <QClipboard>
#include <QFileDialog>
#include <QLabel>
#include <QPushButton>
#include <QSpinBox>
#include <QTemporaryFile>
#include <QTest>
#include <QToolButton>

using namespace Qt::StringLiterals;
using namespace sb;
using console::SubmitRequestDialog;
using test::ConsoleFixture;

namespace {

SubmitRequestDialog *openDialog(ConsoleFixture &fixture)
{
    fixture.signIn(u"developer"_s);
    auto *page = fixture.allRequests();
    ConsoleFixture::click(ConsoleFixture::child<QPushButton>(page, u"newRequest"_s));
    auto *dialog = fixture.dialog<SubmitRequestDialog>();
    ConsoleFixture::child<QComboBox>(dialog, u"provider"_s)->setCurrentText(u"file"_s);
    ConsoleFixture::child<QLineEdit>(dialog, u"secret"_s)->setText(u"shop/db"_s);
    ConsoleFixture::child<QPlainTextEdit>(dialog, u"justification"_s)->setPlainText(u"rotate"_s);
    return dialog;
}

void send(QWidget *dialog)
{
    ConsoleFixture::click(ConsoleFixture::child<QPushButton>(dialog, u"send"_s));
}

/// Adds an agent's report of secrets in the mount `kv`. An environment claims those of the shop.
void seedSecrets(ConsoleFixture &fixture)
{
    const auto agent = fixture.broker.mintAgent();
    const test::Reply reported =
        fixture.broker.asAgent(agent, "POST", u"/secrets/bulk"_s,
                               R"({"cluster_name":"eu-1","provider_type":"vault",
            "provider_config":{"kvMount":"kv"},
            "items":[{"secret_ref":"shop/database"},{"secret_ref":"shop/search"},{"secret_ref":"mail/relay"}]})");
    if (reported.status / 100 != 2)
        qFatal("no secrets: %s", reported.body.constData());
    fixture.broker.sql(R"(
        INSERT INTO projects (id, name) VALUES ('0a000000-0000-4000-8000-00000000000b', 'Web shop');
        INSERT INTO environments (id, project_id, name)
        VALUES ('0a000000-0000-4000-8000-00000000000c', '0a000000-0000-4000-8000-00000000000b', 'prod');
        INSERT INTO environment_targets (environment_id, provider_type, kv_mount, secret_ref_prefix)
        VALUES ('0a000000-0000-4000-8000-00000000000c', 'vault', 'kv', 'shop/'))");
}

/// Returns the open list of known secrets with that many entries.
QAbstractItemView *suggestions(int count)
{
    QAbstractItemView *list = nullptr;
    const auto isOpen = [&] {
        for (QWidget *top : QApplication::topLevelWidgets()) {
            if (top->objectName() == "suggestions"_L1 && top->isVisible())
                list = qobject_cast<QAbstractItemView *>(top);
        }
        return list && list->model()->rowCount() == count;
    };
    if (!ConsoleFixture::waitFor(isOpen))
        qFatal("there are no %d suggestions", count);
    return list;
}

int requestsIn(ConsoleFixture &fixture)
{
    return fixture.broker.count("access_requests");
}

std::vector<client::PatchValue> oneValue(QByteArray bytes)
{
    std::vector<client::PatchValue> values;
    values.push_back({.keyName = u"K"_s, .value = core::SecretBytes::takeFrom(bytes)});
    return values;
}

} // namespace

class TestSubmit : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void pastedEnvFileIsSubmittedAsChange()
    {
        ConsoleFixture fixture;
        SubmitRequestDialog *dialog = openDialog(fixture);
        QGuiApplication::clipboard()->setText(u"USER=shop\nPASSWORD=canary-7f3a\n"_s);
        ConsoleFixture::click(ConsoleFixture::child<QPushButton>(dialog, u"pasteEnv"_s));
        QCOMPARE(dialog->keys().keys(), QStringList({u"USER"_s, u"PASSWORD"_s}));
        for (const QLineEdit *field : dialog->findChildren<QLineEdit *>())
            QVERIFY(!field->text().contains(u"canary"_s));
        send(dialog);
        QVERIFY(ConsoleFixture::waitFor([&] { return requestsIn(fixture) == 1; }));
        QCOMPARE(
            fixture.broker.value("SELECT type || ' ' || target_secret_ref FROM access_requests"),
            u"patch shop/db"_s);
        QCOMPARE(fixture.broker.count("secret_wraps"), 2);
        auto *page = fixture.allRequests();
        QVERIFY(ConsoleFixture::waitFor([&] { return page->panel().shownState() == u"table"_s; }));
    }

    void earlierRequestForUnnamedStoreIsSubmittedToDefaultStore()
    {
        ConsoleFixture fixture;
        fixture.broker.sql(test::listedSecret("prod", "file", "shop/db"));
        fixture.broker.sql(test::listedSecret("default", "file", "shop/db"));
        SubmitRequestDialog *dialog = openDialog(fixture);
        dialog->startWith({.type = api::RequestType::Read,
                           .targetProviderType = u"file"_s,
                           .targetSecretRef = u"shop/db"_s,
                           .unnamedStore = true});
        ConsoleFixture::child<QPlainTextEdit>(dialog, u"justification"_s)->setPlainText(u"look"_s);
        QCOMPARE(ConsoleFixture::child<QLineEdit>(dialog, u"cluster"_s)->text(), u"default"_s);
        send(dialog);
        QVERIFY(ConsoleFixture::waitFor([&] { return requestsIn(fixture) == 1; }));
        QCOMPARE(
            fixture.broker.count(
                "access_requests r JOIN stores s ON s.id = r.store_id WHERE s.name = 'default'"),
            1);
    }

    void displayedSecretNameResolvesToSameSecret()
    {
        ConsoleFixture fixture;
        fixture.broker.sql(test::listedSecret("eu", "vault", "shop/db", "team") +
                           test::listedSecret("eu", "vault", "shop/db", "secret") +
                           test::listedSecret("default", "file", "shop/a:b") +
                           "UPDATE stores SET default_mount = 'secret' WHERE name = 'eu'");
        const QJsonValue listed = fixture.broker.get(u"/api/v1/secrets"_s, u"admin"_s).json();
        fixture.addRole(u"requester"_s, R"(["secret.request"])");
        fixture.broker.addUser(u"zoe"_s, {u"requester"_s});
        fixture.signIn(u"zoe"_s);
        auto *page = fixture.allRequests();
        const auto request = [&](const QString &name) {
            page->submit();
            auto *dialog = fixture.dialog<SubmitRequestDialog>();
            QTest::keyClicks(ConsoleFixture::child<QLineEdit>(dialog, u"secret"_s), name);
            ConsoleFixture::child<QPlainTextEdit>(dialog, u"justification"_s)->setPlainText(name);
            dialog->keys().take(oneValue("v"));
            QPointer<SubmitRequestDialog> sent = dialog;
            send(dialog);
            return sent;
        };
        for (const QJsonValue secret : listed[u"items"].toArray()) {
            const QString name = secret[u"secret_name"].toString();
            const auto sent = request(name);
            QVERIFY(ConsoleFixture::waitFor([&] { return sent.isNull(); }));
            QCOMPARE(fixture.broker.value("SELECT secret_id FROM access_requests WHERE "
                                          "justification = '" +
                                          name.toUtf8() + '\''),
                     secret[u"id"].toString());
        }
        const auto *fault = ConsoleFixture::child<QLabel>(request(u"asia:db"_s).data(),
                                                          u"fault-target_secret_ref"_s);
        QTRY_VERIFY(fault->text().contains(u"Unknown store “asia”"_s));
        QCOMPARE(requestsIn(fixture), 3);
    }

    void allMissingFieldsAreMarkedAtOnce()
    {
        ConsoleFixture fixture;
        SubmitRequestDialog *dialog = openDialog(fixture);
        auto *secret = ConsoleFixture::child<QLineEdit>(dialog, u"secret"_s);
        secret->clear();
        send(dialog);
        const auto *ofSecret = ConsoleFixture::child<QLabel>(dialog, u"fault-target_secret_ref"_s);
        const auto *ofKeys = ConsoleFixture::child<QLabel>(dialog, u"fault-key_values"_s);
        QVERIFY(ofSecret->isVisible() && ofKeys->isVisible());
        QCOMPARE(dialog->focusWidget(), secret);
        // A corrected field loses its mark, and the others keep theirs.
        QTest::keyClicks(secret, u"a"_s);
        QVERIFY(!ofSecret->isVisible() && ofKeys->isVisible());
        dialog->keys().take(oneValue("v"));
        QVERIFY(!ofKeys->isVisible());
        QCOMPARE(dialog->problem(), QString());
    }

    void formRequestsRandomValueWithLengthAndAlphabet()
    {
        ConsoleFixture fixture;
        SubmitRequestDialog *dialog = openDialog(fixture);
        console::KeyValueEditor &keys = dialog->keys();
        ConsoleFixture::child<QLineEdit>(&keys, u"key"_s)->setText(u"PASSWORD"_s);
        QTest::keyClick(ConsoleFixture::child<QComboBox>(&keys, u"kind"_s), Qt::Key_Down);
        QVERIFY(!ConsoleFixture::child<QLineEdit>(&keys, u"value"_s)->isVisible());
        ConsoleFixture::click(ConsoleFixture::child<QPushButton>(&keys, u"randomOptions"_s));
        ConsoleFixture::child<QSpinBox>(&keys, u"randomLength"_s)->setValue(40);
        auto *characters = ConsoleFixture::child<QLineEdit>(&keys, u"randomAlphabet"_s);
        QVERIFY(characters->isVisible());
        characters->setText(u"abc"_s);
        send(dialog);
        auto *fault = ConsoleFixture::child<QLabel>(dialog, u"fault-key_values"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return fault->isVisible(); }));
        QCOMPARE(fault->text(), u"PASSWORD (characters): must contain at least 10 characters"_s);
        characters->clear();
        QVERIFY(!fault->isVisible());
        const QJsonObject wanted = keys.generated();
        send(dialog);
        QVERIFY(ConsoleFixture::waitFor([&] { return requestsIn(fixture) == 1; }));
        QCOMPARE(fixture.broker.value(
                     "SELECT generated_values->'PASSWORD'->>'length' FROM access_requests"),
                 u"40"_s);
        // A request like this one, and its draft, ask for the same.
        for (const bool isDraft : {false, true}) {
            SubmitRequestDialog again(fixture.session(), fixture.store());
            if (!isDraft)
                again.startWith(api::AccessRequest{.targetSecretRef = u"shop/db"_s,
                                                   .targetKeys = {u"PASSWORD"_s},
                                                   .generatedValues = wanted});
            QCOMPARE(again.keys().generated(), wanted);
            QVERIFY(again.keys().keysWithoutValue().isEmpty());
        }
    }

    void readOfListedKeysIsSubmitted()
    {
        ConsoleFixture fixture;
        SubmitRequestDialog *dialog = openDialog(fixture);
        dialog->findChildren<QRadioButton *>().at(1)->setChecked(true);
        ConsoleFixture::child<QPlainTextEdit>(dialog, u"names"_s)->setPlainText(u"A\n\n B \n"_s);
        send(dialog);
        QVERIFY(ConsoleFixture::waitFor([&] { return requestsIn(fixture) == 1; }));
        QCOMPARE(fixture.broker.value("SELECT type || target_keys::text FROM access_requests"),
                 u"read[\"A\", \"B\"]"_s);
    }

    void requestCanBeSubmittedWithKeyboardOnly()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"developer"_s);
        fixture.allRequests();
        QTest::keyClick(&fixture.window(), Qt::Key_N, Qt::ControlModifier);
        auto *dialog = fixture.dialog<SubmitRequestDialog>();
        const auto typeInto = [&](const QString &name, const QString &text) {
            for (int step = 0; step < 30 && dialog->focusWidget()->objectName() != name; ++step)
                QTest::keyClick(dialog->focusWidget(), Qt::Key_Tab);
            if (dialog->focusWidget()->objectName() != name)
                qFatal("Tab does not lead to %s", qPrintable(name));
            QTest::keyClicks(dialog->focusWidget(), text);
        };
        typeInto(u"secret"_s, u"shop/db"_s);
        typeInto(u"justification"_s, u"by hand"_s);
        typeInto(u"key"_s, u"PASSWORD"_s);
        typeInto(u"value"_s, u"hidden"_s);
        typeInto(u"send"_s, {});
        QTest::keyClick(dialog->focusWidget(), Qt::Key_Space);
        QVERIFY(ConsoleFixture::waitFor([&] { return requestsIn(fixture) == 1; }));
        QCOMPARE(fixture.broker.value("SELECT justification FROM access_requests"), u"by hand"_s);
    }

    void choosingKnownSecretFillsInItsLocation()
    {
        ConsoleFixture fixture;
        seedSecrets(fixture);
        fixture.signIn(u"developer"_s);
        auto *page = fixture.allRequests();
        ConsoleFixture::click(ConsoleFixture::child<QPushButton>(page, u"newRequest"_s));
        auto *dialog = fixture.dialog<SubmitRequestDialog>();
        auto *secret = ConsoleFixture::child<QLineEdit>(dialog, u"secret"_s);
        QTest::keyClicks(secret, u"data SHOP"_s);
        QTest::keyClick(suggestions(1), Qt::Key_Down);
        QTest::keyClick(suggestions(1), Qt::Key_Return);
        QCOMPARE(secret->text(), u"shop/database"_s);
        const auto *place = ConsoleFixture::child<QLabel>(dialog, u"place"_s);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return place->text() == u"Vault · eu-1 · kv · Web shop · prod"_s; }));
        ConsoleFixture::child<QPlainTextEdit>(dialog, u"justification"_s)->setPlainText(u"x"_s);
        dialog->keys().take(oneValue("v"));
        const QPointer<SubmitRequestDialog> sent = dialog;
        send(dialog);
        QVERIFY(ConsoleFixture::waitFor([&] { return sent.isNull(); }));
        QCOMPARE(fixture.broker.value("SELECT concat_ws(' ', target_provider_type, cluster_name, "
                                      "kv_mount, effective_ref, environment) FROM access_requests"),
                 u"vault eu-1 kv shop/database prod"_s);

        // The place belongs to the chosen secret, not to another path that the user types then.
        page->submit();
        dialog = fixture.dialog<SubmitRequestDialog>();
        secret = ConsoleFixture::child<QLineEdit>(dialog, u"secret"_s);
        dialog->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(dialog, test::deadlineMs));
        QTest::keyClick(secret, Qt::Key_Down);
        QTest::keyClick(suggestions(3), Qt::Key_Return);
        QCOMPARE(secret->text(), u"mail/relay"_s);
        const auto *cluster = ConsoleFixture::child<QLineEdit>(dialog, u"cluster"_s);
        QCOMPARE(cluster->text(), u"eu-1"_s);
        QTest::keyClicks(secret, u"-2"_s);
        QCOMPARE(cluster->text(), QString());
        QVERIFY(ConsoleFixture::waitFor([&] {
            return ConsoleFixture::child<QLabel>(dialog, u"place"_s)
                ->text()
                .contains(u"No agent"_s);
        }));
    }

    void loadingAgentListKeepsProviderOnceUserHasEditedItsFields()
    {
        ConsoleFixture fixture;
        fixture.broker.mintAgent(R"({"provider_type":"file"})");
        fixture.broker.sql("UPDATE agents SET last_seen_at = now(), status = 'active'");
        fixture.signIn(u"admin"_s);
        SubmitRequestDialog dialog(fixture.session(), fixture.store());
        QTest::keyClicks(ConsoleFixture::child<QLineEdit>(&dialog, u"kvPrefix"_s), u"prod"_s);
        const auto *provider = ConsoleFixture::child<QComboBox>(&dialog, u"provider"_s);
        QTRY_VERIFY(provider->count() <= 2);
        QCOMPARE(provider->currentText(), u"Vault"_s);
    }

    void formAsksForFullPathWithoutListPermission()
    {
        ConsoleFixture fixture;
        fixture.addRole(u"requester"_s, R"(["secret.request"])");
        fixture.broker.addUser(u"zoe"_s, {u"requester"_s});
        fixture.signIn(u"zoe"_s);
        fixture.allRequests()->submit();
        auto *dialog = fixture.dialog<SubmitRequestDialog>();
        const QString asked =
            ConsoleFixture::child<QLineEdit>(dialog, u"secret"_s)->placeholderText();
        QVERIFY2(asked.startsWith(u"Path"_s), qPrintable(asked));
        const QString place = ConsoleFixture::child<QLabel>(dialog, u"place"_s)->text();
        QVERIFY2(place.startsWith(u"Type the full path."_s), qPrintable(place));
    }

    void hiddenFieldAppearsWhenServerRequiresIt()
    {
        ConsoleFixture fixture;
        seedSecrets(fixture);
        SubmitRequestDialog *dialog = openDialog(fixture);
        ConsoleFixture::child<QComboBox>(dialog, u"provider"_s)->setCurrentText(u"vault"_s);
        ConsoleFixture::child<QLineEdit>(dialog, u"secret"_s)->setText(u"shop/new"_s);
        dialog->keys().take(oneValue("v"));
        auto *mount = ConsoleFixture::child<QLineEdit>(dialog, u"kvMount"_s);
        QVERIFY(!mount->isVisible());
        send(dialog);
        QVERIFY(ConsoleFixture::waitFor([&] { return mount->isVisible(); }));
        QVERIFY(ConsoleFixture::waitFor([&] { return dialog->focusWidget() == mount; }));
        QVERIFY(!ConsoleFixture::child<QLabel>(dialog, u"fault-target_provider_config-kvMount"_s)
                     ->text()
                     .isEmpty());
        mount->setText(u"kv"_s);
        send(dialog);
        QVERIFY(ConsoleFixture::waitFor([&] { return requestsIn(fixture) == 1; }));
        QCOMPARE(fixture.broker.value("SELECT environment FROM access_requests"), u"prod"_s);
    }

    void requestAgainPrefillsSecretAndKeysButNotValues()
    {
        ConsoleFixture fixture;
        const QString id = fixture.broker.submitPatch(R"({"A":"1","B":"2"})");
        QCOMPARE(
            fixture.broker.post(u"/api/v1/requests/"_s + id + u"/cancel"_s, u"developer"_s).status,
            200);
        fixture.signIn(u"developer"_s);
        auto *page = fixture.allRequests();
        page->open(id);
        auto *again = ConsoleFixture::child<QPushButton>(page, u"again"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return again->isVisible(); }));
        ConsoleFixture::click(again);
        auto *dialog = fixture.dialog<SubmitRequestDialog>();
        QCOMPARE(ConsoleFixture::child<QLineEdit>(dialog, u"secret"_s)->text(), u"app/db"_s);
        QCOMPARE(dialog->keys().keys(), (QStringList{u"A"_s, u"B"_s}));
        // The server has deleted the values.
        QCOMPARE(dialog->focusWidget()->objectName(), u"value"_s);
        send(dialog);
        auto *question = fixture.dialog<QDialog>(u"valueQuestion"_s);
        QCOMPARE(ConsoleFixture::child<console::Banner>(question, u"consequence"_s)->text(),
                 u"A: empty\nB: empty"_s);
        question->reject();
    }

    void pastedValuesCanBeCheckedAndTheClipboardCleared()
    {
        ConsoleFixture fixture;
        SubmitRequestDialog *dialog = openDialog(fixture);
        QGuiApplication::clipboard()->setText(u"PASSWORD=canary-5d1e\n"_s);
        ConsoleFixture::click(ConsoleFixture::child<QPushButton>(dialog, u"pasteEnv"_s));
        // The empty row of the new form goes.
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return dialog->findChildren<console::SecretLines *>().size() == 1; }));
        auto *shown = ConsoleFixture::child<console::SecretLines>(dialog, u"shownValue"_s);
        QVERIFY(!shown->isVisible());
        auto *eye =
            ConsoleFixture::child<QLineEdit>(dialog, u"value"_s)->findChild<QToolButton *>();
        const auto *add = ConsoleFixture::child<QPushButton>(dialog, u"addKey"_s);
        QCoreApplication::processEvents();
        const QPoint below = add->mapTo(dialog, QPoint());
        ConsoleFixture::click(eye);
        QVERIFY(shown->isVisible() && shown->isShown());
        QCoreApplication::processEvents();
        QCOMPARE(add->mapTo(dialog, QPoint()), below);
        QCOMPARE(shown->value().view(), "canary-5d1e");
        QTest::keyClick(shown, Qt::Key_Escape);
        QTRY_VERIFY(!shown->isVisible() && shown->value().isEmpty());
        QVERIFY(dialog->isVisible());
        auto *offer = ConsoleFixture::child<console::Banner>(dialog, u"clipboard"_s);
        QVERIFY(offer->isVisible());
        ConsoleFixture::click(offer->findChild<QPushButton *>());
        QVERIFY(QGuiApplication::clipboard()->text().isEmpty());
        QVERIFY(ConsoleFixture::waitFor([&] { return !offer->isVisible(); }));
    }

    void anEnvFileIsLoadedWithoutTheClipboard()
    {
        ConsoleFixture fixture;
        SubmitRequestDialog *dialog = openDialog(fixture);
        QTemporaryFile file;
        QVERIFY(file.open() && file.write("USER=shop\r\nPASSWORD='a b'\r\n") > 0 && file.flush());
        ConsoleFixture::click(ConsoleFixture::child<QPushButton>(dialog, u"loadEnv"_s));
        auto *asking = dialog->findChild<QFileDialog *>();
        QVERIFY(asking);
        Q_EMIT asking->fileSelected(file.fileName());
        asking->reject();
        QCOMPARE(dialog->keys().keys(), QStringList({u"USER"_s, u"PASSWORD"_s}));
        QVERIFY(!ConsoleFixture::child<console::Banner>(dialog, u"clipboard"_s)->isVisible());
    }

    void fileContentsCanBeLoadedAsValue()
    {
        console::KeyValueEditor keys;
        keys.show();
        ConsoleFixture::child<QLineEdit>(&keys, u"key"_s)->setText(u"CERT"_s);
        auto *kind = ConsoleFixture::child<QComboBox>(&keys, u"kind"_s);
        kind->setCurrentText(u"File…"_s);
        QTemporaryFile file;
        QVERIFY(file.open() && file.write("a\nb\n") > 0 && file.flush());
        Q_EMIT keys.findChild<QFileDialog *>()->fileSelected(file.fileName());
        QCOMPARE(std::string(keys.values().value().front().value.view()), "a\nb\n");
        QCOMPARE(kind->currentText(), u"Enter"_s);
    }

    /// Qt 6.8.2 crashes if a null key is looked up in a JSON object with non-ASCII keys.
    void nonAsciiKeyCanBeGeneratedNextToBlankRow()
    {
        console::KeyValueEditor keys;
        const auto *blank = keys.findChild<console::KeyRow *>();
        QVERIFY(blank->isBlank() && !blank->name().isNull());
        keys.rowOf(u"CLÉ"_s);
        keys.setGenerated({{u"CLÉ"_s, QJsonObject()}});
        QCOMPARE(keys.generated().keys(), QStringList{u"CLÉ"_s});
    }

    void hintForAmbiguousEnvLineDoesNotSuggestQuotes()
    {
        for (const QString &line : {u"API_SECRET=x7#kq2"_s, u"API_SECRET=`x`"_s}) {
            console::KeyValueEditor keys;
            QGuiApplication::clipboard()->setText(line);
            keys.pasteEnv();
            const QString hint = keys.findChildren<QLabel *>(u"hints"_s).last()->text();
            QVERIFY2(hint.startsWith(u"Line 1"_s) && !hint.contains(u" quotes"_s),
                     qPrintable(hint));
        }
    }

    void ambiguousEnvLineBlocksSubmission()
    {
        ConsoleFixture fixture;
        SubmitRequestDialog *dialog = openDialog(fixture);
        QGuiApplication::clipboard()->setText(u"USER=\nURL=db://${USER}\n"_s);
        ConsoleFixture::click(ConsoleFixture::child<QPushButton>(dialog, u"pasteEnv"_s));
        QCOMPARE(dialog->keys().keys(), QStringList({u"USER"_s, u"URL"_s}));
        QWidget *value = dialog->focusWidget();
        const auto *hint = ConsoleFixture::child<QLabel>(value->parentWidget(), u"hints"_s);
        QVERIFY(hint->isVisible() && hint->text().startsWith(u"Line 2: The value references"_s));
        value->clearFocus();
        send(dialog);
        const auto *problem = ConsoleFixture::child<console::Banner>(dialog, u"problem"_s);
        QTRY_VERIFY(problem->text().startsWith(u"Could not read the line for URL."_s));
        QVERIFY(!dialog->findChild<QDialog *>(u"valueQuestion"_s));
        QCOMPARE(dialog->focusWidget(), value);
        QTest::keyClicks(value, u"db://shop"_s);
        QVERIFY(!hint->text().startsWith(u"Line"_s));
        dialog->keys().rowOf(u"USER"_s).become(console::KeyRow::Kind::Random);
        send(dialog);
        QVERIFY(
            ConsoleFixture::waitFor([&] { return fixture.broker.count("access_requests") == 1; }));
    }

    void accidentalInputOrRowRemovalDoesNotLoseValue()
    {
        // Its style keeps the wheel from the list.
        const ConsoleFixture fixture;
        console::KeyValueEditor keys;
        keys.show();
        keys.take(oneValue("pasted"));
        keys.rowOf(u"L"_s);
        QTRY_COMPARE(keys.findChildren<QLineEdit *>(u"value"_s).size(), 2);
        const auto first = [&keys] { return std::string(keys.values()->front().value.view()); };
        auto *value = ConsoleFixture::child<QLineEdit>(&keys, u"value"_s);
        QTest::keyClick(value, Qt::Key_X);
        QCOMPARE(first(), "x");
        QTest::keyClick(value, Qt::Key_Backspace);
        QCOMPARE(first(), "pasted");
        QTest::keyClicks(value, u"typed"_s);
        auto *kind = ConsoleFixture::child<QComboBox>(&keys, u"kind"_s);
        QWheelEvent wheel({}, {}, {}, {0, -120}, Qt::NoButton, {}, Qt::NoScrollPhase, false);
        QCoreApplication::sendEvent(kind, &wheel);
        QCOMPARE(first(), "typed");
        kind->setCurrentText(u"Random"_s);
        QCOMPARE(first(), "");
        kind->setCurrentText(u"Enter"_s);
        QCOMPARE(first(), "typed");
        const QList<QToolButton *> bins = keys.findChildren<QToolButton *>(u"removeKey"_s);
        for (QToolButton *bin : bins)
            bin->click();
        QCOMPARE(keys.keys(), QStringList());
        auto *restore = ConsoleFixture::child<QPushButton>(&keys, u"restoreKey"_s);
        ConsoleFixture::click(restore);
        ConsoleFixture::click(restore);
        QCOMPARE(keys.keys(), QStringList({u"K"_s, u"L"_s}));
        QCOMPARE(first(), "typed");
        QCOMPARE(keys.focusWidget(), value);
        // Locking also wipes what was removed.
        QTest::keyClick(value, Qt::Key_X);
        bins.front()->click();
        QCOMPARE(value->text(), u"x"_s);
        keys.forget();
        QVERIFY(!restore->isVisible() && value->text().isEmpty());
    }

    void editingPathClearsPreviousStoreAndEnvironment()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"developer"_s);
        const api::AccessRequest earlier{.justification = u"rotate"_s,
                                         .targetProviderType = u"file"_s,
                                         .targetSecretRef = u"shop/staging/db"_s,
                                         .clusterName = u"eu-1"_s,
                                         .projectId = QUuid::createUuid(),
                                         .environment = u"staging"_s};
        SubmitRequestDialog(fixture.session(), fixture.store()).startWith(earlier);
        for (const bool isDraft : {true, false}) {
            SubmitRequestDialog dialog(fixture.session(), fixture.store());
            if (!isDraft)
                dialog.startWith(earlier);
            const auto *place = ConsoleFixture::child<QLabel>(&dialog, u"place"_s);
            QCOMPARE(place->text(), u"Files · eu-1"_s);
            QTest::keyClicks(ConsoleFixture::child<QLineEdit>(&dialog, u"secret"_s), u"2"_s);
            QCOMPARE(place->text(), u"Files"_s);
            QTest::keyClicks(ConsoleFixture::child<QLineEdit>(&dialog, u"cluster"_s), u"eu"_s);
            QCOMPARE(place->text(), u"Files · eu"_s);
        }
    }

    void arbitraryValuesAreSubmittedAtFullLength_data()
    {
        QTest::addColumn<QByteArray>("value");
        for (const test::TableValue &each : test::valueTable())
            QTest::newRow(qPrintable(each.key)) << each.bytes;
    }

    void arbitraryValuesAreSubmittedAtFullLength()
    {
        QFETCH(QByteArray, value);
        ConsoleFixture fixture;
        SubmitRequestDialog *dialog = openDialog(fixture);
        // Other stores take only text.
        ConsoleFixture::child<QComboBox>(dialog, u"provider"_s)->setCurrentText(u"kubernetes"_s);
        dialog->keys().take(oneValue(value));
        send(dialog);
        // Some of these values look like mistakes.
        if (auto *question = dialog->findChild<QDialog *>(u"valueQuestion"_s)) {
            QCOMPARE(requestsIn(fixture), 0);
            send(question);
        }
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return requestsIn(fixture) == 1 || !dialog->problem().isEmpty(); }));
        QCOMPARE(requestsIn(fixture), 1);
        QCOMPARE(fixture.broker.value("SELECT byte_length FROM secret_wraps"),
                 QString::number(value.size()));
    }

    void longPastedValueIsNeverTruncated()
    {
        ConsoleFixture fixture;
        SubmitRequestDialog *dialog = openDialog(fixture);
        ConsoleFixture::child<QLineEdit>(dialog, u"key"_s)->setText(u"K"_s);
        auto *field = ConsoleFixture::child<QLineEdit>(dialog, u"value"_s);
        const auto paste = [&](const QString &text) {
            QGuiApplication::clipboard()->setText(text);
            QTest::keyClick(field, Qt::Key_V, Qt::ControlModifier);
        };
        // A QLineEdit is limited to 32,767 characters by default.
        const QString text = QString(40'000, u'v') + u"\nthe end"_s;
        paste(text);
        QVERIFY(ConsoleFixture::waitFor([&] {
            const auto values = dialog->keys().values();
            return values && values->front().value.view() == text.toStdString();
        }));
        dialog->keys().wipe();
        paste(QString(1024 * 1024 + 1, u'v'));
        QVERIFY(ConsoleFixture::waitFor([&] { return dialog->problem().contains(u"1 MiB"_s); }));
        QVERIFY(dialog->keys().values().value().front().value.isEmpty());
        QGuiApplication::clipboard()->clear();
    }

    void undoCannotRestoreConsumedPassword()
    {
        console::PasswordField field;
        field.show();
        QTest::keyClicks(&field, u"s3cret"_s);
        QCOMPARE(field.take().view(), "s3cret");
        field.setEchoMode(QLineEdit::Normal);
        QTest::keyClick(&field, Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(field.text(), QString());
    }

    void serverErrorMarksFieldAndKeepsInput()
    {
        ConsoleFixture fixture;
        SubmitRequestDialog *dialog = openDialog(fixture);
        ConsoleFixture::child<QLineEdit>(dialog, u"secret"_s)->setText(u"../etc"_s);
        dialog->keys().take(oneValue("v"));
        send(dialog);
        auto *fault = ConsoleFixture::child<QLabel>(dialog, u"fault-target_secret_ref"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return fault->isVisible(); }));
        ConsoleFixture::child<QLineEdit>(dialog, u"secret"_s)->setText(u"etc"_s);
        send(dialog);
        QVERIFY(ConsoleFixture::waitFor([&] { return requestsIn(fixture) == 1; }));
    }

    void replaceWholeSecretOptionIsOfferedOnlyForAws()
    {
        ConsoleFixture fixture;
        SubmitRequestDialog *dialog = openDialog(fixture);
        auto *whole = ConsoleFixture::child<QCheckBox>(dialog, u"wholeValue"_s);
        QVERIFY(!whole->isVisible());
        ConsoleFixture::child<QComboBox>(dialog, u"provider"_s)->setCurrentText(u"aws-sm"_s);
        QVERIFY(whole->isVisible());
        whole->click();
        auto values = oneValue("{}");
        values.front().keyName = u"value"_s;
        dialog->keys().take(std::move(values));
        send(dialog);
        QVERIFY(ConsoleFixture::waitFor([&] { return requestsIn(fixture) == 1; }));
        QCOMPARE(fixture.broker.count(
                     "access_requests WHERE target_provider_config ->> 'wholeValue' = 'true'"),
                 1);
    }

    void aDraftIsKeptWithoutItsValues()
    {
        ConsoleFixture fixture;
        SubmitRequestDialog *dialog = openDialog(fixture);
        dialog->keys().take(oneValue("canary-91c2"));
        dialog->close();
        fixture.window().showPage(u"inbox"_s);
        test::settle(fixture.session());
        const QByteArray kept = fixture.store().layout(
            u"submit/draft/"_s + core::toText(fixture.broker.idOf(u"developer"_s)));
        QVERIFY(!kept.isEmpty());
        QVERIFY(!kept.contains("canary"));
        const QByteArray asUtf16 =
            QByteArray::fromRawData(reinterpret_cast<const char *>(u"canary"), 12);
        QVERIFY(!kept.contains(asUtf16));
        ConsoleFixture::click(
            ConsoleFixture::child<QPushButton>(fixture.allRequests(), u"newRequest"_s));
        auto *again = fixture.dialog<SubmitRequestDialog>();
        QCOMPARE(ConsoleFixture::child<QLineEdit>(again, u"secret"_s)->text(), u"shop/db"_s);
        QVERIFY(again->keys().keys().contains(u"K"_s));
        QVERIFY(again->keys().values().value().front().value.isEmpty());
    }
};

QTEST_MAIN(TestSubmit)
#include "tst_submit.moc"
