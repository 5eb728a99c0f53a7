// Locked secrets in the real window, with a real agent and a real gnome-keyring in a private
// desktop session. The server is honest at first, and then lies. SB_TEST_PICTURES names a folder
// for pictures.
#include "console/app/notifier.h"
#include "console/forms/confirm_dialog.h"
#include "console/locks/known_locks.h"
#include "console/locks/locks_dialog.h"
#include "console/locks/signing_key.h"
#include "console/requests/decide/decision_dialog.h"
#include "console/requests/inbox/request_watch.h"
#include "console/requests/submit/asked_value_dialogs.h"
#include "console/requests/text/decision_text.h"
#include "console/style/time_text.h"
#include "console/texts/secret_text.h"
#include "shared/core/clock.h"
#include "shared/lock/execution_check.h"
#include "shared/lock/kept_orders.h"
#include "shared/lock/order_text.h"
#include "tests/console/locks/dialog_parts.h"
#include "tests/console/locks/locked_fixture.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/own_session.h"
#include "tests/console/support/settle.h"
#include "tests/support/signed_orders.h"

#include <QClipboard>
#include <QDBusInterface>
#include <QDBusReply>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using console::Banner;
using console::DecisionDialog;
using console::RevealDialog;
using console::SubmitRequestDialog;
using console::Tone;
using console::UndoDialog;
using test::bannerIn;
using test::buttonOf;
using test::checkLayout;
using test::LockedFixture;
using test::orderIn;
using test::revealedIn;

namespace {

const QByteArray signedCall = "POST /api/v1/requests/signed";
const QByteArray plainCall = "POST /api/v1/requests\n";
const QByteArray noOrder = "order_text = '', signatures = '[]'";

QByteArray copyOf(const QByteArray &columns, const QString &id)
{
    return '(' + columns + ") = (SELECT " + columns + " FROM access_requests WHERE id = '" +
           id.toUtf8() + "')";
}

bool hasKeyOfValues(const QString &id)
{
    return !lock::findKeptOrder(QUuid(id)).value().value().down.isEmpty();
}

/// Returns 0 if “Copy my key” names the keychain, and makes no key.
int copyKeyWithoutKeychain()
{
    console::LocksDialog dialog;
    dialog.show();
    test::clickOn(&dialog, u"copyKey"_s);
    LockedFixture::waitFor([&] { return !bannerIn(&dialog, u"result"_s).isEmpty(); });
    qInfo("%s", qPrintable(bannerIn(&dialog, u"result"_s)));
    const bool suggestsSbctl = bannerIn(&dialog, u"result"_s).contains("or use sbctl"_L1);
    return suggestsSbctl && !console::findOwnKey().value() ? 0 : 1;
}

} // namespace

class TestLockedSecrets : public QObject
{
    Q_OBJECT

    LockedFixture &fixture() { return *m_fixture; }

    /// Returns a secret that no other test uses.
    QString newRef() { return u"prod/db%1"_s.arg(++m_secrets); }

    template <typename Dialog> Dialog *openBy(const QString &id, const QString &button)
    {
        fixture().press(id, button);
        return fixture().dialog<Dialog>();
    }

    /// Returns the request of Carl, which Dora has approved.
    QString changeByCarl(const QString &ref)
    {
        QString id = fixture().submitAsCarl(ref);
        fixture().send(openBy<DecisionDialog>(id, u"approve"_s));
        fixture().waitUntilExecuted(id);
        return id;
    }

    QString wrapOf(const QString &id, const QByteArray &key)
    {
        return u"/api/v1/requests/%1/wraps/%2/consume"_s.arg(
            id, fixture().broker.value("SELECT id FROM secret_wraps WHERE key_name = '" + key +
                                       "' AND request_id = '" + id.toUtf8() + "'"));
    }

    std::unique_ptr<LockedFixture> m_fixture;
    int m_secrets = 0;

private Q_SLOTS:

    void initTestCase() { m_fixture = std::make_unique<LockedFixture>(); }

    void init() { fixture().reset(); }

    void cleanupTestCase() { m_fixture.reset(); }

    void locksDialogReusesKeyAndPromptsToReplaceOrRemoveLock()
    {
        QDialog *locks = fixture().openLocks();
        QGuiApplication::clipboard()->clear();
        test::clickOn(locks, u"copyKey"_s);
        SB_TRY_CONTAINS(QGuiApplication::clipboard()->text(), fixture().doraKey);
        console::TableView &list = locks->findChild<console::TablePanel *>()->view();
        SB_TRY_CONTAINS(list.table()->table().searchText(0), u"vault eu kv/prod/"_s);
        SB_TRY_CONTAINS(list.table()->table().searchText(0), u"dora@example.org"_s);
        checkLayout(locks, u"locks"_s);

        const auto prefix = [] {
            return lock::readOwnLocks().value().at(0).places.at(0).where.effectiveRef;
        };
        LockedFixture::addLockFile(locks, fixture().writeLockFile(u"next.yaml"_s, u"live/"_s));
        QCOMPARE(prefix(), u"prod/"_s);
        auto *question = fixture().dialog<console::ConfirmDialog>();
        checkLayout(question, u"locks-replace"_s);
        fixture().send(question);
        QCOMPARE(prefix(), u"live/"_s);

        LockedFixture::addLockFile(locks, fixture().writeLockFile(u"bad.yaml"_s, u"a*"_s));
        SB_TRY_CONTAINS(bannerIn(locks, u"result"_s), u"secret_ref_prefix"_s);
        list.selectSourceRow(0);
        test::clickOn(locks, u"removeLock"_s);
        QCOMPARE(prefix(), u"live/"_s);
        fixture().send(fixture().dialog<console::ConfirmDialog>());
        QVERIFY(lock::readOwnLocks().value().empty());
        checkLayout(locks, u"locks-empty"_s);
    }

    void placeholderValueNeedsConfirmationBeforeSealing()
    {
        auto *form = fixture().openForm(newRef());
        LockedFixture::enterValue(form, "changeme");
        LockedFixture::pressSend(form);
        auto *question = fixture().dialog<QDialog>(u"valueQuestion"_s);
        QVERIFY(bannerIn(question, u"consequence"_s).contains("looks like a placeholder"_L1));
        QVERIFY(!fixture().hasReachedServer("changeme"));
    }

    void changeIsSealedConfirmedAndUndone()
    {
        const QString ref = newRef();
        SubmitRequestDialog *form = fixture().openForm(ref);
        SB_TRY_CONTAINS(bannerIn(form, u"lock"_s),
                        u"This secret is locked. You will sign this request for vault eu kv/"_s +
                            ref);
        LockedFixture::enterValue(form, "new-canary-0815");
        checkLayout(form, u"form"_s);
        const QString id = fixture().send(form);
        fixture().execute(id);
        QCOMPARE(fixture().valueInVault(ref), u"new-canary-0815"_s);
        QVERIFY(!fixture().hasReachedServer("new-canary-0815"));
        console::RequestDetail &detail = fixture().open(id);
        SB_TRY_CONTAINS(detail.outcome(), lock::confirmedText);
        QCOMPARE(LockedFixture::child<Banner>(&detail, u"outcome"_s)->property("tone"), u"good"_s);
        SB_TRY_CONTAINS(test::factIn(&detail, u"Protection"_s), u"Locked."_s);
        checkLayout(&fixture().window(), u"confirmed"_s);

        auto *undo = openBy<UndoDialog>(id, u"undo"_s);
        SB_TRY_CONTAINS(orderIn(undo, u"undoneOrder"_s),
                        u"Change PASSWORD in vault eu kv/"_s + ref);
        LockedFixture::child<QPlainTextEdit>(undo, u"justification"_s)->setPlainText(u"Outage"_s);
        checkLayout(undo, u"undo"_s);
        const QString first = fixture().send(undo);
        undo = openBy<UndoDialog>(first, u"again"_s);
        SB_TRY_CONTAINS(orderIn(undo, u"undoneOrder"_s),
                        u"Change PASSWORD in vault eu kv/"_s + ref);
        fixture().execute(fixture().send(undo));
        QCOMPARE(fixture().statusOf(first), u"cancelled"_s);
        QCOMPARE(fixture().valueInVault(ref), u"old-canary-4711"_s);

        fixture().window().showPage(
            u"secrets"_s, console::secretArgument(fixture().request(id).secretId.value(), ref));
        SB_TRY_CONTAINS(test::factIn(fixture().window().currentPage(), u"Note"_s), u"Locked."_s);
        checkLayout(&fixture().window(), u"secret"_s);
    }

    void readIsDecryptedAndKeyIsDeletedAfterLastReveal()
    {
        const QString id = fixture().readOf(newRef());
        auto *dialog = openBy<RevealDialog>(id, u"reveal"_s);
        test::clickOn(dialog, u"reveal-PASSWORD"_s);
        QTRY_COMPARE(revealedIn(dialog, u"PASSWORD"_s), "old-canary-4711"_ba);
        QVERIFY(hasKeyOfValues(id));
        checkLayout(dialog, u"reveal"_s);
        test::clickOn(dialog, u"reveal-USER"_s);
        QTRY_COMPARE(revealedIn(dialog, u"USER"_s), "shop"_ba);
        QVERIFY(!hasKeyOfValues(id));
        QVERIFY(!fixture().hasReachedServer("old-canary-4711"));
    }

    void approverSeesAndSignsOrderContents()
    {
        const QString ref = newRef();
        const QString id = fixture().submitAsCarl(ref);
        // This dialog begins with a row of the list.
        auto *inbox = fixture().page<console::TablePage>(u"inbox"_s);
        inbox->refresh();
        test::chooseRow(inbox, ref);
        checkLayout(inbox->findChild<console::RequestDetail *>(), u"pending"_s);
        auto *dialog =
            new DecisionDialog(fixture().session(), api::DecisionAction::Approve,
                               {fixture().listed(id)}, api::Inclusion::Set, &fixture().window());
        dialog->open();
        const lock::Order order = lock::orderFrom(fixture().request(id).order.toUtf8()).value();
        QCOMPARE(orderIn(dialog), lock::linesOf(order).join(u'\n'));
        QCOMPARE(buttonOf(dialog).text(), u"Sign and &approve"_s);
        checkLayout(dialog, u"approve"_s);
        fixture().send(dialog);
        fixture().waitUntilExecuted(id);
        QCOMPARE(fixture().valueInVault(ref), u"of Carl"_s);
        SB_TRY_CONTAINS(fixture().open(id).outcome(), lock::uncheckedText);
        QCOMPARE(console::statusOf(fixture().listed(id)).tone, Tone::Info);

        const QString undo = fixture().submitAsCarl(ref, id);
        auto *emergency = openBy<console::DecisionDialog>(undo, u"emergency"_s);
        SB_TRY_CONTAINS(orderIn(emergency), u"Undo a change to"_s);
        QCOMPARE(orderIn(emergency, u"undoneOrder"_s), lock::linesOf(order).join(u'\n'));
        LockedFixture::child<QPlainTextEdit>(emergency, u"text"_s)->setPlainText(u"Outage"_s);
        checkLayout(emergency, u"emergency"_s);
        fixture().send(emergency);
        fixture().waitUntilExecuted(undo);
        QCOMPARE(fixture().valueInVault(ref), u"old"_s);
    }

    void retryResendsSameSignedOrderUnlessValueChanged()
    {
        const QString ref = newRef();
        SubmitRequestDialog *form = fixture().openForm(ref);
        fixture().proxy.spoil(signedCall, {.status = 500});
        const auto attempt = [&](const QByteArray &value) {
            LockedFixture::enterValue(form, value);
            LockedFixture::pressSend(form);
            LockedFixture::waitFor([&] { return !form->problem().isEmpty(); });
            return fixture().proxy.requests(signedCall).back().body;
        };
        const QByteArray first = attempt("first");
        QCOMPARE(attempt("first"), first);
        // The earlier order must not pass for one with the new value.
        fixture().proxy.spoilNothing();
        QVERIFY(attempt("second") != first);
        SB_TRY_CONTAINS(form->problem(),
                        u"already received a different version of this submission"_s);
        fixture().execute(fixture().send(form));
        QCOMPARE(fixture().valueInVault(ref), u"second"_s);
    }

    void reasonWithTheValueIsNotSent()
    {
        SubmitRequestDialog *form = fixture().openForm(newRef());
        LockedFixture::enterValue(form, "reason-canary");
        form->findChild<QPlainTextEdit *>(u"justification"_s)->setPlainText(u"is reason-canary"_s);
        LockedFixture::pressSend(form);
        QTRY_VERIFY(LockedFixture::child<QLabel>(form, u"fault-justification"_s)->isVisible());
        QVERIFY(!fixture().hasReachedServer("reason-canary"));
    }

    void sameValueForLockedAndUnlockedSecretsIsRejected()
    {
        const QString ref = newRef();
        SubmitRequestDialog *form = fixture().openForm(ref);
        test::clickOn(form, u"anotherSecret"_s);
        test::typeInto(form, u"secret"_s, u"dev/db"_s);
        LockedFixture::enterValue(form, "both-canary");
        LockedFixture::pressSend(form);
        SB_TRY_CONTAINS(form->problem(), u"Only some of these secrets are locked"_s);
        checkLayout(form, u"several"_s);
        LockedFixture::child<QToolButton>(form, u"remove-dev/db"_s)->click();
        test::typeInto(form, u"secret"_s, newRef());
        fixture().send(form);
        QCOMPARE(fixture().calls(signedCall), 2U);
        QVERIFY(!fixture().hasReachedServer("both-canary"));
    }

    void localLockFileAppliesEvenIfServerReportsUnlocked()
    {
        fixture().broker.sql("CREATE TABLE true_locks AS SELECT * FROM agent_locks");
        fixture().broker.sql("DELETE FROM agent_locks");
        const auto restore = qScopeGuard([this] {
            fixture().broker.sql("INSERT INTO agent_locks SELECT * FROM true_locks ON CONFLICT DO "
                                 "NOTHING; DROP TABLE true_locks");
        });
        SubmitRequestDialog *form = fixture().openForm(newRef());
        LockedFixture::enterValue(form, "not-locked-canary");
        const QPointer<SubmitRequestDialog> open = form;
        LockedFixture::pressSend(form);
        QTRY_VERIFY(!open || !open->problem().isEmpty());
        QVERIFY(!fixture().hasReachedServer("not-locked-canary"));
        QCOMPARE(fixture().calls(signedCall), 1U);
    }

    void valueIsNotSentForLockedSecretWithoutLockFile()
    {
        QVERIFY(lock::removeOwnLock(lock::readOwnLocks().value().at(0)));
        SubmitRequestDialog *form = fixture().openForm(newRef());
        SB_TRY_CONTAINS(bannerIn(form, u"lock"_s), u"You need the lock file"_s);
        checkLayout(form, u"form-without-file"_s);
        // A later preview that fails changes nothing.
        fixture().proxy.spoil("POST /api/v1/requests/preview", {.status = 403});
        LockedFixture::enterValue(form, "no-file-canary");
        LockedFixture::pressSend(form);
        SB_TRY_CONTAINS(form->problem(), u"You need the lock file"_s);
        QVERIFY(!fixture().hasReachedServer("no-file-canary"));
    }

    void damagedLockFileOrLookalikePathBlocksSubmission_data()
    {
        QTest::addColumn<QString>("ref");
        QTest::addColumn<QString>("problem");
        QTest::newRow("damaged") << u"dev/db"_s << u"damaged.json"_s;
        QTest::newRow("misspelt") << u"Prod/db"_s << u"similar to the locked location"_s;
    }

    void damagedLockFileOrLookalikePathBlocksSubmission()
    {
        QFETCH(QString, ref);
        QFETCH(QString, problem);
        QFile file(lock::ownFolder() + u"/locks/"_s + problem);
        if (problem.endsWith(".json"_L1))
            QVERIFY(file.open(QIODevice::WriteOnly) && file.write("{") == 1 && file.flush());
        const QPointer<SubmitRequestDialog> form = fixture().openForm(ref);
        LockedFixture::enterValue(form, "value");
        LockedFixture::pressSend(form);
        test::settle(fixture().session());
        QCOMPARE(fixture().calls(plainCall) + fixture().calls(signedCall), 0U);
        SB_TRY_CONTAINS(form->problem(), problem);
    }

    void orderTimesIgnoreServerClock()
    {
        SubmitRequestDialog *form = fixture().openForm(newRef());
        LockedFixture::enterValue(form, "value");
        const core::Timestamp now = core::SystemClock().now();
        // No answer sets the time back before the order is made.
        const QSignalBlocker quiet(fixture().session());
        console::setServerTime(now.plusSeconds(86'400));
        const auto restore = qScopeGuard([] { console::setServerTime(core::SystemClock().now()); });
        LockedFixture::child<QLineEdit>(form, u"notBefore"_s)->setText(u"in 2h"_s);
        LockedFixture::pressSend(form);
        QTRY_COMPARE(fixture().calls(signedCall), 1U);
        const auto sent = QJsonDocument::fromJson(fixture().proxy.requests(signedCall).back().body);
        const lock::Order order = lock::orderFrom(sent[u"order"].toString().toUtf8()).value();
        QVERIFY(order.made <= core::SystemClock().now());
        QVERIFY(order.from > now.plusSeconds(3600) && order.from < now.plusSeconds(3 * 3600));
    }

    void orderThatChangesWhileItIsShownIsNotSigned()
    {
        const QString shown = fixture().submitAsCarl(newRef());
        const QString other = fixture().submitAsCarl(newRef());
        auto *dialog = openBy<DecisionDialog>(shown, u"approve"_s);
        fixture().falsify(
            shown, copyOf("order_text, signatures, target_secret_ref, effective_ref", other));
        Q_EMIT fixture().session().refreshDue();
        SB_TRY_CONTAINS(bannerIn(dialog, u"orderRefusal"_s), u"The order changed"_s);
        checkLayout(dialog, u"approve-changed"_s);
        QVERIFY(!buttonOf(dialog).isVisible());
        Q_EMIT buttonOf(dialog).clicked();
        SB_TRY_CONTAINS(dialog->problem(), u"The order changed"_s);
        QCOMPARE(fixture().calls("POST /api/v1/decisions"),
                 fixture().calls("POST /api/v1/decisions/preview"));
    }

    void tamperedRequestIsNotSigned_data()
    {
        QTest::addColumn<QByteArray>("lie");
        QTest::addColumn<QString>("refusal");
        QTest::newRow("other keys") << R"(target_keys = '["NOTE"]')"_ba << u"(mismatched keys)"_s;
        QTest::newRow("no order") << noOrder << u"has no signed order"_s;
        QTest::newRow("other order")
            << "order_text = replace(order_text, 'OPS-7', 'OPS-8')"_ba << u"signature"_s;
    }

    void tamperedRequestIsNotSigned()
    {
        QFETCH(QByteArray, lie);
        QFETCH(QString, refusal);
        const QString id = fixture().submitAsCarl(newRef());
        fixture().falsify(id, lie);
        for (const QString &button : {u"approve"_s, u"emergency"_s}) {
            auto *dialog = openBy<console::FormDialog>(id, button);
            SB_TRY_CONTAINS(bannerIn(dialog, u"orderRefusal"_s), refusal);
            QVERIFY(!buttonOf(dialog).isVisible());
            delete dialog;
        }
    }

    void ownOrderIsNotApproved()
    {
        api::AccessRequest own = fixture().request(fixture().requestChange(newRef()));
        DecisionDialog dialog(fixture().session(), api::DecisionAction::Approve, {own});
        dialog.show();
        SB_TRY_CONTAINS(bannerIn(&dialog, u"orderRefusal"_s),
                        u"Requesters cannot approve their own orders"_s);
    }

    void undoOfTamperedOrderIsNotSigned()
    {
        const QString ref = newRef();
        const QString change = changeByCarl(ref);
        const QString undo = fixture().submitAsCarl(ref, change);
        fixture().falsify(change, "order_text = replace(order_text, 'PASSWORD', 'NOTE')");
        auto *dialog = openBy<DecisionDialog>(undo, u"approve"_s);
        SB_TRY_CONTAINS(bannerIn(dialog, u"orderRefusal"_s), u"order being undone"_s);
        QVERIFY(!buttonOf(dialog).isVisible());
    }

    void undoCannotBeSignedUntilOriginalChangeHasLoaded()
    {
        const QString ref = newRef();
        const QString change = changeByCarl(ref);
        const api::AccessRequest undo = fixture().request(fixture().submitAsCarl(ref, change));
        DecisionDialog dialog(fixture().session(), api::DecisionAction::Approve, {undo});
        dialog.show();
        // No event has been processed yet, so no response has arrived.
        Q_EMIT buttonOf(&dialog).clicked();
        SB_TRY_CONTAINS(dialog.problem(), u"The change you are undoing is still loading"_s);
        QCOMPARE(fixture().statusOf(undo.id.toString(QUuid::WithoutBraces)), u"pending"_s);
    }

    void tamperedChangeCannotBeUndone()
    {
        const QString change = changeByCarl(newRef());
        fixture().falsify(change, R"(target_keys = '["NOTE"]')");
        auto *undo = openBy<UndoDialog>(change, u"undo"_s);
        SB_TRY_CONTAINS(bannerIn(undo, u"orderRefusal"_s), u"(mismatched keys)"_s);
        QVERIFY(!buttonOf(undo).isVisible());
    }

    void undoUsesLocallyStoredOrder()
    {
        const QString ref = newRef();
        const QString id = fixture().requestChange(ref);
        fixture().execute(id);
        fixture().falsify(id, copyOf("order_text, signatures", fixture().submitAsCarl(newRef())));
        auto *undo = openBy<UndoDialog>(id, u"undo"_s);
        SB_TRY_CONTAINS(orderIn(undo, u"undoneOrder"_s), ref + u" for dora"_s);
    }

    void changeSignedWithOldKeyCanBeUndone()
    {
        const QString ref = newRef();
        const QString change = changeByCarl(ref);
        QJsonObject file = lock::readOwnLocks().value().front().source;
        QJsonObject people = file[u"people"].toObject();
        people[u"carl@example.org"] = lock::toText(lock::publicKeyOf(test::signingKeyOf(u"new"_s)));
        file[u"people"] = people;
        QVERIFY(lock::addOwnLock(lock::lockFileFrom(file).value()));
        const QPointer undo = openBy<UndoDialog>(change, u"undo"_s);
        SB_TRY_CONTAINS(orderIn(undo, u"undoneOrder"_s), ref + u" for carl"_s);
        LockedFixture::child<QPlainTextEdit>(undo, u"justification"_s)->setPlainText(u"Outage"_s);
        test::settle(fixture().session());
        const qsizetype kept = lock::keptRequestIds().size();
        fixture().proxy.delay(signedCall, std::chrono::seconds(2));
        LockedFixture::pressSend(undo);
        QTRY_COMPARE(fixture().calls(signedCall), 1U);
        if (undo)
            undo->reject();
        QVERIFY(LockedFixture::waitFor([&] { return lock::keptRequestIds().size() == kept + 1; }));
    }

    void correctionUsesLocallyStoredOrder()
    {
        const QString ref = newRef();
        const QString id = fixture().requestChange(ref);
        fixture().falsify(id, noOrder + R"(, target_secret_ref = 'dev/db', effective_ref = 'dev/db',
                                         target_keys = '["NOTE"]')");
        auto *form = openBy<SubmitRequestDialog>(id, u"again"_s);
        QCOMPARE(LockedFixture::child<QLineEdit>(form, u"secret"_s)->text(), ref);
        QCOMPARE(form->keys().keysWithoutValue(), QStringList{u"PASSWORD"_s});
        checkLayout(form, u"correct"_s);
        LockedFixture::enterValue(form, "corrected-canary");
        fixture().execute(fixture().send(form));
        QCOMPARE(fixture().statusOf(id), u"cancelled"_s);
        QCOMPARE(fixture().valueInVault(ref), u"corrected-canary"_s);
        QVERIFY(!fixture().hasReachedServer("corrected-canary"));
    }

    void changeWithoutValidReceiptIsShownAsUnconfirmed_data()
    {
        QTest::addColumn<QByteArray>("lie");
        QTest::newRow("none") << "receipt = ''"_ba;
        QTest::newRow("an earlier one") << QByteArray();
        QTest::newRow("no order either") << QByteArray(noOrder + ", receipt = ''");
        QTest::newRow("below another change") << R"(target_keys = '["NOTE"]')"_ba;
    }

    void changeWithoutValidReceiptIsShownAsUnconfirmed()
    {
        QFETCH(QByteArray, lie);
        const QString ref = newRef();
        if (lie.isEmpty()) {
            const QString earlier = fixture().requestChange(ref);
            fixture().execute(earlier);
            lie = copyOf("receipt", earlier);
        }
        const QString id = fixture().requestChange(ref);
        fixture().execute(id);
        QCOMPARE(console::statusOf(fixture().listed(id)).tone, Tone::Good);
        fixture().falsify(id, lie);
        console::RequestDetail &detail = fixture().open(id);
        SB_TRY_CONTAINS(detail.outcome(), lock::unconfirmedText);
        QCOMPARE(LockedFixture::child<Banner>(&detail, u"outcome"_s)->property("tone"), u"bad"_s);
        checkLayout(&fixture().window(), u"unconfirmed"_s);
        const api::AccessRequest request = fixture().request(id);
        QCOMPARE(console::progressText(request, true).tone, Tone::Bad);
        SB_TRY_CONTAINS(console::noticeOf(request, request.requesterId).value().text,
                        lock::unconfirmedText);
        QTRY_COMPARE(console::statusOf(fixture().listed(id)).text, u"not confirmed"_s);
        SB_TRY_CONTAINS(console::noticeOfSubmissions({request}), u"not been confirmed"_s);
    }

    void replayedEarlierRequestIsNotAcceptedAsNewOne()
    {
        const QString ref = newRef();
        const QString earlier = fixture().requestChange(ref);
        fixture().execute(earlier);
        const QString id = fixture().requestChange(ref);
        const api::AccessRequest pending = fixture().request(id);
        const QByteArray call = "GET /api/v1/requests/" + id.toUtf8() + '\n';
        fixture().proxy.spoil(call.trimmed(),
                              {.body = QJsonDocument(fixture().request(earlier).source).toJson()});
        console::RequestWatch watch(fixture().session());
        int changes = 0;
        connect(&watch, &console::RequestWatch::changed, this, [&] { ++changes; });
        const std::size_t before = fixture().calls(call);
        watch.follow(pending);
        QTRY_VERIFY(fixture().calls(call) > before);
        test::settle(fixture().session());
        QCOMPARE(changes, 0);

        // A list could also have the earlier request with any time.
        fixture().falsify(earlier, "created_at = created_at - interval '1 day'");
        SB_TRY_CONTAINS(
            fixture().open(earlier).outcome(),
            console::exactText(lock::findKeptOrder(QUuid(earlier)).value().value().order.made));
    }

    void serverProgressTextCannotSpoofConfirmation()
    {
        api::AccessRequest unverified = fixture().request(fixture().requestChange(newRef()));
        unverified.status = api::RequestStatus::Approved;
        unverified.progressText = lock::confirmedText.toString();
        SB_TRY_CONTAINS(console::progressText(unverified, true).text,
                        u"Reported by the server: "_s + unverified.progressText);
    }

    void lockedChangeWithoutOrderIsFlagged()
    {
        api::AccessRequest invented{.id = QUuid::createUuid(),
                                    .status = api::RequestStatus::Executed,
                                    .targetProviderType = u"vault"_s,
                                    .targetSecretRef = newRef()};
        QCOMPARE(console::checkExecution(invented).value().text, lock::withoutOrderText);
        invented.targetSecretRef = u"dev/db"_s;
        QVERIFY(!console::checkExecution(invented));
        invented.effectiveRef = newRef();
        QCOMPARE(console::checkExecution(invented).value().text, lock::withoutOrderText);
    }

    void forgedValueIsNotRevealed_data()
    {
        QTest::addColumn<bool>("isPlain");
        QTest::newRow("plain, and without an order") << true;
        QTest::newRow("that of another key") << false;
    }

    void forgedValueIsNotRevealed()
    {
        QFETCH(bool, isPlain);
        const QString id = fixture().readOf(newRef());
        QJsonObject response =
            fixture().broker.post(wrapOf(id, "USER") + u"?sealed=true"_s, u"dora"_s, {}).object();
        response.insert(u"key_name"_s, u"PASSWORD"_s);
        if (isPlain) {
            response.insert(u"value"_s, QString::fromLatin1("chosen by the server"_ba.toBase64()));
            fixture().falsify(id, noOrder + ", effective_ref = 'dev/db'");
        }
        const QJsonObject page{{u"values"_s, QJsonArray{response}}, {u"remaining"_s, QJsonArray()}};
        fixture().proxy.spoil("POST /api/v1/reveals", {.body = QJsonDocument(page).toJson()});
        auto *dialog = openBy<RevealDialog>(id, u"reveal"_s);
        test::clickOn(dialog, u"reveal-PASSWORD"_s);
        SB_TRY_CONTAINS(dialog->problem(), u"not sealed for this order and key"_s);
        QCOMPARE(revealedIn(dialog, u"PASSWORD"_s), QByteArray());
    }

    void readWithoutLocallyStoredOrderIsNotRevealed_data()
    {
        QTest::addColumn<QByteArray>("lie");
        QTest::newRow("an order") << "effective_ref = 'dev/db'"_ba;
        QTest::newRow("a locked place") << noOrder;
        QTest::newRow("a locked target") << QByteArray(noOrder + ", effective_ref = 'dev/db'");
    }

    void readWithoutLocallyStoredOrderIsNotRevealed()
    {
        QFETCH(QByteArray, lie);
        const QString id = fixture().readOf(newRef());
        QVERIFY(QFile::remove(lock::ownFolder() + u"/orders/"_s + id));
        fixture().falsify(id, lie);
        auto *dialog = openBy<RevealDialog>(id, u"reveal"_s);
        QVERIFY(!dialog->findChild<QPushButton *>(u"reveal-PASSWORD"_s));
        SB_TRY_CONTAINS(dialog->problem(),
                        u"this machine does not have the request's signed order"_s);
        checkLayout(dialog, u"reveal-elsewhere"_s);
    }

    void repeatRevealIsRefused()
    {
        const QString id = fixture().readOf(newRef());
        // Only a server that lies offers it. After a failed read, no value waits.
        api::AccessRequest lie = fixture().request(id);
        lie.status = api::RequestStatus::Failed;
        lie.mayRevealAgain = true;
        lie.accessIsRunning = true;
        lie.accessEndsAt = core::SystemClock().now().plusSeconds(3600);
        console::RequestDetail &detail = fixture().open(id);
        detail.take(lie);
        test::ConsoleFixture::child<QPushButton>(&detail, u"reveal"_s)->click();
        SB_TRY_CONTAINS(fixture().requests().notice(),
                        u"Revealing values again is not supported"_s);
    }

    void supplyingValueIsRefusedForLockedSecret()
    {
        console::EnterValueDialog dialog(fixture().session(), {{.keyName = u"PASSWORD"_s,
                                                                .requestId = QUuid::createUuid(),
                                                                .providerType = u"vault"_s,
                                                                .effectiveRef = newRef()}});
        dialog.show();
        test::typeInto(&dialog, u"value"_s, u"asked-canary"_s);
        const QString problem = dialog.problem();
        LockedFixture::pressSend(&dialog);
        test::settle(fixture().session());
        QVERIFY(!fixture().hasReachedServer("asked-canary"));
        SB_TRY_CONTAINS(problem, u"not supported for locked secrets"_s);
    }

    void noKeyIsMadeWithoutAKeychain() { QCOMPARE(test::runInOwnSession({}, false), 0); }

    // The last one, because nobody can unlock the keychain.
    void lockedKeychainDoesNotReplaceTheKey()
    {
        QDBusInterface service(u"org.freedesktop.secrets"_s, u"/org/freedesktop/secrets"_s,
                               u"org.freedesktop.Secret.Service"_s);
        const QDBusReply<QDBusObjectPath> ring = service.call(u"ReadAlias"_s, u"default"_s);
        const QList<QDBusObjectPath> rings{ring.value()};
        QCOMPARE(service.call(u"Lock"_s, QVariant::fromValue(rings)).type(),
                 QDBusMessage::ReplyMessage);
        QDialog *locks = fixture().openLocks();
        test::clickOn(locks, u"copyKey"_s);
        SB_TRY_CONTAINS(bannerIn(locks, u"result"_s), u"nlock the keychain"_s);
        QCOMPARE(lock::toText(console::ownKey().value()), fixture().doraKey);
    }
};

int main(int argc, char *argv[])
{
    const QApplication application(argc, argv);
    const QString session = qEnvironmentVariable("SB_TEST_SESSION");
    if (session.isEmpty())
        return test::runInOwnSession(QApplication::arguments().mid(1), true);
    if (session == "bare"_L1)
        return copyKeyWithoutKeychain();
    TestLockedSecrets test;
    return QTest::qExec(&test, argc, argv);
}

#include "tst_locked_secrets.moc"
